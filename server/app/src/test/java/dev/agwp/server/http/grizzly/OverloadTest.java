package dev.agwp.server.http.grizzly;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.app.AgwpCommand;
import dev.agwp.app.AgwpCommand.Running;
import dev.agwp.server.http.CallLimits;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.RawHttp;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.testing.Timed;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whatever others use up, holders and supervisors are answered. */
@Timed
@Isolated("its load needs the machine for itself")
@Thorough
final class OverloadTest {
  private static final String JOB = "{\"queue\": \"other\"}";
  private static final String HOLDER = "{\"worker\": \"w\"}";
  private static final Duration LONG = ofSeconds(60);
  private static final CallLimits NO_ROOM = new CallLimits(LONG, 0, CallLimits.DEFAULT.shedAfter());
  /** What an enqueue costs the database. So it is that which limits the server, to one a second for each worker, and not this machine. */
  private static final long MICROS_PER_JOB = 1_000_000 / Admission.ORDINARY_THREADS;
  /** More than a server works on at once. */
  private static final int MANY = 2 * Admission.ORDINARY_THREADS;
  /** Connections that may be open where the limit is three. */
  private static final int THREE_AND_SPARE = 3 + 256;
  /** For the load: to hold each answer against the contract would cost more than to give it. */
  private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).executor(Runnable::run).build();

  private record Asked(long atNanos, CompletableFuture<Api.Answer> answer, CompletableFuture<Long> tookMs) {
    static Asked of(Api api, String path, String json) {
      long at = System.nanoTime();
      HttpRequest request = api.request(path).header("Content-Type", "application/json").POST(BodyPublishers.ofString(json)).build();
      CompletableFuture<Api.Answer> answer =
          HTTP.sendAsync(request, BodyHandlers.ofByteArray()).thenApply(http -> new Api.Answer(http.statusCode(), http));
      return new Asked(at, answer, answer.thenApply(any -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - at)));
    }

    int status() {
      return answer.join().status();
    }
  }

  @Test
  void at_five_times_what_it_can_serve_no_lease_is_lost_and_the_rest_is_served_or_refused_at_once() throws InterruptedException {
    try (TestDatabase database = TestDatabase.postgresql()) {
      Api api = database.serve(new CallLimits(ofSeconds(30), 6 * Admission.ORDINARY_THREADS, CallLimits.DEFAULT.shedAfter()));
      List<String> held = IntStream.range(0, 3).mapToObj(i -> api.aClaimedJob("w")).toList();
      database.change("create function slow() returns trigger language plpgsql as $$ begin perform pg_sleep(" + MICROS_PER_JOB / 1e6
          + "); return new; end $$");
      database.change("create trigger slow before insert on job for each row execute function slow()");
      Queue<Asked> enqueues = new ConcurrentLinkedQueue<>();
      Queue<Asked> claims = new ConcurrentLinkedQueue<>();
      ScheduledExecutorService load = Executors.newSingleThreadScheduledExecutor();
      load.scheduleAtFixedRate(() -> enqueues.add(Asked.of(api, "/v1/jobs", JOB)), 0, MICROS_PER_JOB / 5, TimeUnit.MICROSECONDS);
      load.scheduleAtFixedRate(() -> claims.add(Asked.of(api, "/v1/jobs/claim", "{\"queues\": [\"q\"], \"worker\": \"thief\"}")), 0, 50,
          TimeUnit.MILLISECONDS);

      // By then the server has seen that this crowd lasts.
      long lastsFrom = System.nanoTime() + ofSeconds(7).toNanos();
      try {
        while (System.nanoTime() - lastsFrom < ofSeconds(2).toNanos()) {
          api.call("heartbeat", held.get(0), "w", "\"lease_seconds\": 8", "\"fencing_token\": 1").ok();
        }
        List.of(Asked.of(api, "/v1/jobs/" + held.get(0) + "/complete", "{\"worker\": \"w\", \"outcome\": \"passed\", \"fencing_token\": 1}"),
            Asked.of(api, "/v1/jobs/" + held.get(1) + "/fail", "{\"worker\": \"w\", \"terminal\": true}"),
            Asked.of(api, "/v1/jobs/" + held.get(2) + "/release", HOLDER)).forEach(call -> call.answer().join().ok());
      } finally {
        load.shutdown();
      }
      assertThat(load.awaitTermination(20, TimeUnit.SECONDS)).isTrue();

      assertServedOrRefusedAtOnce(enqueues.stream().filter(call -> call.atNanos() - lastsFrom > 0).toList());
      assertThat(claims.stream().map(Asked::status)).containsOnly(200, 503);
      long stored = enqueues.stream().filter(call -> call.status() == 201).count();
      assertThat(database.number("select count(*) from job where queue = 'other'")).isEqualTo(stored);
      await("back to normal, though calls come in bursts").atMost(ofSeconds(10)).pollInterval(ofMillis(500)).until(() -> servesABurst(api));
    }
  }

  @Test
  void with_shed_early_calls_are_refused_in_the_first_seconds_and_no_holder_is(@TempDir Path folder) throws IOException, SQLException {
    try (TestDatabase database = TestDatabase.postgresql();
        Running server = new AgwpCommand(folder).start("serve", "--port", "0", "--db", database.url(), "--shed-early");
        Connection holds = database.connect();
        Statement statement = holds.createStatement()) {
      Api api = Api.at(server.address());
      String jobId = api.aClaimedJob("w");
      statement.execute("begin; lock table job in access exclusive mode");
      List<Asked> enqueues = IntStream.range(0, MANY).mapToObj(i -> Asked.of(api, "/v1/jobs", JOB)).toList();
      List<Asked> heartbeats = IntStream.range(0, 20).mapToObj(i -> Asked.of(api, "/v1/jobs/" + jobId + "/heartbeat", HOLDER)).toList();

      await().atMost(ofSeconds(4)).until(() -> enqueues.stream().filter(call -> call.answer().isDone()).count() >= MANY - Admission.ORDINARY_THREADS);

      statement.execute("rollback");
      assertThat(heartbeats).map(Asked::status).containsOnly(200);
      List<Asked> refused = enqueues.stream().filter(call -> call.status() != 201).toList();
      assertThat(refused).allSatisfy(call -> assertRefused(call.answer().join()));
      assertThat(database.number("select count(*) from job where queue = 'other'")).isEqualTo(MANY - refused.size()).isPositive();
    }
  }

  /** More than may wait in a crowd that lasts. */
  private static boolean servesABurst(Api api) {
    return IntStream.range(0, 5 * Admission.ORDINARY_THREADS)
        .mapToObj(i -> Asked.of(api, "/v1/jobs/claim", "{\"queues\": [\"none\"], \"worker\": \"w\"}"))
        .toList().stream().allMatch(call -> call.status() == 200);
  }

  private static void assertServedOrRefusedAtOnce(List<Asked> calls) {
    List<Asked> refused = calls.stream().filter(call -> call.status() != 201).toList();
    assertThat(refused).hasSizeGreaterThan(calls.size() / 2).allSatisfy(call -> assertRefused(call.answer().join()));
    assertThat(refused.stream().map(call -> call.tookMs().join()).sorted().toList().get(refused.size() / 2)).as("median, ms").isLessThan(250);
    assertThat(calls.size() - refused.size()).as("served: a fifth at best").isGreaterThan(calls.size() / 12);
  }

  private static void assertRefused(Api.Answer answer) {
    answer.refused(503, "unavailable");
    assertThat(answer.json().get("detail").asText()).contains("nothing was done");
    assertThat(answer.header("Retry-After")).isEqualTo("1");
  }

  @Test
  void who_is_refused_as_one_too_many_keeps_its_connection() throws IOException {
    try (TestDatabase database = TestDatabase.sqlite();
        Socket client = send(database.serve(NO_ROOM), "POST /v1/jobs HTTP/1.1\r\nHost: localhost\r\nContent-Length: 2\r\n\r\n{}")) {
      assertThat(RawHttp.answer(client.getInputStream())).startsWith("HTTP/1.1 503").doesNotContain("Connection:");

      client.getOutputStream().write("GET /healthz HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.US_ASCII));

      assertThat(RawHttp.answer(client.getInputStream())).startsWith("HTTP/1.1 200");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"GET /v1/queues HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n", "GET /v1/queues HTTP/1.0\r\n\r\n",
      "POST /v1/jobs HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: chunked\r\n\r\n2\r\n{}\r\n0\r\n\r\n"})
  void a_connection_that_any_other_answer_would_end_is_closed_after_a_refusal_too(String request) throws IOException {
    try (TestDatabase database = TestDatabase.sqlite(); Socket client = send(database.serve(NO_ROOM), request)) {
      assertThat(RawHttp.answer(client.getInputStream())).startsWith("HTTP/1.1 503").contains("Connection: close");
      assertThat(client.getInputStream().read()).isEqualTo(-1);
    }
  }

  @Test
  void requests_that_came_behind_a_refused_one_are_read_as_they_were_sent() throws IOException {
    String request = "POST /v1/jobs HTTP/1.1\r\nHost: localhost\r\nX-Request-Id: r%d\r\nContent-Length: " + JOB.length() + "\r\n\r\n" + JOB;
    String requests = String.join("", IntStream.range(0, 10).mapToObj(request::formatted).toList());
    try (TestDatabase database = TestDatabase.sqlite(); Socket client = send(database.serve(NO_ROOM), requests)) {
      for (int i = 0; i < 10; i++) {
        assertThat(RawHttp.answer(client.getInputStream())).startsWith("HTTP/1.1 503").contains("X-Request-Id: r" + i);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS", "TRACE", "CONNECT", "PRI", "OTHER"})
  void the_body_of_a_refused_request_is_never_read_as_a_request(String method) throws IOException {
    String probe = "GET /healthz HTTP/1.1\r\nHost: localhost\r\nX-Request-Id: %s\r\nConnection: close\r\n\r\n";
    String body = probe.formatted("smuggled");
    String request = method + " /v1/jobs HTTP/1.1\r\nHost: localhost\r\nContent-Length: " + body.length() + "\r\n\r\n" + body;
    try (TestDatabase database = TestDatabase.sqlite(); Socket client = send(database.serve(NO_ROOM), request + probe.formatted("last"))) {
      assertThat(new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8)).startsWith("HTTP/1.1 ").doesNotContain("smuggled");
    }
  }

  @Test
  void a_request_that_holders_keep_from_its_turn_is_refused_in_its_time() throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql(); Connection holds = database.connect(); Statement statement = holds.createStatement()) {
      String jobId = database.serve().aClaimedJob("w");
      Api api = database.serve(CallLimits.ofTime(ofSeconds(1)));
      statement.execute("begin; lock table job in access exclusive mode");
      CompletableFuture<Void> enough = new CompletableFuture<>();
      IntStream.range(0, MANY).forEach(i -> heartbeatUntil(enough, api, jobId));
      try {
        await().pollInterval(ofMillis(10)).atMost(ofSeconds(20)).until(() -> api.getLater("/v1/jobs/" + jobId).get(3_500, TimeUnit.MILLISECONDS)
            .text().contains("this server is overloaded"));
      } finally {
        enough.complete(null);
      }
    }
  }

  private static void heartbeatUntil(CompletableFuture<Void> enough, Api api, String jobId) {
    if (!enough.isDone()) {
      api.postLater("/v1/jobs/" + jobId + "/heartbeat", HOLDER).thenRun(() -> heartbeatUntil(enough, api, jobId));
    }
  }

  @ParameterizedTest
  @CsvSource({"/v1/jobs, Accept, application/x-protobuf, application/x-protobuf",
      "/v1/jobs, Content-Type, application/x-protobuf, application/x-protobuf",
      "/v1/jobs, Accept, */*, application/problem+json",
      "/v1/jobs, Accept, no type, application/problem+json",
      "/v1/jobs, Content-Type, no type, application/problem+json",
      "/docs, Accept, application/x-protobuf, application/problem+json"})
  void one_too_many_is_refused_in_the_format_that_it_asks_for(String path, String header, String value, String answeredIn) throws IOException {
    try (TestDatabase database = TestDatabase.sqlite()) {
      Api api = database.serve(Limits.of(1, 1));
      try (Socket other = send(api, "GET /healthz HTTP/1.1\r\nHost: localhost\r\n\r\n")) {
        RawHttp.answer(other.getInputStream());

        Api.Answer refused = api.send(api.request(path).header(header, value).build());

        assertThat(refused.status()).isEqualTo(503);
        assertThat(refused.header("Content-Type")).isEqualTo(answeredIn);
        assertThat(refused.text().startsWith("{")).as("is JSON").isEqualTo(answeredIn.endsWith("json"));
        assertThat(refused.text()).contains("unavailable");
      }
    }
  }

  @Test
  void when_others_have_all_connections_probes_and_holders_are_answered_and_the_rest_is_told_to_come_again() throws IOException {
    List<Socket> others = new ArrayList<>();
    try (TestDatabase database = TestDatabase.sqlite()) {
      String jobId = database.serve().aClaimedJob("w");
      Api api = database.serve(Limits.of(3, 3));
      for (int i = 0; i < 3; i++) {
        others.add(send(api, "GET /healthz HTTP/1.1\r\nHost: localhost\r\n\r\n"));
        assertThat(RawHttp.answer(others.get(i).getInputStream())).startsWith("HTTP/1.1 200").doesNotContain("Connection: close");
      }

      Api.Answer refused = api.post("/v1/jobs", JOB);

      assertRefused(refused);
      assertThat(List.of(refused, api.get("/healthz"), api.call("heartbeat", jobId, "w")))
          .allSatisfy(answer -> assertThat(answer.header("Connection")).isEqualTo("close")).map(Api.Answer::status).containsExactly(503, 200, 200);
      try (Socket silent = send(api, "")) {
        assertThat(silent.getInputStream().read()).isEqualTo(-1);
      }
      for (Socket other : others) {
        other.close();
      }
      await().until(() -> api.post("/v1/jobs", JOB).status() == 201);
    }
  }

  @Test
  void connections_that_say_nothing_keep_no_probe_out() throws IOException {
    List<Socket> silent = new ArrayList<>();
    try (TestDatabase database = TestDatabase.sqlite()) {
      Api api = database.serve(new Limits(3, 3, LONG, LONG, LONG, LONG, 3 * 1024 * 1024));
      while (silent.size() < 500) {
        // After an empty line it is idle, and owes nothing.
        silent.add(send(api, "\r\n"));
      }

      assertThat(new RawHttp(api.base()).send("GET /healthz HTTP/1.1", "", new byte[0])).startsWith("HTTP/1.1 200");
      for (Socket socket : silent) {
        socket.close();
      }
    }
  }

  @Test
  void requests_whose_bodies_do_not_come_keep_no_probe_out() throws IOException {
    List<Socket> stalled = new ArrayList<>();
    try (TestDatabase database = TestDatabase.sqlite()) {
      Api api = database.serve(new Limits(3, 3, LONG, LONG, LONG, LONG, 3 * 1024 * 1024));
      while (stalled.size() < THREE_AND_SPARE) {
        Socket socket = send(api, "POST /v1/jobs HTTP/1.1\r\nHost: localhost\r\nContent-Length: 2\r\nExpect: 100-continue\r\n\r\n");
        stalled.add(socket);
        assertThat(socket.getInputStream().readNBytes(12)).asString().isEqualTo("HTTP/1.1 100");
      }

      assertThat(new RawHttp(api.base()).send("GET /healthz HTTP/1.1", "", new byte[0])).startsWith("HTTP/1.1 200");
      for (Socket socket : stalled) {
        socket.close();
      }
    }
  }

  @Test
  void a_connection_too_many_is_closed_as_it_comes() throws IOException, SQLException {
    List<Socket> holders = new ArrayList<>();
    try (TestDatabase database = TestDatabase.postgresql(); Connection holds = database.connect(); Statement statement = holds.createStatement()) {
      String jobId = database.serve().aClaimedJob("w");
      Api api = database.serve(new Limits(3, 3, LONG, LONG, LONG, LONG, 3 * 1024 * 1024));
      statement.execute("begin; lock table job in access exclusive mode");

      // Each keeps its place while it waits for its answer, unless the next comes before its body is read.
      while (sendsHeartbeat(api, jobId, holders)) {
        assertThat(holders.size()).isLessThan(2 * THREE_AND_SPARE);
      }

      assertThat(holders.size()).isGreaterThanOrEqualTo(THREE_AND_SPARE);
      statement.execute("rollback");
      await().ignoreExceptions().until(() -> api.get("/healthz").status() == 200);
      for (Socket socket : holders) {
        socket.close();
      }
    }
  }

  /** False where the server has closed the connection instead of asking for the body. */
  private static boolean sendsHeartbeat(Api api, String jobId, List<Socket> open) throws IOException {
    try {
      Socket socket = send(api, "POST /v1/jobs/" + jobId + "/heartbeat HTTP/1.1\r\nHost: localhost\r\n"
          + "Content-Type: application/json\r\nContent-Length: "
          + HOLDER.length() + "\r\nExpect: 100-continue\r\n\r\n");
      if (socket.getInputStream().read() < 0) {
        socket.close();
        return false;
      }
      socket.getOutputStream().write(HOLDER.getBytes(StandardCharsets.US_ASCII));
      return open.add(socket);
    } catch (SocketException reset) {
      return false;
    }
  }

  @Test
  void a_heartbeat_is_answered_while_a_large_body_has_all_memory_for_bodies() throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql(); Connection holds = database.connect(); Statement statement = holds.createStatement()) {
      Api api = database.serve(new Limits(100, 100, LONG, LONG, LONG, LONG, 3 * 1024 * 1024));
      String jobId = api.aClaimedJob("w");
      statement.execute("begin; insert into queue (name, created_at) values ('other', 0)");
      CompletableFuture<Api.Answer> large =
          api.postLater("/v1/jobs", "{\"queue\": \"other\", \"payload\": {\"a\": \"" + "x".repeat(250_000) + "\"}}");
      await().until(() -> database.number("select count(*) from pg_stat_activity where datname = current_database() "
          + "and wait_event_type = 'Lock'") > 0);

      api.call("heartbeat", jobId, "w").ok();

      statement.execute("rollback");
      large.join().ok();
    }
  }

  @Test
  void a_heartbeat_is_answered_while_unfinished_bodies_have_all_memory_for_them() throws IOException {
    try (TestDatabase database = TestDatabase.sqlite()) {
      Api api = database.serve(new Limits(100, 100, LONG, LONG, LONG, LONG, 3_000));
      String jobId = api.aClaimedJob("w");
      String head = " HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nExpect: 100-continue\r\nContent-Length: ";
      try (Socket slow = send(api, "POST /v1/jobs" + head + "2000\r\n\r\n");
          Socket holder = send(api, "POST /v1/jobs/" + jobId + "/heartbeat" + head + HOLDER.length() + "\r\n\r\n")) {
        for (Socket each : List.of(slow, holder)) {
          assertThat(new String(each.getInputStream().readNBytes(25), StandardCharsets.US_ASCII)).startsWith("HTTP/1.1 100");
        }
        slow.getOutputStream().write(new byte[1_000]);
        // Answered after the server has read what came before.
        assertThat(api.get("/healthz").status()).isEqualTo(200);

        holder.getOutputStream().write(HOLDER.getBytes(StandardCharsets.US_ASCII));

        assertThat(RawHttp.answer(holder.getInputStream())).startsWith("HTTP/1.1 200");
      }
    }
  }

  private static Socket send(Api api, String bytes) throws IOException {
    Socket socket = new Socket(api.base().getHost(), api.base().getPort());
    socket.setSoTimeout(20_000);
    socket.getOutputStream().write(bytes.getBytes(StandardCharsets.US_ASCII));
    return socket;
  }
}
