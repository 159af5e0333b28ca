package dev.agwp.sdk.examples;

import static dev.agwp.sdk.examples.TypedJobsExample.REVIEW;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.JobRouter;
import dev.agwp.sdk.Worker;
import dev.agwp.sdk.examples.TypedJobsExample.Review;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.testing.TestServer;
import org.junit.jupiter.api.Test;

/** Tests a handler against a temporary server. */
final class HandlerExampleTest {
  private final JobRouter router = TypedJobsExample.router();

  // tag::test
  @Test
  void an_empty_text_does_not_pass() {
    try (TestServer server = TestServer.start()) {
      AgwpClient client = server.client();
      Job job = client.enqueue(REVIEW, new Review(""));

      try (Worker worker = Worker.builder(client, "test", router.queues()).handler(router)) {
        worker.runOne();
      }

      assertEquals("the text is empty", client.getJob(job.getJobId()).getSummary());
    }
  }
  // end::test
}
