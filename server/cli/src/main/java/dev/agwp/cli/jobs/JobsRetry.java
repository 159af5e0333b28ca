package dev.agwp.cli.jobs;

import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.JobState;
import dev.agwp.sdk.model.JobChangeKind;
import picocli.CommandLine.Command;

/** {@code agwp jobs retry}. */
@Command(name = "retry", description = "Requeues dead or cancelled jobs. Without --state, filters match dead jobs.")
final class JobsRetry extends BulkOrIdCommand {
  JobsRetry() {
    super(JobChangeKind.RETRY, JobState.DEAD);
  }

  @Override
  void change(AgwpClient api, String jobId) {
    api.retryJob(jobId);
  }
}
