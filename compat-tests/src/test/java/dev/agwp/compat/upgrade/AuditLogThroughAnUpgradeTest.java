package dev.agwp.compat.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.compat.Postgres;
import dev.agwp.compat.Releases;
import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.model.AuditEvent;
import dev.agwp.sdk.model.ClaimJobRequest;
import dev.agwp.sdk.model.CompleteJobRequest;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.HeartbeatJobRequest;
import dev.agwp.sdk.model.JobOutcome;
import dev.agwp.sdk.testing.ServerProcess;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command;
import dev.agwp.testing.Extended;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The audit log of one PostgreSQL that servers of an older release and of today write, seal and read: each leaves its events in another form
 * until they are sealed (ADR-0028).
 */
@Execution(ExecutionMode.CONCURRENT)
@CiTier
final class AuditLogThroughAnUpgradeTest {
  private static final Path TODAY = Releases.serverJar(Releases.CURRENT);
  private static final int PRODUCERS = 6;
  private static final int JOBS_EACH = 10;
  private static final String WORKER = "w";

  static List<String> releasesWithALog() {
    return Releases.built().stream().filter(version -> Releases.isSince(version, "1.4.0")).toList();
  }

  @ParameterizedTest
  @MethodSource("releasesWithALog")
  @Extended
  void one_audit_log_goes_on_through_an_upgrade_and_a_roll_back(String version) throws SQLException {
    Path oldJar = Releases.serverJar(version);
    String url = Postgres.emptyDatabase();
    try (ServerProcess oldServer = ServerProcess.start(oldJar, url); AgwpClient old = AgwpClient.builder(oldServer.uri()).build()) {
      assertThat(workOff(old, old)).isEqualTo(PRODUCERS * JOBS_EACH);

      try (ServerProcess newServer = ServerProcess.start(TODAY, url); AgwpClient today = AgwpClient.builder(newServer.uri()).build()) {
        workOff(old, today);
        assertThat(sealed(today, 2)).isEqualTo(sealed(old, 2));
        assertThat(AuditOutput.inCurrentWording(verified(oldJar, url))).isEqualTo(verified(TODAY, url)).startsWith("intact: ");

        try (Connection inTheWay = DriverManager.getConnection(url); Statement statement = inTheWay.createStatement()) {
          inTheWay.setAutoCommit(false);
          statement.execute("select seq from audit_head for update");
          workOff(today, today);
          newServer.close();
          inTheWay.rollback();
        }
      }

      workOff(old, old);
      sealed(old, 4);
      assertThat(AuditOutput.inCurrentWording(verified(oldJar, url))).isEqualTo(verified(TODAY, url)).startsWith("intact: ");
    }
  }

  /** Each job is enqueued and kept by one server, and claimed and ended by the other. */
  private static int workOff(AgwpClient one, AgwpClient other) {
    List<CompletableFuture<Void>> producers = IntStream.range(0, PRODUCERS).mapToObj(i -> CompletableFuture.runAsync(() -> {
      String queue = "q" + i;
      for (int job = 0; job < JOBS_EACH; job++) {
        String jobId = one.enqueueJob(new EnqueueJobRequest().queue(queue)).getJobId();
        assertThat(other.claimJob(new ClaimJobRequest().queues(List.of(queue)).worker(WORKER))).hasSize(1);
        one.heartbeatJob(jobId, new HeartbeatJobRequest().worker(WORKER));
        other.completeJob(jobId, new CompleteJobRequest().worker(WORKER).outcome(JobOutcome.PASSED));
      }
    })).toList();
    producers.forEach(CompletableFuture::join);
    return PRODUCERS * JOBS_EACH;
  }

  /** The whole log as a server tells it, once it holds all that so many rounds of work have left: of each job what was done, in its order. */
  private static List<AuditEvent> sealed(AgwpClient server, int rounds) {
    int jobs = rounds * PRODUCERS * JOBS_EACH;
    List<AuditEvent> events = await().atMost(Duration.ofSeconds(10))
        .until(() -> server.listAuditEvents(0L, 1_000), log -> log.size() == jobs * 4);
    assertThat(events.stream().map(AuditEvent::getJobId).distinct()).hasSize(jobs).allSatisfy(jobId -> assertThat(events)
        .filteredOn(event -> event.getJobId().equals(jobId)).extracting(event -> event.getKind().toString())
        .containsExactly("job_enqueued", "job_claimed", "job_heartbeat", "job_completed"));
    return events;
  }

  private static String verified(Path jar, String url) {
    return Command.run(Path.of("."), Command.java("-jar", jar.toString(), "audit", "verify", "--db", url)).output();
  }
}
