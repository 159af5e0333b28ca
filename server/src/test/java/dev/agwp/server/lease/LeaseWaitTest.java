package dev.agwp.server.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeout;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.server.AgwpDatabase;
import dev.agwp.server.storage.Database;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.testing.TestRequests;
import dev.agwp.server.testing.Timed;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Extended;
import dev.agwp.testing.Thorough;
import dev.agwp.testing.WallClock;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

@Timed
final class LeaseWaitTest {
  static final String WAIT = "\"wait_seconds\": 60";
  static final Duration BEFORE_LOCK_TIMEOUT = Duration.ofSeconds(4);

  @EveryDatabase
  void a_waiting_acquire_gets_the_paths_of_a_lease_that_expires(TestDatabase database) {
    Leases leases = Leases.of(database.serve());
    leases.acquire("alice", List.of("a"), "\"ttl_seconds\": 1").ok();

    ObjectNode lease = leases.acquire("bob", List.of("a"), "\"wait_seconds\": 20").ok();

    assertThat(lease.get("fencing_token").asLong()).isEqualTo(2);
  }

  @EveryDatabase
  void those_who_wait_are_served_in_the_order_in_which_they_came(TestDatabase database) {
    Leases leases = Leases.of(database.serve());
    ObjectNode held = leases.given("w0", "a");
    List<CompletableFuture<Api.Answer>> waiting = new ArrayList<>();
    for (int i = 1; i <= 10; i++) {
      waiting.add(leases.acquireLater("w" + i, List.of("a"), WAIT));
      awaitTickets(database, i);
    }

    for (CompletableFuture<Api.Answer> next : waiting) {
      leases.release(held).ok();
      held = granted(next);
      assertThat(waiting.stream().filter(CompletableFuture::isDone)).hasSize(waiting.indexOf(next) + 1);
    }
  }

  @EveryDatabase
  void nobody_passes_one_that_waits_for_an_overlapping_path(TestDatabase database) {
    Leases leases = Leases.of(database.serve());
    ObjectNode held = leases.given("alice", "a");
    CompletableFuture<Api.Answer> bob = leases.acquireLater("bob", List.of("a", "b/"), WAIT);
    awaitTickets(database, 1);
    List<String> before = database.everything();

    // b/ is held by nobody, but bob would starve.
    Api.Answer refused = leases.acquire("carol", List.of("b/c"));
    refused.refused(409, "failed_precondition");
    assertThat(refused.json().get("reason").asText()).isEqualTo("lease_held");
    assertThat(refused.json().get("detail").asText()).contains("local|bob").contains("is already waiting");
    assertThat(database.everything()).isEqualTo(before);
    CompletableFuture<Api.Answer> dave = leases.acquireLater("dave", List.of("b/c"), WAIT);
    awaitTickets(database, 2);
    leases.given("erin", "c");

    leases.release(held).ok();
    ObjectNode lease = granted(bob);
    assertThat(dave).isNotDone();
    leases.release(lease).ok();
    granted(dave);
  }

  @EveryDatabase
  @Extended
  void who_waits_in_vain_is_refused_and_leaves_nothing_behind(TestDatabase database) {
    Leases leases = Leases.of(database.serve());
    leases.given("alice", "a");
    List<String> before = database.everything();

    long began = System.nanoTime();
    Api.Answer refused = leases.acquire("bob", List.of("a"), "\"wait_seconds\": 1");

    refused.refused(409, "failed_precondition");
    assertThat(refused.json().get("detail").asText()).contains("local|alice");
    WallClock.check(() -> assertThat(Duration.ofNanos(System.nanoTime() - began)).isBetween(Duration.ofMillis(950), Duration.ofSeconds(5)));
    assertThat(database.everything()).isEqualTo(before);
  }

  @EveryDatabase
  void a_client_that_hangs_up_gives_up_its_place(TestDatabase database) throws IOException {
    Leases leases = Leases.of(database.serve());
    ObjectNode held = leases.given("alice", "a");
    try (Socket socket = waitOnSocket(leases, List.of("a", "b"))) {
      awaitTickets(database, 1);
    }
    CompletableFuture<Api.Answer> next = leases.acquireLater("bob", List.of("b"), WAIT);

    // Long before its wait or its ticket would have ended.
    assertThat(next.orTimeout(8, TimeUnit.SECONDS).join().status()).isEqualTo(201);
    leases.release(held).ok();
    leases.given("carol", "a");
  }

