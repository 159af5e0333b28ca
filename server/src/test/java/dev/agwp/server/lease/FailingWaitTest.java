package dev.agwp.server.lease;

import static dev.agwp.server.lease.LeaseWaitTest.BEFORE_LOCK_TIMEOUT;
import static dev.agwp.server.lease.LeaseWaitTest.WAIT;
import static dev.agwp.server.lease.LeaseWaitTest.awaitTickets;
import static dev.agwp.server.lease.LeaseWaitTest.awaitTwoLooks;
import static dev.agwp.server.lease.LeaseWaitTest.granted;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.testing.Timed;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The paths that an acquire waits for come free, and the database does not let it have them. */
@Timed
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
  void a_ticket_that_cannot_be_dropped_since_somebody_holds_it_is_waited_for_once() throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql(); Connection prompt = database.connect(); Statement typed = prompt.createStatement()) {
      Leases leases = Leases.of(database.serve());
      leases.given("alice", "a");
      leases.acquireLater("bob", List.of("a"), WAIT);
      CompletableFuture<Api.Answer> hasty = leases.acquireLater("carol", List.of("a"), "\"wait_seconds\": 4");
      awaitTickets(database, 2);

      typed.execute("begin; select from lease_ticket for key share");

      hasty.join().refused(409, "failed_precondition");
      awaitTwoLooks(database);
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
