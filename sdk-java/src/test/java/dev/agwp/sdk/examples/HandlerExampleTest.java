package dev.agwp.sdk.examples;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.JobHandler;
import dev.agwp.sdk.Outcome;
import dev.agwp.sdk.Worker;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.testing.TestServer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests a handler against a temporary server. */
final class HandlerExampleTest {
  private final JobHandler checkFile = job -> Outcome.failed(job.payload().get("path") + " is empty");

  // tag::test
  @Test
  void an_empty_file_does_not_pass() {
    try (TestServer server = TestServer.start()) {
      AgwpClient client = server.client();
      Job job = client.enqueueJob(new EnqueueJobRequest().queue("validate").payload(Map.of("path", "a.txt")));

      try (Worker worker = Worker.builder(client, "test", List.of("validate")).handler(checkFile)) {
        worker.runOne();
      }

      assertEquals("a.txt is empty", client.getJob(job.getJobId()).getSummary());
    }
  }
  // end::test
}
