package dev.agwp.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.CodedOutputStream;
import dev.agwp.app.AgwpCommand;
import dev.agwp.app.AgwpCommand.Running;
import dev.agwp.server.job.log.LogCalls;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.Signer;
import dev.agwp.testing.Thorough;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A server whose heap is small, and would end at the first OutOfMemoryError. */
@Execution(ExecutionMode.CONCURRENT)
@Thorough
final class SmallHeapTest {
  private static final String SWELLING = "{\"queue\": \"q\", \"payload\": {\"a\": [" + "{},".repeat(80_000) + "{}]}}";

  @TempDir
  private Path folder;

  @Test
  void a_crowd_of_bodies_that_swell_in_memory_does_not_use_up_the_heap() throws IOException {
    try (Running server = serve(96)) {
      HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
      HttpRequest request = HttpRequest.newBuilder(server.address().resolve("/v1/jobs"))
          .header("Content-Type", "application/json").POST(BodyPublishers.ofString(SWELLING)).build();

      List<CompletableFuture<HttpResponse<String>>> answers = Collections.nCopies(48, request).stream()
          .map(each -> client.sendAsync(each, BodyHandlers.ofString())).toList();

      assertThat(answers.stream().map(answer -> answer.join().statusCode())).isSubsetOf(201, 503).contains(201);
      assertThat(server.process().isAlive()).isTrue();
    }
  }

  @Test
  void completing_1000_jobs_with_large_payloads_does_not_use_up_the_heap() throws IOException {
    try (Running server = serve(256)) {
      Api api = Api.at(server.address());
      List<String> completions = IntStream.range(0, 1_000).mapToObj(i -> {
        String jobId = api.aQueuedJob("\"payload\": {\"text\": \"" + "t".repeat(250_000) + "\"}");
        assertThat(api.claim("w", "\"lease_seconds\": 3600")).hasSize(1);
        return "{\"job_id\": \"" + jobId + "\", \"completion\": {\"worker\": \"w\", \"outcome\": \"passed\"}}";
      }).toList();

      JsonNode results = api.post("/v1/jobs/complete", "{\"completions\": [" + String.join(", ", completions) + "]}").ok().get("results");

      assertThat(results).hasSize(1_000).extracting(result -> result.at("/job/state").asText() + result.at("/error/code").asText())
          .containsOnly("succeeded", "unavailable");
    }
  }

  @Test
  void keys_that_are_new_in_each_request_are_not_kept_after_it() throws IOException {
    try (Running server = serve(96)) {
      Api api = Api.at(server.address());

      for (int i = 0; i < 120; i++) {
        api.post("/v1/jobs/claim", "{\"queues\": [\"q\"], \"worker\": \"w\", \"" + i + "k".repeat(500_000) + "\": 1}").ok();
      }
    }
  }

  @Test
  void the_bytes_of_large_requests_and_answers_are_not_kept_by_the_threads_that_had_them() throws IOException {
    try (Running server = serve(96)) {
      Api api = Api.at(server.address());
      for (int i = 0; i < 8; i++) {
        api.aQueuedJob("\"payload\": {\"text\": \"" + "t".repeat(250_000) + "\"}");
      }

      for (int i = 0; i < 60; i++) {
        api.post("/v1/jobs/claim", "{\"queues\": [\"none\"], \"worker\": \"w\"" + " ".repeat(3_000_000) + "}").ok();
        assertThat(api.get("/v1/jobs").ok().get("jobs")).hasSize(8);
      }
    }
  }

  @Test
  void accept_headers_that_are_long_and_new_in_each_request_are_not_kept_after_it() throws IOException {
    try (Running server = serve(96)) {
      Api api = Api.at(server.address());

      for (int i = 0; i < 150; i++) {
        String unwanted = "a/b,".repeat(3_800) + "x/" + i;
        assertThat(api.send(api.request("/v1/jobs").header("Accept", unwanted + ",*/*").build()).status()).isEqualTo(200);
        assertThat(api.send(api.request("/v1/jobs").header("Accept", unwanted).build()).status()).isEqualTo(406);
        assertThat(api.send(api.request("/").header("Accept", unwanted + ",text/html").build()).status()).isEqualTo(200);
      }
    }
  }

