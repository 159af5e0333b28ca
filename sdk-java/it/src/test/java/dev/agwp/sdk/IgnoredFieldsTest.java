package dev.agwp.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.testing.RecordingServer;
import dev.agwp.sdk.testing.RecordingServer.Answer;
import dev.agwp.sdk.testing.RecordingServer.Seen;
import dev.agwp.spec.Contract;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class IgnoredFieldsTest {
  private static final String JOB = "{\"job_id\": \"j\", \"queue\": \"q\", \"state\": \"claimed\", \"attempts\": 1}";

  private volatile Map<String, String> headers = Map.of("Agwp-Ignored-Fields", "priority, request_id");
  private volatile boolean waiting;
  private final AtomicBoolean claimed = new AtomicBoolean();
  private final RecordingServer server = new RecordingServer(request -> new Answer(200, body(request.path()), headers));
  private final AgwpClient client = AgwpClient.builder(server.uri()).build();

  @AfterEach
  void close() {
    client.close();
    server.close();
  }

  @Test
  void request_and_version_probe_declare_the_contract_version() {
    headers = Map.of("X-Request-Id", "r1");

    client.cancelJob("j");

    assertThat(server.contracts()).hasSize(2).containsOnly(Contract.load().version());
  }

  @Test
  void exception_has_the_fields_and_the_result_and_is_not_retried() {
    IgnoredFieldsException ignored = catchThrowableOfType(IgnoredFieldsException.class,
        () -> client.enqueueJob(new EnqueueJobRequest().queue("q").priority(1).requestId("mine")));

    assertThat(ignored)
        .hasMessage("enqueueJob was applied, but the server ignored fields that it does not know: priority, request_id. Upgrade the server.");
    assertThat(ignored.fields()).containsExactly("priority", "request_id");
    assertThat(ignored.reason()).isEqualTo("ignored_fields");
    assertThat(ignored.result()).isInstanceOfSatisfying(Job.class, job -> assertThat(job.getJobId()).isEqualTo("j"));
    assertThat(pathsExceptClaims()).containsExactly("/v1/jobs");
  }

  @Test
  void generated_request_id_causes_no_exception() {
    headers = Map.of("Agwp-Ignored-Fields", "jobs[0].request_id");

    assertThat(client.withIdempotentEnqueue().enqueueJobs(List.of(new EnqueueJobRequest().queue("q")))).hasSize(1);
  }

  @Test
  void worker_counts_its_own_requests_as_applied() {
    assertThat(runChildren()).containsExactly("reported passed");
    assertThat(pathsExceptClaims()).containsExactly("/v1/jobs/j/steps", "/v1/jobs/j/complete");
  }

  @Test
  void worker_reports_nothing_after_children_released_the_claim() {
    waiting = true;

    assertThat(runChildren()).containsExactly("released");
    assertThat(pathsExceptClaims()).containsExactly("/v1/jobs/j/steps");
  }

  @Test
  void file_lease_counts_its_requests_as_applied() {
    FileLease.builder(client, "r", "h", List.of("a")).acquire().close();

    assertThat(pathsExceptClaims()).containsExactly("/v1/leases", "/v1/leases/l/release");
  }

  /** Runs a handler that survives the exception of {@code children}, and returns the worker's events. */
  private List<String> runChildren() {
    List<String> events = new CopyOnWriteArrayList<>();
    List<Throwable> thrown = new CopyOnWriteArrayList<>();
    Outcome passed = Outcome.passed(null);
    WorkerListener listener = new WorkerListener() {
      @Override
      public void reported(Job job, Outcome outcome) {
        events.add(outcome.equals(passed) ? "reported passed" : "reported " + outcome);
      }

      @Override
      public void released(Job job) {
        events.add("released");
      }
    };
    try (Worker worker = Worker.builder(client, "w", List.of("q")).listener(listener).handler(job -> {
      thrown.add(catchThrowable(() -> job.children("s", List.of(new EnqueueJobRequest().queue("q")))));
      return passed;
    })) {
      new Thread(worker::run, "worker").start();
      await().atMost(Duration.ofSeconds(20)).until(() -> !events.isEmpty());
    }
    assertThat(thrown).singleElement().isInstanceOf(IgnoredFieldsException.class);
    return events;
  }

  private String body(String path) {
    return switch (path) {
      case "/v1/jobs/claim", "/v1/jobs/batch" -> "{\"jobs\": [" + (claimed.getAndSet(true) ? "" : JOB) + "]}";
      case "/v1/jobs/j/steps" -> "{\"step\": {\"name\": \"s\"}, \"waiting\": " + waiting + "}";
      case "/v1/leases", "/v1/leases/l/release" -> "{\"lease_id\": \"l\", \"fencing_token\": 1}";
      default -> JOB;
    };
  }

  private List<String> pathsExceptClaims() {
    return server.seen().stream().map(Seen::path).filter(path -> !path.equals("/v1/jobs/claim")).toList();
  }
}
