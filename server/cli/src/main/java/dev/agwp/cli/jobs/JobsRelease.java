package dev.agwp.cli.jobs;

import dev.agwp.cli.client.Server;
import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.AgwpException;
import dev.agwp.sdk.JobState;
import dev.agwp.sdk.model.ChangeJobsRequest;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.model.JobChangeKind;
import dev.agwp.sdk.model.ReleaseJobRequest;
import dev.agwp.sdk.nullness.Nullable;
import dev.agwp.sdk.worker.DurationOption;
import dev.agwp.spec.text.DisplayText;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code agwp jobs release}. */
@Command(name = "release", description = "Releases claimed jobs back to their queues without counting the attempt.")
final class JobsRelease extends BulkCommand {
  @Option(names = "--delay", paramLabel = "DURATION", converter = DurationOption.class,
      description = "Postpone the jobs by this long, for example 10m. Releases each job as its holder, so the token needs the holder's principal "
          + "and the scopes read and work (default: no delay).")
  private @Nullable Duration delay;

  JobsRelease() {
    super(JobChangeKind.RELEASE, JobState.CLAIMED);
  }

  @Override
  int apply(Server server, ChangeJobsRequest request) {
    if (delay == null) {
      return super.apply(server, request);
    }
    if (!JobState.CLAIMED.equals(request.getState())) {
      throw wrong("--state must be claimed, got " + request.getState());
    }
    List<Job> jobs = server.api().listJobsAll(JobFilter.query(request)).stream().toList();
    if (!yes) {
      return reportDryRun(request, jobs.size());
    }
    // The server rejects a delay that is too long.
    int seconds = (int) Math.min(delay.toSeconds(), Integer.MAX_VALUE);
    long released = jobs.stream().filter(job -> postpone(server.api(), job, seconds)).count();
    out().println(summary(released, jobs.size()));
    explainIfEmpty(request, jobs.size());
    return released == jobs.size() ? DONE : NOT_DONE;
  }

  /** Bulk operations have no delay, so this uses releaseJob. The fencing token protects a claim that began after the listing. */
  private boolean postpone(AgwpClient api, Job job, int seconds) {
    String id = job.getJobId();
    String holder = Objects.toString(job.getClaimedBy(), "");
    String worker = holder.substring(holder.lastIndexOf('|') + 1);
    try {
      api.releaseJob(id, new ReleaseJobRequest().worker(worker).fencingToken(job.getAttempts()).delaySeconds(seconds));
      return true;
    } catch (AgwpException failure) {
      if (!failure.isFromServer() || failure.status() != 404) {
        throw failure;
      }
      err().println(id + ": the claim has ended, or the token is not for the principal of " + DisplayText.printable(holder) + ".");
      return false;
    }
  }
}
