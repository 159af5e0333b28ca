package dev.agwp.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.JobState;
import dev.agwp.sdk.model.AuditEvent;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.model.Signal;
import dev.agwp.sdk.model.SignalJobRequest;
import dev.agwp.sdk.model.Step;
import dev.agwp.sdk.testing.FaultProxy;
import dev.agwp.sdk.testing.HostedServer;
import dev.agwp.sdk.testing.ServerProcess;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** An order waits for its payment, sleeps and ships. It passes through five worker processes and two replicas on PostgreSQL. */
final class SignalsEndToEndTest extends CrashingWorkers {
  private static final Duration WITHIN = Duration.ofSeconds(60);
  private static final int LONG_LEASE_SECONDS = 600;
  private static final SignalJobRequest PAYMENT = new SignalJobRequest().queue(OrderWorker.ORDER.queue()).uniqueKey("order-7").name("payment")
      .value(Map.of("receipt", "r-77")).requestId("pay-7");

  SignalsEndToEndTest() {
    super(OrderWorker.class);
  }

  @Test
  void an_order_survives_killed_workers_a_killed_replica_and_a_stale_worker() throws Exception {
    String database = Postgres.emptyDatabase();
    try (HostedServer replica = HostedServer.start(database);
        AgwpClient client = AgwpClient.builder(replica.uri()).build();
        FaultProxy proxy = delaying(replica.uri(), request -> request.line().contains("/steps/wait ") && request.body().contains("cooling-off"))) {
      // The killed, the stale and the last worker each use an attempt. The two waits use none.
      String jobId = client.enqueueJob(OrderWorker.ORDER.request(new OrderWorker.Order("tea")).uniqueKey("order-7").maxAttempts(3L)).getJobId();

      Signal signal = payOnReplicaThatIsKilled(database, client, jobId);
      Driver successor = replaceStaleWorker(proxy, replica, client, jobId);

      successor.send(Driver.order("continue"));
      await().atMost(WITHIN).until(() -> client.listJobSteps(jobId).getSteps().size() == 3);
      successor.kill();
      start(replica.uri(), LONG_LEASE_SECONDS, "none", "one");
      Job shipped = client.awaitJob(jobId, WITHIN);

      assertThat(shipped.getState()).isEqualTo(JobState.SUCCEEDED);
      assertThat(shipped.getResult()).isEqualTo(Map.of("value", "tea reserved by claim 1, paid with r-77"));
      assertThat(client.signalJob(PAYMENT)).as("a late retry of the signal").isEqualTo(signal);
      List<Step> steps = client.listJobSteps(jobId).getSteps();
      assertThat(steps).extracting(Step::getName, Step::getAttempts)
          .containsExactly(tuple("reserve", 1L), tuple("payment", 2L), tuple("cooling-off", 4L), tuple("ship", 5L));
      assertThat(shipped.getClaimedAt()).isAfterOrEqualTo(steps.get(2).getSavedAt().plus(OrderWorker.COOLING_OFF));
      assertAuditedOnce(sealedHistory(client, jobId));
      assertThat(functionsRun()).containsExactly(List.of("reserve"), List.of(), List.of(), List.of(), List.of("ship"));
    }
  }

  /** One worker is killed before the wait and one during the wait. Their replica is killed after it has acknowledged the payment. */
  private Signal payOnReplicaThatIsKilled(String database, AgwpClient client, String jobId) {
    try (ServerProcess killedOnClose = ServerProcess.start(Releases.serverJar(Releases.CURRENT), database);
        AgwpClient payer = AgwpClient.builder(killedOnClose.uri()).build()) {
      Driver first = start(killedOnClose.uri(), SHORT_LEASE_SECONDS, "payment", "one");
      first.await("blocked");
      first.kill();

      Driver second = start(killedOnClose.uri(), LONG_LEASE_SECONDS, "none", "one");
      await().atMost(WITHIN).until(() -> "signal".equals(client.getJob(jobId).getWaitingFor()));
      second.kill();

      return payer.signalJob(PAYMENT);
    }
  }

  /** Pauses a worker past its lease, and resumes it when another worker holds the job. Returns that worker, which is about to sleep. */
  private Driver replaceStaleWorker(FaultProxy proxy, HostedServer replica, AgwpClient client, String jobId) throws Exception {
    Driver stale = start(proxy.uri(), SHORT_LEASE_SECONDS, "none", "one");
    staleRequestSent.get(30, TimeUnit.SECONDS);
    stale.signal("STOP");

    Driver successor = start(replica.uri(), LONG_LEASE_SECONDS, "cooling-off", "one");
    successor.await("blocked");
    Job held = client.getJob(jobId);
    List<Step> steps = client.listJobSteps(jobId).getSteps();

    // The job has no sleep yet, so only fencing can reject the stale request.
    staleRequestDelivered.complete(true);
    staleRequestProcessed.get(30, TimeUnit.SECONDS);
    stale.signal("CONT");
    stale.await("lost");

    assertThat(client.getJob(jobId)).isEqualTo(held);
    assertThat(client.listJobSteps(jobId).getSteps()).isEqualTo(steps).hasSize(2);
    return successor;
  }

  private static void assertAuditedOnce(List<AuditEvent> history) {
    assertThat(history).filteredOn(event -> List.of("job_step_saved", "job_signalled").contains(event.getKind()))
        .extracting(event -> event.getDetail().replaceFirst(" .*", ""))
        .containsExactly("step=reserve", "step=payment", "signal=payment", "step=cooling-off", "step=ship");
    assertThat(history).filteredOn(event -> Long.valueOf(3).equals(event.getAttempts())).extracting(AuditEvent::getKind)
        .as("the events of the stale claim").endsWith("job_lease_expired").isSubsetOf("job_claimed", "job_heartbeat", "job_lease_expired");
  }
}
