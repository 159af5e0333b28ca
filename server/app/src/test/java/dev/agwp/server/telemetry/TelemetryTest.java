package dev.agwp.server.telemetry;

import static dev.agwp.app.AgwpCommand.here;
import static dev.agwp.server.telemetry.Collector.hex;
import static dev.agwp.server.telemetry.Collector.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.agwp.app.AgwpCommand;
import dev.agwp.app.AgwpCommand.Ran;
import dev.agwp.app.AgwpCommand.Running;
import dev.agwp.server.testing.Api;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command;
import dev.agwp.testing.Command.Finished;
import dev.agwp.testing.Thorough;
import io.opentelemetry.proto.metrics.v1.HistogramDataPoint;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Status.StatusCode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a server in a process of its own sends to a collector, and writes to its log. */
@CiTier
final class TelemetryTest {
  private static final String PRODUCERS_SPAN = "00f067aa0ba902b7";

  @TempDir
  private static Path folderOfShared;
  private static Collector collector;
  private static Running shared;
  private static Api api;

  @TempDir
  private Path folder;
  private final String trace = UUID.randomUUID().toString().replace("-", "");
  private final String traceparent = "00-" + trace + "-" + PRODUCERS_SPAN + "-01";

  @BeforeAll
  static void startShared() throws IOException {
    collector = new Collector();
    shared = serve(folderOfShared, Map.of("OTEL_BSP_SCHEDULE_DELAY", "50"),
        "--otlp-endpoint", collector.endpoint(), "--log-format", "json", "--log-level", "debug");
    api = Api.at(shared.address());
  }

  @AfterAll
  static void stopShared() {
    shared.close();
    collector.close();
  }

  @Test
  void the_reason_why_it_could_not_start_is_a_line_of_the_log() {
    String said = new AgwpCommand(folder).run("serve", "--log-format", "json", "--db", "jdbc:postgresql://127.0.0.1:1/none").output();

    assertThat(said.lines()).allMatch(line -> line.startsWith("{\"")).anyMatch(line -> line.contains("\"message\":\"Could not start: "));
  }

