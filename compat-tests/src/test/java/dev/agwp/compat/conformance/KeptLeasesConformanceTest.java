package dev.agwp.compat.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.compat.Driver;
import dev.agwp.sdk.JobState;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.ReleaseJobRequest;
import dev.agwp.sdk.testing.FaultProxy.Fault;
import dev.agwp.sdk.testing.SharedServer;
import dev.agwp.testing.CiTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Every worker runtime keeps the leases of its jobs, whatever goes on in its process. */
@ParameterizedClass
@MethodSource("languages")
@Execution(ExecutionMode.CONCURRENT)
@CiTier
@Order(0)
public final class KeptLeasesConformanceTest extends DrivenWorker {
  private static final int LEASE_SECONDS = 4;

  KeptLeasesConformanceTest(String language) {
    super(language);
  }

  @Test
  @DisplayName("Heartbeats resume with the new fencing token when a worker reclaims a lost job")
  void a_job_that_was_lost_and_is_claimed_again_has_heartbeats_again() {
    String jobId = enqueue();
    start(LEASE_SECONDS, 2);

    // The third claim comes after the loss of the first, and while the handler of the second still runs.
    for (int lost = 1; lost <= 2; lost++) {
      claimed(jobId, lost);
      client.releaseJob(jobId, new ReleaseJobRequest().worker(LABEL).fencingToken((long) lost));
      awaitLosses(lost);
    }
    claimed(jobId, 3);
    int before = heartbeats(jobId).size();
    awaitMoreHeartbeats(jobId, 2);
    finish(jobId, "passed");

    reported(jobId);
    assertThat(heartbeats(jobId).stream().skip(before)).allMatch(heartbeat -> heartbeat.body().matches(".*\"fencing_token\": ?3\\b.*"));
    assertThat(client.getJob(jobId).getAttempts()).isEqualTo(3);
    assertThat(losses()).isEqualTo(2);
  }

  /** One language at a time, and only until two heartbeats have come: other tests need the cores too. */
  @Test
  @ResourceLock("every core")
  @DisplayName("A handler that saturates the CPU keeps its lease")
  void a_handler_that_burns_every_core_keeps_its_lease(@TempDir Path folder) throws IOException {
    Path enough = folder.toAbsolutePath().resolve("enough");
    String jobId = enqueue();
    start(LEASE_SECONDS);
    claimed(jobId, 1);

    driver.send(Driver.order("burn").put("job_id", jobId).put("until", enough.toString()));
    try {
      driver.await("burning");
      awaitMoreHeartbeats(jobId, 2);
    } finally {
      Files.createFile(enough);
    }

    assertKeptToItsEnd(jobId);
  }

  @Test
  @DisplayName("A heartbeat is retried if its response body stalls")
  void a_heartbeat_whose_answer_stalls_in_its_body_is_sent_again() {
    assertKeptThough(Fault.STALLED_BODY);
  }

  @Test
  @DisplayName("Heartbeats continue after a malformed HTTP response")
  void an_answer_that_is_no_http_ends_no_heartbeats() {
    assertKeptThough(Fault.TWO_LENGTHS);
  }

  @Test
  @DisplayName("A proxy's 404 page is not treated as a lost claim")
  void a_page_of_a_proxy_that_says_404_is_no_lost_claim() {
    assertKeptThough(Fault.PAGE_404);
  }

  @Test
  @DisplayName("A gateway's JSON 404 with a numeric `code` is not treated as a lost claim")
  void the_json_of_a_gateway_whose_code_is_404_is_no_lost_claim() {
    assertKeptThough(Fault.JSON_404);
  }

  @Test
  @DisplayName("A gateway's JSON 404 with a string `code` is not treated as a lost claim")
  void the_json_of_a_gateway_whose_code_is_a_text_is_no_lost_claim() {
    assertKeptThough(Fault.TEXT_404);
  }

