package dev.agwp.compat.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.compat.Plain;
import dev.agwp.compat.Postgres;
import dev.agwp.compat.Releases;
import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.JobState;
import dev.agwp.sdk.Queries.GetJobLogQuery;
import dev.agwp.sdk.model.AppendJobLogRequest;
import dev.agwp.sdk.model.ClaimJobRequest;
import dev.agwp.sdk.model.CompleteJobRequest;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.FailJobRequest;
import dev.agwp.sdk.model.HeartbeatJobRequest;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.model.JobLog;
import dev.agwp.sdk.model.JobOutcome;
import dev.agwp.sdk.model.UpdateScheduleRequest;
import dev.agwp.sdk.testing.HostedServer;
import dev.agwp.sdk.testing.ServerProcess;
import dev.agwp.testing.CiTier;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A 1.8.0 replica shares a PostgreSQL database with a current server whose clients use the features of 1.9.0. */
@CiTier
final class NewFeaturesWithOlderReplicaTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final List<String> LABELS = List.of("actor=dependabot[bot]", "pr=#12", "branch=feature/über");
  /** Each schedule enqueues into a queue of its own name. They run in February only, and the test makes them due. */
  private static final Map<String, String> NEW_SCHEDULES = Map.of("last-day", "0 0 L 2 *", "first-monday", "0 0 * 2 1#1");
  private static final String YEARLY = "yearly";

  private final String databaseUrl = Postgres.emptyDatabase();

  @Test
  void a_1_8_0_replica_processes_jobs_with_new_features_and_leaves_new_schedules_to_newer_servers() throws SQLException {
    try (ServerProcess oldServer = ServerProcess.start(Releases.serverJar("1.8.0"), databaseUrl);
        AgwpClient old = AgwpClient.builder(oldServer.uri()).build()) {
      try (HostedServer newServer = HostedServer.start(databaseUrl); AgwpClient current = AgwpClient.builder(newServer.uri()).build()) {
        processJobs(old, current);
        NEW_SCHEDULES.forEach((name, cron) -> current.updateSchedule(name, schedule(name, cron)));
        current.updateSchedule(YEARLY, schedule(YEARLY, "@yearly"));
      }
      // The old replica reaches the schedule that it can run last.
      for (String name : NEW_SCHEDULES.keySet()) {
        makeDue(name, Duration.ofSeconds(20));
      }
      makeDue(YEARLY, Duration.ofSeconds(10));

      Plain plain = new Plain(oldServer.uri());
      await().atMost(TIMEOUT).until(() -> old.getSchedule(YEARLY).getLastJobId() != null);
      assertThat(plain.get("/v1/schedules").findValuesAsText("cron")).containsAll(NEW_SCHEDULES.values());
      assertThat(NEW_SCHEDULES.keySet()).allSatisfy(name -> assertThat(plain.get("/v1/jobs?queue=" + name).path("jobs")).isEmpty());

      try (HostedServer newServer = HostedServer.start(databaseUrl); AgwpClient current = AgwpClient.builder(newServer.uri()).build()) {
        NEW_SCHEDULES.keySet().forEach(name -> assertThat(claim(current, name).getTimeoutSeconds()).isEqualTo(600));
      }
    }
  }

  private static void processJobs(AgwpClient old, AgwpClient current) {
    String jobId = current.enqueueJob(template("checks")).getJobId();
    assertThat(claim(old, "checks").getLabels()).isEqualTo(LABELS);
    current.appendJobLog(jobId, new AppendJobLogRequest().worker("w").fencingToken(1L).offset(0L).data("first".getBytes(UTF_8)));
    old.heartbeatJob(jobId, new HeartbeatJobRequest().worker("w").fencingToken(1L));
    old.failJob(jobId, new FailJobRequest().worker("w").fencingToken(1L).message("flaky").retryDelaySeconds(0));
    claim(old, "checks");
    old.completeJob(jobId, completion(2, JobOutcome.FAILED));

    JobLog log = current.getJobLog(jobId, new GetJobLogQuery().attempt(1L));
    assertThat(log.getData()).asString(UTF_8).isEqualTo("first");
    assertThat(log.getError().getMessage()).isEqualTo("flaky");

    String copyId = current.rerunJob(jobId).getJobId();
    assertThat(claim(old, "checks").getJobId()).isEqualTo(copyId);
    old.completeJob(copyId, completion(1, JobOutcome.PASSED));
    assertThat(current.getJob(copyId)).extracting(Job::getRerunOf, Job::getTimeoutSeconds, Job::getLabels, Job::getOutcome)
        .containsExactly(jobId, 600, LABELS, "passed");

    String hungId = current.enqueueJob(template("hung").timeoutSeconds(1).maxAttempts(1L)).getJobId();
    claim(current, "hung");
    // Either replica may end the attempt. The old one reports an expired lease.
    assertThat(old.awaitJob(hungId, TIMEOUT).getState()).isEqualTo(JobState.DEAD);
  }

  private void makeDue(String schedule, Duration ago) throws SQLException {
    try (Connection connection = DriverManager.getConnection(databaseUrl);
        PreparedStatement update = connection.prepareStatement("update schedule set next_at = ? where name = ?")) {
      update.setLong(1, System.currentTimeMillis() - ago.toMillis());
      update.setString(2, schedule);
      assertThat(update.executeUpdate()).isOne();
    }
  }

  private static UpdateScheduleRequest schedule(String queue, String cron) {
    return new UpdateScheduleRequest().cron(cron).timeZone("europe/berlin").job(template(queue));
  }

  private static EnqueueJobRequest template(String queue) {
    return new EnqueueJobRequest().queue(queue).timeoutSeconds(600).labels(LABELS);
  }

  private static CompleteJobRequest completion(long fencingToken, JobOutcome outcome) {
    return new CompleteJobRequest().worker("w").fencingToken(fencingToken).outcome(outcome);
  }

  private static Job claim(AgwpClient client, String queue) {
    List<Job> jobs = client.claimJob(new ClaimJobRequest().queues(List.of(queue)).worker("w").leaseSeconds(600).waitSeconds(30));
    assertThat(jobs).hasSize(1);
    return jobs.get(0);
  }
}
