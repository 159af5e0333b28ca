package dev.agwp.server.event;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.app.AgwpCommand;
import dev.agwp.app.AgwpCommand.Running;
import dev.agwp.server.AgwpDatabase;
import dev.agwp.server.audit.AuditLog;
import dev.agwp.server.audit.AuditMapper;
import dev.agwp.server.caller.NamePatterns;
import dev.agwp.server.caller.Scope;
import dev.agwp.server.request.Deadline;
import dev.agwp.server.storage.Database;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.AuditRows;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.spec.audit.Event;
import dev.agwp.spec.audit.EventKind;
import dev.agwp.testing.Thorough;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpResponse.BodySubscribers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Callers are told what happens. */
@Execution(ExecutionMode.CONCURRENT)
@Timeout(120)
final class WatchEventsTest {
  private static final HttpClient HTTP = HttpClient.newHttpClient();

  @EveryDatabase
  void a_job_is_told_of_from_its_beginning_and_then_as_it_goes_on(TestDatabase database) {
    Api api = database.serve();
    String jobId = api.aClaimedJob("w");
    api.aQueuedJob();
    api.call("heartbeat", jobId, "w").ok();
    AuditRows.awaitSealed(database);

    JsonNode first = api.get("/v1/events?job_id=" + jobId).ok();
    assertThat(first.findValuesAsText("kind")).containsExactly("job_enqueued", "job_claimed");
    assertThat(api.get("/v1/events?queue=q").ok().get("events")).as("from now on").isEmpty();
    assertThat(api.get("/v1/events?after=0&kinds=job_heartbeat").ok().get("events")).hasSize(1);

    CompletableFuture<Api.Answer> next =
        CompletableFuture.supplyAsync(() -> api.get("/v1/events?wait_seconds=60&job_id=" + jobId + "&after=" + first.get("last_seq")));
    awaitWaiting(api, 1);
    api.call("complete", jobId, "w").ok();
    assertThat(next.join().ok().findValuesAsText("kind")).containsExactly("job_completed");
  }

  /** Events get their time as they are written, and their place once they are committed. */
  @EveryDatabase
  void a_job_is_told_of_though_a_batch_that_began_long_before_it_was_committed_after_it(TestDatabase database) {
    Api api = database.serve();
    String jobId = api.aClaimedJob("w");
    try (Database ofSlowReplica = AgwpDatabase.open(database.url())) {
      ofSlowReplica.inTransaction(tx -> {
        Event old = Event.of(EventKind.JOB_ENQUEUED, AuditMapper.of(tx).now() - Duration.ofHours(1).toMillis());
        Collections.nCopies(1_000, old).forEach(event -> AuditLog.add(tx, event));
        return null;
      });
    }
    AuditRows.awaitSealed(database);

    assertThat(api.get("/v1/events?job_id=" + jobId).ok().findValuesAsText("kind")).containsExactly("job_enqueued", "job_claimed");
  }

  @EveryDatabase
  void a_stream_goes_on_where_it_was_on_the_next_server(TestDatabase database) {
    Api api = database.serve();
    Iterator<String> stream = stream(api.request("/v1/events?queue=q&after=0"));
    assertThat(block(stream)).isEqualTo(": heartbeat\nid: 0\n");
    String first = api.aQueuedJob();
    assertThat(block(stream)).startsWith("id: 1\ndata: {").contains(first);
    api.server().close();
    assertThat(stream).isExhausted();

    Api next = database.serve();
    String second = next.aQueuedJob();
    AuditRows.awaitSealed(database);
    stream = stream(next.request("/v1/events?queue=q&after=0&wait_seconds=1").header("Last-Event-ID", "1"));

    assertThat(block(stream)).startsWith("id: 2\ndata: {").contains(second);
    assertThat(block(stream)).isEqualTo(": heartbeat\nid: 2\n");
  }

