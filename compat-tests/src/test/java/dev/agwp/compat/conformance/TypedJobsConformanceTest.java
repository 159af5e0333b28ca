package dev.agwp.compat.conformance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.attestation.DsseEnvelope;
import dev.agwp.compat.Driver;
import dev.agwp.sdk.Queries.GetJobLogQuery;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.testing.SharedServer;
import dev.agwp.testing.Command;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Typed jobs, routing, middleware, waiting, signals and attestations in every language. drivers.md defines the job types. */
@ParameterizedClass
@MethodSource("languages")
@Execution(ExecutionMode.CONCURRENT)
@Thorough
public final class TypedJobsConformanceTest extends DrivenWorker {
  private static final ObjectMapper JSON = new ObjectMapper().findAndRegisterModules();
  private static final String COMMIT = "4b".repeat(20);
  private static final String TRACE_ID = "0af7651916cd43dd8448eb211c80319c";

  private final String sumQueue = SharedServer.aName();
  private @Nullable Driver service;

  @TempDir
  private Path directory;

  TypedJobsConformanceTest(String language) {
    super(language);
  }

  @AfterEach
  void stopService() {
    if (service != null) {
      service.kill();
    }
  }

  @Test
  @DisplayName("A job type supplies a new job's queue, payload and defaults")
  void a_job_type_supplies_the_queue_payload_and_defaults_of_an_enqueue() {
    JsonNode byDefault = job(enqueueSum(Driver.order("enqueue_sum")));
    JsonNode overridden = job(enqueueSum(Driver.order("enqueue_sum").put("priority", 0)));

    assertThat(byDefault.get("queue").asText()).isEqualTo(sumQueue);
    assertThat(byDefault.get("payload")).isEqualTo(message("a: 1, b: 2"));
    assertThat(List.of(byDefault, overridden)).extracting(job -> job.get("priority") + " " + job.get("max_attempts")).containsExactly("7 3", "0 3");
  }

  @Test
  void handlers_are_routed_by_queue_and_their_return_values_become_results() {
    serve(0);
    String sum = enqueueSum(Driver.order("enqueue_sum"));
    String object = script("action: object, field_of_a_newer_producer: 1");
    String list = script("action: list");
    String nothing = script("action: nothing");

    assertThat(passed(sum).get("result")).isEqualTo(message("value: 3"));
    assertThat(passed(object).get("result")).isEqualTo(message("ok: true"));
    assertThat(passed(list).get("result")).isEqualTo(message("value: [1, 2]"));
    assertThat(passed(nothing).path("result")).isEmpty();
  }

  @Test
  void jobs_in_one_queue_are_routed_by_type_and_return_typed_results() {
    serve(0);
    String product = enqueueNamed("product", 7, 2);
    String quotient = enqueueNamed("quotient", 7, 2);
    String sum = enqueueSum(Driver.order("enqueue_sum"));

    assertThat(awaitResult("product", product, 28)).isEqualTo(message("result: 14"));
    assertThat(awaitResult("quotient", quotient, 28)).isEqualTo(message("result: {quotient: 3, remainder: 1}"));
    assertThat(List.of(passed(product), passed(quotient), passed(sum))).extracting(job -> job.path("type").asText("") + job.get("result"))
        .containsExactly("product{\"value\":14}", "quotient{\"quotient\":3,\"remainder\":1}", "{\"value\":3}");
  }

  @Test
  void a_job_of_an_unknown_type_is_postponed_without_using_an_attempt() {
    serve(0);
    String unknown = call("enqueueJob", "queue: " + sumQueue + ", type: power, payload: {a: 1, b: 2}, max_attempts: 1").get("job_id").asText();

    await().atMost(WITHIN).until(() -> job(unknown), job -> describe(job, "/attempts_used").matches("queued [2-9] 0"));

    assertThat(job(unknown).hasNonNull("last_error")).isFalse();
    assertThat(new String(client.getJobLog(unknown, new GetJobLogQuery().attempt(1L)).getData(), UTF_8))
        .isEqualTo("outer(inner(This worker has no handler for the type power, so it postponed the job by 1 s.\n))");
    passed(enqueueNamed("product", 1, 2));
  }

