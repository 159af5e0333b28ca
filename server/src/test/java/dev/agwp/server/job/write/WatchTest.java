package dev.agwp.server.job.write;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.server.AgwpDatabase;
import dev.agwp.server.job.HotStatements;
import dev.agwp.server.job.store.ClaimMapper;
import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.job.store.StateMapper;
import dev.agwp.server.job.store.Stretch;
import dev.agwp.server.storage.Database;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.CiTier;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.ibatis.session.SqlSession;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** ADR-0059: a claim that begins at bookmarks gets what one from the head would, whoever has written what since the look that found them. */
@CiTier
final class WatchTest {
  private static final List<String> QUEUES = List.of("q", "r");
  private static final List<Integer> PRIORITIES = List.of(Integer.MAX_VALUE, 5, 1, 0, -1, -3, Integer.MIN_VALUE);
  private static final String NOW = "cast(extract(epoch from clock_timestamp()) * 1000 as bigint)";
  private static final List<String> RUN_ATS = List.of(NOW, NOW, NOW + " - 90", NOW + " - 250", NOW + " - 60000", "1");

  private final TestDatabase database = TestDatabase.postgresql();
  private final Database opened = AgwpDatabase.open(database.url());

  @BeforeEach
  void makeQueues() {
    database.change("insert into queue (name, created_at) values ('q', 1), ('r', 1)");
  }

  @AfterEach
  void close() {
    try (database) {
      opened.close();
    }
  }

  @Test
  void nothing_is_noted_while_nobody_watches() {
    write(enqueue("old", "q", 0, "1"));

    assertThat(database.number("select count(*) from late_job")).isZero();
  }

  @Test
  void whatever_happens_between_looks_claims_get_the_first_jobs_in_order() {
    Random random = new Random(59);
    Watch watch = new Watch(opened, now());
    Found found = look(watch, PRIORITIES);
    int claimed = 0;
    for (int step = 0; step < 400; step++) {
      int priority = PRIORITIES.get(random.nextInt(PRIORITIES.size()));
      String runAt = RUN_ATS.get(random.nextInt(RUN_ATS.size()));
      String anyJob = " where seq = " + (1 + random.nextInt(1 + step / 3)) + " returning job_id";
      List<String> moves = List.of("priority = " + priority, "run_at = " + runAt, "queue = 'q'");
      switch (random.nextInt(10)) {
        case 0, 1, 2 -> write(enqueue("j" + step, QUEUES.get(random.nextInt(2)), priority, runAt));
        case 3 -> write("update job set state = 'queued', claimable = true, claimed_by = null, lease_expires_at = null" + anyJob);
        case 4 -> write("update job set " + moves.get(random.nextInt(moves.size())) + anyJob);
        case 5 -> found = look(watch, PRIORITIES.stream().filter(each -> each == 0 || random.nextInt(4) > 0).toList());
        default -> claimed += claimsAsFromTheHead(found, QUEUES.subList(0, 1 + random.nextInt(2)), 1 + random.nextInt(2));
      }
    }
    assertThat(claimed).isGreaterThan(100);
  }

  @Test
  void a_job_that_was_on_time_and_is_committed_after_several_looks_is_not_passed_over() throws SQLException {
    Watch watch = new Watch(opened, now());
    look(watch, List.of(0));
    try (Connection slow = database.connect()) {
      slow.setAutoCommit(false);
      slow.createStatement().execute(enqueue("slow", "q", 0, NOW));
      long wroteMs = now();
      await().until(() -> now() > wroteMs + 500);
      look(watch, List.of(0));
      write(enqueue("later", "q", 0, NOW));
      Found found = look(watch, List.of(0));
      slow.commit();

      assertThat(found.dueAtMin()).as("nor would a lease be that it gave").isLessThan(database.number("select min(run_at) from job"));
      assertThat(claim(found, List.of("q"), 1)).containsExactly("slow");
    }
  }

  @Test
  void there_is_no_bookmark_while_a_transaction_goes_on_that_wrote_before_jobs_were_noted() throws SQLException {
    try (Connection slow = database.connect()) {
      slow.setAutoCommit(false);
      slow.createStatement().execute(enqueue("old", "q", 0, "1"));
      Watch watch = new Watch(opened, now());

      assertThat(Stream.generate(() -> watch.look(now(), wanted(List.of(0)))).limit(2)).allSatisfy(found -> assertThat(found).isEmpty());
      slow.commit();
      assertThat(claim(look(watch, List.of(0)), List.of("q"), 1)).containsExactly("old");
    }
  }

  @Test
  void a_job_is_noted_by_a_transaction_whose_snapshot_is_older_than_the_watch() throws SQLException {
    try (SqlSession session = opened.openSession(); Statement statement = session.getConnection().createStatement()) {
      session.getConnection().setAutoCommit(false);
      statement.execute("set transaction isolation level repeatable read; select count(*) from job");
      Found found = look(new Watch(opened, now()), List.of(0));
      statement.execute(enqueue("old", "q", 0, "1"));
      session.getMapper(BookmarkMapper.class).addLateJobs(new Long[] {1L});
      session.getConnection().commit();

      assertThat(claim(found, List.of("q"), 1)).containsExactly("old");
    }
  }

  @Test
  void the_first_job_is_found_among_more_late_ones_than_a_claim_reads_notes_of() {
    Found found = look(new Watch(opened, now()), List.of(0));
    database.change("insert into late_job select 'q', 0, " + NOW + ", 2, 1 from generate_series(1, 6000)");
    write(enqueue("later", "q", 0, "2"));
    write(enqueue("first", "q", 0, "1"));

    assertThat(claim(found, List.of("q"), 1)).containsExactly("first");
  }

