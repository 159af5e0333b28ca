package dev.agwp.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.JobState;
import dev.agwp.sdk.Queries.ListJobsQuery;
import dev.agwp.sdk.model.AuditEvent;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.testing.FaultProxy;
import dev.agwp.sdk.testing.HostedServer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A job with steps and 100 children passes through three worker processes: one is killed, one is paused past its lease, and one finishes. */
@Execution(ExecutionMode.CONCURRENT)
final class StepsEndToEndTest extends CrashingWorkers {
  private static final int CHILDREN = 100;

  StepsEndToEndTest() {
    super(FanOutWorker.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"sqlite", "postgresql"})
  void a_fan_out_survives_a_killed_worker_and_a_stale_worker(String database, @TempDir Path directory) throws Exception {
    try (HostedServer server = database.equals("sqlite") ? HostedServer.start(directory) : HostedServer.start(Postgres.emptyDatabase());
        AgwpClient client = AgwpClient.builder(server.uri()).build();
        FaultProxy proxy = delaying(server.uri(), StepsEndToEndTest::isFanOut)) {
      String jobId = client.enqueue(FanOutWorker.SQUARES, new FanOutWorker.Squares(CHILDREN)).getJobId();

      Driver killed = start(server.uri(), SHORT_LEASE_SECONDS, "prepare", "one");
      killed.await("blocked");
      killed.kill();

      Driver stale = start(proxy.uri(), SHORT_LEASE_SECONDS, "none", "one");
      staleRequestSent.get(30, TimeUnit.SECONDS);
      stale.signal("STOP");

      Driver last = start(server.uri(), 600, "parts", "all");
      last.await("blocked");
      Job held = client.getJob(jobId);

      // The job has no step of this name yet, so only fencing can reject the stale request.
      staleRequestDelivered.complete(true);
      staleRequestProcessed.get(30, TimeUnit.SECONDS);
      stale.signal("CONT");
      stale.await("lost");

      assertThat(held.getAttempts()).isEqualTo(3);
      assertThat(client.getJob(jobId)).isEqualTo(held);
      assertThat(children(client)).isEmpty();

      last.send(Driver.order("continue"));
      Job finished = client.awaitJob(jobId, Duration.ofSeconds(60));

      assertThat(finished.getState()).isEqualTo(JobState.SUCCEEDED);
      assertThat(finished.getResult()).isEqualTo(Map.of("value", IntStream.rangeClosed(1, CHILDREN).mapToObj(number -> number * number).toList()));
      assertThat(children(client)).allMatch(child -> jobId.equals(child.getParentId())).allMatch(child -> child.getLabels().contains("attempt=3"))
          .extracting(Job::getPayload)
          .containsExactlyInAnyOrderElementsOf(IntStream.rangeClosed(1, CHILDREN).mapToObj(n -> Map.<String, Object>of("number", n)).toList());
      List<AuditEvent> history = sealedHistory(client, jobId);
      assertThat(history).filteredOn(event -> Long.valueOf(2).equals(event.getAttempts())).extracting(AuditEvent::getKind)
          .as("the events of the stale claim").endsWith("job_lease_expired");
      assertThat(history).filteredOn(event -> event.getKind().equals("job_step_saved"))
          .extracting(AuditEvent::getDetail, AuditEvent::getAttempts).containsExactly(tuple("step=plan revision=0 children=0", 1L),
              tuple("step=prepare revision=0 children=0", 2L), tuple("step=parts revision=0 children=100", 3L));
      assertThat(functionsRun()).containsExactly(List.of("plan"), List.of("prepare"), List.of());
    }
  }

  private static boolean isFanOut(FaultProxy.Seen request) {
    return request.line().contains("/steps ") && request.body().contains("\"parts\"");
  }

  private static List<Job> children(AgwpClient client) {
    return client.listJobsAll(new ListJobsQuery().queue(FanOutWorker.SQUARE.queue())).stream().toList();
  }
}