  @Test
  void a_credential_is_told_of_its_queues_for_as_long_as_it_is_valid() {
    try (TestDatabase database = TestDatabase.sqlite()) {
      String token = database.aToken("ci", new NamePatterns(List.of("mine")), Scope.READ);
      Api producer = database.serve().as(database.aToken("producer", Scope.ENQUEUE));
      Api reader = producer.as(token);
      String hidden = producer.aQueuedJob();
      producer.post("/v1/jobs", "{\"queue\": \"mine\"}").ok();
      AuditRows.awaitSealed(database);
      reader.get("/v1/events?queue=q").refused(403, "permission_denied");
      reader.get("/v1/events?job_id=" + hidden).refused(404, "not_found");

      Iterator<String> stream = stream(reader.request("/v1/events?after=0&wait_seconds=60"));

      assertThat(block(stream)).contains("\"queue\":\"mine\"");
      database.revoke(token);
      assertThat(stream).isExhausted();
    }
  }

  @Test
  void a_stream_ends_when_the_log_goes_back_under_it() {
    try (TestDatabase database = TestDatabase.sqlite()) {
      Api api = database.serve();
      api.aQueuedJob();
      AuditRows.awaitSealed(database);
      Iterator<String> stream = stream(api.request("/v1/events?wait_seconds=60"));
      assertThat(block(stream)).isEqualTo(": heartbeat\nid: 1\n");

      AuditRows.unlock(database);
      database.change("update audit_head set seq = 0");

      assertThat(stream).isExhausted();
    }
  }

  @Test
  void who_would_miss_events_is_told_so() {
    try (TestDatabase database = TestDatabase.sqlite()) {
      Api api = database.serve();
      api.cancel(api.aClaimedJob("w")).ok();
      AuditRows.awaitSealed(database);
      AuditRows.unlock(database);
      database.change("delete from audit_event where seq < 3");

      assertThat(api.get("/v1/events?after=1").json().get("reason").asText()).isEqualTo("removed");
      assertThat(api.get("/v1/events?after=0").ok().get("events")).hasSize(1);
      api.get("/v1/events?after=4").refused(400, "invalid_argument");
      api.get("/v1/events?kinds=job_done").refused(400, "invalid_argument");
      api.send(api.request("/v1/events").header("Accept", "text/event-stream").header("Last-Event-ID", "x").build()).refused(400, "invalid_argument");
    }
  }

  @Test
  void a_reader_that_is_behind_gets_no_more_until_it_has_read_and_holds_up_nobody() {
    try (TestDatabase database = TestDatabase.sqlite(); Database log = AgwpDatabase.open(database.url());
        EventWaiters waiters = new EventWaiters(log)) {
      AtomicBoolean behind = new AtomicBoolean(true);
      var slow = waiters.next(Deadline.NONE, reader(behind::get), 0).toCompletableFuture();
      var quick = waiters.next(Deadline.NONE, reader(() -> false), 0).toCompletableFuture();

      database.serve().aQueuedJob();

      assertThat(quick.join().getEvents()).hasSize(1);
      assertThat(slow).isNotDone();
      behind.set(false);
      assertThat(slow.join().getEvents()).hasSize(1);
    }
  }

  @Test
  void who_may_wait_and_is_far_behind_catches_up_among_the_waiters() {
    try (TestDatabase database = TestDatabase.sqlite()) {
      Api api = database.serve();
      IntStream.range(0, 3).forEach(batch -> enqueueAThousand(api));
      api.post("/v1/jobs", "{\"queue\": \"late\"}").ok();
      AuditRows.awaitSealed(database);

      Iterator<String> stream = stream(api.request("/v1/events?queue=late&after=0"));

      assertThat(block(stream)).isEqualTo(": heartbeat\nid: 1000\n");
      assertThat(block(stream)).startsWith("id: 3001\ndata: {");
      assertThat(api.get("/v1/events?queue=late&after=0&wait_seconds=60").ok().findValuesAsText("seq")).containsExactly("3001");
      assertThat(api.get("/v1/events?queue=late&after=0").ok().findValuesAsText("seq")).containsExactly("3001");
    }
  }

