package dev.agwp.compat;

import dev.agwp.sdk.ClaimedJob;
import dev.agwp.sdk.JobRouter;
import dev.agwp.sdk.JobType;
import dev.agwp.sdk.model.Job;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;

/** The worker process of {@link StepsEndToEndTest}. */
public final class FanOutWorker extends BlockingHandlers {
  static final JobType<Squares> SQUARES = JobType.of("squares", Squares.class);
  static final JobType<Square> SQUARE = JobType.of("square", Square.class);

  /** The squares of 1 to {@code count}, each computed by a child. */
  public record Squares(int count) {}

  /** One child. Its label names the attempt of the parent that requested it. */
  public record Square(int number) {}

  private FanOutWorker(String[] args) {
    super(args);
  }

  public static void main(String[] args) throws IOException {
    FanOutWorker handlers = new FanOutWorker(args);
    handlers.serve(new JobRouter().handle(SQUARES, handlers::fanOut).handle(SQUARE, (square, job) -> square.number() * square.number()));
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
}
