package dev.agwp.compat;

import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.ClaimedJob;
import dev.agwp.sdk.JobRouter;
import dev.agwp.sdk.JobType;
import dev.agwp.sdk.Worker;
import dev.agwp.sdk.WorkerListener;
import dev.agwp.sdk.model.Job;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;

/**
 * The worker process of {@link StepsEndToEndTest}, which emits events as a {@link Driver} does. Its arguments are the server, the lease in seconds,
 * the step before which the handler waits for a line of input, and whether to claim {@code one} job or {@code all}.
 */
public final class FanOutWorker {
  static final JobType<Squares> SQUARES = JobType.of("squares", Squares.class);
  static final JobType<Square> SQUARE = JobType.of("square", Square.class);

  private final String blockedStep;
  private final CountDownLatch unblocked = new CountDownLatch(1);

  /** The squares of 1 to {@code count}, each computed by a child. */
  public record Squares(int count) {}

  /** One child. Its label names the attempt of the parent that requested it. */
  public record Square(int number) {}

  private FanOutWorker(String blockedStep) {
    this.blockedStep = blockedStep;
  }

  public static void main(String[] args) throws IOException {
    FanOutWorker handlers = new FanOutWorker(args[2]);
    JobRouter router = new JobRouter().handle(SQUARES, handlers::fanOut).handle(SQUARE, (square, job) -> square.number() * square.number());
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
      handlers.unblocked.countDown();
    }
    System.exit(0);
  }

  private List<Object> fanOut(Squares squares, ClaimedJob job) throws Exception {
    int count = job.step("plan", Integer.class, () -> {
      emit("ran", "plan");
      return squares.count();
    });
    before("prepare");
    job.step("prepare", () -> emit("ran", "prepare"));
    before("parts");
    List<Job> children = job.children("parts",
        IntStream.rangeClosed(1, count).mapToObj(number -> SQUARE.request(new Square(number)).addLabelsItem("attempt=" + job.attempts())).toList());
    return children.stream().map(child -> child.getResult().get("value")).toList();
  }

  private void before(String step) throws InterruptedException {
    if (step.equals(blockedStep)) {
      emit("blocked", step);
      unblocked.await();
    }
  }

  private static void emit(String event, String name) {
    System.out.println("{\"event\": \"" + event + "\", \"name\": \"" + name + "\"}");
  }
}
