package dev.agwp.sdk.examples;

import static dev.agwp.sdk.examples.TypedJobsExample.REVIEW;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.JobRouter;
import dev.agwp.sdk.Outcome;
import dev.agwp.sdk.RecordingClient;
import dev.agwp.sdk.TestJob;
import dev.agwp.sdk.Worker;
import dev.agwp.sdk.examples.TypedJobsExample.Review;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.testing.SharedServer;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

final class TypedJobsExampleTest {
  private final JobRouter router = TypedJobsExample.router();

  // tag::test
  @Test
  void an_empty_text_fails() {
    TestJob job = TestJob.of(REVIEW.request(new Review("")));

    assertEquals(Outcome.failed("the text is empty"), job.run(router));
    assertEquals("attempt 1", job.log().strip());
  }
  // end::test

  // tag::recording
  @Test
  void the_producer_enqueues_three_reviews() {
    RecordingClient client = new RecordingClient();

    TypedJobsExample.enqueue(client);

    assertEquals(List.of(new Review("urgent"), new Review("first"), new Review("second")), client.payloads(REVIEW));
    assertEquals(9, client.requests().get(0).getPriority());
  }
  // end::recording

  @Test
  void the_router_processes_the_enqueued_jobs() {
    try (AgwpClient client = AgwpClient.builder(SharedServer.uri()).build();
        Worker worker = Worker.builder(client, "w", router.queues()).handler(router)) {
      List<Job> batch = TypedJobsExample.enqueue(client);
      new Thread(worker::run).start();

      assertEquals(6, client.awaitResult(REVIEW, batch.get(1).getJobId(), Duration.ofSeconds(30)));
    }
  }
}
