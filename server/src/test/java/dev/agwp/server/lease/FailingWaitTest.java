package dev.agwp.server.lease;

import static dev.agwp.server.lease.LeaseWaitTest.BEFORE_LOCK_TIMEOUT;
import static dev.agwp.server.lease.LeaseWaitTest.WAIT;
import static dev.agwp.server.lease.LeaseWaitTest.awaitTickets;
import static dev.agwp.server.lease.LeaseWaitTest.awaitTwoLooks;
import static dev.agwp.server.lease.LeaseWaitTest.granted;
import static dev.agwp.server.lease.LeaseWaitTest.waitOnSocket;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.testing.Timed;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.net.Socket;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The paths that an acquire waits for come free, and the database does not let it have them. */
@Timed
@Thorough
final class FailingWaitTest {
  private static final String HOLD = "begin; select from lease_repo where repo = 'r' for no key update";

  @Test
  void who_is_refused_for_a_fault_of_the_database_does_not_stand_in_the_way_of_its_own_next_try() {
    try (TestDatabase database = TestDatabase.postgresql()) {
      Leases leases = Leases.of(database.serve());
      ObjectNode held = leases.given("alice", "a");
      CompletableFuture<Api.Answer> waiting = leases.acquireLater("bob", List.of("a"), WAIT);
      awaitTickets(database, 1);
      // The first would give the lease, the second only drop the ticket.
      database.change("create sequence tries; create function fail() returns trigger language plpgsql as $$ begin raise disk_full; end $$");
      database.change("create trigger twice before delete on lease_ticket for each row when (nextval('tries') <= 2) execute function fail()");

      Leases.expire(database, held);

      assertThat(waiting).succeedsWithin(Duration.ofSeconds(20)).satisfies(answer -> answer.refused(503, "unavailable"));
      awaitTickets(database, 0);
      leases.given("bob", "a");
    }
  }

