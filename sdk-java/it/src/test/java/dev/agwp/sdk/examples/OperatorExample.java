package dev.agwp.sdk.examples;

import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.JobState;
import dev.agwp.sdk.Queries.GetJobQuery;
import dev.agwp.sdk.Queries.ListJobsQuery;
import dev.agwp.sdk.model.Job;
import java.util.concurrent.CompletableFuture;

/** Iterates over a paginated list, and waits for a job without blocking its caller. */
final class OperatorExample {
  private OperatorExample() {}

  static void retryDead(AgwpClient client) {
    // tag::pages
    for (Job job : client.listJobsAll(new ListJobsQuery().queue("validate").state(JobState.DEAD))) {
      client.retryJob(job.getJobId());
    }
    // end::pages
  }

  static CompletableFuture<String> endOf(AgwpClient client, String jobId) {
    // tag::future
    return client.withTriesMax(1).async()
        .getJob(jobId, new GetJobQuery().waitSeconds(20))
        .thenApply(Job::getState);
    // end::future
  }
}
