package dev.agwp.compat.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.AgwpException;
import dev.agwp.sdk.JobState;
import dev.agwp.sdk.model.ClaimJobRequest;
import dev.agwp.sdk.model.CompleteJobRequest;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.FailJobRequest;
import dev.agwp.sdk.model.HeartbeatJobRequest;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.model.JobOutcome;
import dev.agwp.sdk.model.ReleaseJobRequest;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.awaitility.Awaitility;

/** A job on a real server, to which happens what happened to the one of the model. */
final class JobOnServer implements OnServer.Movable {
  private static final int LONG_SECONDS = 3600;
  private static final int SOON_SECONDS = 10;

  private final String queue = UUID.randomUUID().toString();
  private final String jobId;
  private AgwpClient client;
  private Connection database;
  private Job seen;

  /** @param begun the first step, which enqueues it */
  JobOnServer(AgwpClient client, Connection database, Step begun) {
    this.client = client;
    this.database = database;
    seen = client.enqueueJob(new EnqueueJobRequest().queue(queue).maxAttempts(Long.parseLong(begun.row().get("max"))));
    jobId = seen.getJobId();
  }

  @Override
  public void moveTo(AgwpClient client, Connection database) {
    this.client = client;
    this.database = database;
  }

  @Override
  public String take(Step step) {
    // A life is a1, a2, ...: its worker is a.
    String worker = step.by().substring(0, 1);
    try {
      return switch (step.call()) {
        case "claim" -> claim(step, worker);
        case "heartbeat" -> applied(client.heartbeatJob(jobId,
            new HeartbeatJobRequest().worker(worker).fencingToken(step.of()).leaseSeconds(LONG_SECONDS)));
        case "complete" -> complete(new CompleteJobRequest().worker(worker).fencingToken(step.of()).outcome(JobOutcome.PASSED).summary(step.by()));
        case "release" -> applied(client.releaseJob(jobId, new ReleaseJobRequest().worker(worker).fencingToken(step.of())));
        case "fail" -> applied(client.failJob(jobId, new FailJobRequest().worker(worker).fencingToken(step.of()).retryDelaySeconds(0)));
        case "fail for good" -> applied(client.failJob(jobId, new FailJobRequest().worker(worker).fencingToken(step.of()).terminal(true)));
        case "cancel" -> applied(client.cancelJob(jobId));
        case "retry" -> applied(client.retryJob(jobId));
        // What would end the job is due only once the model ends it: the server must not come first.
        case "lease runs out" -> set(step.isToBeSettled() ? "lease_expires_at = 1" : "lease_expires_at = 1, recheck_at = 1");
        case "settle" -> settle();
        default -> throw new AssertionError("nobody knows how to " + step.call());
      };
    } catch (AgwpException refused) {
      return refused.reason();
    }
  }

  @Override
  public void isAsAfter(Step step, String steps) {
    assertThat(step.row()).as(steps).containsAllEntriesOf(row());
  }

  /** The row, as far as callers see it, in the words of the model. */
  private Map<String, String> row() {
    seen = client.getJob(jobId);
    return Map.of(
        "state", seen.getState().toString(),
        "attempts", seen.getAttempts().toString(),
        "max", seen.getMaxAttempts().toString(),
        "worker", seen.getClaimedBy() == null ? "none" : seen.getClaimedBy().replace("local|", ""),
        "lease", seen.getLeaseExpiresAt() == null ? "none" : seen.getLeaseExpiresAt().isAfter(OffsetDateTime.now()) ? "runs" : "ran out",
        "verdict", seen.getSummary() == null ? "none" : seen.getSummary());
  }

  private static String applied(Job job) {
    return "applied";
  }

  private String complete(CompleteJobRequest request) {
    client.completeJob(jobId, request);
    return seen.getState().equals(JobState.SUCCEEDED) ? "applied before" : "applied";
  }

  private String claim(Step step, String worker) {
    boolean settles = step.row().get("state").equals("dead") && seen.getState().equals(JobState.CLAIMED);
    if (settles) {
      set("recheck_at = 1");
    }
    // On PostgreSQL the server may just look at the job by itself, and a claim would pass it by.
    List<Job> jobs = client.claimJob(new ClaimJobRequest().queues(List.of(queue)).worker(worker).requestId(queue + "." + step.of())
        .leaseSeconds(LONG_SECONDS).waitSeconds(step.answer().equals("claimed") ? SOON_SECONDS : 0));
    if (settles) {
      awaitEnd();
    }
    return jobs.isEmpty() ? "no job" : jobs.get(0).getAttempts() > seen.getAttempts() ? "claimed" : "claimed before";
  }

  private String set(String columns) {
    try (PreparedStatement update = database.prepareStatement("update job set " + columns + " where job_id = ?")) {
      update.setString(1, jobId);
      return update.executeUpdate() == 1 ? "applied" : "no such job";
    } catch (SQLException failed) {
      throw new IllegalStateException(failed);
    }
  }

  private String settle() {
    set("recheck_at = 1");
    // Whoever claims looks at what is due before, in every queue.
    client.claimJob(new ClaimJobRequest().queues(List.of("nothing")).worker("c"));
    awaitEnd();
    return "applied";
  }

  private void awaitEnd() {
    Awaitility.await().pollDelay(Duration.ZERO).until(() -> !client.getJob(jobId).getState().equals(JobState.CLAIMED));
  }
}
