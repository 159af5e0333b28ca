package dev.agwp.compat.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.compat.Driver;
import dev.agwp.sdk.JobState;
import dev.agwp.sdk.testing.FaultProxy.Fault;
import dev.agwp.sdk.testing.FaultProxy.Seen;
import dev.agwp.testing.Thorough;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Every worker runtime leaves a server the time that it asks for with 429 or 503, and loses nothing by that. */
@ParameterizedClass
@MethodSource("languages")
@Execution(ExecutionMode.CONCURRENT)
@Thorough
public final class BusyServerConformanceTest extends DrivenWorker {
  BusyServerConformanceTest(String language) {
    super(language);
  }

  @Test
  @DisplayName("A claim honours `Retry-After` on 429 and 503")
  void a_claim_waits_as_long_as_429_and_503_ask() {
    List<Fault> answers = List.of(Fault.ANSWER_429, Fault.UNSENT_503, Fault.PASS);
    AtomicInteger seen = new AtomicInteger();
    proxy.retryAfter("1");
    proxy.faults(request -> answers.get(Math.min(seen.getAndIncrement(), answers.size() - 1)));
    String jobId = enqueue();

    start(60);

    claimed(jobId, 1);
    assertWaited(1, proxy.seen());
    assertWaited(1, proxy.seen().stream().skip(1).toList());
    assertKeptToItsEnd(jobId);
  }

  /** No client repeats a fail that may have been taken: the worker does, when it has found the job as it was. */
  @Test
  @DisplayName("A failure report honours `Retry-After` on 503")
  void a_fail_waits_as_long_as_503_asks() {
    proxy.retryAfter("2");
    faults("/fail ", Fault.UNSENT_503);
    String jobId = enqueue();
    start(60);
    claimed(jobId, 1);

    driver.send(Driver.order("finish").put("job_id", jobId).put("outcome", "retry").put("retry_delay_seconds", 3600));

    reported(jobId);
    assertWaited(2, proxy.seen().stream().filter(request -> request.line().contains("/fail ")).toList());
    assertThat(client.getJob(jobId).getState()).isEqualTo(JobState.QUEUED);
  }

  @Test
  @DisplayName("Heartbeats honour `Retry-After` on 429 and stay batched")
  void heartbeats_wait_as_long_as_429_asks_and_stay_in_one_call() {
    proxy.retryAfter("1");
    faults("/heartbeat ", Fault.ANSWER_429);
    List<String> jobs = enqueue(2);
    start(6, 2);

    awaitHeartbeats(jobs.get(0), 2);

    assertWaited(1, heartbeats(jobs.get(0)));
    assertThat(heartbeats(jobs.get(0)).get(1).body()).contains(jobs);
    jobs.forEach(this::assertKeptToItsEnd);
  }

  @Test
  @DisplayName("A heartbeat is retried before the lease expires, even if `Retry-After` is longer")
  void a_heartbeat_does_not_wait_for_longer_than_its_lease_lasts() {
    proxy.retryAfter("3600");
    faults("/heartbeat ", Fault.UNSENT_503);
    String jobId = enqueue();
    start(6);

    awaitHeartbeats(jobId, 2);

    // Of the four seconds that were left it needs some to get through.
    assertThat(waited(heartbeats(jobId))).isLessThan(Duration.ofMillis(3_500));
    assertKeptToItsEnd(jobId);
  }

  /** HTTP allows it, and a proxy may send it. */
  @Test
  @DisplayName("A worker tolerates a date in `Retry-After`")
  void a_date_in_retry_after_does_no_harm() {
    proxy.retryAfter("Wed, 21 Oct 2015 07:28:00 GMT");
    faults("/claim ", Fault.UNSENT_503);
    String jobId = enqueue();

    start(60);

    claimed(jobId, 1);
    assertKeptToItsEnd(jobId);
  }

  private static void assertWaited(int seconds, List<Seen> tries) {
    assertThat(waited(tries)).isGreaterThanOrEqualTo(Duration.ofSeconds(seconds));
  }

  private static Duration waited(List<Seen> tries) {
    return Duration.ofNanos(tries.get(1).nanos() - tries.get(0).nanos());
  }
}
