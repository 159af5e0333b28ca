package dev.agwp.compat.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import dev.agwp.compat.Releases;
import dev.agwp.compat.conformance.table.ConformanceTable;
import dev.agwp.sdk.JobState;
import dev.agwp.sdk.Queries.ListJobsQuery;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.testing.FaultProxy.Fault;
import dev.agwp.sdk.testing.ServerProcess;
import dev.agwp.testing.CiTier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The server of release 1.0.0, which has neither calls for many nor tokens, is stopped while handlers run, and today's starts on its database and
 * its port. One upgrade serves the workers of all languages, which then wait out the same two leases (ADR-0030).
 */
@Order(3)
@ParameterizedClass
@MethodSource("dev.agwp.compat.conformance.DrivenWorker#languages")
@ExtendWith(ConformanceTable.class)
@CiTier
public record UpgradeConformanceTest(String language) implements ConformanceTable.Column {
  /** Within it one server must end and another start, on a busy machine. */
  private static final int LEASE_SECONDS = 30;
  private static final Map<String, WorkerOfBothAges> WORKERS = new LinkedHashMap<>();

  private static ServerProcess server;
  private static long stoppedNanos;
  private static long upgradedNanos;

  @BeforeAll
  static void upgradeWhileHandlersRun(@TempDir Path folder) {
    String databaseUrl = "jdbc:sqlite:" + folder.resolve("agwp.db");
    // As it ends it answers the claims that wait with 500, and logs each with its stack.
    server = ServerProcess.startWithoutLog(Releases.serverJar("1.0.0"), databaseUrl);
    DrivenWorker.languages().forEach(language -> WORKERS.put(language, new WorkerOfBothAges(language)));
    Collection<WorkerOfBothAges> workers = WORKERS.values();
    workers.forEach(WorkerOfBothAges::findOutThatReportsGoOneByOne);
    // In step, so that all leases have just been renewed when the server goes.
    workers.forEach(WorkerOfBothAges::getJobsToHold);
    workers.forEach(WorkerOfBothAges::tellProgress);
    workers.forEach(WorkerOfBothAges::findOutThatHeartbeatsGoOneByOne);

    stoppedNanos = System.nanoTime();
    server.stop();
    workers.forEach(WorkerOfBothAges::missTheServer);
    server = ServerProcess.start(Releases.serverJar(Releases.CURRENT), databaseUrl, "--port", String.valueOf(server.uri().getPort()));
    upgradedNanos = System.nanoTime();
  }

  @AfterAll
  static void stop() {
    try {
      WORKERS.values().forEach(DrivenWorker::end);
    } finally {
      DrivenWorker.endDrivers();
      if (server != null) {
        server.close();
      }
    }
  }

  @Test
  @DisplayName("A worker keeps its leases through a server upgrade from 1.0.0, and then starts batching")
  void an_upgrade_from_the_first_release_costs_no_lease_and_brings_calls_for_many() {
    WorkerOfBothAges worker = WORKERS.get(language);

    worker.awaitHeartbeatsThatAreTakenInOneCall();
    worker.assertReportsAreTakenInOneCall();
    worker.assertEveryJobIsDoneOnce();
  }

  private static final class WorkerOfBothAges extends DrivenWorker {
    private List<String> held;
    private String endsWithoutAServer;

    WorkerOfBothAges(String language) {
      super(language);
      driveOn(server.uri());
    }

    void findOutThatReportsGoOneByOne() {
      // With room to spare it would claim a job again whose lease has run out.
      start(LEASE_SECONDS, 2 * REPORTS_OF_A_MOMENT);
      finishUntilReportsShareACall();
    }

    void getJobsToHold() {
      List<String> jobs = enqueue(3);
      held = jobs.subList(0, 2);
      endsWithoutAServer = jobs.get(2);
    }

    void tellProgress() {
      for (String jobId : held) {
        claimed(jobId, 1);
        progress(jobId, 50, "before the upgrade");
      }
    }

    void findOutThatHeartbeatsGoOneByOne() {
      await(language + " has its progress taken").atMost(WITHIN)
          .until(() -> held.stream().allMatch(jobId -> Integer.valueOf(50).equals(client.getJob(jobId).getProgress())));
      assertThat(proxy.count(HEARTBEAT_MANY)).as(language).isPositive();
    }

    /** However soon the new server is there, a report and a heartbeat of each job meet none. */
    void missTheServer() {
      List<String> toMiss = new CopyOnWriteArrayList<>(held);
      proxy.faults(request -> toMiss.removeIf(jobId -> request.line().contains(jobId + "/heartbeat ")) ? Fault.DROP_REQUEST : Fault.PASS);
      finish(endsWithoutAServer, "passed");
      await(language + " reports").atMost(WITHIN).until(() -> proxy.count(endsWithoutAServer + "/complete ") > 0);
    }

    /** Twice in a row: a refusal is followed by one call for each. */
    void awaitHeartbeatsThatAreTakenInOneCall() {
      String lost = "a lease of " + LEASE_SECONDS + " s was lost; the upgrade took " + (upgradedNanos - stoppedNanos) / 1_000_000 + " ms";
      await("calls for many heartbeats").atMost(Duration.ofSeconds(4 * LEASE_SECONDS)).failFast(lost, () -> driver.told("lost"))
          .until(() -> held.stream().map(this::heartbeats).flatMap(calls -> calls.stream().skip(calls.size() - 2))
              .allMatch(call -> call.line().contains(HEARTBEAT_MANY) && call.nanos() > upgradedNanos));
    }

    void assertReportsAreTakenInOneCall() {
      finishUntilReportsShareACall();
      List<String> calls = bodies(COMPLETE_MANY);
      assertThat(told("reported")).filteredOn(calls.get(calls.size() - 1)::contains).hasSizeGreaterThan(1)
          .allMatch(jobId -> proxy.count(jobId + "/complete ") == 0);
    }

    void assertEveryJobIsDoneOnce() {
      reported(endsWithoutAServer);
      held.forEach(this::assertKeptToItsEnd);

      List<Job> jobs = client.listJobsAll(new ListJobsQuery().queue(queue)).stream().toList();
      assertThat(jobs).extracting(Job::getState, Job::getAttempts).containsOnly(tuple(JobState.SUCCEEDED, 1L));
      assertThat(jobs).extracting(Job::getJobId).containsExactlyInAnyOrderElementsOf(told("claimed"))
          .containsExactlyInAnyOrderElementsOf(told("reported"));
      assertThat(client.getQueue(queue).getUnfencedCalls()).isNullOrEmpty();
    }

    private List<String> told(String event) {
      return driver.events().stream().filter(each -> each.get("event").asText().equals(event)).map(each -> each.get("job_id").asText()).toList();
    }
  }
}