  @Test
  @Thorough
  void who_is_at_the_end_of_the_log_does_not_wait_for_all_who_are_far_behind() {
    try (TestDatabase database = TestDatabase.sqlite(); Database log = AgwpDatabase.open(database.url());
        EventWaiters waiters = new EventWaiters(log)) {
      Api api = database.serve();
      IntStream.range(0, 3).forEach(batch -> enqueueAThousand(api));
      AuditRows.awaitSealed(database);
      List<Long> told = new CopyOnWriteArrayList<>();
      AtomicBoolean held = new AtomicBoolean(true);
      LongStream.rangeClosed(1, 40).forEach(after -> waiters.next(Deadline.NONE, reader(held::get), after).thenRun(() -> told.add(after)));
      waiters.next(Deadline.NONE, reader(held::get), 2_999).thenRun(() -> told.add(2_999L));
      waiters.next(Deadline.NONE, reader(told::isEmpty), 2_998).thenRun(() -> told.add(2_998L));

      held.set(false);

      await().until(() -> told.size() == 42);
      assertThat(told.subList(0, 20)).as("one that came before them, and one that came while they were served").contains(2_999L, 2_998L);
    }
  }

  @Test
  @Timeout(300)
  @Thorough
  void where_no_more_may_wait_a_call_still_finds_what_is_there() {
    try (TestDatabase database = TestDatabase.sqlite()) {
      Api api = database.serve();
      enqueueAThousand(api);
      api.post("/v1/jobs", "{\"queue\": \"late\"}").ok();
      AuditRows.awaitSealed(database);
      // Each is read to its end, which comes with that of the server.
      HttpRequest waits = api.request("/v1/events?wait_seconds=60").header("Accept", "text/event-stream").build();
      IntStream.range(0, 1_000).forEach(each -> HTTP.sendAsync(waits, BodyHandlers.ofPublisher()).join().body()
          .subscribe(BodySubscribers.discarding()));
      awaitWaiting(api, 1_000);

      assertThat(api.get("/v1/events?queue=late&after=0&wait_seconds=60").ok().findValuesAsText("seq")).containsExactly("1001");
      api.get("/v1/events?queue=none&after=0&wait_seconds=60").refused(429, "resource_exhausted");
    }
  }

  @Test
  @Timeout(300)
  @Thorough
  void streams_keep_nothing_of_what_their_readers_have_taken(@TempDir Path folder) throws IOException {
    try (Running server = new AgwpCommand(folder).serveWithHeap(96)) {
      Api api = Api.at(server.address());
      enqueueAThousand(api);
      await().until(() -> api.get("/v1/events").ok().get("last_seq").asInt() == 1_000);
      List<Iterator<String>> open = new ArrayList<>();

      // All that they are sent is more than is free of the heap.
      while (open.size() < 100) {
        Iterator<String> stream = stream(api.request("/v1/events?after=0"));
        assertThat(IntStream.rangeClosed(1, 1_000).allMatch(seq -> block(stream).startsWith("id: " + seq + "\ndata: {"))).isTrue();
        open.add(stream);
      }

      String next = api.aQueuedJob();
      assertThat(open).allSatisfy(stream -> assertThat(Stream.generate(() -> block(stream)).dropWhile(block -> block.startsWith(":")).findFirst())
          .get().asString().contains(next));
    }
  }

  private static EventWaiters.Reader reader(BooleanSupplier behind) {
    return new EventWaiters.Reader(new EventFilter(NamePatterns.ALL, null, null, List.of()), 60, () -> false, behind);
  }

  private static void enqueueAThousand(Api api) {
    api.post("/v1/jobs/batch", "{\"jobs\": [" + String.join(",", Collections.nCopies(1_000, "{\"queue\": \"q\"}")) + "]}").ok();
  }

  private static void awaitWaiting(Api api, int calls) {
    await().until(() -> api.get("/metrics").text().contains("agwp_events_waited " + calls + ".0"));
  }

  private static Iterator<String> stream(HttpRequest.Builder request) {
    HttpResponse<InputStream> answer = HTTP.sendAsync(request.header("Accept", "text/event-stream").build(), BodyHandlers.ofInputStream()).join();
    assertThat(answer.headers().firstValue("Content-Type")).contains("text/event-stream");
    return new BufferedReader(new InputStreamReader(answer.body(), UTF_8)).lines().iterator();
  }

  private static String block(Iterator<String> lines) {
    return Stream.generate(lines::next).takeWhile(line -> !line.isEmpty()).collect(Collectors.joining("\n", "", "\n"));
  }
}
