package dev.agwp.server.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agwp.server.AgwpDatabase;
import dev.agwp.server.audit.AuditLog;
import dev.agwp.server.audit.AuditMapper;
import dev.agwp.server.job.HotStatements;
import dev.agwp.server.job.store.ClaimMapper;
import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.queue.NewQueues;
import dev.agwp.server.queue.QueueMapper;
import dev.agwp.server.request.Deadline;
import dev.agwp.server.request.Deadlines;
import dev.agwp.server.storage.postgresql.ReplicaMapper;
import dev.agwp.server.storage.sqlite.DiskReserve;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.spec.audit.Event;
import dev.agwp.spec.audit.Event.Field;
import dev.agwp.spec.audit.EventKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
final class DatabaseTest {

  @EveryDatabase
  void work_that_throws_leaves_nothing_behind(TestDatabase file) {
    try (Database database = AgwpDatabase.open(file.url())) {
      assertThatThrownBy(() -> database.inTransaction(tx -> {
        QueueMapper.of(tx).ensure(List.of("q"));
        throw new IllegalStateException("after the write");
      })).hasMessage("after the write");

      assertThat(file.rows("select name from queue")).isEmpty();
    }
  }

  @Test
  void after_a_transaction_that_could_not_begin_the_next_is_one() throws SQLException {
    try (TestDatabase file = TestDatabase.sqlite();
        Database database = AgwpDatabase.open(file.url());
        Connection other = file.connect();
        Deadlines soon = new Deadlines(Duration.ofMillis(500))) {
      other.createStatement().execute("begin immediate");
      try (Deadlines.Running deadline = soon.start(System.nanoTime(), (refusal, at) -> {})) {
        assertThatThrownBy(() -> database.inTransaction(deadline, tx -> tx)).isInstanceOf(ApiException.class);
      }
      other.createStatement().execute("rollback");

      assertThatThrownBy(() -> database.inTransaction(tx -> {
        QueueMapper.of(tx).ensure(List.of("q"));
        throw new IllegalStateException("after the write");
      })).hasMessage("after the write");

      assertThat(file.rows("select name from queue")).isEmpty();
    }
  }

  @EveryDatabase
  void an_update_that_returns_its_row_is_undone_with_its_transaction(TestDatabase file) {
    Api api = file.serve();
    String jobId = api.aQueuedJob();
    List<String> before = file.everything();
    try (Database database = AgwpDatabase.open(file.url())) {
      assertThatThrownBy(() -> database.inTransaction(tx -> {
        assertThat(ClaimMapper.of(tx).claim("q", HotStatements.claimOf("w", 1), 1, 1)).hasSize(1);
        throw new IllegalStateException("after the claim");
      })).hasMessage("after the claim");

      assertThat(file.everything()).isEqualTo(before);
      assertThat(api.job(jobId).get("attempts").asInt()).isZero();
    }
  }

  @Test
  void a_transaction_that_fails_as_it_commits_stores_nothing_and_says_so() {
    try (TestDatabase file = TestDatabase.postgresql()) {
      Api api = file.serve();
      api.aQueuedJob();
      file.change("create function refuse() returns trigger language plpgsql as $$ begin raise 'refused at the end'; end $$");
      file.change("create constraint trigger refuse after insert on audit_segment deferrable initially deferred "
          + "for each row execute function refuse()");
      List<String> before = file.everything();
      try (Database database = AgwpDatabase.open(file.url())) {
        assertThatThrownBy(() -> database.inTransaction(tx -> {
          assertThat(ClaimMapper.of(tx).claim("q", HotStatements.claimOf("w", 1), 1, 1)).hasSize(1);
          AuditLog.add(tx, Event.of(EventKind.JOB_CLAIMED, AuditMapper.of(tx).now()).with(Field.QUEUE, "q"));
          return null;
        })).hasStackTraceContaining("refused at the end");

        assertThat(file.everything()).isEqualTo(before);
        List<JobRow> claimed = database.inTransaction(tx -> ClaimMapper.of(tx).claim("q", HotStatements.claimOf("w", 1), 1, 1));
        assertThat(claimed).hasSize(1);
      }
    }
  }

  @Test
  void a_transaction_whose_connection_breaks_is_unavailable_and_the_next_has_another() {
    try (TestDatabase file = TestDatabase.postgresql(); Database database = AgwpDatabase.open(file.url())) {
      Function<Transaction, Object> cut = tx -> {
        int pid = tx.mapper(ReplicaMapper.class).notify(List.of(new ReplicaMapper.Signal("channel", "name"))).get(0);
        assertThat(file.rows("select pg_terminate_backend(" + pid + ", 20000)")).containsExactly("true");
        return QueueMapper.of(tx).find("q");
      };

      assertThatThrownBy(() -> database.inTransaction(cut)).isInstanceOf(ApiException.class).hasMessageContaining("cannot be reached");
      assertThatThrownBy(() -> database.read(cut)).isInstanceOf(ApiException.class).hasMessageContaining("cannot be reached");
      assertThat(database.<Object>read(tx -> QueueMapper.of(tx).find("q"))).isNull();
    }
  }

  @EveryDatabase
  void a_queue_that_was_undone_with_its_transaction_is_stored_by_the_next(TestDatabase file) {
    try (Database database = AgwpDatabase.open(file.url())) {
      assertThatThrownBy(() -> database.inTransaction(tx -> {
        NewQueues.ensure(tx, List.of("q"));
        throw new IllegalStateException("after the write");
      })).hasMessage("after the write");

      for (int i = 0; i < 2; i++) {
        database.inTransaction(tx -> {
          NewQueues.ensure(tx, List.of("q", "q"));
          return null;
        });
        assertThat(file.rows("select name from queue")).containsExactly("q");
      }
    }
  }

