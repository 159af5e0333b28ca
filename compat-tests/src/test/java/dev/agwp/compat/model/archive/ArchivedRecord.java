package dev.agwp.compat.model.archive;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.compat.model.LeasesOnServer;
import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.Queries.ListIntegrationsQuery;
import dev.agwp.sdk.Queries.ListJobsQuery;
import dev.agwp.sdk.Queries.ListLeasesQuery;
import dev.agwp.sdk.model.AcquireLeaseRequest;
import dev.agwp.sdk.model.ClaimJobRequest;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.FailJobRequest;
import dev.agwp.sdk.model.IntegrateRequest;
import dev.agwp.sdk.model.RenewLeaseRequest;
import dev.agwp.sdk.model.Validation;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** What the record of {@code Archive.tla} is on a server: the only job, lease or integration in its database that gets old. */
final class ArchivedRecord {
  private static final String WORKER = "w";
  private static final int SOON_SECONDS = 10;

  private final Kind kind;
  private final AgwpClient client;
  private final Connection database;
  /** Of its queue and its repo. */
  private final String name = UUID.randomUUID().toString();
  /** Of the lease, or of the job whose end is that of the record. */
  private final String id;
  private int renewals;

  enum Kind { JOB, LEASE, INTEGRATION }

  ArchivedRecord(Kind kind, AgwpClient client, Connection database) {
    this.kind = kind;
    this.client = client;
    this.database = database;
    for (String table : List.of("integration_path", "integration", "job", "job_definition", "job_attempt_error", "job_count_change", "job_count",
        "lease_path", "lease", "lease_repo")) {
      change("delete from " + table);
    }
    id = switch (kind) {
      case JOB -> enqueue();
      case LEASE -> acquire();
      case INTEGRATION -> integrate();
    };
    // Retention does not look at what is too young to have ended long ago.
    set(kind == Kind.LEASE ? "acquired_at = 1" : "created_at = 1");
  }

  /** Behind one that has just ended: where none has, a turn is over as it begins. */
  private String enqueue() {
    fail(client.enqueueJob(new EnqueueJobRequest().queue(name)).getJobId());
    return client.enqueueJob(new EnqueueJobRequest().queue(name)).getJobId();
  }

  private String acquire() {
    return client.acquireLease(new AcquireLeaseRequest().repo(name).holder(WORKER).paths(List.of("f")).ttlSeconds(LeasesOnServer.LONG_SECONDS))
        .getLeaseId();
  }

  private String integrate() {
    acquire();
    return client.integrate(new IntegrateRequest().repo(name).holder(WORKER).paths(List.of("f")).changeDigest(LeasesOnServer.DIGEST)
        .fencingTokens(List.of(1L)).validation(new Validation().queue(name))).getJobId();
  }

  void end() {
    if (kind == Kind.LEASE) {
      endedAt(System.currentTimeMillis());
      return;
    }
    fail(id);
  }

  private void fail(String jobId) {
    client.claimJob(new ClaimJobRequest().queues(List.of(name)).worker(WORKER).waitSeconds(SOON_SECONDS));
    client.failJob(jobId, new FailJobRequest().worker(WORKER).terminal(true));
  }

  void endedAt(long ms) {
    set((kind == Kind.LEASE ? "expires_at = " : "finished_at = ") + ms);
  }

  private void set(String column) {
    change((kind == Kind.LEASE ? "update lease set %s where lease_id = '%s'" : "update job set %s where job_id = '%s'").formatted(column, id));
  }

  void revive() {
    if (kind == Kind.LEASE) {
      // Each time for longer, so that no two versions look alike.
      client.renewLease(id, new RenewLeaseRequest().holder(WORKER).fencingToken(1L).ttlSeconds(LeasesOnServer.LONG_SECONDS + ++renewals));
      return;
    }
    client.retryJob(id);
  }

  /** What tells its versions apart, as callers see it; empty where it is gone. */
  Optional<String> seen() {
    return switch (kind) {
      case JOB -> client.listJobsAll(new ListJobsQuery().queue(name)).stream().filter(job -> job.getJobId().equals(id)).findFirst()
          .map(job -> job.getState() + " " + job.getAttempts() + " " + ms(job.getFinishedAt()));
      case LEASE -> client.listLeasesAll(new ListLeasesQuery().repo(name)).stream().findFirst()
          .map(lease -> lease.getState() + " " + ms(lease.getExpiresAt()));
      case INTEGRATION -> client.listIntegrationsAll(new ListIntegrationsQuery().repo(name)).stream().findFirst()
          .map(change -> change.getState() + " " + change.getJobId());
    };
  }

  /** The same of a line of the archive. */
  String seenIn(JsonNode line) {
    return line.get("state").asText() + " " + switch (kind) {
      case JOB -> line.get("attempts").asText() + " " + ms(line, "finished_at");
      case LEASE -> ms(line, "expires_at");
      case INTEGRATION -> line.get("job_id").asText();
    };
  }

  private static long ms(JsonNode line, String field) {
    return line.hasNonNull(field) ? ms(OffsetDateTime.parse(line.get(field).asText())) : 0;
  }

  private static long ms(OffsetDateTime time) {
    return time == null ? 0 : time.toInstant().toEpochMilli();
  }

  void change(String sql) {
    try (Statement statement = database.createStatement()) {
      statement.executeUpdate(sql);
    } catch (SQLException failed) {
      throw new IllegalStateException(failed);
    }
  }
}
