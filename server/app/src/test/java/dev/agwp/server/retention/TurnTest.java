package dev.agwp.server.retention;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.spi.ILoggingEvent;
import dev.agwp.app.AgwpCommand;
import dev.agwp.app.AgwpCommand.Running;
import dev.agwp.server.AgwpDatabase;
import dev.agwp.server.AuditOptions;
import dev.agwp.server.lease.Leases;
import dev.agwp.server.storage.Database;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.AuditRows;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.LogLines;
import dev.agwp.server.testing.Signer;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.spec.audit.CheckpointKey;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Thorough;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One at a time removes what is old, of all replicas that may. */
@CiTier
final class TurnTest {
  private static final Duration MOMENT = Duration.ofSeconds(1);

  @TempDir
  private Path folder;

  @Test
  void while_one_has_the_turn_no_other_gets_it_or_can_give_it_back() {
    try (TestDatabase file = TestDatabase.postgresql(); Database database = AgwpDatabase.open(file.url())) {
      Turn first = Turn.eachMinute(database, Retention.FOR_EVER);
      Turn second = Turn.eachMinute(database, Retention.FOR_EVER);
      assertThat(first.isTime()).isTrue();
      assertThat(first.take()).isTrue();

      second.rest();
      assertThat(second.isTime()).isFalse();
      assertThat(second.take()).isFalse();

      Turn third = Turn.eachMinute(database, Retention.FOR_EVER);
      assertThat(third.take()).isFalse();
      assertThat(third.isTime()).as("it does not ask again at once").isFalse();

      first.release();
      assertThat(second.take()).isTrue();
      assertThat(first.isTime()).isFalse();
      second.rest();
      assertThat(first.take()).isTrue();
    }
  }

  @Test
  void on_sqlite_a_turn_that_was_never_given_back_keeps_nobody() {
    try (TestDatabase file = TestDatabase.sqlite(); Database database = AgwpDatabase.open(file.url())) {
      Turn.eachMinute(database, Retention.FOR_EVER).take();

      assertThat(Turn.eachMinute(database, Retention.FOR_EVER).take()).isTrue();
    }
  }

  @Test
  void who_begins_anew_while_it_has_the_turn_rests_and_gives_it_back() {
    try (TestDatabase file = TestDatabase.postgresql(); Database database = AgwpDatabase.open(file.url())) {
      Turn brokenOff = Turn.eachMinute(database, Retention.FOR_EVER);
      assertThat(brokenOff.take()).isTrue();

      assertThat(brokenOff.isTime()).isFalse();

      Turn other = Turn.eachMinute(database, Retention.FOR_EVER);
      await().until(other::take);
    }
  }

  @EveryDatabase
  @Thorough
  void a_server_without_an_archive_removes_nothing_where_one_has_had_an_archive_until_it_is_told_to(TestDatabase database) throws Exception {
    Api archives = database.serve(new Retention(null, null, null, null, null, null, null, folder.resolve("archive")));
    archives.cancel(archives.aQueuedJob()).ok();
    Leases leases = new Leases(archives, "repo");
    Leases.expire(database, leases.given("alice", "a"));
    await().until(() -> database.number("select count(*) from had_archive") == 1);
    archives.server().close();
    database.change("update job set created_at = 1000, finished_at = 1000");

    try (LogLines log = LogLines.of(Turn.class)) {
      Api forgot = database.serve(signed(), new Retention(null, null, MOMENT, null, MOMENT, null, Duration.ZERO, null));
      await().untilAsserted(() -> assertThat(log.lines()).filteredOn(line -> line.getFormattedMessage().contains("--no-archive"))
          .extracting(ILoggingEvent::getThreadName).contains("agwp-retention", "agwp-old-records", "agwp-audit-cut"));
      assertThat(isFailing(forgot)).isTrue();
      forgot.server().close();
    }
    assertThat(database.rows("select (select count(*) from job), (select count(*) from lease), (select count(*) from audit_cut)"))
        .containsExactly("1|1|0");

    try (Running told = new AgwpCommand(folder).start("serve", "--port=0", "--db", database.url(), "--retain-cancelled=1d", "--no-archive")) {
      await().until(() -> database.number("select count(*) from job") == 0);
    }
  }