  @EveryDatabase
  @CiTier
  void a_ticket_whose_server_died_ends_by_itself(TestDatabase database) {
    Leases leases = Leases.of(database.serve());
    leases.given("alice", "a");
    database.change("insert into lease_ticket (repo, holder, alive_until) select 'r', 'local|dead', max(acquired_at) + 3000 from lease");
    database.change("insert into lease_ticket_path (repo, path, ticket) select 'r', 'b', seq from lease_ticket");
    leases.acquire("bob", List.of("b")).refused(409, "failed_precondition");

    leases.acquire("bob", List.of("b"), "\"wait_seconds\": 20").ok();

    // Nobody waits as long as that: the next one to wait sweeps it away.
    database.change("update lease_ticket set alive_until = 1");
    leases.acquire("carol", List.of("a"), "\"wait_seconds\": 1").refused(409, "failed_precondition");
    assertThat(database.number("select count(*) from lease_ticket")).isZero();
    assertThat(database.number("select count(*) from lease_ticket_path")).isZero();
  }

  @EveryDatabase
  void a_waiting_acquire_keeps_its_place_longer_than_a_ticket_lives_by_itself(TestDatabase database) {
    Leases leases = Leases.of(database.serve());
    ObjectNode held = leases.given("alice", "a");
    CompletableFuture<Api.Answer> bob = leases.acquireLater("bob", List.of("a"), WAIT);
    awaitTickets(database, 1);

    database.change("update lease_ticket set alive_until = 1");
    await().until(() -> database.number("select count(*) from lease_ticket where alive_until > 1") == 1);

    CompletableFuture<Api.Answer> carol = leases.acquireLater("carol", List.of("a"), WAIT);
    awaitTickets(database, 2);
    leases.release(held).ok();
    granted(bob);
    assertThat(carol).isNotDone();
  }

  @EveryDatabase
  @Thorough
  void many_waiting_acquires_hold_no_threads(TestDatabase database) {
    Leases leases = Leases.of(database.serve());
    ObjectNode held = leases.given("alice", "a/");
    // More than the server has threads for requests.
    List<CompletableFuture<Api.Answer>> waiting = new ArrayList<>();
    for (int i = 1; i <= 300; i++) {
      waiting.add(leases.acquireLater("w" + i, List.of("a/f" + i), WAIT));
      // Few at a time: they take the repo's lock in turn, and on a slow machine the last of hundreds is told to try again.
      if (i % 10 == 0) {
        awaitTickets(database, i);
      }
    }
    // The last ticket is in the database a moment before its call waits.
    await().until(() -> leases.api().get("/metrics").text().contains("agwp_leases_waiting 300.0"));

    leases.release(held).ok();

    assertThat(waiting.stream().map(each -> granted(each).get("fencing_token").asLong()).distinct()).hasSize(300);
  }

  @EveryDatabase
  @Thorough
  void what_is_waited_for_has_a_limit(TestDatabase database) {
    Leases leases = Leases.of(database.serve());
    ObjectNode held = leases.given("alice", "d/");
    List<CompletableFuture<Api.Answer>> waiting = new ArrayList<>();
    // One by one: each holds the repo's lock for long, and on a slow machine the last of four at once is told to try again.
    for (int i = 0; i < 4; i++) {
      waiting.add(leases.acquireLater("bob" + i, deepPaths(i), WAIT));
      awaitTickets(database, i + 1);
    }

    // Who is refused takes up nothing.
    for (int i = 0; i < 2; i++) {
      leases.acquire("carol", deepPaths(4), WAIT).refused(429, "resource_exhausted");
    }
    leases.acquire("carol", deepPaths(4)).refused(409, "failed_precondition");

    leases.release(held).ok();
    waiting.forEach(LeaseWaitTest::granted);
    leases.acquire("carol", deepPaths(4), WAIT).ok();
  }

  /** Nearly as much as a request may name: each path has folders of its own above it. */
  private static List<String> deepPaths(int number) {
    return IntStream.range(0, 340).mapToObj(i -> "d/" + number + "-" + i + "/" + "a/".repeat(58) + "b").toList();
  }

  @EveryDatabase
  void a_server_that_stops_sends_waiting_acquires_away_to_try_again_and_takes_their_tickets_along(TestDatabase database) {
    Leases leases = Leases.of(database.serve());
    leases.given("alice", "a");
    CompletableFuture<Api.Answer> waiting = leases.acquireLater("bob", List.of("a"), WAIT);
    awaitTickets(database, 1);

    leases.api().server().close();

    Api.Answer refused = waiting.orTimeout(10, TimeUnit.SECONDS).join();
    refused.refused(503, "unavailable");
    assertThat(refused.header("Retry-After")).isNotNull();
    assertThat(database.number("select count(*) from lease_ticket")).isZero();
  }

