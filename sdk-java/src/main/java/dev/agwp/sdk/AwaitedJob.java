package dev.agwp.sdk;

import dev.agwp.sdk.Queries.GetJobQuery;
import dev.agwp.sdk.model.Job;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Waits for a job to finish, with long polls. */
final class AwaitedJob {
  /** Proxies give up after 30 or 60. */
  private static final int WAIT_SECONDS_MAX = 20;
  private static final double NANOS_PER_SECOND = 1e9;

  private AwaitedJob() {}

  static Job await(AgwpClient client, String jobId, Duration most) {
    long untilNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(Math.max(0, Math.min(most.toSeconds(), Integer.MAX_VALUE)));
    ThrottledWarning unreachable = ThrottledWarning.unreachable();
    while (true) {
      long beganNanos = System.nanoTime();
      int waitSeconds = (int) Math.max(0, Math.min(WAIT_SECONDS_MAX, Math.round((untilNanos - beganNanos) / NANOS_PER_SECOND)));
      Job job;
      try {
        job = client.getJob(jobId, new GetJobQuery().waitSeconds(waitSeconds));
      } catch (AgwpException failed) {
        long leftNanos = untilNanos - System.nanoTime();
        // A proxy has no route while its servers are replaced.
        if (!(failed.mayPass() || Transport.isPageOfProxy(failed)) || leftNanos <= 0
            || !client.transport.rest(Math.min(TimeUnit.SECONDS.toNanos(1), leftNanos))) {
          throw failed;
        }
        unreachable.log(failed.getMessage());
        continue;
      }
      // A server that is shutting down ends a long poll early. The pause prevents a busy loop.
      boolean waited = System.nanoTime() - beganNanos >= TimeUnit.SECONDS.toNanos(waitSeconds);
      long pauseNanos = Math.min(TimeUnit.SECONDS.toNanos(1), untilNanos - System.nanoTime());
      if (job.getFinishedAt() != null || waitSeconds == 0 || !waited && !client.transport.rest(pauseNanos)) {
        return job;
      }
    }
  }
}
