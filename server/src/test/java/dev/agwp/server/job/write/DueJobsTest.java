package dev.agwp.server.job.write;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agwp.server.AgwpDatabase;
import dev.agwp.server.job.bookmark.Bookmarks;
import dev.agwp.server.lease.integration.ValidatedChanges;
import dev.agwp.server.queue.LimitedQueues;
import dev.agwp.server.queue.QueueSignals;
import dev.agwp.server.storage.Database;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.TestDatabase;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What one look of the watch, at one lease that ran out, does to the portions. No server runs, whose watch would come first. */
final class DueJobsTest {
  private final TestDatabase database = TestDatabase.postgresql();
  private final Database opened = AgwpDatabase.open(database.url());
  private final AtomicLong nanos = new AtomicLong();
  private final DuePortions portions = new DuePortions(nanos::get);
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

  @Test
  void a_look_that_fails_before_it_has_found_a_job_leaves_claims_their_portion() {
    refuseUpdates("trigger refuse before update on job");

    assertThatThrownBy(this::look).hasStackTraceContaining("refused by the test");

    assertThat(portions.ofClaim()).isEqualTo(usual).isGreaterThan(1);
  }

  @Test
  void a_look_that_fails_at_its_commit_leaves_them_one_job() {
    refuseUpdates("constraint trigger refuse after update on job initially deferred for each row");

    assertThatThrownBy(this::look).hasStackTraceContaining("refused by the test");

    assertThat(portions.ofClaim()).isOne();
  }

  @Test
  void a_minute_after_a_failure_claims_have_their_portion_back_though_a_due_job_is_still_held() throws SQLException {
    try (Connection holder = database.connect(); Statement statement = holder.createStatement()) {
      holder.setAutoCommit(false);
      statement.execute("select seq from job for update");
      portions.failed();

      look();
      assertThat(portions.ofClaim()).isOne();

      nanos.addAndGet(TimeUnit.MINUTES.toNanos(1));
      look();
      assertThat(portions.ofClaim()).isEqualTo(usual);
    }
  }

  private void refuseUpdates(String trigger) {
    database.change("create function refuse() returns trigger language plpgsql as $$ begin raise 'refused by the test'; end $$");
    database.change("create " + trigger + " execute function refuse()");
  }

  private void look() {
    MeterRegistry metrics = new SimpleMeterRegistry();
    QueueSignals signals = new QueueSignals(queue -> {}, queue -> {});
    JobWrites writes = new JobWrites(new ValidatedChanges(), new LimitedQueues(opened, signals), new Bookmarks(opened), signals,
        new JobMeters(metrics), jobId -> {});
    new DueJobs(opened, writes, signals, metrics.counter("expired")).look(portions);
  }
}