  @EveryDatabase
  void a_waiting_acquire_that_was_sent_again_is_answered_with_the_lease_of_the_first(TestDatabase database) {
    Leases leases = Leases.of(database.serve());
    assertSentAgainIsAnswered(database, leases, leases);
  }

  @Test
  void a_waiting_acquire_that_was_sent_again_to_another_replica_is_answered_there() {
    try (TestDatabase database = TestDatabase.postgresql()) {
      assertSentAgainIsAnswered(database, Leases.of(database.serve()), Leases.of(database.serve()));
    }
  }

  @EveryDatabase
  void who_would_wait_for_paths_that_are_free_gets_them_with_the_first_token(TestDatabase database) {
    Api.Answer given = Leases.of(database.serve()).acquire("alice", List.of("a"), "\"wait_seconds\": 1");

    assertThat(given.ok().get("fencing_token").asLong()).isOne();
    assertThat(given.status()).isEqualTo(201);
  }

  @EveryDatabase
  void an_acquire_that_comes_while_its_server_stops_is_sent_away_too(TestDatabase file) {
    Leases.of(file.serve()).given("alice", "a");
    List<String> paths = List.of("a");
    try (Database database = AgwpDatabase.open(file.url())) {
      LeaseWaiters waiters = new LeaseWaiters(database);
      waiters.close();

      var answer = waiters.acquireOrWait(TestRequests.context(),
          new Acquiring("r", paths, PathRange.overlapping(paths), "local|bob", 60, null, "call"), 60);

      assertThat(answer).failsWithin(Duration.ZERO).withThrowableThat().withMessageContaining("this server is stopping");
      assertThat(file.number("select count(*) from lease_ticket")).isZero();
    }
  }

  /** One thread looks for those of all repos, each second. Pair by pair these are twenty million rows. */
  @EveryDatabase
  @Thorough
  void of_many_that_wait_for_the_same_many_paths_the_first_is_found_at_once(TestDatabase file) {
    Leases.of(file.serve()).given("alice", "other");
    List<String> paths = IntStream.range(0, 100).mapToObj(i -> "f" + i).toList();
    Acquiring asked = new Acquiring("r", paths, PathRange.overlapping(paths), "local|bob", 60, null, "call");
    try (Database database = AgwpDatabase.open(file.url())) {
      List<Long> tickets = database.inTransaction(tx -> Stream.generate(() -> Tickets.take(tx, asked)).limit(640).toList());
      file.change("update lease_ticket set alive_until = alive_until + 600000");
      List<WaitingRanges> waiting = tickets.stream().map(ticket -> new WaitingRanges(ticket, "r", asked.ranges())).toList();

      List<InTheWay> blocked = assertTimeout(Duration.ofSeconds(5), () -> database.read(tx -> LeaseMapper.of(tx).blocked(waiting)));

      assertThat(blocked).map(InTheWay::ticket).containsExactlyInAnyOrderElementsOf(tickets.subList(1, tickets.size()));
    }
  }

  @EveryDatabase
  void an_acquire_waits_on_whichever_of_its_paths_is_held_or_waited_for(TestDatabase file) {
    Leases.of(file.serve()).given("alice", "held");
    List<List<String>> inOrder =
        List.of(List.of("a", "b/"), List.of("c", "d", "held"), List.of("e", "f", "b/g"), List.of("h", "i"), List.of("j", "c"));
    try (Database database = AgwpDatabase.open(file.url())) {
      List<WaitingRanges> waiting = inOrder.stream()
          .map(paths -> new Acquiring("r", paths, PathRange.overlapping(paths), "local|bob", 60, null, "call"))
          .map(asked -> new WaitingRanges(database.inTransaction(tx -> Tickets.take(tx, asked)), "r", asked.ranges()))
          .toList();
      file.change("update lease_ticket set alive_until = alive_until + 600000");

      List<InTheWay> blocked = database.read(tx -> LeaseMapper.of(tx).blocked(waiting));

      assertThat(blocked).containsExactlyInAnyOrder(new InTheWay(waiting.get(1).ticket(), "held"), new InTheWay(waiting.get(2).ticket(), "b/"),
          new InTheWay(waiting.get(4).ticket(), "c"));
    }
  }

