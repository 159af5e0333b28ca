package dev.agwp.cli.jobs;

import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.JobState;
import dev.agwp.sdk.model.JobChangeKind;
import picocli.CommandLine.Command;

/** {@code agwp jobs cancel}. */
@Command(name = "cancel", description = "Cancels queued and claimed jobs. A worker that holds one is notified at its next heartbeat.")
final class JobsCancel extends BulkOrIdCommand {
  JobsCancel() {
    super(JobChangeKind.CANCEL, JobState.QUEUED, JobState.CLAIMED);
  }

  @Override
  void change(AgwpClient api, String jobId) {
    api.cancelJob(jobId);
  }
}
