package dev.agwp.compat;

import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.JobRouter;
import dev.agwp.sdk.Worker;
import dev.agwp.sdk.WorkerListener;
import dev.agwp.sdk.model.Job;
import java.io.IOException;
import java.net.URI;
import java.util.concurrent.CountDownLatch;

/**
 * The handlers of a worker process of a {@link CrashingWorkers} test, which emits events as a {@link Driver} does. Its arguments are the server, the
 * lease in seconds, the step before which the handler waits for a line of input, and whether to claim {@code one} job or {@code all}.
 */
abstract class BlockingHandlers {
  private final String[] args;
  private final CountDownLatch unblocked = new CountDownLatch(1);

  BlockingHandlers(String[] args) {
    this.args = args;
  }

  /** Runs the worker, and exits when the input ends. */
  final void serve(JobRouter router) throws IOException {
    // Every process has the same label, so only the fencing token distinguishes their claims.
    Worker worker = Worker.builder(AgwpClient.builder(URI.create(args[0])).build(), "w1", router.queues()).leaseSeconds(Integer.parseInt(args[1]))
        .listener(new WorkerListener() {
          @Override
          public void lost(Job job, String why) {
            emit("lost", job.getJobId());
          }
        }).handler(router);
    emit("ready", "");
    new Thread(args[3].equals("one") ? worker::runOne : worker::run).start();
    while (System.in.read() >= 0) {
      unblocked.countDown();
    }
    System.exit(0);
  }

  final void before(String step) throws InterruptedException {
    if (step.equals(args[2])) {
      emit("blocked", step);
      unblocked.await();
    }
  }

  static void emit(String event, String name) {
    System.out.println("{\"event\": \"" + event + "\", \"name\": \"" + name + "\"}");
  }
}
