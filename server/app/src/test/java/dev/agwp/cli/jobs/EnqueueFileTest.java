package dev.agwp.cli.jobs;

import static dev.agwp.app.AgwpCommand.here;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.app.AgwpCommand.Ran;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.CiTier;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@CiTier
final class EnqueueFileTest {
  private static final String JOB = "{\"queue\": \"files\",\r\n \"payload\": {\"branch\": \"über\"}}\r\n";

  private static TestDatabase database;
  private static Api api;

  @TempDir
  private Path directory;

  @BeforeAll
  static void serve() {
    database = TestDatabase.sqlite();
    api = database.serve();
  }

  @AfterAll
  static void stop() {
    database.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void byte_order_mark_is_accepted(String charset) throws IOException {
    JsonNode job = api.job(enqueue("--file", file("\uFEFF" + JOB, Charset.forName(charset))).out().strip());

    assertThat(job.path("queue").asText()).isEqualTo("files");
    assertThat(job.at("/payload/branch").asText()).isEqualTo("über");
  }

  @Test
  void duplicate_key_in_an_argument_is_rejected() {
    Ran request = enqueue("bad", "{\"priority\": 1, \"priority\": 2}");
    Ran payload = here("schedules", "set", "s", "@yearly", "--queue=bad", "--payload={\"a\": 1, \"a\": 2}", "--server", api.base().toString());

    assertThat(request.status()).isEqualTo(2);
    assertThat(request.err()).startsWith("REQUEST repeats the key /priority");
    assertThat(payload.status()).isEqualTo(2);
    assertThat(payload.err()).startsWith("--payload repeats the key /a");
    assertThat(api.get("/v1/jobs?queue=bad").ok().path("jobs")).isEmpty();
    api.get("/v1/schedules/s").refused(404, "not_found");
  }

  @Test
  void second_object_in_an_argument_is_rejected() {
    Ran ran = enqueue("bad", "{\"priority\": 1} {\"delay_seconds\": 60}");

    assertThat(ran.status()).isEqualTo(2);
    assertThat(ran.err()).startsWith("REQUEST must contain one JSON object, but more follows");
    assertThat(api.get("/v1/jobs?queue=bad").ok().path("jobs")).isEmpty();
  }

  @Test
  void same_key_in_different_objects_is_accepted() {
    assertThat(enqueue("files", "{\"payload\": {\"steps\": [{\"run\": 1}, {\"run\": 2}], \"run\": 3}}").status()).isZero();
  }

  @Test
  void queue_argument_overrides_the_file() throws IOException {
    assertThat(api.job(enqueue("other", "--file", file(JOB, UTF_8)).out().strip()).path("queue").asText()).isEqualTo("other");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      ' '                                      | is empty
      {"queue": "bad",}                        | is not valid JSON at line 1, column 17
      {"queue": "bad"                          | is not valid JSON at line 1, column 16
      {"queue": "bad"} {"queue": "bad"}        | must contain one JSON object, but more follows at line 1, column 18
      [{"queue": "bad"}]                       | must be a JSON object
      {"queue": "bad", "depends_on": []}       | has no field depends_on
      {"queue": "first", "queue": "bad"}       | repeats the key /queue at line 1
      {"payload": {"a": [{"b": 1, "b": 2}]}}   | repeats the key /payload/a/0/b at line 1
      {"payload": {}, "payload": {"a": 1}}     | repeats the key /payload at line 1
      {"payload": {"a": 1e9999999999}}         | contains a number whose exponent is out of range
      {"queue": "bad", "payload": {"ü": 1}}    | is not valid UTF-8
      {"queue": "bad", "payload": {"a": 0123}} | is not valid JSON
      {"priority": 1}                          | names no queue
      {"queue": "bad", "payload": {"a": "ü"}}  | is not valid UTF-8
      """)
  void unusable_file_is_a_usage_error_and_enqueues_nothing(String content, String error) throws IOException {
    String file = file(content, ISO_8859_1);

    Ran ran = enqueue("--file", file);

    assertThat(ran.status()).isEqualTo(2);
    assertThat(ran.err()).startsWith(file + " " + error).doesNotContain("Source:");
    assertThat(api.get("/v1/jobs?queue=bad").ok().path("jobs")).isEmpty();
  }

  @Test
  void missing_or_conflicting_arguments_are_usage_errors() throws IOException {
    assertThat(enqueue().err()).startsWith("Specify QUEUE or --file");
    assertThat(enqueue("bad", "{}", "--file", file(JOB, UTF_8)).err()).startsWith("Specify either REQUEST or --file");
    assertThat(enqueue("--file", directory.resolve("absent.json").toString()).err()).startsWith("Cannot read --file: ").contains("absent.json");
  }

  private String file(String content, Charset charset) throws IOException {
    return Files.writeString(directory.resolve("job.json"), content, charset).toString();
  }

  private static Ran enqueue(String... arguments) {
    return here(Stream.concat(Stream.of("jobs", "enqueue", "--server", api.base().toString()), Stream.of(arguments)).toArray(String[]::new));
  }
}