  @Test
  void awaiting_a_result_fails_unless_the_job_has_passed_with_one_of_its_type() {
    String waiting = enqueueNamed("quotient", 7, 0);
    assertThat(awaitResult("quotient", waiting, 0).path("error").asText()).isEqualTo("timeout");

    serve(0);
    JsonNode failed = awaitResult("quotient", waiting, 28);
    assertThat(failed.path("error").asText()).isEqualTo("not_passed");
    assertThat(failed.path("message").asText()).isEqualTo("job " + waiting + " failed: division by zero");

    String other = enqueueNamed("product", 7, 2);
    JsonNode mismatched = awaitResult("quotient", other, 28);
    assertThat(mismatched.path("error").asText()).isEqualTo("invalid_result");
    assertThat(mismatched.path("message").asText()).isEqualTo("job " + other + " has the type product, not quotient");
  }

  @Test
  void a_handler_signs_a_typed_result_and_the_statement_names_the_type() throws IOException {
    serve(0);
    String jobId = client.enqueueJob(request("queue: QUEUE, type: signed, subject: 'gitCommit:" + COMMIT + "', payload: {action: attest, key: '"
        + TestKey.ED25519.privatePem() + "'}")).getJobId();

    JsonNode result = passed(jobId).get("result");
    JsonNode predicate = JSON.readTree(DsseEnvelope.parse(client.getAttestation(jobId)).payload()).get("predicate");

    assertThat(result).isEqualTo(message("quotient: 3, remainder: 1")).isEqualTo(predicate.get("output"));
    assertThat(predicate.path("job_type").asText()).isEqualTo("signed");
  }

  @Test
  @DisplayName("A failed outcome and an invalid payload are final; other errors are retried")
  void a_failed_outcome_and_an_invalid_payload_are_final_and_other_errors_are_retried() {
    serve(0);
    List<String> failures = List.of(script("action: return_failed"), script("action: raise_failed"));
    String invalid = call("enqueueJob", "queue: " + sumQueue + ", payload: {a: 1, b: two}").get("job_id").asText();
    String error = call("enqueueJob", "queue: QUEUE, payload: {action: error}, max_attempts: 2, retry_delay_seconds: 1").get("job_id").asText();

    assertThat(failures).extracting(id -> describe(finished(id), "/outcome", "/summary")).containsOnly("succeeded 1 failed found 2 problems");
    assertThat(describe(finished(invalid), "/last_error/reason")).isEqualTo("dead 1 invalid_payload");
    assertThat(job(invalid).at("/last_error/message").asText()).containsPattern("\\bb\\b").doesNotContain("two");
    assertThat(describe(finished(error), "/last_error/reason", "/last_error/message")).startsWith("dead 2 handler_failed").contains("disk full");
  }

  @Test
  void middleware_wraps_each_handler_in_order_and_continues_the_trace() {
    serve(0);
    String sum = enqueueSum(Driver.order("enqueue_sum"));
    String error = call("enqueueJob", "queue: QUEUE, payload: {action: error}, max_attempts: 1").get("job_id").asText();
    String traced = call("enqueueJob", "queue: QUEUE, payload: {action: trace}, traceparent: 00-" + TRACE_ID + "-b7ad6b7169203331-01").get("job_id")
        .asText();

    assertThat(passed(traced).at("/result/value").asText()).isEqualTo(TRACE_ID);
    assertThat(log(sum)).isEqualTo("outer(inner(sum))");
    assertThat(log(error)).startsWith("outer(inner(!)!)\nThe handler failed:\n");
  }

  @Test
  @DisplayName("`await_job` returns the finished job, or the unfinished job after the timeout")
  void awaiting_returns_the_finished_job_or_the_unfinished_one_after_the_timeout() {
    String jobId = enqueueSum(Driver.order("enqueue_sum"));

    assertThat(awaitJob(jobId, 0).get("state").asText()).isEqualTo("queued");
    assertThat(awaitJob(jobId, 1).get("state").asText()).isEqualTo("queued");
    assertThat(proxy.count("GET /v1/jobs/" + jobId)).as("requests").isBetween(2L, 4L);

    service = Driver.of(language);
    Thread starter = new Thread(() -> {
      await().atMost(WITHIN).until(() -> proxy.seen().stream().anyMatch(request -> request.line().matches(".*wait_seconds=\\d\\d.*")));
      service.send(serveOrder(0));
    });
    starter.start();
    assertThat(awaitJob(jobId, 28).get("state").asText()).isEqualTo("succeeded");
  }