  @Test
  void each_attempt_of_a_job_shows_in_the_trace_of_its_producer() {
    String jobId = enqueueWithHeader(traceparent);
    api.claim("w1");
    api.call("fail", jobId, "w1", "\"reason\": \"checker_crashed\", \"retry_delay_seconds\": 0").ok();
    api.claim("w2", Api.SOON);
    JsonNode job = api.call("complete", jobId, "w2").ok();

    List<Span> spans = collector.awaitTrace(trace, 5);
    assertThat(spans).extracting(Span::getName).containsExactly("POST /v1/jobs", "claim q", "process q", "claim q", "process q");
    assertThat(spans).allSatisfy(span -> assertThat(hex(span.getParentSpanId())).isEqualTo(PRODUCERS_SPAN));
    assertThat(spans.get(2).getStatus().getCode()).isEqualTo(StatusCode.STATUS_CODE_ERROR);
    assertThat(spans.get(2).getStatus().getMessage()).isEqualTo("checker_crashed");
    Span held = spans.get(4);
    assertThat(held.getStatus().getCode()).isEqualTo(StatusCode.STATUS_CODE_UNSET);
    assertThat(text(held.getAttributesList())).containsAllEntriesOf(Map.of("messaging.message.id", jobId, "messaging.destination.name", "q",
        "agwp.job.attempts", "2", "agwp.job.claimed_by", "local|w2", "agwp.job.outcome", "passed"));
    assertThat(Instant.ofEpochSecond(0, held.getStartTimeUnixNano())).isEqualTo(job.get("claimed_at").asText());
    assertThat(Instant.ofEpochSecond(0, held.getEndTimeUnixNano())).isEqualTo(job.get("finished_at").asText());
    assertThat(collector.awaitTrace(hex(held.getLinks(0).getTraceId()), 1)).extracting(Span::getName)
        .containsExactly("POST /v1/jobs/{job_id}/complete");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "00-00000000000000000000000000000000-00f067aa0ba902b7-01"})
  void a_job_of_a_producer_that_names_no_trace_has_that_of_its_call(String header) {
    String jobId = header.isEmpty() ? api.aQueuedJob() : enqueueWithHeader(header);
    api.claim("w");
    String[] given = api.call("complete", jobId, "w").ok().get("traceparent").asText().split("-");

    List<Span> spans = collector.awaitTrace(given[1], 3);
    assertThat(spans).extracting(Span::getName).containsExactly("POST /v1/jobs", "claim q", "process q");
    assertThat(hex(spans.get(0).getSpanId())).isEqualTo(given[2]);
    assertThat(given[3]).as("flags that every reader knows").isEqualTo("01");
  }

  @Test
  void each_run_of_a_schedule_has_a_trace_in_which_its_attempts_show() throws SQLException {
    api.patch("/v1/schedules/yearly", "{\"cron\": \"0 0 1 1 *\", \"job\": {\"queue\": \"scheduled\"}}").ok();
    try (Connection file = DriverManager.getConnection("jdbc:sqlite:" + folderOfShared.resolve("agwp.db")); Statement now = file.createStatement()) {
      now.execute("update schedule set next_at = " + System.currentTimeMillis());
    }
    JsonNode job = api.post("/v1/jobs/claim", "{\"queues\": [\"scheduled\"], \"worker\": \"w\", " + Api.SOON + "}").ok().at("/jobs/0");
    api.call("complete", job.get("job_id").asText(), "w").ok();

    assertThat(collector.awaitTrace(job.get("traceparent").asText().split("-")[1], 3)).extracting(Span::getName)
        .containsExactlyInAnyOrder("run yearly", "claim scheduled", "process scheduled");
  }

  @Test
  void jobs_that_are_ended_together_or_claimed_next_show_too_and_a_refused_completion_does_not() {
    String first = api.aClaimedJob("w", "\"traceparent\": \"" + traceparent + "\"");
    String next = api.aQueuedJob("\"traceparent\": \"" + traceparent + "\"");
    api.call("complete", first, "w", "\"fencing_token\": 7").refused(409, "failed_precondition");
    api.call("complete", first, "w", "\"claim_next\": {\"queues\": [\"q\"]}").ok();
    String completion = "{\"job_id\": \"%s\", \"completion\": {\"worker\": \"w\", \"outcome\": \"passed\"}}";
    api.post("/v1/jobs/complete", "{\"completions\": [" + completion.formatted("unknown") + ", " + completion.formatted(next) + "]}").ok();

    assertThat(collector.awaitTrace(trace, 4)).extracting(span -> span.getName() + " " + text(span.getAttributesList()).get("messaging.message.id"))
        .containsExactly("claim q " + first, "process q " + first, "claim q " + next, "process q " + next);
  }

  @Test
  void a_trace_that_its_producer_does_not_sample_is_not_sent() {
    String unsampled = "1".repeat(32);
    String jobId = enqueueWithHeader("00-" + unsampled + "-" + PRODUCERS_SPAN + "-00");
    api.claim("w");
    api.call("complete", jobId, "w").ok();
    api.send(api.request("/v1/jobs/" + jobId).header("traceparent", traceparent).build()).ok();

    collector.awaitTrace(trace, 1);
    assertThat(collector.spans).noneMatch(span -> hex(span.getTraceId()).equals(unsampled));
  }

  @Test
  void each_line_of_the_log_is_json_and_those_of_a_job_have_its_ids() throws IOException {
    String jobId = enqueueWithHeader(traceparent);
    api.claim("w");
    String requestId = api.call("complete", jobId, "w").header("X-Request-Id");
    await().until(() -> Files.readString(shared.log()).contains(requestId + " POST"));

    List<JsonNode> lines = new ArrayList<>();
    for (String line : Files.readAllLines(shared.log())) {
      lines.add(new ObjectMapper().readTree(line));
    }
    assertThat(lines).filteredOn(line -> line.path("trace_id").asText().equals(trace) && line.path("job_id").asText().equals(jobId))
        .extracting(line -> line.get("message").asText())
        .containsExactly("enqueued in q, attempts 0", "claimed in q, attempts 1", "completed in q, attempts 1");
    assertThat(lines).filteredOn(line -> line.path("request_id").asText().equals(requestId)).hasSize(2)
        .allMatch(line -> line.path("job_id").asText().equals(jobId) && line.get("level").asText().equals("DEBUG"));
  }

  @Test
  void a_server_that_stops_sends_its_metrics_and_what_is_left_with_the_headers_of_the_environment() throws IOException, InterruptedException {
    try (Collector own = new Collector();
        Running server = serve(folder, Map.of("OTEL_EXPORTER_OTLP_HEADERS", "x-api-key=secret", "OTEL_BSP_SCHEDULE_DELAY", "600000"),
            "--otlp-endpoint", own.endpoint())) {
      Api calls = Api.at(server.address());
      calls.call("complete", calls.aClaimedJob("w"), "w").ok();
      calls.aQueuedJob();
      calls.get("/readyz");

      stop(server);

      assertThat(own.spans).extracting(Span::getName).containsExactlyInAnyOrder("POST /v1/jobs", "POST /v1/jobs/claim", "claim q",
          "POST /v1/jobs/{job_id}/complete", "process q", "POST /v1/jobs");
      assertThat(own.metric("messaging.client.sent.messages").getSum().getDataPoints(0).getAsInt()).isEqualTo(2);
      assertThat(own.metric("messaging.client.consumed.messages").getSum().getDataPoints(0).getAsInt()).isEqualTo(1);
      assertThat(own.metric("messaging.process.duration").getHistogram().getDataPoints(0).getCount()).isEqualTo(1);
      assertThat(own.metric("http.server.request.duration").getHistogram().getDataPointsList())
          .filteredOn(point -> text(point.getAttributesList()).equals(
              Map.of("http.request.method", "POST", "http.route", "/v1/jobs", "url.scheme", "http", "http.response.status_code", "201")))
          .extracting(HistogramDataPoint::getCount).containsExactly(2L);
      assertThat(text(own.metrics.get(0).getResource().getAttributesList())).containsEntry("service.name", "agwp-server")
          .containsKeys("service.version", "service.instance.id");
      assertThat(own.apiKeys).containsOnly("secret");
    }
  }

  @Test
  @Thorough
  void a_collector_that_does_not_answer_holds_up_neither_calls_nor_the_end_of_the_server() throws IOException, InterruptedException {
    try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        Running server = serve(folder, Map.of("OTEL_BSP_SCHEDULE_DELAY", "1", "OTEL_EXPORTER_OTLP_TIMEOUT", "600000"),
            "--otlp-endpoint", "http://127.0.0.1:" + silent.getLocalPort(), "--log-level", "debug")) {
      Api calls = Api.at(server.address());
      String jobId = calls.aClaimedJob("w", "\"traceparent\": \"" + traceparent + "\"");
      String requestId = calls.call("complete", jobId, "w").header("X-Request-Id");

      stop(server);

      assertThat(Files.readAllLines(server.log()))
          .anyMatch(line -> line.endsWith("completed in q, attempts 1 request_id=" + requestId + " job_id=" + jobId + " trace_id=" + trace))
          .anyMatch(line -> line.contains("did not accept the last spans"));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"collector:4318", "grpc://collector", "http://me:secret@collector", "http://me:secret@collector/a b",
      "http://collector/v1/traces", "http://collector:99999"})
  void an_endpoint_that_is_no_collectors_is_refused_with_one_that_is(String endpoint) {
    Ran refused = here("serve", "--db", "jdbc:sqlite:" + folder.resolve("agwp.db"), "--otlp-endpoint", endpoint);

    assertThat(refused.status()).isEqualTo(2);
    assertThat(refused.err()).contains("such as http://collector:4318").doesNotContain("secret");
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void what_a_platform_sets_for_all_its_programs_is_taken() throws IOException, InterruptedException {
    Map<String, String> environment = Map.of("OTEL_PROPAGATORS", "tracecontext,baggage,b3", "OTEL_EXPORTER_OTLP_TRACES_PROTOCOL", "grpc",
        "OTEL_RESOURCE_ATTRIBUTES", "service.name=jobs", "OTEL_SERVICE_NAME", "", "OTEL_TRACES_SAMPLER", "", "OTEL_LOGS_EXPORTER", "",
        "OTEL_EXPORTER_OTLP_TRACES_ENDPOINT", "");
    try (Collector own = new Collector(); Running server = serve(folder, environment, "--otlp-endpoint", own.endpoint())) {
      Api.at(server.address()).aQueuedJob();

      stop(server);

      assertThat(own.spans).extracting(Span::getName).contains("POST /v1/jobs");
      assertThat(text(own.metrics.get(0).getResource().getAttributesList())).containsEntry("service.name", "jobs");
      assertThat(server.log()).content().contains("over HTTP and not gRPC");
    }
  }

  @ParameterizedTest
  @CsvSource({"sometimes, otel.traces.sampler: sometimes", "traceidratio, ratio must be in range"})
  @Thorough
  void a_variable_of_opentelemetry_that_cannot_be_used_is_told_of_at_the_start(String sampler, String told) {
    Map<String, String> environment = Map.of("OTEL_TRACES_SAMPLER", sampler, "OTEL_TRACES_SAMPLER_ARG", "5");
    Finished refused = Command.run(command(folder, environment, "--otlp-endpoint", collector.endpoint()));

    assertThat(refused.status()).isEqualTo(1);
    assertThat(refused.output()).contains("OTEL_*", told).doesNotContain("\tat ");
  }

  @ParameterizedTest
  @CsvSource({"OTEL_EXPORTER_OTLP_HEADERS, x-api-key=tulip%0A", "OTEL_EXPORTER_OTLP_TRACES_HEADERS, Authorization: Basic tulip=x",
      "OTEL_EXPORTER_OTLP_METRICS_HEADERS, tulip"})
  @Thorough
  void a_credential_for_the_collector_that_is_no_header_is_named_and_not_repeated(String variable, String value) throws Exception {
    Map<String, String> environment = new HashMap<>(Map.of("OTEL_EXPORTER_OTLP_TRACES_HEADERS", "x-tenant="));
    environment.put(variable, value);
    try (Running server = serve(folder, environment, "--otlp-endpoint", "http://127.0.0.1:1")) {
      Api.at(server.address()).aQueuedJob();

      stop(server);

      assertThat(Files.readString(server.log())).contains(variable + " must be name=value").doesNotContain("tulip");
    }
  }

  @Test
  @Thorough
  void the_address_of_one_signal_that_cannot_be_sent_to_is_named_and_not_repeated() throws IOException, InterruptedException {
    Map<String, String> environment = Map.of("OTEL_EXPORTER_OTLP_TRACES_ENDPOINT", "http://me:tulip@otel_collector:4318/v1/traces");
    try (Running server = serve(folder, environment, "--otlp-endpoint", collector.endpoint())) {
      Api.at(server.address()).aQueuedJob();

      stop(server);

      assertThat(server.log()).content().contains("OTEL_EXPORTER_OTLP_TRACES_ENDPOINT must be").doesNotContain("tulip");
    }
  }

  @Test
  void endpoint_variable_alone_enables_export_with_headers_from_a_file() throws IOException, InterruptedException {
    Files.writeString(folder.resolve("headers"), "x-api-key=tulip\n");
    try (Collector own = new Collector();
        Running server = serve(folder, Map.of("OTEL_EXPORTER_OTLP_ENDPOINT", own.endpoint(), "AGWP_OTLP_HEADERS_FILE", "headers"))) {
      Api.at(server.address()).aQueuedJob();

      stop(server);

      assertThat(own.spans).extracting(Span::getName).contains("POST /v1/jobs");
      assertThat(own.apiKeys).containsOnly("tulip");
    }
  }

  @Test
  void valid_but_unsupported_values_give_warnings() throws IOException, InterruptedException {
    Map<String, String> environment = Map.of("OTEL_TRACES_EXPORTER", "zipkin,OTLP", "OTEL_METRICS_EXPORTER", "prometheus", "OTEL_LOGS_EXPORTER",
        "console", "OTEL_TRACES_SAMPLER", "parentbased_jaeger_remote", "OTEL_TRACES_SAMPLER_ARG", "pollingIntervalMs=5000",
        "OTEL_EXPORTER_OTLP_PROTOCOL", "http/json", "OTEL_CONFIG_FILE", "otel.yaml", "OTEL_EXPERIMENTAL_CONFIG_FILE", "otel.yaml",
        "OTEL_EXPORTER_OTLP_TIMEOUT", "0", "OTEL_EXPORTER_OTLP_COMPRESSION", "none");
    try (Collector own = new Collector(); Running server = serve(folder, environment, "--otlp-endpoint", own.endpoint())) {
      Api.at(server.address()).aQueuedJob();

      stop(server);

      assertThat(own.spans).extracting(Span::getName).contains("POST /v1/jobs");
      assertThat(own.metrics).isEmpty();
      assertThat(server.log()).content().contains("OTEL_TRACES_EXPORTER=zipkin is not supported; using otlp",
          "OTEL_METRICS_EXPORTER=prometheus is not supported; using none", "OTEL_LOGS_EXPORTER=console is not supported",
          "OTEL_TRACES_SAMPLER=parentbased_jaeger_remote is not supported", "http/json is not supported", "OTEL_CONFIG_FILE is not supported");
    }
  }

  @ParameterizedTest
  @CsvSource({"OTEL_EXPORTER_OTLP_ENDPOINT, http://127.0.0.1:4317, gRPC", "OTEL_EXPORTER_OTLP_ENDPOINT, http://me:tulip@127.0.0.1:1, credentials",
      "OTEL_TRACES_SAMPLER, sometimes, otel.traces.sampler: sometimes"})
  void unusable_variables_do_not_prevent_a_start_without_the_option(String variable, String value, String reason) throws IOException {
    Map<String, String> environment = new HashMap<>(Map.of("OTEL_EXPORTER_OTLP_ENDPOINT", collector.endpoint()));
    environment.put(variable, value);
    try (Running server = serve(folder, environment)) {
      Api.at(server.address()).aQueuedJob();

      assertThat(server.log()).content().contains("Telemetry is off", reason).doesNotContain("tulip");
    }
  }

  private static String enqueueWithHeader(String traceparent) {
    return api.send(api.request("/v1/jobs").header("Content-Type", "application/json").header("traceparent", traceparent)
        .POST(BodyPublishers.ofString("{\"queue\": \"q\"}")).build()).ok().get("job_id").asText();
  }

  private static ProcessBuilder command(Path folder, Map<String, String> environment, String... options) {
    ProcessBuilder command = new AgwpCommand(folder).command("serve", "--port", "0");
    command.environment().putAll(environment);
    List<String> words = new ArrayList<>(command.command());
    words.addAll(List.of(options));
    return command.command(words);
  }

  private static Running serve(Path folder, Map<String, String> environment, String... options) throws IOException {
    return new AgwpCommand(folder).start(command(folder, environment, options));
  }

  private static void stop(Running server) throws InterruptedException {
    server.process().destroy();
    assertThat(server.process().waitFor(30, TimeUnit.SECONDS)).isTrue();
    assertThat(server.process().exitValue()).isZero();
  }
}
