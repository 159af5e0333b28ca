package dev.agwp.sdk.examples;

import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.AgwpException;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.Job;
import java.net.URI;
import java.util.Map;

/** Enqueues a job unless an unfinished job has the same key. */
final class ProducerExample {
  private ProducerExample() {}

  static Job enqueue(URI server, String path) {
    // tag::producer
    try (AgwpClient client = AgwpClient.builder(server).build()) {
      return client.enqueueJob(new EnqueueJobRequest()
          .queue("validate")
          .payload(Map.of("path", path))
          .uniqueKey("validate:" + path));
    } catch (AgwpException rejected) {
      System.err.println(rejected.code() + ": " + rejected.getMessage() + " " + rejected.fieldErrors());
      throw rejected;
    }
    // end::producer
  }
}
