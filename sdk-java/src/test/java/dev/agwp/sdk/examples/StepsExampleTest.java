package dev.agwp.sdk.examples;

import static dev.agwp.sdk.examples.TypedJobsExample.REVIEW;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.agwp.sdk.ClaimedJob;
import dev.agwp.sdk.Outcome;
import dev.agwp.sdk.TestJob;
import dev.agwp.sdk.examples.TypedJobsExample.Review;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.Job;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StepsExampleTest {
  // tag::steps
  Outcome reviewFile(ClaimedJob job) throws Exception {
    String text = job.step("read", String.class, () -> Files.readString(Path.of((String) job.payload().get("path"))));
    List<Job> reviews = job.children("review", text.lines().map(line -> REVIEW.request(new Review(line))).toList());
    return Outcome.passed(reviews.stream().filter(review -> "passed".equals(review.getOutcome())).count() + " lines passed");
  }
  // end::steps

  @Test
  void the_example_counts_the_children_that_passed(@TempDir Path directory) throws IOException {
    Path file = Files.writeString(directory.resolve("a.txt"), "one\n\nthree\n");
    TestJob job = TestJob.of(new EnqueueJobRequest().queue("files").payload(Map.of("path", file.toString())));

    assertEquals(Outcome.passed("2 lines passed"), job.withChildren(TypedJobsExample.router()).run(this::reviewFile));
  }
}