  @EveryDatabase
  void a_refusal_names_the_first_path_that_cannot_be_had_and_of_what_is_in_its_way_a_lease_before_who_waits(TestDatabase database) {
    Leases leases = Leases.of(database.serve());
    Leases.expire(database, leases.given("gone", "src/a"));
    leases.given("dave", "src/d");
    leases.given("carol", "src/c");
    leases.given("erin", "lock");
    leases.acquireLater("bob", List.of("src/b", "docs/", "lock"), WAIT);
    awaitTickets(database, 1);
    Function<List<String>, String> refusal = paths -> leases.acquire("alice", paths).json().get("detail").asText();

    assertThat(refusal.apply(List.of("free", "src/", "lock"))).startsWith("paths[1] src/ overlaps src/c, which local|carol holds until");
    assertThat(refusal.apply(List.of("src/a", "docs/x/y", "lock")))
        .startsWith("paths[1] docs/x/y overlaps docs/, which local|bob is already waiting for");
    assertThat(refusal.apply(List.of("lock", "src/"))).startsWith("paths[0] lock overlaps lock, which local|erin holds until");
  }

  @EveryDatabase
  void who_waits_for_two_paths_is_given_them_once_the_second_is_free_too(TestDatabase database) {
    Leases leases = Leases.of(database.serve());
    ObjectNode first = leases.given("alice", "a");
    ObjectNode second = leases.given("bob", "b");
    CompletableFuture<Api.Answer> both = leases.acquireLater("carol", List.of("a", "b"), WAIT);
    awaitTickets(database, 1);

    leases.release(first).ok();
    assertThat(leases.acquire("dave", List.of("a")).json().get("detail").asText()).contains("local|carol is already waiting");
    leases.release(second).ok();

    assertThat(granted(both).get("fencing_token").asLong()).isEqualTo(3);
  }

  /** One thread looks for all that wait: it would stand at the lock of this repo. */
  @Test
  void who_waits_does_not_ask_for_the_lock_of_its_repo_while_any_of_its_paths_is_held() throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql(); Connection other = database.connect()) {
      Leases leases = Leases.of(database.serve());
      ObjectNode first = leases.given("alice", "a");
      ObjectNode second = leases.given("bob", "b");
      CompletableFuture<Api.Answer> both = leases.acquireLater("carol", List.of("a", "b"), WAIT);
      awaitTickets(database, 1);
      other.createStatement().execute("begin; select from lease_repo for no key update");

      Leases.expire(database, first);
      awaitTwoLooks(database);

      other.createStatement().execute("rollback");
      leases.release(second).ok();
      granted(both);
    }
  }

  private static void assertSentAgainIsAnswered(TestDatabase database, Leases here, Leases there) {
    ObjectNode held = here.given("bob", "a");
    String[] extra = {WAIT, "\"request_id\": \"q1\""};
    CompletableFuture<Api.Answer> first = here.acquireLater("alice", List.of("a"), extra);
    awaitTickets(database, 1);
    CompletableFuture<Api.Answer> again = there.acquireLater("alice", List.of("a"), extra);
    awaitTickets(database, 2);

    here.release(held).ok();

    assertThat(granted(again)).isEqualTo(granted(first));
    awaitTickets(database, 0);
  }

  static ObjectNode granted(CompletableFuture<Api.Answer> waiting) {
    return waiting.orTimeout(30, TimeUnit.SECONDS).join().ok();
  }

  static void awaitTwoLooks(TestDatabase database) {
    for (int looks = 0; looks < 2; looks++) {
      long aliveUntil = database.number("select max(alive_until) from lease_ticket");
      await().atMost(BEFORE_LOCK_TIMEOUT).until(() -> database.number("select max(alive_until) from lease_ticket") > aliveUntil);
    }
  }

  static Socket waitOnSocket(Leases leases, List<String> paths) throws IOException {
    String body = leases.acquireRequest("gone", paths, WAIT);
    Socket socket = new Socket(leases.api().base().getHost(), leases.api().base().getPort());
    socket.getOutputStream().write(("POST /v1/leases HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n"
        + "Content-Length: " + body.length() + "\r\n\r\n" + body).getBytes(StandardCharsets.US_ASCII));
    return socket;
  }

  static void awaitTickets(TestDatabase database, int tickets) {
    await().atMost(Duration.ofSeconds(20)).pollInterval(Duration.ofMillis(10))
        .until(() -> database.number("select count(*) from lease_ticket") == tickets);
  }
}
