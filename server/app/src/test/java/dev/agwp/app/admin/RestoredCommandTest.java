package dev.agwp.app.admin;

import static dev.agwp.app.AgwpCommand.here;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.app.AgwpCommand.Ran;
import dev.agwp.server.AuditOptions;
import dev.agwp.server.lease.Leases;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.AuditRows;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.Signer;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.spec.audit.CheckpointKey;
import dev.agwp.testing.CiTier;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** {@code agwp-server restored}: the drill of docs/backup-and-restore.md (ADR-0032). */
@Execution(ExecutionMode.CONCURRENT)
@CiTier
final class RestoredCommandTest {
  @TempDir
  private Path folder;

  @EveryDatabase
  void whoever_was_given_a_claim_or_a_lease_since_the_backup_holds_nothing_after_the_restore(TestDatabase database) {
    Api first = database.serve();
    String claimedBefore = first.aClaimedJob("w", "\"max_attempts\": 1");
    String claimedLater = first.aQueuedJob();
    ObjectNode alices = Leases.of(first).given("alice", "a");
    first.server().close();
    try (TestDatabase backup = database.restoredBackup()) {
      Api lost = database.serve();
      assertThat(lost.claim("w").get(0).get("job_id").asText()).isEqualTo(claimedLater);
      ObjectNode bobs = Leases.of(lost).given("bob", "b");
      assertThat(new Leases(lost, "new").given("bob", "b").get("fencing_token").asInt()).isEqualTo(1);

      int lifted = restored(backup, "2 jobs", "1 repositories", "Ended 1 leases");

      Api api = backup.serve();
      api.call("complete", claimedBefore, "w").refused(409, "failed_precondition");
      JsonNode again = api.claim("w", "\"max_jobs\": 2");
      assertThat(again.findValuesAsText("job_id")).containsExactly(claimedBefore, claimedLater);
      assertThat(again.findValuesAsText("attempts")).containsExactly(String.valueOf(lifted + 2), String.valueOf(lifted + 1));
      for (String jobId : List.of(claimedLater, claimedBefore)) {
        Api.Answer stale = api.call("complete", jobId, "w", "\"fencing_token\": 1");
        stale.refused(409, "failed_precondition");
        assertThat(stale.json().get("reason").asText()).isEqualTo("stale_fencing_token");
      }
      api.call("complete", claimedLater, "w", "\"fencing_token\": " + (lifted + 1)).ok();
      Leases leases = Leases.of(api);
      leases.renew(alices).refused(409, "failed_precondition");
      leases.renew(bobs).refused(404, "not_found");
      assertThat(leases.given("carol", "a", "b").get("fencing_token").asInt()).isEqualTo(lifted + 2);
      assertThat(new Leases(api, "new").given("carol", "b").get("fencing_token").asInt()).isEqualTo(lifted + 1);
      assertThat(AuditRows.kinds(backup)).contains("database_restored");
    }
  }

  @EveryDatabase
  void a_backup_that_is_restored_again_gives_none_of_the_numbers_that_it_gave_at_first(TestDatabase database) {
    leaveAQueuedJob(database);
    try (TestDatabase first = database.restoredBackup(); TestDatabase second = database.restoredBackup()) {
      second.change("update audit_head set sealed_at = sealed_at - " + Duration.ofDays(1).toMillis());

      assertThat(restored(second, "1 jobs") - restored(first, "1 jobs")).isGreaterThan((int) Duration.ofDays(1).toSeconds());
      first.change("update audit_head set sealed_at = 1");
      assertThat(restored(first, "1 jobs")).as("by a clock that was wrong").isEqualTo(1_001_000_000);
    }
  }

  @EveryDatabase
  void a_newer_backup_that_turns_up_goes_on_above_the_older_once_it_is_told_its_lift(TestDatabase database) {
    leaveAQueuedJob(database);
    try (TestDatabase older = database.restoredBackup(); TestDatabase newer = database.restoredBackup()) {
      older.change("update audit_head set sealed_at = sealed_at - " + Duration.ofDays(365).toMillis());
      Matcher note = Pattern.compile("Record the number (\\d+) with your backups.* add the number to --by")
          .matcher(here("restored", "--db", older.url()).err());
      assertThat(note.find()).isTrue();
      long given = older.serve().claim("w").get(0).get("attempts").asLong();

      assertThat(here("restored", "--db", newer.url(), "--by", String.valueOf(1_000_000 + Long.parseLong(note.group(1)))).status()).isZero();

      assertThat(newer.serve().claim("w").get(0).get("attempts").asLong()).isGreaterThan(given);
    }
  }

  /** With its event sealed and no server left, so that a backup can be taken. */
  private static void leaveAQueuedJob(TestDatabase database) {
    Api api = database.serve();
    api.aQueuedJob();
    AuditRows.awaitSealed(database);
    api.server().close();
  }

  /** @return by how much the numbers were lifted */
  private static int restored(TestDatabase backup, String... told) {
    Ran restored = here("restored", "--db", backup.url());
    assertThat(restored.status()).as(restored.err()).isZero();
    assertThat(restored.out()).contains("You can start the servers now").contains(told);
    Matcher by = Pattern.compile("Advanced fencing tokens by (\\d+) for").matcher(restored.out());
    assertThat(by.find()).isTrue();
    return Integer.parseInt(by.group(1));
  }

  @EveryDatabase
  void a_server_that_finds_checkpoints_of_the_future_starts_once_the_restore_was_seen_to(TestDatabase database) throws GeneralSecurityException {
    String key = Signer.pem("PRIVATE KEY", KeyPairGenerator.getInstance("Ed25519").generateKeyPair().getPrivate().getEncoded());
    AuditOptions audit = new AuditOptions(CheckpointKey.ofPrivate(key), folder);
    work(database, audit);
    try (TestDatabase backup = database.restoredBackup()) {
      work(database, audit);
      work(database, audit);

      assertThatThrownBy(() -> backup.serve(audit)).hasMessageContaining("older than the checkpoint").hasMessageContaining("agwp-server restored");

      assertThat(here("restored", "--db", backup.url()).status()).isZero();
      work(backup, audit);
    }
  }

  private static void work(TestDatabase database, AuditOptions audit) {
    Api api = database.serve(audit);
    api.aQueuedJob();
    AuditRows.awaitSealed(database);
    api.server().close();
  }

  @Test
  void wrong_usage_and_a_missing_database_say_so_and_change_nothing() {
    assertThat(here("restored", "--by", "0").err()).contains("--by must be 1..1000000000, got 0");
    assertThat(here("restored", "--by", "x").status()).isEqualTo(2);
    Ran down = here("restored", "--db", "jdbc:postgresql://127.0.0.1:1/agwp?user=u&password=secret");
    assertThat(down.status()).isEqualTo(1);
    assertThat(down.err()).contains("refused").doesNotContain("secret").doesNotContain("\tat ");
    Path none = folder.resolve("none.db");
    assertThat(here("restored", "--db", "jdbc:sqlite:" + none).err()).contains("there is no agwp-server database");
    assertThat(none).doesNotExist();
  }
}