  @Test
  void the_one_priority_below_the_lowest_bookmark_is_not_left_out() {
    Found found = look(new Watch(opened, now()), List.of(Integer.MIN_VALUE + 1));
    write(enqueue("last", "q", Integer.MIN_VALUE, NOW));

    assertThat(claim(found, List.of("q"), 1)).containsExactly("last");
  }

  @Test
  void a_job_is_found_that_was_noted_after_the_look_by_a_clock_that_was_set_back_a_little() {
    Watch watch = new Watch(opened, now());
    long lookedMs = now();
    Found found = watch.look(lookedMs, wanted(List.of(0))).orElseThrow();
    write(enqueue("old", "q", 0, "1"));
    database.change("update late_job set noted_at = " + (lookedMs - Watch.SET_BACK_MS_MAX + 1));
    await().until(() -> now() > lookedMs + Watch.SET_BACK_MS_MAX);

    assertThat(claim(found, List.of("q"), 1)).containsExactly("old");
  }

  @Test
  void a_bookmark_moves_on_among_jobs_of_one_time() {
    List.of("a", "b", "c").forEach(jobId -> write(enqueue(jobId, "q", 0, "1")));
    Watch watch = new Watch(opened, now());
    assertThat(claim(look(watch, List.of(0)), List.of("q"), 2)).containsExactly("a", "b");

    assertThat(look(watch, List.of(0)).marked(Stretch.whole("q", 0, 0)).bookmark().fromSeq())
        .isEqualTo(database.number("select seq from job where job_id = 'c'"));
  }

  @Test
  void a_bookmark_counts_no_more_once_jobs_are_not_noted() {
    Found found = look(new Watch(opened, now() - Watch.LASTS_MS - 1), List.of(0));
    write(enqueue("old", "q", 0, "1"));

    assertThat(database.number("select count(*) from late_job")).isZero();
    assertThat(claim(found, List.of("q"), 1)).containsExactly("old");
  }

  @Test
  void a_bookmark_counts_no_more_once_the_clock_was_set_back() {
    long ahead = now() + 3_600_000;
    Found found = new Watch(opened, ahead).look(ahead, wanted(List.of(0))).orElseThrow();
    write(enqueue("now", "q", 0, NOW));

    assertThat(claim(found, List.of("q"), 1)).containsExactly("now");
  }

  @Test
  void what_is_due_is_looked_for_from_the_first_job_on_that_still_is() {
    write(enqueue("a", "q", 0, "1"));
    write(enqueue("b", "q", 0, "2"));
    database.change("update job set claimable = false, recheck_at = run_at");
    Watch watch = new Watch(opened, now());
    assertThat(look(watch, List.of()).dueAtMin()).isEqualTo(1);

    database.change("update job set recheck_at = null where job_id = 'a'");
    assertThat(look(watch, List.of()).dueAtMin()).isEqualTo(2);

    database.change("update job set recheck_at = " + NOW + " + 60000");
    long before = now();
    assertThat(look(watch, List.of()).dueAtMin()).isBetween(before - 1_000, now());
  }

  @Test
  void notes_that_no_watch_asks_for_any_more_are_removed() {
    database.change("insert into late_job_watch values (" + NOW + " - 600000), (" + NOW + " + 60000)");
    database.change("insert into late_job select 'q', 0, " + NOW + " - 600000, 1, 1 from generate_series(1, 20001)");
    write(enqueue("late", "q", 0, "1"));

    try (Bookmarks bookmarks = new Bookmarks(opened)) {
      bookmarks.start();
      await().until(() -> database.number("select count(*) from late_job") == 1);
    }
    assertThat(database.number("select count(*) from late_job_watch")).isEqualTo(1);
  }

  private int claimsAsFromTheHead(Found found, List<String> queues, int jobsMax) {
    List<String> first = database.rows("select job_id from job where claimable and queue in ('" + String.join("', '", queues)
        + "') order by priority desc, run_at, seq limit " + jobsMax);
    assertThat(claim(found, queues, jobsMax)).isEqualTo(first);
    return first.size();
  }

  private List<String> claim(Found found, List<String> queues, int jobsMax) {
    String worker = UUID.randomUUID().toString();
    return opened.inTransaction(tx -> ClaimMapper.of(tx).claimFromBookmarks(found.stretches(queues), HotStatements.claimOf(worker, jobsMax), jobsMax,
        jobsMax)).stream().sorted(JobRow.CLAIM_ORDER).map(JobRow::jobId).toList();
  }

  private Found look(Watch watch, List<Integer> priorities) {
    return watch.look(now(), wanted(priorities)).orElseThrow();
  }

  private static List<Stretch> wanted(List<Integer> priorities) {
    return QUEUES.stream().flatMap(queue -> priorities.stream().map(priority -> Stretch.whole(queue, priority, priority))).toList();
  }

  /** Runs a statement that returns the IDs of the jobs that it writes, and records the late ones as a server does. */
  private void write(String sql) {
    String[] jobIds = database.rows(sql).toArray(String[]::new);
    long nowMs = now();
    opened.inTransaction(tx -> {
      StateMapper.of(tx).lock(jobIds).forEach(job -> LateJobs.addIfLate(tx, job, nowMs));
      return null;
    });
  }

  private static String enqueue(String jobId, String queue, int priority, String runAt) {
    return "with stored as (insert into job (job_id, queue, state, claimable, priority, run_at, max_attempts, created_at, updated_at) "
        + "values ('%s', '%s', 'queued', true, %d, %s, 1000, 1, 1) returning seq, job_id) ".formatted(jobId, queue, priority, runAt)
        + "insert into job_definition (seq, job_id, payload) select seq, job_id, '{}' from stored returning job_id";
  }

  private long now() {
    return database.number("select " + NOW);
  }
}
