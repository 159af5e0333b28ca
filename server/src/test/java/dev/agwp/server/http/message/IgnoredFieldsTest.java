package dev.agwp.server.http.message;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.TestDatabase;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The report to a client that declares a newer contract, or that sends Protobuf. */
final class IgnoredFieldsTest {
  private static final String HEADER = "Agwp-Ignored-Fields";
  private static final TestDatabase DATABASE = TestDatabase.sqlite();
  private static Api api;

  @BeforeAll
  static void serve() {
    api = DATABASE.serve();
  }

  @AfterAll
  static void stop() {
    DATABASE.close();
  }

  @Test
  void unknown_fields_are_named_by_their_path() {
    Api.Answer response = post("/v1/jobs/batch?dry_run=true", """
        {"depends_on": ["a", {"b": 1}],
         "jobs": [{"queue": "q", "timezone": "UTC", "priority": 3}, {"retry": {"max": 1}, "queue": "q", "payload": {"x": 1}}]}""");

    assertThat(response.ok().at("/jobs/0/priority").asInt()).isEqualTo(3);
    assertThat(response.header(HEADER)).isEqualTo("dry_run, depends_on, jobs[0].timezone, jobs[1].retry");
  }

  @Test
  void header_is_absent_if_nothing_is_ignored() {
    assertThat(post("/v1/jobs", "{\"queue\": \"q\", \"payload\": {\"a\": {\"b\": [1]}}, \"unset\": null}").header(HEADER)).isNull();
    assertThat(get("/v1/jobs?queue=q&page_size=1").header(HEADER)).isNull();
    assertThat(get("/healthz?probe=1").header(HEADER)).isNull();
  }

  @Test
  void unknown_parameters_are_named_once() {
    assertThat(get("/v1/jobs?status=dead&queue=q&limit=1&status=queued").header(HEADER)).isEqualTo("limit, status");
  }

  @Test
  void errors_have_the_header() {
    Api.Answer misspelled = post("/v1/jobs", "{\"qeue\": \"q\"}");

    misspelled.refused(400, "invalid_argument");
    assertThat(misspelled.header(HEADER)).isEqualTo("qeue");
    assertThat(post("/v1/jobs", "{\"qeue\": \"q\", \"priority\": \"high\"}").header(HEADER)).isEqualTo("qeue");
    assertThat(get("/v1/jobs/missing?verbose").header(HEADER)).isEqualTo("verbose");
  }

  @Test
  void long_polls_have_the_header() {
    assertThat(post("/v1/jobs/claim", "{\"queues\": [\"empty\"], \"worker\": \"w\", \"wait_seconds\": 1, \"lease\": 5}").header(HEADER))
        .isEqualTo("lease");
  }

  @Test
  void special_characters_are_percent_encoded() {
    assertThat(post("/v1/jobs?x%0Ay=1", "{\"queue\": \"q\", \"a, b\\r\\n\": 1, \"größe\": 1, \"\": 1}").header(HEADER))
        .isEqualTo("x%0Ay, a%2C%20b%0D%0A, gr%C3%B6%C3%9Fe, \"\"");
  }

  @Test
  void header_is_truncated() {
    String many = IntStream.range(0, 500).mapToObj(i -> "\"f" + i + "\": 1").collect(joining(", "));
    String wide = IntStream.range(0, 10).mapToObj(i -> "\"" + i + "ü".repeat(60) + "\": 1").collect(joining(", "));

    assertThat(ignoredIn(many)).isEqualTo(IntStream.range(0, 20).mapToObj(i -> "f" + i).collect(joining(", ", "", ", ...")));
    assertThat(ignoredIn("\"" + "x".repeat(5000) + "\": 1")).isEqualTo("x".repeat(64) + "...");
    assertThat(ignoredIn(wide)).hasSizeLessThanOrEqualTo(1024).startsWith("0%C3%BC").endsWith(", ...");
  }

  private static Api.Answer get(String path) {
    return api.send(api.request(path).header("Agwp-Contract", "99.0.0").build());
  }

  private static Api.Answer post(String path, String json) {
    return api.send(api.request(path).header("Agwp-Contract", "99.0.0").header("Content-Type", "application/json")
        .POST(BodyPublishers.ofString(json)).build());
  }

  private static String ignoredIn(String fields) {
    return post("/v1/jobs", "{\"queue\": \"q\", " + fields + "}").header(HEADER);
  }

  @Test
  void unknown_protobuf_fields_are_named_by_number() {
    ByteString job = field(1, ByteString.copyFromUtf8("q"));
    ByteString batch = field(1, job).concat(field(1, job.concat(field(900, job)))).concat(field(77, job));

    assertThat(postProtobuf(field(1, job)).header(HEADER)).isNull();
    assertThat(postProtobuf(batch).header(HEADER)).isEqualTo("jobs[1].900, 77");
  }

  private static Api.Answer postProtobuf(ByteString batch) {
    Api.Answer response = api.send(api.request("/v1/jobs/batch").header("Content-Type", "application/x-protobuf").header("Accept", "application/json")
        .POST(BodyPublishers.ofByteArray(batch.toByteArray())).build());
    response.ok();
    return response;
  }

  private static ByteString field(int number, ByteString value) {
    return UnknownFieldSet.newBuilder().addField(number, UnknownFieldSet.Field.newBuilder().addLengthDelimited(value).build()).build().toByteString();
  }
}
