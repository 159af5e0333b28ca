package dev.agwp.server;

import static dev.agwp.app.AgwpCommand.here;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.CodedOutputStream;
import dev.agwp.app.AgwpCommand.Ran;
import dev.agwp.server.archive.Archive;
import dev.agwp.server.archive.ArchiveLines;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.Thorough;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A payload within the contract's limits is taken, and whatever reads its job later can. */
@Thorough
final class OddPayloadTest {
  private static final String JSON = "application/json";
  private static final String PROTOBUF = "application/x-protobuf";
  /** Each as it is stored. */
  private static final List<String> ODD = List.of("{\"" + "k".repeat(200_000) + "\":1}", "{\"a\":".repeat(64) + "1" + "}".repeat(64),
      "{\"exact\":0.10000000000000000000000010,\"beyond a double\":1E+400}", keysOfOneHash());
  /** These are stored with more digits, and with a greater exponent, than a request may have. */
  private static final List<String> GROWING = List.of("{\"n\":" + "1".repeat(998) + "e9}", "{\"n\":10e2147483647}");
  // Not that of Api, whose check of each answer has a reader's usual limits.
  private static final HttpClient HTTP = HttpClient.newHttpClient();

  private static TestDatabase database;
  private static Api api;

  @BeforeAll
  static void serve() {
    database = TestDatabase.sqlite();
    api = database.serve();
  }

  @AfterAll
  static void stop() {
    database.close();
  }

  @Test
  void an_odd_payload_is_taken_and_answered_as_it_was_in_json_and_in_protobuf() throws IOException, InterruptedException {
    for (String payload : ODD) {
      assertThat(enqueue("formats", payload)).contains(payload);
      assertThat(post(PROTOBUF, inProtobuf("formats", payload))).contains(payload);
    }
  }

  @Test
  void the_command_line_sends_and_shows_an_odd_payload_as_it_is() {
    for (String payload : ODD) {
      String jobId = agwp("jobs", "enqueue", "commands", "{\"payload\": " + payload + "}").strip();

      assertThat(agwp("jobs", "show", jobId, "--json")).contains(payload);
    }
  }

  @Test
  void no_payload_hides_the_jobs_beside_it_in_a_list_or_in_an_archive(@TempDir Path archive) throws IOException, InterruptedException {
    for (String payload : GROWING) {
      enqueue("neighbours", payload);
    }
    String neighbour = api.post("/v1/jobs", "{\"queue\": \"neighbours\"}").ok().get("job_id").asText();

    assertThat(agwp("jobs", "list", "--queue", "neighbours")).contains(neighbour);

    agwp("jobs", "cancel", "--queue", "neighbours", "--yes");
    assertThat(here("archive", "--db", database.url(), archive.toString()).out()).startsWith("Wrote 3 jobs");
    try (ArchiveLines lines = new ArchiveLines(Archive.toRead(archive).files("jobs-").get(0))) {
      assertThat(List.of(lines.next(), lines.next(), lines.next())).extracting(job -> job.get("job_id").asText()).contains(neighbour);
    }
  }

  /** A reader that keeps keys in a table, by the sum of their characters times powers of 33, takes these for an attack. */
  private static String keysOfOneHash() {
    return IntStream.range(512, 1024).mapToObj(bits -> "\"" + Integer.toBinaryString(bits).replace("0", "Aa").replace("1", "B@") + "\":1")
        .collect(Collectors.joining(",", "{", "}"));
  }

  private static String agwp(String... command) {
    Ran ran = here(Stream.concat(Stream.of(command), Stream.of("--server", api.base().toString())).toArray(String[]::new));
    assertThat(ran.status()).as(ran::err).isZero();
    return ran.out();
  }

  private static String enqueue(String queue, String payload) throws IOException, InterruptedException {
    return post(JSON, ("{\"queue\": \"" + queue + "\", \"payload\": " + payload + "}").getBytes(UTF_8));
  }

  private static byte[] inProtobuf(String queue, String payload) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    CodedOutputStream fields = CodedOutputStream.newInstance(bytes);
    fields.writeString(1, queue);
    fields.writeString(2, payload);
    fields.flush();
    return bytes.toByteArray();
  }

  private static String post(String type, byte[] body) throws IOException, InterruptedException {
    HttpRequest request = api.request("/v1/jobs").header("Content-Type", type).header("Accept", type).POST(BodyPublishers.ofByteArray(body)).build();
    HttpResponse<String> answer = HTTP.send(request, BodyHandlers.ofString());
    assertThat(answer.statusCode()).as(answer::body).isEqualTo(201);
    return answer.body();
  }
}
