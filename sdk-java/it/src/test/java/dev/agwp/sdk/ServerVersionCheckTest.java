package dev.agwp.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.agwp.sdk.Queries.GetJobQuery;
import dev.agwp.sdk.model.ClaimJobRequest;
import dev.agwp.sdk.model.CompleteJobRequest;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.FailJobRequest;
import dev.agwp.sdk.model.HeartbeatJobRequest;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.model.ReleaseJobRequest;
import dev.agwp.sdk.testing.RecordingServer;
import dev.agwp.sdk.testing.RecordingServer.Answer;
import dev.agwp.sdk.testing.RecordingServer.Seen;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ServerVersionCheckTest {
  private static final Map<String, String> HEADERS_OF_1_X = Map.of("X-Request-Id", "r1");
  private static final String JOB = "{\"job_id\": \"j\", \"queue\": \"q\", \"attempts\": 1}";
  private static final Answer NOT_FOUND = new Answer(404, "{\"code\": \"not_found\"}", HEADERS_OF_1_X);
  private static final String TOO_OLD = " needs AGWP server 1.10.0 or later, but the server is 1.9.0. Upgrade the server.";
  private static final String APPLIED = " The server applied the request, and ignored any field that it does not know.";

  private volatile Answer root = version("1.9.0");
  private volatile Answer response = new Answer(200, JOB, HEADERS_OF_1_X);
  private final RecordingServer server = new RecordingServer(request -> request.path().equals("/") ? root : response);
  private final AgwpClient client = AgwpClient.builder(server.uri()).token("secret").build();

  @AfterEach
  void close() {
    client.close();
    server.close();
  }

  @Test
  void write_to_an_old_server_fails_without_a_retry_and_reports_that_it_was_applied() {
    AgwpException error = catchThrowableOfType(AgwpException.class,
        () -> client.withIdempotentEnqueue().enqueueJob(new EnqueueJobRequest().queue("q")));

    assertThat(error).isExactlyInstanceOf(AgwpException.class).hasMessage("enqueueJob" + TOO_OLD + APPLIED);
    assertThat(List.of(error.status(), error.code(), error.reason(), error.requestId()))
        .containsExactly(501, "unimplemented", "server_too_old", "r1");
    assertThat(server.seen()).containsExactly(new Seen("POST", "/v1/jobs", "Bearer secret"), new Seen("GET", "/", "Bearer secret"));
  }

  @Test
  void check_before_changes_keeps_a_change_from_an_old_server() {
    try (AgwpClient careful = AgwpClient.builder(server.uri()).checkVersionBeforeChanges().build()) {
      assertThatThrownBy(() -> careful.cancelJob("j")).hasMessage("cancelJob" + TOO_OLD);
    }

    assertThat(paths()).containsExactly("/");
  }

  @Test
  void later_calls_are_not_sent_until_the_server_is_upgraded() {
    assertThatThrownBy(this::enqueue).hasMessageEndingWith(APPLIED);
    assertThatThrownBy(() -> client.withTriesMax(1).async().cancelJob("j").join()).cause().hasMessage("cancelJob" + TOO_OLD);
    client.getJob("j");

    root = version("1.10.0");
    enqueue();
    enqueue();

    assertThat(paths()).containsExactly("/v1/jobs", "/", "/", "/v1/jobs/j", "/", "/v1/jobs", "/v1/jobs");
  }

  @Test
  void core_calls_cause_no_probe() {
    client.heartbeatJob("j", new HeartbeatJobRequest());
    client.completeJob("j", new CompleteJobRequest());
    client.failJob("j", new FailJobRequest());
    client.releaseJob("j", new ReleaseJobRequest().delaySeconds(0));
    client.getJob("j", new GetJobQuery().waitSeconds(0));
    response = new Answer(200, "{\"jobs\": [], \"results\": []}", HEADERS_OF_1_X);
    client.claimJob(new ClaimJobRequest().waitSeconds(1));
    client.heartbeatJobs(List.of());
    client.completeJobs(List.of());
    client.failJobs(List.of());

    assertThat(paths()).hasSize(9).doesNotContain("/");
  }

  @Test
  void waiting_for_a_job_and_delaying_a_release_are_not_core_calls() {
    assertThatThrownBy(() -> client.awaitJob("j", Duration.ofSeconds(30))).hasMessage("getJob" + TOO_OLD);
    assertThatThrownBy(() -> client.releaseJob("j", new ReleaseJobRequest().delaySeconds(5))).hasMessage("releaseJob" + TOO_OLD);

    assertThat(paths()).containsExactly("/v1/jobs/j", "/", "/");
  }

  @Test
  void core_call_that_an_old_server_finds_invalid_includes_the_detail() {
    response = new Answer(400, "{\"code\": \"invalid_argument\", \"detail\": \"max_jobs must be 1..100\"}", HEADERS_OF_1_X);

    assertThatThrownBy(() -> client.claimJob(new ClaimJobRequest().maxJobs(101))).hasMessage("claimJob" + TOO_OLD + " max_jobs must be 1..100");
  }

  @Test
  void step_on_a_server_without_a_root_resource_fails_the_handler_and_keeps_the_claim() {
    try (RecordingServer oldest = new RecordingServer(request -> switch (request.path()) {
      case "/v1/jobs/claim" -> new Answer(200, "{\"jobs\": [" + JOB + "]}", HEADERS_OF_1_X);
      case "/v1/jobs/j/fail" -> response;
      default -> NOT_FOUND;
    });
        AgwpClient oldestClient = AgwpClient.builder(oldest.uri()).build();
        Worker worker = Worker.builder(oldestClient, "w", List.of("q"))
            .handler(job -> Outcome.passed(job.step("read", String.class, () -> "value")))) {
      assertThat(worker.runOne().text()).contains("findStep needs AGWP server 1.10.0 or later, but the server is older than 1.6.0.");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"{\"version\": \"1.10.0\"}", "{\"version\": \"1.11.0-SNAPSHOT\"}", "{\"version\": \"2.0.0\"}", "<p>Welcome"})
  void supported_server_is_probed_once(String body) {
    root = new Answer(200, body);

    enqueue();
    enqueue();

    assertThat(paths()).containsExactly("/v1/jobs", "/", "/v1/jobs");
  }

  @Test
  void proxy_without_a_route_for_the_root_counts_as_supported() {
    root = new Answer(404, "<p>No route");

    assertThat(enqueue().getJobId()).isEqualTo("j");
  }

  @ParameterizedTest
  @ValueSource(ints = {429, 503})
  void failed_probe_returns_the_original_result_and_is_not_remembered(int status) {
    root = new Answer(status, "{}");
    assertThat(enqueue().getJobId()).isEqualTo("j");

    root = version("1.9.0");
    assertThatThrownBy(this::enqueue).hasMessageEndingWith(APPLIED);

    assertThat(paths()).containsExactly("/v1/jobs", "/", "/v1/jobs", "/");
  }

  @Test
  void current_server_and_mock_cause_no_probe() {
    response = new Answer(200, JOB, Map.of("X-Request-Id", "r1", "Agwp-Version", "2.0.0"));
    enqueue();
    response = new Answer(200, JOB);
    enqueue();

    assertThat(paths()).containsExactly("/v1/jobs", "/v1/jobs");
  }

  @ParameterizedTest
  @ValueSource(ints = {401, 403, 429, 500, 503})
  void status_that_means_the_same_on_every_server_causes_no_probe(int status) {
    response = new Answer(status, "{}", HEADERS_OF_1_X);

    assertThat(catchThrowableOfType(AgwpException.class, () -> client.withTriesMax(1).cancelJob("j")).status()).isEqualTo(status);
    assertThat(paths()).containsExactly("/v1/jobs/j/cancel");
  }

  private Job enqueue() {
    return client.enqueueJob(new EnqueueJobRequest().queue("q"));
  }

  private List<String> paths() {
    return server.seen().stream().map(Seen::path).toList();
  }

  private static Answer version(String version) {
    return new Answer(200, "{\"version\": \"" + version + "\"}", HEADERS_OF_1_X);
  }
}
