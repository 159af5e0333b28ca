package dev.agwp.server.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.app.AgwpCommand;
import dev.agwp.app.AgwpCommand.Running;
import dev.agwp.server.http.grizzly.Limits;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Small requests with large answers. */
@Execution(ExecutionMode.CONCURRENT)
@Thorough
final class AnswerMemoryTest {
  private static final String LARGE = "{\"a\": \"" + "x".repeat(250 * 1024) + "\"}";
  /** What 8 MiB hold of them. */
  private static final int LARGE_MAX = 32;
  private static final int MEGABYTE = 1024 * 1024;
  private static final Duration LONG = Duration.ofSeconds(60);
  private static final String CLAIM = "{\"queues\": [\"q\"], \"worker\": \"w\", \"max_jobs\": 100, \"lease_seconds\": 600}";

  @Test
  void a_crowd_that_claims_lists_and_keeps_large_jobs_does_not_use_up_the_heap(@TempDir Path folder) throws IOException {
    AgwpCommand agwp = new AgwpCommand(folder);
    try (TestDatabase database = TestDatabase.sqlite()) {
      ProcessBuilder command = agwp.command("serve", "--port", "0", "--db", database.url(), "--call-timeout", "2m");
      command.environment().put("JDK_JAVA_OPTIONS", "-Xmx128m -XX:+ExitOnOutOfMemoryError");
      try (Running server = agwp.start(command)) {
        Api api = Api.at(server.address());
        largeJobs(database, api, 300);
        String heartbeats = heartbeats(api.post("/v1/jobs/claim", CLAIM).ok().get("jobs"));
        HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

        var answers = IntStream.range(0, 45)
            .mapToObj(i -> i % 9 == 0 ? post(api, "/v1/jobs/heartbeat", heartbeats)
                : i % 2 == 0 ? post(api, "/v1/jobs/claim", CLAIM) : api.request("/v1/jobs").build())
            .map(request -> client.sendAsync(request, BodyHandlers.discarding())).toList();

        assertThat(answers.stream().map(answer -> answer.join().statusCode())).containsOnly(200);
        assertThat(server.process().isAlive()).isTrue();
      }
    }
  }

  @EveryDatabase
  void beside_large_answers_claims_and_pages_are_shorter_and_holders_are_answered_in_full(TestDatabase database) throws IOException {
    Api api = database.serve(new Limits(100, 100, LONG, LONG, LONG, LONG, 60 * MEGABYTE));
    largeJobs(database, api, 2 * LARGE_MAX);
    JsonNode held = api.post("/v1/jobs/claim", CLAIM).ok().get("jobs");
    assertThat(held).hasSize(LARGE_MAX);
    await().until(() -> api.get("/v1/jobs").ok().get("jobs").size() == LARGE_MAX);

    try (Socket readsNothing = await().atMost(LONG).until(() -> withAWholePageToRead(api), Objects::nonNull)) {
      assertThat(api.post("/v1/jobs/claim", CLAIM).ok().get("jobs")).hasSizeBetween(1, LARGE_MAX / 4);
      JsonNode page = api.get("/v1/jobs").ok();
      assertThat(page.get("jobs")).hasSizeBetween(1, LARGE_MAX / 4);
      assertThat(page.has("next_page_token")).isTrue();
      assertThat(api.post("/v1/jobs/heartbeat", heartbeats(held)).ok().get("results")).hasSize(LARGE_MAX).allMatch(result -> result.has("job"));
    }
    await().until(() -> api.get("/v1/jobs").ok().get("jobs").size() == LARGE_MAX);
  }

  /** Null where it was given a short one: the server had not let go of the answer before. */
  private static Socket withAWholePageToRead(Api api) throws IOException {
    Socket socket = new Socket();
    socket.setReceiveBufferSize(4_096);
    socket.connect(new InetSocketAddress(api.base().getHost(), api.base().getPort()));
    socket.getOutputStream().write("GET /v1/jobs HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
    String head = new String(socket.getInputStream().readNBytes(1_024), StandardCharsets.US_ASCII);
    if (Long.parseLong(head.split("Content-Length: ")[1].split("\r\n")[0]) > (long) LARGE_MAX * LARGE.length()) {
      return socket;
    }
    socket.close();
    return null;
  }

  @EveryDatabase
  void a_page_of_schedules_ends_where_their_payloads_are_large(TestDatabase database) {
    Api api = database.serve();
    IntStream.rangeClosed(0, LARGE_MAX).forEach(i -> api.patch("/v1/schedules/s" + i, "{\"cron\": \"0 0 1 1 *\", \"job\": {\"queue\": \"q\"}}").ok());
    database.change("update schedule set job = '{\"queue\": \"q\", \"payload\": " + LARGE + "}'");

    JsonNode first = api.get("/v1/schedules").ok();
    JsonNode second = api.get("/v1/schedules?page_token=" + first.path("next_page_token").asText()).ok();

    assertThat(first.get("schedules")).hasSize(LARGE_MAX);
    assertThat(second.get("schedules")).hasSize(1);
    assertThat(second.has("next_page_token")).isFalse();
  }

  private static void largeJobs(TestDatabase database, Api api, int count) {
    api.post("/v1/jobs/batch", "{\"jobs\": [" + String.join(",", Collections.nCopies(count, "{\"queue\": \"q\"}")) + "]}").ok();
    database.change("update job_definition set payload = '" + LARGE + "'");
  }

  private static String heartbeats(JsonNode jobs) {
    List<String> jobIds = jobs.findValuesAsText("job_id");
    return jobIds.stream().map(jobId -> "{\"job_id\": \"" + jobId + "\", \"heartbeat\": {\"worker\": \"w\", \"lease_seconds\": 600}}")
        .collect(Collectors.joining(",", "{\"heartbeats\": [", "]}"));
  }

  private static HttpRequest post(Api api, String path, String json) {
    return api.request(path).header("Content-Type", "application/json").POST(BodyPublishers.ofString(json)).build();
  }
}
