package dev.agwp.compat.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.IntNode;
import dev.agwp.compat.Driver;
import dev.agwp.compat.Plain;
import dev.agwp.compat.Releases;
import dev.agwp.sdk.testing.ServerProcess;
import dev.agwp.testing.CiTier;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Each SDK on a 1.0.0 server, which has neither batch calls nor fencing tokens. */
@ParameterizedClass
@MethodSource("languages")
@CiTier
public final class OldServerConformanceTest extends DrivenWorker {
  private static final String TOO_OLD = "needs AGWP server 1.10.0 or later, but the server is older than 1.6.0";

  private static ServerProcess server;

  private final Plain plain = new Plain(server.uri());

  OldServerConformanceTest(String language) {
    super(language);
  }

  @BeforeAll
  static void startServer(@TempDir Path directory) {
    // This release logs a stack trace for each claim that is waiting when it stops.
    server = ServerProcess.startWithoutLog(Releases.serverJar(Releases.FIRST), "jdbc:sqlite:" + directory.resolve("agwp.db"));
  }

  @AfterAll
  static void stopServer() {
    server.close();
  }

  @Override
  @BeforeEach
  void drive() {
    driveOn(server.uri());
  }

  /** The SDK needs a newer server to enqueue. */
  @Override
  List<String> enqueue(int jobs) {
    return Stream.generate(() -> plain.post("/v1/jobs", message("queue: QUEUE")).get("job_id").asText()).limit(jobs).toList();
  }

  @Test
  @DisplayName("A worker sends single reports and heartbeats to a 1.0.0 server")
  void a_worker_falls_back_to_single_calls() {
    start(15, 2 * REPORTS_OF_A_MOMENT);
    finishUntilReportsShareACall();

    List<String> held = enqueue(2);
    held.forEach(jobId -> claimed(jobId, 1));
    await("a batch of heartbeats").atMost(WITHIN).until(() -> proxy.count(HEARTBEAT_MANY) > 0);
    held.forEach(jobId -> progress(jobId, 50, "half"));

    await("the progress").atMost(WITHIN).until(() -> held.stream().allMatch(jobId -> plain.get("/v1/jobs/" + jobId).path("progress").asInt() == 50));
    held.forEach(this::assertKeptToItsEnd);
  }

  @Test
  @DisplayName("A step on a 1.0.0 server fails with the required version, and the claim is kept")
  void a_step_names_the_required_version() {
    String jobId = enqueue(1).get(0);
    start(600);
    claimed(jobId, 1);

    driver.send(Driver.order("step").put("job_id", jobId).put("name", "export").set("value", IntNode.valueOf(1)));

    assertThat(driver.await("step_error").get("message").asText()).contains(TOO_OLD);
    assertKeptToItsEnd(jobId);
  }

  @Test
  @DisplayName("A client reports that a 1.0.0 server is too old, and does not retry")
  void a_client_reports_that_the_server_is_too_old() {
    JsonNode result = callAt(proxy.uri(), "enqueueJob", "queue: QUEUE, unique_key: once, delay_seconds: 60");

    assertThat(result.path("reason").asText()).isEqualTo("server_too_old");
    assertThat(result.path("detail").asText()).contains(TOO_OLD, "applied the request");
    assertThat(proxy.count("POST /v1/jobs ")).isEqualTo(1);
  }
}
