package dev.agwp.server.job.write;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agwp.server.AgwpDatabase;
import dev.agwp.server.job.claim.JobClaimer;
import dev.agwp.server.job.store.Claiming;
import dev.agwp.server.job.store.Holder;
import dev.agwp.server.lease.integration.ValidatedChanges;
import dev.agwp.server.queue.LimitedQueues;
import dev.agwp.server.queue.QueueActivity;
import dev.agwp.server.queue.QueueSignals;
import dev.agwp.server.storage.Database;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.testing.TestRequests;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a look at one lease that ran out, by the watch or by a claim, does to the portions. No server runs, whose watch would come first. */
final class DueJobsTest {
  private static final String AT_COMMIT = "constraint trigger fail after update on job initially deferred for each row";
  private static final String REFUSE = "raise 'refused by the test'";
  private static final String BREAK_OFF = "perform pg_terminate_backend(pg_backend_pid())";

  private final TestDatabase database = TestDatabase.postgresql();
  private final Database opened = AgwpDatabase.open(database.url());
  private final MeterRegistry metrics = new SimpleMeterRegistry();
  private final QueueSignals signals = new QueueSignals(queue -> {}, queue -> {});
  private final LimitedQueues limited = new LimitedQueues(opened, signals);
  private final Bookmarks bookmarks = new Bookmarks(opened);
  private final JobWrites writes = new JobWrites(new ValidatedChanges(), limited, bookmarks, signals,
      new JobMeters(metrics, new QueueActivity()), jobId -> {});
  private final DueJobs watch = new DueJobs(opened, writes);
  private final DuePortions portions = writes.due().portions();
  private final int usual = portions.ofClaim();

  @BeforeEach
  void runOutALease() {
    Api api = database.serve();
    String jobId = api.aClaimedJob("w1");
    api.server().close();
    database.expireLease(jobId);
  }

  @AfterEach
  void close() {
    opened.close();
    database.close();
  }

  @ParameterizedTest(name = "of the {0}")
  @CsvSource({"watch", "claim"})
  void a_look_that_fails_before_it_has_found_a_job_leaves_claims_their_portion(String whose) {
    fail("trigger fail before update on job", REFUSE);

    assertThatThrownBy(() -> look(whose)).hasStackTraceContaining("refused by the test");

    assertThat(portions.ofClaim()).isEqualTo(usual).isGreaterThan(1);
  }

  @ParameterizedTest(name = "of the {0}")
  @CsvSource({"watch", "claim"})
  void a_look_whose_commit_is_refused_leaves_them_one_job(String whose) {
    fail(AT_COMMIT, REFUSE);

    assertThatThrownBy(() -> look(whose)).hasStackTraceContaining("refused by the test");

    assertThat(portions.ofClaim()).isOne();
  }

  @Test
  void a_claim_that_found_nothing_due_does_not() {
    look("watch");
    fail(AT_COMMIT, REFUSE);

    assertThatThrownBy(() -> claim("q")).hasStackTraceContaining("refused by the test");

    assertThat(portions.ofClaim()).isEqualTo(usual);
  }

  @ParameterizedTest(name = "of the {0}")
  @CsvSource({"watch", "claim"})
  void nor_does_a_look_whose_connection_breaks_at_once(String whose) {
    fail(AT_COMMIT, BREAK_OFF);

    assertThatThrownBy(() -> look(whose)).hasMessageContaining("connection failed during commit");

    assertThat(portions.ofClaim()).isEqualTo(usual);
  }

  /** As a call does that has come to its deadline. */
  @Test
  void one_whose_connection_breaks_after_a_second_does() {
    fail(AT_COMMIT, "perform pg_sleep(1); " + BREAK_OFF);

    assertThatThrownBy(() -> look("claim")).hasMessageContaining("connection failed during commit");

    assertThat(portions.ofClaim()).isOne();
  }

  @Test
  void a_minute_after_a_failure_claims_have_their_portion_back_though_a_due_job_is_still_held() throws SQLException {
    AtomicLong nanos = new AtomicLong();
    DuePortions timed = new DuePortions(nanos::get);
    try (Connection holder = database.connect(); Statement statement = holder.createStatement()) {
      holder.setAutoCommit(false);
      statement.execute("select seq from job for update");
      timed.failed();

      watch.look(timed);
      assertThat(timed.ofClaim()).isOne();

      nanos.addAndGet(TimeUnit.MINUTES.toNanos(1));
      watch.look(timed);
      assertThat(timed.ofClaim()).isEqualTo(usual);
    }
  }

  private void fail(String trigger, String how) {
    database.change("create function fail() returns trigger language plpgsql as $$ begin " + how + "; return null; end $$");
    database.change("create " + trigger + " execute function fail()");
  }

  private void look(String whose) {
    if (whose.equals("watch")) {
      watch.look(portions);
    } else {
      claim("other");
    }
  }

  private void claim(String queue) {
    Claiming request = Claiming.of(new Holder("local", "w2"), List.of(queue), null, null, null, "call", TestRequests.memory());
    opened.inTransaction(tx -> new JobClaimer(writes, limited, bookmarks).claim(tx, List.of(request)));
  }
}