  @Test
  void those_who_wait_in_a_repo_whose_row_is_held_keep_their_places_until_their_time_is_over_and_hold_up_no_other_repo() throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql(); Connection prompt = database.connect(); Statement typed = prompt.createStatement()) {
      Leases leases = Leases.of(database.serve());
      Leases elsewhere = new Leases(leases.api(), "other");
      ObjectNode held = leases.given("alice", "a/");
      ObjectNode heldElsewhere = elsewhere.given("alice", "a");
      List<CompletableFuture<Api.Answer>> patient = new ArrayList<>();
      for (int i = 1; i <= 3; i++) {
        patient.add(leases.acquireLater("bob", List.of("a/" + i), WAIT));
        awaitTickets(database, i);
      }
      CompletableFuture<Api.Answer> other = elsewhere.acquireLater("carol", List.of("a"), WAIT);
      CompletableFuture<Api.Answer> hasty = leases.acquireLater("dave", List.of("a/4"), "\"wait_seconds\": 8");
      awaitTickets(database, 5);

      typed.execute(HOLD);
      Leases.expire(database, held);

      hasty.join().refused(503, "unavailable");
      assertThat(hasty.join().text()).doesNotContain("may have been applied");
      awaitTwoLooks(database);
      elsewhere.release(heldElsewhere).ok();
      assertThat(other).succeedsWithin(BEFORE_LOCK_TIMEOUT).satisfies(Api.Answer::ok);
      assertThat(patient).noneMatch(CompletableFuture::isDone);
      typed.execute("rollback");
      assertThat(patient).map(each -> granted(each).get("fencing_token").asLong()).containsExactly(2L, 3L, 4L);
      awaitTickets(database, 0);
    }
  }

  @Test
  void a_ticket_that_cannot_be_dropped_since_somebody_holds_it_is_in_the_way_of_nobody() throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql(); Connection prompt = database.connect(); Statement typed = prompt.createStatement()) {
      Leases leases = Leases.of(database.serve());
      leases.given("alice", "a");
      leases.acquireLater("bob", List.of("a"), WAIT);
      CompletableFuture<Api.Answer> hasty = leases.acquireLater("carol", List.of("a", "b"), "\"wait_seconds\": 4");
      awaitTickets(database, 2);

      typed.execute("begin; select from lease_ticket for key share");

      hasty.join().refused(409, "failed_precondition");
      leases.given("dave", "b");
      awaitTwoLooks(database);
    }
  }

  @Test
  void a_ticket_that_somebody_holds_keeps_no_other_from_being_kept() throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql(); Connection prompt = database.connect(); Statement typed = prompt.createStatement()) {
      Leases leases = Leases.of(database.serve());
      leases.given("alice", "a");
      List.of("bob", "carol").forEach(holder -> leases.acquireLater(holder, List.of("a"), WAIT));
      awaitTickets(database, 2);

      typed.execute("begin; select from lease_ticket where holder = 'local|bob' for update");

      awaitTwoLooks(database);
    }
  }

  @Test
  void nobody_loses_its_place_while_one_held_repo_after_the_other_is_waited_for() throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql(); Connection prompt = database.connect(); Statement typed = prompt.createStatement()) {
      Leases leases = Leases.of(database.serve());
      for (String repo : List.of("r", "held1", "held2", "held3")) {
        new Leases(leases.api(), repo).given("alice", "a");
        new Leases(leases.api(), repo).acquireLater("bob", List.of("a", "b"), WAIT);
      }
      awaitTickets(database, 4);

      typed.execute("begin; select from lease_repo where repo <> 'r' for no key update");
      database.change("update lease set expires_at = 1 where repo <> 'r'");

      await().during(Duration.ofSeconds(14)).atMost(Duration.ofSeconds(20)).pollInterval(Duration.ofMillis(500))
          .untilAsserted(() -> leases.acquire("late", List.of("b")).refused(409, "failed_precondition"));
    }
  }

  @Test
  void who_hangs_up_while_its_try_waits_for_the_repo_gets_no_lease() throws SQLException, IOException {
    try (TestDatabase database = TestDatabase.postgresql(); Connection prompt = database.connect(); Statement typed = prompt.createStatement()) {
      Leases leases = Leases.of(database.serve());
      ObjectNode held = leases.given("alice", "a");
      try (Socket socket = waitOnSocket(leases, List.of("a"))) {
        awaitTickets(database, 1);
        typed.execute(HOLD);
        Leases.expire(database, held);
        await().until(() -> database.waitingForLocks() == 1);
      }
      // Time for the server to see it, of which it gives no sign.
      await().until(() -> database.number("select count(*) from pg_stat_activity where datname = current_database() "
          + "and wait_event_type = 'Lock' and query_start > now() - interval '2 s'") == 0);

      typed.execute("rollback");

      awaitTickets(database, 0);
      leases.given("carol", "a");
    }
  }

  @Test
  void a_server_that_stops_drops_all_tickets_at_once_so_that_a_slow_database_leaves_none_unanswered() {
    try (TestDatabase database = TestDatabase.postgresql()) {
      Leases leases = Leases.of(database.serve());
      leases.given("alice", "a");
      List<CompletableFuture<Api.Answer>> waiting = Stream.generate(() -> leases.acquireLater("bob", List.of("a"), WAIT)).limit(5).toList();
      await().until(() -> leases.api().get("/metrics").text().contains("agwp_leases_waiting 5.0"));
      database.change("create sequence drops; create function noop() returns trigger language plpgsql as $$ begin return null; end $$");
      database.change("create trigger counted after delete on lease_ticket when (nextval('drops') = 0) execute function noop()");

      leases.api().server().close();

      waiting.forEach(each -> each.join().refused(503, "unavailable"));
      assertThat(database.number("select count(*) from lease_ticket")).isZero();
      // A last look may drop them again.
      assertThat(database.number("select last_value from drops")).isLessThanOrEqualTo(2);
    }
  }

  @Test
  void many_waits_that_end_at_once_on_a_slow_database_are_told_who_is_in_their_way() {
    try (TestDatabase database = TestDatabase.postgresql()) {
      Leases leases = Leases.of(database.serve());
      leases.given("alice", "a");
      database.change("create function slow() returns trigger language plpgsql as $$ begin perform pg_sleep(0.5); return null; end $$");
      database.change("create trigger slow after delete on lease_ticket execute function slow()");

      CompletableFuture<Api.Answer> patient = leases.acquireLater("carol", List.of("a"), WAIT);
      List<CompletableFuture<Api.Answer>> waiting =
          Stream.generate(() -> leases.acquireLater("bob", List.of("a"), "\"wait_seconds\": 2")).limit(40).toList();

      waiting.forEach(each -> each.join().refused(409, "failed_precondition"));
      assertThat(database.rows("select holder from lease_ticket")).containsExactly("local|carol");
      assertThat(patient).isNotDone();
    }
  }

  @Test
  void on_a_slow_database_waits_in_a_hundred_repos_end_in_time_each_by_what_is_held_in_its_own() {
    try (TestDatabase database = TestDatabase.postgresql()) {
      Api api = database.serve();
      List<Leases> repos = IntStream.range(0, 100).mapToObj(i -> new Leases(api, "r" + i)).toList();
      List<ObjectNode> held = repos.stream().map(repo -> repo.given("alice", "a")).toList();
      List<CompletableFuture<Api.Answer>> waiting =
          repos.stream().map(repo -> repo.acquireLater("bob", List.of("a"), "\"wait_seconds\": 8")).toList();
      awaitTickets(database, repos.size());

      database.change("alter table lease_path rename to fast; create view lease_path as select * from fast where (select true from pg_sleep(0.1))");
      Leases.expire(database, held.get(0));

      waiting.get(0).join().ok();
      waiting.stream().skip(1).forEach(each -> each.join().refused(409, "failed_precondition"));
    }
  }

  @Test
  void a_wait_that_is_ended_late_gets_what_has_come_free_by_then() throws SQLException {
    endedLateAfter(Leases::expire).ok();
  }

  @Test
  void a_wait_that_is_ended_late_is_not_told_of_a_holder_that_nobody_could_look_for() throws SQLException {
    endedLateAfter((database, held) -> database.goAway()).refused(503, "unavailable");
  }

  /** The answer to one whose time is over while the last try of another waits for its repo. */
  private static Api.Answer endedLateAfter(BiConsumer<TestDatabase, ObjectNode> withLeaseInItsWay) throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql(); Connection prompt = database.connect(); Statement typed = prompt.createStatement()) {
      Leases leases = Leases.of(database.serve());
      Leases elsewhere = new Leases(leases.api(), "other");
      leases.given("alice", "a");
      ObjectNode held = elsewhere.given("alice", "a");
      leases.acquireLater("bob", List.of("a"), "\"wait_seconds\": 4");
      awaitTickets(database, 1);
      CompletableFuture<Api.Answer> late = elsewhere.acquireLater("carol", List.of("a"), "\"wait_seconds\": 4");
      awaitTickets(database, 2);
      typed.execute(HOLD);
      await().atMost(Duration.ofSeconds(20)).until(() -> database.number("select count(*) from pg_stat_activity where datname = current_database() "
          + "and wait_event_type = 'Lock' and query_start < now() - interval '2 s'") == 1);
      withLeaseInItsWay.accept(database, held);
      return late.join();
    }
  }

  /** In the minute after a lock was waited for in vain, each try asks only briefly (ADR-0067). */
  @Test
  void a_row_that_is_held_for_a_moment_as_a_wait_ends_does_not_change_its_answer() throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql(); Connection prompt = database.connect(); Statement typed = prompt.createStatement()) {
      Leases leases = Leases.of(database.serve());
      leases.given("alice", "a");
      typed.execute(HOLD);
      leases.acquire("bob", List.of("a")).refused(503, "unavailable");
      typed.execute("rollback");
      CompletableFuture<Api.Answer> waiting = leases.acquireLater("bob", List.of("a"), "\"wait_seconds\": 4");
      awaitTickets(database, 1);

      typed.execute(HOLD);
      await().pollInterval(Duration.ofMillis(10)).until(() -> database.waitingForLocks() == 1);
      await().pollInterval(Duration.ofMillis(10)).until(() -> database.waitingForLocks() == 0);
      typed.execute("rollback");

      waiting.join().refused(409, "failed_precondition");
    }
  }
}
