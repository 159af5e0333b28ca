package dev.agwp.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.nullness.Nullable;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class JobRouterTest {
  private static final JobType<Division> DIVIDE = JobType.of("divide", Division.class);

  record Division(int dividend, int divisor) {
    Division {
      if (divisor == 0) {
        throw new IllegalArgumentException("divisor must not be 0");
      }
    }
  }

  @Test
  void the_return_value_becomes_the_outcome_or_the_result() {
    assertThat(returning(new Division(1, 2))).isEqualTo(Outcome.passed(null).withResult(Map.of("dividend", 1, "divisor", 2)));
    assertThat(returning(List.of(1, 2)).result()).isEqualTo(Map.of("value", List.of(1, 2)));
    assertThat(returning(false).result()).isEqualTo(Map.of("value", false));
    assertThat(returning(null)).isEqualTo(Outcome.passed(null));
    assertThat(returning(Outcome.postpone(Duration.ofSeconds(5))).postponement()).hasSeconds(5);
    assertThat(aJob().run(new JobRouter().handleVoid(DIVIDE, (division, job) -> job.progress(50, null)))).isEqualTo(Outcome.passed(null));
  }

  @Test
  void a_result_that_json_cannot_represent_makes_the_job_dead() {
    assertThat(List.of(new Object(), Double.NaN, Map.of("ratios", new float[] {Float.POSITIVE_INFINITY}))).allSatisfy(value -> {
      assertThat(returning(value).reason()).isEqualTo("invalid_result");
      assertThat(returning(value).givesUp()).isTrue();
    });
  }

  @Test
  void a_returned_future_or_exception_does_not_pass() {
    assertThat(returning(new CompletableFuture<String>()).reason()).isEqualTo("handler_failed");
    assertThat(returning(new IllegalStateException("disk full")).text()).contains("disk full");
    assertThat(returning(new JobFailedException("2 problems"))).isEqualTo(Outcome.failed("2 problems"));
  }

  @Test
  void an_invalid_payload_is_final_and_the_message_names_the_cause() {
    Map<String, Map<String, Object>> payloads = Map.of(
        "payload.divisor: expected int", Map.of("dividend", 1, "divisor", "two"),
        "payload.dividend: expected int", Map.of("dividend", 1.5, "divisor", 2),
        "payload.dividend: ", Map.of("divisor", 2),
        "payload.dividend: is out of the range of int", Map.of("dividend", Long.MAX_VALUE, "divisor", 2),
        "payload: rejected with IllegalArgumentException at " + Division.class.getName(), Map.of("dividend", 1, "divisor", 0));

    payloads.forEach((message, payload) -> {
      TestJob job = TestJob.of(new EnqueueJobRequest().queue("divide").payload(payload));
      Outcome outcome = job.run(new JobRouter().use(logging("outer")).handle(DIVIDE, (division, claimed) -> 1));

      assertThat(outcome.givesUp()).as("%s", outcome).isTrue();
      assertThat(outcome.reason()).isEqualTo("invalid_payload");
      assertThat(outcome.text()).contains(message);
      assertThat(job.log()).isEqualTo("outer(none)");
    });
  }

  @Test
  void a_payload_type_that_jackson_cannot_create_is_retried() {
    Outcome outcome = aJob().run(new JobRouter().handle(JobType.of("divide", Runnable.class), (payload, job) -> null));

    assertThat(outcome.reason()).isEqualTo("handler_failed");
  }

  @Test
  void middleware_runs_in_order_and_sees_a_thrown_failure_as_an_outcome() {
    TestJob job = aJob();
    JobRouter router = new JobRouter().use(logging("outer")).handle(DIVIDE, (division, claimed) -> {
      throw new JobFailedException("x".repeat(5000));
    }).use(logging("inner"));

    assertThat(job.run(router)).isEqualTo(Outcome.failed("x".repeat(4096)));
    assertThat(job.log()).isEqualTo("outer(inner(failed)failed)");
  }

  @Test
  void middleware_can_fail_a_job_or_replace_an_error() {
    JobHandler broken = job -> {
      throw new IOException("disk full");
    };
    JobMiddleware reject = (job, next) -> {
      throw new JobFailedException("not allowed");
    };
    JobMiddleware giveUp = (job, next) -> {
      try {
        return next.run(job);
      } catch (IOException failed) {
        return Outcome.giveUp("io", failed.getMessage());
      }
    };

    assertThat(aJob().run(new JobRouter().handle("divide", broken).use(reject))).isEqualTo(Outcome.failed("not allowed"));
    assertThat(aJob().run(new JobRouter().handle("divide", broken).use(giveUp))).isEqualTo(Outcome.giveUp("io", "disk full"));
  }

  @Test
  void a_queue_has_exactly_one_handler() {
    JobRouter router = new JobRouter().handle("other", job -> Outcome.passed(null));

    assertThat(aJob().run(router).text()).contains("queue divide has no handler; the router has [other]");
    assertThat(router.handle(DIVIDE, (division, job) -> 1).queues()).containsExactly("divide", "other");
    assertThatIllegalArgumentException().isThrownBy(() -> router.handle(DIVIDE, (division, job) -> 2))
        .withMessage("queue divide already has a handler");
  }

  @Test
  void the_traceparent_is_the_current_span_only_while_the_handler_runs() {
    String traceparent = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";
    JobRouter router = new JobRouter().use(new OpenTelemetryMiddleware()).handle(DIVIDE, (division, job) -> {
      SpanContext span = Span.current().getSpanContext();
      return span.isRemote() ? String.join("-", "00", span.getTraceId(), span.getSpanId(), span.getTraceFlags().asHex()) : "untraced";
    });

    assertThat(TestJob.of(DIVIDE.request(new Division(6, 3)).traceparent(traceparent)).run(router).result()).containsEntry("value", traceparent);
    assertThat(aJob().run(router).result()).containsEntry("value", "untraced");
  }

  private static JobMiddleware logging(String name) {
    return (job, next) -> {
      job.log().print(name + "(");
      Outcome outcome = next.run(job);
      job.log().print(outcome.verdictWord() + ")");
      return outcome;
    };
  }

  private static Outcome returning(@Nullable Object value) {
    return aJob().run(new JobRouter().handle(DIVIDE, (division, job) -> value));
  }

  private static TestJob aJob() {
    return TestJob.of(DIVIDE.request(new Division(6, 3)));
  }
}
