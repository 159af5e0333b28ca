package dev.agwp.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.agwp.sdk.model.EnqueueJobRequest;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

final class TestJobTest {
  /** Makes a result of exactly 256 KiB. */
  private static final String LONGEST = "é".repeat((256 * 1024 - "{\"value\":\"\"}".length()) / 2);

  record Empty() {}

  static final class Forgetful implements JobMiddleware {
    @Override
    public Outcome run(ClaimedJob job, JobHandler next) throws Exception {
      next.run(job);
      return null;
    }
  }

  private final JobType<Empty> type = JobType.of("q", Empty.class);

  @Test
  void a_strict_type_fails_for_what_the_server_would_reject() {
    Map.of(LONGEST + "x", "result: it has 262145 bytes", "a\0", "result: it contains U+0000", Map.of("\ud800", 1), "unpaired surrogate", nested(64),
        "nested deeper than 64", Outcome.failed("x".repeat(4097)), "summary or message: it is longer than 4096")
        .forEach((returned, message) -> assertThatExceptionOfType(AssertionError.class).isThrownBy(() -> run(type, returned))
            .withMessageContaining(message));
    assertThat(List.of(LONGEST, "\\u0000", nested(63))).allSatisfy(returned -> assertThat(run(type, returned).result()).isNotNull());
  }

  @Test
  void a_strict_job_fails_for_an_untyped_handler_too() {
    TestJob job = TestJob.of(new EnqueueJobRequest().queue("q").payload(Map.of("name", "\0")));

    assertThatExceptionOfType(AssertionError.class).isThrownBy(() -> job.run(claimed -> Outcome.passed(null)))
        .withMessage("the server would reject the payload: it contains U+0000 or an unpaired surrogate");
  }

  @Test
  @ResourceLock(Resources.SYSTEM_ERR)
  void a_type_that_is_not_strict_warns_and_returns_what_a_worker_would_report() {
    PrintStream original = System.err;
    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    System.setErr(new PrintStream(errors, true, StandardCharsets.UTF_8));
    try {
      assertThat(run(type.strict(false), "a\0").reason()).isEqualTo("invalid_result");
    } finally {
      System.setErr(original);
    }

    assertThat(errors.toString(StandardCharsets.UTF_8)).contains("the server would reject the result: it contains U+0000");
  }

  @Test
  void the_middleware_that_returns_nothing_is_named() {
    JobMiddleware passesOn = (job, next) -> next.run(job);
    TestJob job = TestJob.of(type.request(new Empty()));

    assertThat(job.run(new JobRouter().use(passesOn).use(new Forgetful()).handleVoid(type, (payload, claimed) -> {}))).isEqualTo(Outcome
        .retry("no_outcome", "middleware 2 (dev.agwp.sdk.TestJobTest$Forgetful) returned no outcome; return the next handler's outcome", null));
    assertThat(job.run(new JobRouter().use(passesOn).handle("q", claimed -> null)).text()).isEqualTo("the handler returned null");
  }

  private static Outcome run(JobType<Empty> type, Object returned) {
    return TestJob.of(type.request(new Empty())).run(new JobRouter().handle(type, (payload, job) -> returned));
  }

  private static Object nested(int levels) {
    return Stream.<Object>iterate(1, List::of).skip(levels).findFirst().orElseThrow();
  }
}
