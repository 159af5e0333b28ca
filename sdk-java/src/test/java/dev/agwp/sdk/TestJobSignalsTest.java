package dev.agwp.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import dev.agwp.sdk.model.EnqueueJobRequest;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class TestJobSignalsTest {
  record Payment(BigDecimal paidAmount) {}

  private static final Duration DAY = Duration.ofDays(1);

  private final TestJob test = TestJob.of(new EnqueueJobRequest().queue("q"));
  private final ClaimedJob job = test.claimed();

  @Test
  void sleeps_are_rounded_up_and_recorded_once() {
    Instant time = Instant.parse("2030-01-01T00:00:00Z");
    job.sleep("short", Duration.ofNanos(1));
    job.sleep("negative", Duration.ofDays(-1));
    job.sleepUntil("until", time);
    test.nextAttempt().claimed().sleep("short", DAY);

    assertThat(test.sleeps()).containsExactly(new TestJob.Sleep("short", Duration.ofMillis(1), null),
        new TestJob.Sleep("negative", Duration.ZERO, null), new TestJob.Sleep("until", null, time));
  }

  @Test
  void signals_arrive_as_sent() {
    Payment payment = new Payment(new BigDecimal("12345678901234567.10"));
    test.withSignal("object", payment).withSignal("list", List.of("a")).withSignal("number", 7).withSignal("approval", null);

    assertThat(job.waitForSignal("object", DAY, Payment.class)).isEqualTo(payment);
    assertThat(job.waitForSignal("list", DAY, new TypeReference<List<String>>() {})).containsExactly("a");
    assertThat(job.waitForSignal("number", DAY, int.class)).isEqualTo(7);
    job.waitForSignal("approval", DAY);
  }

  @Test
  void the_mapper_of_the_job_type_converts_signals() {
    JobType<Payment> type =
        JobType.of("q", Payment.class).withMapper(new ObjectMapper().setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE));
    JobRouter router = new JobRouter().handle(type, (payload, claimed) -> claimed.waitForSignal("more", DAY, Payment.class).paidAmount().intValue());
    TestJob typed = TestJob.of(type.request(new Payment(BigDecimal.ONE))).withSignal(type.signal("more", new Payment(BigDecimal.TEN)));

    assertThat(typed.run(router).result()).isEqualTo(Map.of("value", 10));
  }

  @Test
  void a_timeout_is_replayed_and_makes_the_job_dead_unless_caught() {
    assertThatThrownBy(() -> job.waitForSignal("payment", DAY)).isInstanceOf(SignalTimeoutException.class);
    assertThatThrownBy(() -> job.waitForSignal("payment", DAY)).hasMessageContaining("already used");

    assertThat(test.withSignal("payment", "late").nextAttempt().run(next -> Outcome.passed(next.waitForSignal("payment", DAY, String.class))))
        .isEqualTo(Outcome.giveUp("signal_timeout", "signal payment did not arrive before its timeout"));
  }

  @Test
  void a_value_of_another_type_makes_the_job_dead_without_showing_the_value() {
    Outcome outcome = test.withSignal("payment", Map.of("paidAmount", List.of("secret")))
        .run(claimed -> Outcome.passed(claimed.waitForSignal("payment", DAY, Payment.class).toString()));

    assertThat(outcome.reason()).isEqualTo("invalid_signal");
    assertThat(outcome.text()).contains("signal.paidAmount").doesNotContain("secret");
  }

  @Test
  void the_name_of_a_sleep_cannot_be_used_for_another_kind_of_step() {
    job.sleep("nap", DAY);

    assertThatThrownBy(() -> test.nextAttempt().claimed().step("nap", () -> {})).isInstanceOf(InvalidStepException.class);
    assertThatThrownBy(() -> test.nextAttempt().claimed().children("nap", List.of())).isInstanceOf(InvalidStepException.class);
    assertThatThrownBy(() -> test.nextAttempt().claimed().waitForSignal("nap", DAY)).isInstanceOf(InvalidStepException.class);
  }

  @Test
  void an_endless_wait_is_invalid() {
    assertThatThrownBy(() -> job.sleep("nap", Duration.ofSeconds(Long.MAX_VALUE))).isInstanceOf(InvalidStepException.class);
  }

  @Test
  void the_scheduled_time_survives_a_retry() {
    Instant time = Instant.parse("2030-01-01T00:00:00Z");

    assertThat(job.scheduledFor()).isNull();
    assertThat(test.scheduledFor(time).nextAttempt().claimed().scheduledFor()).isEqualTo(time);
  }
}