  private void assertKeptThough(Fault ofFirstHeartbeat) {
    faults("/heartbeat ", ofFirstHeartbeat);
    String jobId = enqueue();
    // Long enough to wait in vain for a third of it, and to be heard after that on a busy machine.
    start(3 * LEASE_SECONDS);

    awaitHeartbeats(jobId, 2);

    assertKeptToItsEnd(jobId);
  }

  @Test
  @DisplayName("A worker that is shutting down sends heartbeats during the grace period")
  void a_worker_that_closes_sends_heartbeats_through_its_grace() {
    String jobId = enqueue();
    start(startAt(proxy.uri(), LEASE_SECONDS).put("grace_seconds", 20));
    claimed(jobId, 1);

    driver.send(Driver.order("close"));

    awaitMoreHeartbeats(jobId, 2);
    assertThat(driver.told("stopped") || driver.told("closed")).isFalse();
    assertKeptToItsEnd(jobId);
    driver.await("closed");
  }

  @Test
  @DisplayName("A worker that is shutting down renews a lease until the handler has stopped")
  void a_worker_that_closes_keeps_a_lease_until_the_handler_has_stopped() {
    String jobId = enqueue();
    start(startAt(proxy.uri(), LEASE_SECONDS).put("stubborn", true));
    claimed(jobId, 1);

    driver.send(Driver.order("close"));

    driver.await("stopped");
    awaitMoreHeartbeats(jobId, 2);
    assertThat(client.getJob(jobId).getState()).isEqualTo(JobState.CLAIMED);
    assertThat(driver.told("closed")).isFalse();
    finish(jobId, "passed");
    driver.await("released");
    driver.await("closed");
    assertThat(client.getJob(jobId).getState()).isEqualTo(JobState.QUEUED);
  }

  /** A worker asks for leases of one length, so it takes two. The long one comes first: what waits for its heartbeat must be woken. */
  @Test
  @DisplayName("Short and long leases on one client each have their own heartbeat interval")
  void a_short_lease_and_a_long_one_on_one_client_each_have_their_pace() {
    String slow = enqueue();
    start(600);
    claimed(slow, 1);
    String other = SharedServer.aName();
    String quick = client.enqueueJob(new EnqueueJobRequest().queue(other)).getJobId();

    driver.send(Driver.start(proxy.uri(), "w2", other, LEASE_SECONDS));

    claimed(quick, 1);
    awaitMoreHeartbeats(quick, 2);
    assertThat(heartbeats(quick)).allMatch(heartbeat -> heartbeat.body().matches(".*\"lease_seconds\": ?" + LEASE_SECONDS + "\\b.*"));
    assertThat(heartbeats(slow)).isEmpty();
    assertKeptToItsEnd(quick);
    assertKeptToItsEnd(slow);
  }

  @Test
  @DisplayName("A lease survives forward and backward jumps of the wall clock")
  void a_wall_clock_that_jumps_forward_and_back_costs_no_lease(@TempDir Path folder) throws IOException {
    JumpingClock clock = new JumpingClock(folder);
    Driver ordinary = driver;
    driver = clock.driverOf(language);
    try {
      String jobId = enqueue();
      // A process that has just started takes its time.
      start(6);
      claimed(jobId, 1);

      clock.set(Duration.ofDays(1), driver);
      // Without an answer the worker must judge by its own clock whether the lease has run out.
      faults("/heartbeat ", Fault.DROP_REQUEST);
      awaitMoreHeartbeats(jobId, 2);
      clock.set(Duration.ofDays(-1), driver);
      awaitMoreHeartbeats(jobId, 2);

      assertKeptToItsEnd(jobId);
    } finally {
      driver.kill();
      JumpingClock.cleanUpAfter(driver.pid());
      driver = ordinary;
    }
  }

  private void awaitLosses(int losses) {
    await().atMost(WITHIN).until(() -> losses() >= losses);
  }

  private long losses() {
    return driver.events().stream().filter(event -> event.get("event").asText().equals("lost")).count();
  }
}
