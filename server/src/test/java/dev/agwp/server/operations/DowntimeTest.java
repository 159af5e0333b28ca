package dev.agwp.server.operations;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.AgwpDatabase;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.OldSchemas;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.CiTier;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** The old servers stopped an hour ago. */
@CiTier
final class DowntimeTest {
  private static final long TEN_MINUTES = Duration.ofMinutes(10).toMillis();
  private static final String VALID = "00000000-0000-4000-8000-000000000001";
  private static final String EXPIRED = "00000000-0000-4000-8000-000000000002";
  private static final String WITH_TIMEOUT = "00000000-0000-4000-8000-000000000003";
  private static final String EXPIRY = "select lease_expires_at from job where job_id = '%s'";

  private final long stoppedAt = Instant.now().minus(Duration.ofHours(1)).toEpochMilli();

  @EveryDatabase
  void first_server_extends_the_leases_that_were_valid_when_the_old_servers_stopped(TestDatabase kind) {
    try (TestDatabase database = OldSchemas.migrate(kind.empty(), OldSchemas.RELEASE_1_10)) {
      database.change("insert into queue (name, created_at) values ('q', 1)");
      insertClaim(database, VALID, stoppedAt + TEN_MINUTES, "null");
      insertClaim(database, EXPIRED, stoppedAt - 1, "null");
      insertClaim(database, WITH_TIMEOUT, stoppedAt + TEN_MINUTES, "'{\"timeout_seconds\": 3900}'");
      database.change("insert into kept_key values ('other', 'cancelled', 1, 'key', 'local|w', " + (stoppedAt + TEN_MINUTES) + ")");
      database.change("insert into lease_repo values ('r', 2, 0)");
      insertFileLease(database, 1, "valid", stoppedAt + TEN_MINUTES);
      insertFileLease(database, 2, "expired", stoppedAt - 1);
      AgwpDatabase.open(database.url()).close();

      long beforeStart = Instant.now().toEpochMilli();
      Api api = database.serve();

      long extended = database.number(EXPIRY.formatted(VALID));
      assertThat(extended - TEN_MINUTES).isBetween(beforeStart, Instant.now().toEpochMilli());
      assertThat(database.number(EXPIRY.formatted(WITH_TIMEOUT))).isEqualTo(stoppedAt + 3_900_000);
      assertThat(database.number("select expires_at from kept_key")).isEqualTo(extended);
      assertThat(database.rows("select expires_at from lease order by fencing_token")).isEqualTo(List.of("" + extended, "" + (stoppedAt - 1)));

      api.server().close();
      Api restarted = database.serve();

      assertThat(database.number(EXPIRY.formatted(VALID))).isEqualTo(extended);
      JsonNode claimed = restarted.claim("other", "\"max_jobs\": 10", Api.SOON);
      assertThat(claimed.findValuesAsText("job_id")).containsExactly(EXPIRED);
      JsonNode renewed = restarted.call("heartbeat", VALID, "w", "\"fencing_token\": 2").ok();
      assertThat(Instant.parse(renewed.required("lease_expires_at").asText())).isBeforeOrEqualTo(Instant.now().plusMillis(TEN_MINUTES));
      restarted.call("complete", VALID, "w", "\"fencing_token\": 2").ok();
    }
  }

  private void insertClaim(TestDatabase database, String jobId, long expiresAt, String options) {
    database.change("""
        insert into job (job_id, queue, state, claimable, due_at, priority, run_at, attempts, attempts_used, max_attempts, claimed_by,
                         lease_expires_at, created_at, updated_at, claimed_at, claimed_number, options, payload)
        values ('%1$s', 'q', 'claimed', false, %2$d, 0, 1, 2, 2, 5, 'local|w', %2$d, 1, %3$d, %3$d, 2, %4$s, '{}')
        """.formatted(jobId, expiresAt, stoppedAt, options));
  }

  private static void insertFileLease(TestDatabase database, int token, String path, long expiresAt) {
    database.change("""
        insert into lease (repo, fencing_token, lease_id, paths, holder, state, acquired_at, expires_at)
        values ('r', %1$d, '%2$s', '["%2$s"]', 'local|w', 'held', 1, %3$d)
        """.formatted(token, path, expiresAt));
    database.change("insert into lease_path values ('r', '%s', %d, true)".formatted(path, token));
  }
}