  @Test
  @DisplayName("SIGTERM stops new claims and lets a running handler finish")
  void sigterm_stops_claiming_and_lets_a_running_handler_finish() throws IOException {
    Driver worker = serve(30);
    Path finish = directory.resolve("finish");
    String running = script("action: wait, until: '" + finish + "'");
    worker.await("claimed");
    // The other slot is waiting for a job.
    await().atMost(WITHIN).until(() -> proxy.count("/v1/jobs/claim ") >= 2);

    worker.signal("TERM");
    // A heartbeat that starts after the signal shows that the lease is still renewed.
    awaitMoreHeartbeats(running, 2);
    String later = script("action: nothing");
    Files.createFile(finish);

    passed(running);
    awaitExit(worker);
    assertThat(client.getJob(later).getFinishedAt()).isNull();
  }

  @Test
  @DisplayName("SIGINT releases a job that outlasts the grace period")
  void sigint_releases_a_job_that_outlasts_the_grace_period() {
    Driver worker = serve(1);
    String running = script("action: wait, until: '" + directory.resolve("never") + "'");
    worker.await("claimed");

    worker.signal("INT");

    awaitExit(worker);
    assertThat(describe(job(running), "/attempts_used")).isEqualTo("queued 1 0");
  }

  @Test
  @DisplayName("The server and `agwp verify` accept statements signed with Ed25519 or ECDSA keys")
  void statements_signed_with_either_kind_of_key_pass_the_server_and_agwp_verify() throws IOException {
    serve(0);
    String data =
        "{id: 9007199254740993, ratio: 0.1, exact: 0.10000000000000001, tiny: 1.5e-400, whole: 2.0, small: 1.0e-7, large: 1.0e+21, none: null, "
            + "\"\\U0001F600\": [true, \"<é\\n\\u0001\\u2028>\"], \"\\uFB33\": {}, \"10\": 1, \"9\": 2}";
    StringBuilder checks = new StringBuilder("checks:\n");
    Path attestations = Files.createDirectory(directory.resolve("out"));
    for (TestKey key : TestKey.values()) {
      String payload = "{action: attest, key: '" + key.privatePem() + "', data: " + data + "}";
      String name = key.name();
      JsonNode job =
          passed(client.enqueueJob(request("queue: QUEUE, name: " + name + ", subject: 'gitCommit:" + COMMIT + "', subject_digest: 'sha256:"
              + "ab".repeat(32) + "', payload: " + payload)).getJobId());

      assertThat(job.path("attestation_key_id").asText()).isEqualTo(key.signingKey().id());
      Files.write(attestations.resolve(name), client.getAttestation(job.get("job_id").asText()));
      checks.append("  " + name + ": {queue: " + queue + ", payload: " + payload + "}\n");
    }

    Path checksFile = Files.writeString(directory.resolve("checks.yaml"), checks);
    assertThat(Command.run(Path.of("."), Command.java("-jar", "../server/cli/target/agwp.jar", "verify", attestations.toString(), "--checks",
        checksFile.toString(), "--commit", COMMIT, "--key", TestKey.ED25519.publicPem().toString(), "--key", TestKey.P256.publicPem().toString(),
        "--allow-unsandboxed")).orThrow()).contains("Verified");
  }