  @EveryDatabase
  void who_is_refused_the_turn_for_want_of_an_archive_does_not_ask_and_warn_each_second(TestDatabase database) {
    try (Database opened = AgwpDatabase.open(database.url())) {
      Turn.eachHour(opened, new Retention(null, null, null, null, null, null, null, folder)).tellOfArchive();
      Turn without = Turn.eachMinute(opened, Retention.FOR_EVER);

      assertThat(without.take()).isFalse();

      assertThat(without.isTime()).isFalse();
    }
  }

  @EveryDatabase
  void a_log_that_is_no_longer_cut_shows_in_the_metrics_and_to_the_doctor(TestDatabase database) throws GeneralSecurityException {
    Api before = database.serve();
    before.aClaimedJob("w");
    AuditRows.awaitSealed(database);
    assertThat(isFailing(before)).isFalse();
    before.server().close();
    database.change("insert into audit_cut select 1, seq, chain_hash, 'forged' from audit_event where seq = 1");

    Api cuts = database.serve(signed(), new Retention(null, null, null, null, null, null, Duration.ZERO, null));

    await().until(() -> isFailing(cuts));
    assertThat(AgwpCommand.here("doctor", "--server", cuts.base().toString()).out())
        .containsPattern("warning +old records +the last attempt to delete old records or truncate the audit log failed");
  }

  @Test
  void old_leases_that_cannot_be_removed_show_in_the_metrics() {
    try (TestDatabase database = TestDatabase.sqlite()) {
      Api before = database.serve();
      Leases.expire(database, new Leases(before, "repo").given("alice", "a"));
      before.server().close();
      database.change("create trigger in_the_way before delete on lease begin select raise(abort, 'no'); end");

      Api removes = database.serve(new Retention(null, null, null, null, MOMENT, null, null, null));

      await().until(() -> isFailing(removes));
    }
  }

  @Test
  void a_failure_is_over_with_a_turn_that_ends_well_or_with_nothing_to_do() {
    try (TestDatabase file = TestDatabase.sqlite(); Database database = AgwpDatabase.open(file.url())) {
      Turn turn = Turn.eachHour(database, Retention.FOR_EVER);
      for (Runnable end : List.<Runnable>of(turn::release, turn::rest)) {
        turn.restAfterFailure();
        turn.take();
        assertThat(turn.isFailing()).isTrue();

        end.run();

        assertThat(turn.isFailing()).isFalse();
      }
    }
  }

  @Test
  void old_leases_stay_from_the_moment_in_a_turn_when_another_server_tells_of_its_archive() {
    try (TestDatabase database = TestDatabase.sqlite()) {
      Api api = database.serve();
      Stream.of("one", "other").forEach(repo -> Leases.expire(database, new Leases(api, repo).given("alice", "a")));
      api.server().close();
      database.change("create trigger meanwhile after delete on lease begin insert or ignore into had_archive (id) values (1); end");

      database.serve(new Retention(null, null, null, null, MOMENT, null, null, null));

      await().until(() -> database.number("select count(*) from had_archive, retention_turn where until_ms <= " + System.currentTimeMillis()) == 1);
      assertThat(database.rows("select repo from lease")).containsExactly("other");
    }
  }

  @EveryDatabase
  void who_fails_again_and_again_tries_ever_more_rarely_so_that_the_archive_does_not_fill_with_copies(TestDatabase database) {
    try (Database opened = AgwpDatabase.open(database.url())) {
      Turn turn = Turn.eachHour(opened, Retention.FOR_EVER);

      assertThat(Stream.generate(turn::restAfterFailure).limit(8).map(Duration::toMinutes)).containsExactly(1L, 2L, 4L, 8L, 16L, 32L, 60L, 60L);
      assertThat(turn.isTime()).isFalse();
      turn.release();
      assertThat(turn.restAfterFailure()).as("after a turn that went well").hasMinutes(1);
    }
  }

  private static AuditOptions signed() throws GeneralSecurityException {
    byte[] secret = KeyPairGenerator.getInstance("Ed25519").generateKeyPair().getPrivate().getEncoded();
    return new AuditOptions(CheckpointKey.ofPrivate(Signer.pem("PRIVATE KEY", secret)), null);
  }

  private static boolean isFailing(Api api) {
    return api.get("/metrics").text().contains("\nagwp_retention_failing 1.0");
  }
}