  @Test
  void one_request_of_a_million_tiny_values_does_not_use_up_the_heap() throws IOException {
    String payload = listsInLists(2_000_000);
    ByteArrayOutputStream job = new ByteArrayOutputStream();
    CodedOutputStream fields = CodedOutputStream.newInstance(job);
    fields.writeString(1, "q");
    fields.writeString(2, payload);
    fields.flush();
    try (Running server = serve(96)) {
      Api api = Api.at(server.address());

      api.post("/v1/jobs", "{\"queue\": \"q\", \"payload\": " + payload + "}").refused(413, "payload_too_large");
      api.post("/v1/jobs", "{\"queue\": \"no name\", \"payload\": " + payload + "}").refused(400, "invalid_argument");
      inProtobuf(api, "/v1/jobs", job.toByteArray()).refused(413, "payload_too_large");
      inProtobuf(api, "/v1/jobs/batch", "\n\0".repeat(1_000_000).getBytes(UTF_8)).refused(400, "invalid_argument");
    }
  }

  @Test
  void a_crowd_of_statements_that_swell_behind_their_base64_does_not_use_up_the_heap() throws IOException {
    String completion = "{\"worker\": \"w\", \"outcome\": \"passed\", " + Signer.bare(listsInLists(1_000_000)) + "}";
    try (Running server = serve(160)) {
      Api api = Api.at(server.address());
      String path = "/v1/jobs/" + api.aQueuedJob() + "/complete";

      for (int crowd = 0; crowd < 4; crowd++) {
        List<CompletableFuture<Api.Answer>> answers = Collections.nCopies(12, path).stream().map(each -> api.postLater(each, completion)).toList();

        assertThat(answers.stream().map(answer -> answer.join().status())).isSubsetOf(409, 503).contains(409);
      }
    }
  }

  @Test
  void many_large_jobs_that_die_at_once_get_their_dead_letters() throws IOException, SQLException {
    try (Running server = serve(96)) {
      Api api = Api.at(server.address());
      api.patch("/v1/queues/q", "{\"dead_letter_queue\": \"letters\"}").ok();
      for (int i = 0; i < 120; i++) {
        api.aClaimedJob("w", "\"max_attempts\": 1", "\"payload\": {\"text\": \"" + "t".repeat(250_000) + "\"}");
      }

      try (Connection file = DriverManager.getConnection("jdbc:sqlite:" + folder.resolve("agwp.db"))) {
        file.prepareStatement("update job set lease_expires_at = 1, recheck_at = 1").executeUpdate();
      }

      await().atMost(Duration.ofSeconds(60)).until(() -> api.get("/v1/queues/letters").json().at("/depth/queued").asInt() == 120);
    }
  }

  private static String listsInLists(int bytes) {
    return "{\"a\":[" + ("[".repeat(29) + "]".repeat(29) + ",").repeat(bytes / 59) + "1]}";
  }

  private static Api.Answer inProtobuf(Api api, String path, byte[] body) {
    return api.send(api.request(path).header("Content-Type", "application/x-protobuf").header("Accept", "application/json")
        .POST(BodyPublishers.ofByteArray(body)).build());
  }

  @Test
  void gigabyte_of_log_output_does_not_use_up_the_heap_or_the_disk() throws IOException {
    int mib = 1 << 20;
    try (Running server = serve(256)) {
      Api api = Api.at(server.address());
      String jobId = api.aQueuedJob();
      api.claim("w", "\"lease_seconds\": 3600");
      LogCalls log = new LogCalls(api, jobId);

      for (long i = 0; i < 1024; i++) {
        log.append(i * mib, new byte[mib]).ok();
      }

      HttpRequest asText = api.request("/v1/jobs/" + jobId + "/log").header("Accept", "text/plain").build();
      assertThat(Collections.nCopies(16, asText).stream().map(each -> CompletableFuture.supplyAsync(() -> api.send(each).status())).toList())
          .extracting(CompletableFuture::join).isSubsetOf(200, 503).contains(200);
      assertThat(log.read("").get("size").asLong()).isEqualTo(1024L * mib);
      assertThat(folder.resolve("agwp.db").toFile().length()).isBetween(1L, 64L * mib);
    }
  }

  private Running serve(int heapMib) throws IOException {
    return new AgwpCommand(folder).serveWithHeap(heapMib);
  }
}