  @Test
  @DisplayName("Every SDK verifies this SDK's signatures, and rejects a wrong key or a modified statement")
  void every_sdk_verifies_what_this_one_signs_and_rejects_another_key_or_a_changed_statement() throws IOException {
    String statement = "{\"_type\":\"https://in-toto.io/Statement/v1\",\"subject\":[{\"digest\":{\"gitCommit\":\"" + COMMIT
        + "\"}}],\"predicateType\":\"https://example.com/größe\"}";
    String changed = Base64.getEncoder().encodeToString(statement.replace("4b4b", "4c4b").getBytes(UTF_8));
    for (TestKey key : TestKey.values()) {
      String envelope =
          ask(driver, Driver.order("sign").put("statement", statement).put("key", Files.readString(key.privatePem()))).get("envelope").asText();
      assertThat(DsseEnvelope.parse(envelope.getBytes(UTF_8)).payload()).isEqualTo(statement.getBytes(UTF_8));

      languages().forEach(other -> withDriver(other, verifier -> assertThat(verifies(verifier, envelope, key)).as("%s by %s", key, other).isTrue()));
      assertThat(verifies(driver, envelope, key == TestKey.P256 ? TestKey.ED25519 : TestKey.P256)).isFalse();
      assertThat(verifies(driver, ((ObjectNode) JSON.readTree(envelope)).put("payload", changed).toString(), key)).isFalse();
    }
  }

  private static boolean verifies(Driver verifier, String envelope, TestKey key) {
    return ask(verifier, Driver.order("verify").put("envelope", envelope).put("key", key.signingKey().publicHalf().pem())).get("signed").asBoolean();
  }

  /** Starts a process whose only job is to run the typed worker until a signal. */
  private Driver serve(int graceSeconds) {
    service = Driver.interruptible(language);
    service.send(serveOrder(graceSeconds));
    return service;
  }

  private ObjectNode serveOrder(int graceSeconds) {
    return Driver.order("serve").put("server", proxy.uri().toString()).put("sum_queue", sumQueue).put("script_queue", queue)
        .put("sample_queue", queue + ".samples").put("grace_seconds", graceSeconds);
  }

  private static void awaitExit(Driver worker) {
    await().atMost(WITHIN).until(() -> ProcessHandle.of(worker.pid()).filter(ProcessHandle::isAlive).isEmpty());
  }

  private String enqueueSum(ObjectNode order) {
    return ask(driver, order.put("server", proxy.uri().toString()).put("queue", sumQueue).put("a", 1).put("b", 2)).get("job_id").asText();
  }

  private String enqueueNamed(String type, int a, int b) {
    return ask(driver, named("enqueue_named", type).put("a", a).put("b", b)).get("job_id").asText();
  }

  private JsonNode awaitResult(String type, String jobId, int seconds) {
    return ask(driver, named("await_result", type).put("job_id", jobId).put("timeout_seconds", seconds));
  }

  private ObjectNode named(String command, String type) {
    return Driver.order(command).put("server", proxy.uri().toString()).put("queue", sumQueue).put("type", type);
  }

  private JsonNode awaitJob(String jobId, int seconds) {
    return ask(driver, Driver.order("await_job").put("server", proxy.uri().toString()).put("job_id", jobId).put("timeout_seconds", seconds));
  }

  private static JsonNode ask(Driver driver, ObjectNode order) {
    JsonNode event = driver.ask(order);
    assertThat(event.get("event").asText()).as("%s", event).isEqualTo("answer");
    return event.get("body");
  }

  private String script(String payload) {
    return client.enqueueJob(request("queue: QUEUE, payload: {" + payload + "}")).getJobId();
  }

  private EnqueueJobRequest request(String fields) {
    return JSON.convertValue(message(fields), EnqueueJobRequest.class);
  }

  private JsonNode job(String jobId) {
    return JSON.valueToTree(client.getJob(jobId));
  }

  private JsonNode finished(String jobId) {
    assertThat(client.awaitJob(jobId, WITHIN).getFinishedAt()).as("%s", job(jobId)).isNotNull();
    return job(jobId);
  }

  private JsonNode passed(String jobId) {
    JsonNode job = finished(jobId);
    assertThat(describe(job, "/outcome")).as("%s", job).isEqualTo("succeeded 1 passed");
    return job;
  }

  /** Returns the state, the number of claims and the given fields. */
  private static String describe(JsonNode job, String... pointers) {
    return Stream.concat(Stream.of("/state", "/attempts"), Stream.of(pointers)).map(pointer -> job.at(pointer).asText())
        .collect(Collectors.joining(" "));
  }

  private String log(String jobId) {
    finished(jobId);
    return new String(client.getJobLog(jobId).getData(), UTF_8);
  }
}
