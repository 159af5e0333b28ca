package dev.agwp.server.request;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.server.http.CallLimits;
import dev.agwp.server.http.grizzly.AllowedOrigins;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.sqlite.DiskReserve;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.LogLines;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.testing.Timed;
import dev.agwp.server.testing.faults.HangingDisk;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.net.Socket;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.assertj.core.util.introspection.FieldSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.slf4j.event.KeyValuePair;

/** A thread that waits for a disk is deaf to interrupts, and SQLite has no connection that could be ended. */
@Timed
@Thorough
final class HangingDiskTest {
  private static final CallLimits SHORT = CallLimits.ofTime(ofSeconds(2));
  /** The second that limits.md adds, and some for a busy machine. */
  private static final Duration AT_THE_LATEST = SHORT.time().plusMillis(3_500);
  private static final String ORIGIN = "https://app.example";
  private static final String JOB = "{\"queue\": \"hangs\"}";

  private final LogLines log = LogLines.of("agwp.requests");
  private final TestDatabase database = TestDatabase.sqlite();
  private final Api api = database.serve(AllowedOrigins.of(List.of(ORIGIN)), SHORT);

  @AfterEach
  void stop() {
    database.close();
    log.close();
  }

  @Test
  void a_call_that_hangs_in_its_commit_is_told_in_its_time_that_it_may_have_been_applied() {
    try (HangingDisk disk = HangingDisk.under(api, "hangs")) {
      Api.Answer answer = api.send(api.request("/v1/jobs").timeout(AT_THE_LATEST).header("Content-Type", "application/json")
          .header("X-Request-Id", "mine").header("Origin", ORIGIN).POST(BodyPublishers.ofString(JOB)).build());

      assertThat(disk.hangs()).isCompleted();
      answer.refused(503, "unavailable");
      assertThat(answer.json().get("detail").asText()).contains("may have been applied");
      assertThat(Stream.of("Retry-After", "X-Request-Id", "Access-Control-Allow-Origin", "X-Content-Type-Options").map(answer::header))
          .containsExactly("1", "mine", ORIGIN, "nosniff");
    }
    await().until(() -> database.number("select count(*) from job") == 1);
    await().untilAsserted(() -> assertThat(api.get("/metrics").text()).contains("_count{operation=\"enqueueJob\",outcome=\"unavailable\"} 1"));
  }

  @Test
  void the_log_says_which_call_hangs_and_where() {
    try (HangingDisk disk = HangingDisk.under(api, "hangs")) {
      String requestId = api.postLater("/v1/jobs", JOB).join().header("X-Request-Id");

      assertThat(disk.hangs()).isCompleted();
      await().untilAsserted(() -> assertThat(log.lines()).anySatisfy(line -> {
        assertThat(line.getFormattedMessage()).contains("cannot be interrupted; it is at ", "Unsafe.park");
        assertThat(line.getKeyValuePairs()).contains(new KeyValuePair("request_id", requestId));
      }));
    }
  }

  @Test
  void the_call_that_hung_gives_no_second_answer_when_it_goes_on() throws IOException {
    try (Socket socket = new Socket(api.base().getHost(), api.base().getPort())) {
      socket.setSoTimeout((int) AT_THE_LATEST.toMillis());
      try (HangingDisk disk = HangingDisk.under(api, "hangs")) {
        String request = "POST /v1/jobs HTTP/1.1\r\nHost: localhost\r\nExpect: 100-continue\r\nContent-Type: application/json\r\nContent-Length: "
            + JOB.length() + "\r\n\r\n" + JOB;
        socket.getOutputStream().write(("GET /healthz HTTP/1.1\r\nHost: localhost\r\n\r\n" + request + request).getBytes(StandardCharsets.US_ASCII));
        disk.hangs().join();
        StringBuilder read = new StringBuilder();
        while (read.indexOf("HTTP/1.1 503") < 0) {
          int next = socket.getInputStream().read();
          assertThat(next).as("after " + read).isNotNegative();
          read.append((char) next);
        }
      }

      assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8)).contains("Connection: close").endsWith("}")
          .doesNotContain("HTTP/1.1");
    }
    api.post("/v1/jobs", "{\"queue\": \"q\"}").ok();
    assertThat(database.number("select count(*) from job where queue = 'hangs'")).as("not the one that was sent behind it").isOne();
  }

  @Test
  void meanwhile_other_changes_are_refused_in_their_time_jobs_are_read_and_the_server_is_not_ready() {
    String jobId = api.aClaimedJob("w");
    try (HangingDisk disk = HangingDisk.under(api, "hangs")) {
      api.postLater("/v1/jobs", JOB);
      disk.hangs().join();

      List<CompletableFuture<Api.Answer>> others = List.of(api.postLater("/v1/jobs", JOB), api.postLater("/v1/jobs/" + jobId + "/cancel", ""),
          api.postLater("/v1/jobs/" + jobId + "/heartbeat", "{\"worker\": \"w\"}"));

      others.forEach(other -> assertThat(other).succeedsWithin(AT_THE_LATEST).extracting(Api.Answer::code).isEqualTo("unavailable"));
      assertThat(api.job(jobId).get("state").asText()).isEqualTo("claimed");
      await().atMost(ofSeconds(20)).untilAsserted(() -> assertThat(api.get("/readyz").text()).contains("a write to the database is stuck"));
      assertThat(api.get("/healthz").status()).isEqualTo(200);
    }
    await().until(() -> api.get("/readyz").status() == 200);
    api.cancel(jobId).ok();
  }

  @Test
  void nor_is_it_ready_while_the_file_hangs_as_it_is_made_smaller() {
    database.change("create table ballast as select zeroblob(" + 2 * DiskReserve.BYTES + ")");
    try (HangingDisk disk = HangingDisk.underShrinking(api)) {
      database.change("drop table ballast");
      CompletableFuture.runAsync(FieldSupport.extraction().fieldValue("database", Database.class, api.server())::shrink);
      assertThat(disk.hangs()).succeedsWithin(AT_THE_LATEST);

      await().atMost(ofSeconds(20)).untilAsserted(() -> assertThat(api.get("/readyz").text()).contains("a write to the database is stuck"));
    }
    await().until(() -> api.get("/readyz").status() == 200);
  }
}
