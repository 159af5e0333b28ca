package dev.agwp.sdk.examples;

import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.JobRouter;
import dev.agwp.sdk.Worker;
import java.net.URI;

/** A worker for the job types of a router. */
final class WorkerExample {
  private WorkerExample() {}

  static Worker worker(URI server, JobRouter router) {
    // tag::worker
    AgwpClient client = AgwpClient.builder(server).build();
    Worker worker = Worker.builder(client, "reviewer-1", router.queues()).concurrency(2).handler(router);
    // end::worker
    return worker;
  }
}
