package dev.agwp.server.http.message;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DynamicMessage;
import com.google.protobuf.UnknownFieldSet;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.spec.Contract;
import dev.agwp.spec.WireSchema;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

final class UnknownInputTest {
  private static final String JSON = "application/json";
  private static final String PROTOBUF = "application/x-protobuf";
  private static final String NEWER = "99.0.0";
  private static final Contract CONTRACT = Contract.load();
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
  void misspelled_fencing_token_does_not_store_a_stale_result() {
    String jobId = api.aClaimedJob("w");
    api.call("release", jobId, "w").ok();
    assertThat(api.claim("w", Api.SOON).at("/0/attempts").asInt()).isEqualTo(2);

    assertRejected(() -> api.call("complete", jobId, "w", "\"fencingToken\": 1"), "fencingToken", "did you mean fencing_token?");
    assertThat(api.job(jobId).path("state").asText()).isEqualTo("claimed");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      /v1/jobs                     | {"queue": "a", "runAt": "2099-01-01T00:00:00Z"}             | runAt           | did you mean run_at?
      /v1/jobs                     | {"queue": "a", "runAt": null}                               | runAt           | did you mean run_at?
      /v1/jobs                     | {"qeue": "a"}                                               | qeue            | did you mean queue?
      /v1/jobs/batch               | {"jobs": [{"queue": "a"}, {"queue": "a", "paylod": {}}]}    | jobs[1].paylod  | did you mean payload?
      /v1/jobs?priority=1          | {"queue": "a"}                                              | priority        | the body field priority?
      /v1/job-changes?dry_run=true | {"change": "cancel", "queue": "a"}                          | dry_run         | the body field dry_run?
      /v1/jobs                     | {"queue": "a", "a\\nb": 1}                                  | "a\\nb"         | did you mean
      """)
  void unknown_input_is_rejected_with_the_nearest_name(String path, String body, String field, String advice) {
    assertRejected(() -> api.post(path, body), field, advice);
  }

  @Test
  void unknown_filter_is_rejected() {
    assertRejected(() -> api.get("/v1/jobs?status=dead"), "status", "did you mean state?");
    assertRejected(() -> api.get("/v1/audit/head?verbose"), "verbose", "has no query parameters");
  }

  @Test
  void operation_without_a_body_rejects_fields() {
    String jobId = api.post("/v1/jobs", "{\"queue\": \"a\"}").ok().path("job_id").asText();
    String cancel = "/v1/jobs/" + jobId + "/cancel";

    assertRejected(() -> api.post(cancel, "{\"dry_run\": true}"), "dry_run", "has no request body");
    post(cancel, "application/x-www-form-urlencoded", "dry_run=true".getBytes(UTF_8), "").refused(400, "invalid_argument");
    assertThat(api.job(jobId).path("state").asText()).isEqualTo("queued");
    assertThat(api.post(cancel, "{}").ok().path("state").asText()).isEqualTo("cancelled");
    assertThat(post(cancel, JSON, "{\"reason\": \"x\"}".getBytes(UTF_8), NEWER).header("Agwp-Ignored-Fields")).isEqualTo("reason");
    assertThat(post(cancel, PROTOBUF, new byte[] {8, 1}, "").header("Agwp-Ignored-Fields")).isEqualTo("1");
  }

  @Test
  void free_form_objects_and_paths_outside_the_api_accept_any_name() {
    assertThat(api.post("/v1/jobs", "{\"queue\": \"a\", \"payload\": {\"runAt\": {\"b\": [1]}}}").ok().at("/payload/runAt/b/0").asInt()).isOne();
    assertThat(api.get("/healthz?probe=1").status()).isEqualTo(200);
  }

  static List<String> notNewer() {
    String release = CONTRACT.version().replaceFirst("-.*", "");
    return List.of(CONTRACT.version(), release, release + "-rc.99", "1.99.99", "99", "latest", "99999999999999999999.0.0");
  }

  @ParameterizedTest
  @MethodSource("notNewer")
  void client_without_a_newer_contract_is_rejected(String version) {
    assertRejected(() -> post("/v1/jobs", JSON, "{\"queue\": \"a\", \"later\": 1}".getBytes(UTF_8), version), "later", "did you mean");
  }

  static List<String> newer() {
    String[] parts = CONTRACT.version().split("[.-]", -1);
    return List.of("10.0.0", parts[0] + "." + (Integer.parseInt(parts[1]) + 1) + ".0-dev.0",
        parts[0] + "." + parts[1] + "." + (Integer.parseInt(parts[2]) + 1));
  }

  @ParameterizedTest
  @MethodSource("newer")
  void client_with_a_newer_contract_is_served(String version) {
    Api.Answer response = post("/v1/jobs?soon=1", JSON, "{\"queue\": \"a\", \"later\": 1}".getBytes(UTF_8), version);

    assertThat(response.status()).isEqualTo(201);
    assertThat(response.header("Agwp-Ignored-Fields")).isEqualTo("soon, later");
  }

  @Test
  void bulk_operation_rejects_unknown_input_from_every_client() {
    DynamicMessage.Builder known = DynamicMessage.newBuilder(WireSchema.of(CONTRACT).message("ChangeJobsRequest"));
    known.setField(known.getDescriptorForType().findFieldByName("queue"), "a");
    byte[] protobuf = known.setUnknownFields(UnknownFieldSet.newBuilder().addField(900, UnknownFieldSet.Field.newBuilder().addVarint(1).build())
        .build()).buildPartial().toByteArray();
    String cancel = "{\"change\": \"cancel\", \"queue\": \"a\"";

    assertRejected(() -> post("/v1/job-changes", JSON, (cancel + ", \"label\": \"x\"}").getBytes(UTF_8), NEWER), "label", "did you mean labels?");
    assertRejected(() -> post("/v1/job-changes?dry_run=true", JSON, (cancel + "}").getBytes(UTF_8), NEWER), "dry_run", "body field");
    assertRejected(() -> post("/v1/job-changes", PROTOBUF, protobuf, NEWER), "900", "upgrade the server");
    assertRejected(() -> post("/v1/job-changes", PROTOBUF, protobuf, ""), "900", "upgrade the server");
  }

  private static Api.Answer post(String path, String contentType, byte[] body, String version) {
    return api.send(api.request(path).header("Content-Type", contentType).header("Accept", JSON).header("Agwp-Contract", version)
        .POST(BodyPublishers.ofByteArray(body)).build());
  }

  private static void assertRejected(Supplier<Api.Answer> request, String field, String advice) {
    String rows = "select (select count(*) from job) + (select count(*) from job_change)";
    long before = DATABASE.number(rows);

    Api.Answer response = request.get();

    response.refused(400, "invalid_argument");
    assertThat(response.json().at("/errors/0/field").asText()).isEqualTo(field);
    assertThat(response.json().at("/errors/0/message").asText()).contains(advice);
    assertThat(response.header("Agwp-Ignored-Fields")).isNull();
    assertThat(DATABASE.number(rows)).isEqualTo(before);
  }
}
