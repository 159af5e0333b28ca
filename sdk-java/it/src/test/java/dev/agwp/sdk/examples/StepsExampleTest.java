package dev.agwp.sdk.examples;

import static dev.agwp.sdk.examples.TypedJobsExample.REVIEW;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.agwp.sdk.ClaimedJob;
import dev.agwp.sdk.JobFailedException;
import dev.agwp.sdk.JobRouter;
import dev.agwp.sdk.JobType;
import dev.agwp.sdk.JobTypeWithResult;
import dev.agwp.sdk.Outcome;
import dev.agwp.sdk.TestJob;
import dev.agwp.sdk.examples.TypedJobsExample.Review;
import dev.agwp.sdk.model.Job;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StepsExampleTest {
  record Document(String path) {}

  private static final JobTypeWithResult<Document, Integer> REVIEW_FILE =
      JobType.of("texts", Document.class).named("review-file").returning(int.class);

  @TempDir
  private Path directory;

  // tag::steps
  int reviewFile(Document document, ClaimedJob job) throws Exception {
    String text = job.step("read", String.class, () -> Files.readString(Path.of(document.path())));
    List<Job> reviews = job.children("review", text.lines().map(line -> REVIEW.request(new Review(line))).toList());
    if (!reviews.stream().allMatch(review -> "passed".equals(review.getOutcome()))) {
      throw new JobFailedException("a line did not pass its review");
    }
    return reviews.stream().mapToInt(REVIEW::resultOf).sum();
  }
  // end::steps

  @Test
  void the_example_adds_the_results_of_its_children() throws IOException {
    assertEquals(REVIEW_FILE.passed(8), review("one\nthree\n"));
  }

  @Test
  void the_example_fails_when_a_child_fails() throws IOException {
    assertEquals(Outcome.failed("a line did not pass its review"), review("one\n\nthree\n"));
  }

  private Outcome review(String text) throws IOException {
    Path file = Files.writeString(directory.resolve("a.txt"), text);
    JobRouter router = TypedJobsExample.router().handle(REVIEW_FILE, this::reviewFile);
    return TestJob.of(REVIEW_FILE.request(new Document(file.toString()))).withChildren(router).run(router);
  }
}