  @Test
  void a_read_repeated_in_one_transaction_sees_what_others_have_committed() {
    try (TestDatabase file = TestDatabase.postgresql(); Database database = AgwpDatabase.open(file.url())) {
      file.serve().aQueuedJob();
      database.read(tx -> {
        assertThat(QueueMapper.of(tx).find("q").paused()).isFalse();
        file.change("update queue set paused = true");
        assertThat(QueueMapper.of(tx).find("q").paused()).isTrue();
        return null;
      });
    }
  }

  @Test
  void no_new_job_takes_what_is_kept_free_of_the_disk(@TempDir Path folder) throws IOException {
    long free = Files.getFileStore(folder).getUsableSpace();

    assertThat(new DiskReserve(folder, free / 2, deadline -> 0).isUsedUp(Deadline.NONE)).isFalse();
    assertThat(new DiskReserve(folder, free * 2, deadline -> free).isUsedUp(Deadline.NONE)).isTrue();
    assertThat(new DiskReserve(folder, free * 2, deadline -> free * 2).isUsedUp(Deadline.NONE)).as("what was removed leaves room in the file")
        .isFalse();
  }

  @Test
  void a_migration_may_take_longer_than_any_call_but_not_stand_still_with_its_locks() {
    try (TestDatabase file = TestDatabase.emptyPostgresql()) {
      // Not in the schema of the server, which has to be empty at first.
      file.change("create schema seen");
      file.change("create table seen.time_limit (setting text)");
      file.change("create function seen.look() returns event_trigger language plpgsql as $$ begin insert into seen.time_limit "
          + "values (current_setting('statement_timeout') || ', idle ' || current_setting('idle_in_transaction_session_timeout')); end $$");
      file.change("create event trigger look on ddl_command_end when tag in ('CREATE TRIGGER') execute function seen.look()");

      AgwpDatabase.open(file.url()).close();

      assertThat(file.rows("select distinct setting from seen.time_limit")).containsExactly("0, idle 10s");
    }
  }

  @Test
  void a_migration_is_committed_with_its_row_of_the_history_so_that_no_kill_parts_them() {
    try (TestDatabase file = TestDatabase.emptyPostgresql()) {
      file.change("create schema seen");
      file.change("create table seen.migration (id xid)");
      file.change("create function seen.look() returns event_trigger language plpgsql as $$ begin insert into seen.migration "
          + "values (cast(pg_current_xact_id() as xid)); end $$");
      file.change("create event trigger look on ddl_command_end when tag in ('CREATE TRIGGER') execute function seen.look()");

      AgwpDatabase.open(file.url()).close();

      assertThat(file.rows("select id from seen.migration")).isNotEmpty().isSubsetOf(file.rows("select xmin from schema_history"));
    }
  }

  @EveryDatabase
  void a_schema_that_is_up_to_date_is_left_alone(TestDatabase file) {
    AgwpDatabase.open(file.url()).close();
    List<String> history = file.rows("select version, success from schema_history where version is not null");
    AgwpDatabase.open(file.url()).close();

    assertThat(file.rows("select version, success from schema_history where version is not null")).isEqualTo(history)
        .hasSize(migrations(file).size());
  }

  /** Else a server would take a database that lacks the last one for one that has them all. */
  @EveryDatabase
  void the_last_migration_is_the_one_that_a_start_looks_for(TestDatabase file) {
    assertThat(migrations(file).last()).startsWith("%04d_".formatted(Migrations.NEWEST));
  }

  @Test
  void replicas_that_start_at_once_bring_the_schema_up_to_date_once() throws InterruptedException, ExecutionException {
    ExecutorService replicas = Executors.newFixedThreadPool(6);
    try (TestDatabase file = TestDatabase.emptyPostgresql()) {
      List<Callable<Database>> starts = IntStream.range(0, 6).<Callable<Database>>mapToObj(i -> () -> AgwpDatabase.open(file.url()))
          .toList();
      for (Future<Database> start : replicas.invokeAll(starts)) {
        start.get().close();
      }

      assertThat(file.number("select count(version) from schema_history")).isEqualTo(migrations(file).size());
    } finally {
      replicas.shutdownNow();
    }
  }

  /** The files that bring a schema up to date. */
  private static SortedSet<String> migrations(TestDatabase file) {
    String kind = DatabaseKind.of(file.url()).databaseId();
    return new TreeSet<>(List.of(Path.of("src/main/resources/dev/agwp/server/storage/migrations", kind).toFile().list()));
  }

  @Test
  void a_database_that_cannot_be_opened_says_why_without_its_password(@TempDir Path folder) throws java.io.IOException {
    assertThatThrownBy(() -> AgwpDatabase.open("jdbc:mysql://host/db?password=secret"))
        .isInstanceOf(CannotOpenDatabase.class).hasMessageContaining("jdbc:sqlite:FILE").hasMessageNotContaining("secret");
    assertThatThrownBy(() -> AgwpDatabase.open("jdbc:sqlite:" + folder.resolve("missing").resolve("agwp.db")))
        .isInstanceOf(CannotOpenDatabase.class);
    Path notADatabase = Files.writeString(folder.resolve("text.db"), "this is no database, whatever its name says. ".repeat(50));
    assertThatThrownBy(() -> AgwpDatabase.open("jdbc:sqlite:" + notADatabase)).isInstanceOf(CannotOpenDatabase.class);
    assertThat(Files.readString(notADatabase)).startsWith("this is no database");
  }
}
