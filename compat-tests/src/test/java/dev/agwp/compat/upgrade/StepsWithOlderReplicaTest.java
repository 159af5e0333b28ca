package dev.agwp.compat.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.compat.Plain;
import dev.agwp.compat.Postgres;
import dev.agwp.compat.Releases;
import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.JobState;
import dev.agwp.sdk.model.AuditEvent;
import dev.agwp.sdk.model.ClaimJobRequest;
import dev.agwp.sdk.model.CompleteJobRequest;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.FailJobRequest;
import dev.agwp.sdk.model.FindStepRequest;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.model.JobOutcome;
import dev.agwp.sdk.model.Queue;
import dev.agwp.sdk.model.SaveStepRequest;
import dev.agwp.sdk.model.SaveStepResponse;
import dev.agwp.sdk.model.UpdateQueueRequest;
import dev.agwp.sdk.testing.HostedServer;
import dev.agwp.sdk.testing.ServerProcess;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A 1.9.0 replica works on steps and fair queues. The current server is stopped meanwhile, so that it cannot do the older replica's work. */
@CiTier
final class StepsWithOlderReplicaTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final String PARENTS = "parents";
  private static final String CHILDREN = "children";
  private static final String STEP = "parts";

  private final Path oldJar = Releases.serverJar("1.9.0");
  private final String databaseUrl = Postgres.emptyDatabase();
  private final ServerProcess oldServer = ServerProcess.start(oldJar, databaseUrl);
  private final AgwpClient old = AgwpClient.builder(oldServer.uri()).build();

  @AfterEach
  void stopOlderReplica() {
    old.close();
    oldServer.close();
  }

  @Test
  void older_replica_resumes_a_waiting_parent_and_verifies_the_audit_log() {
    String parent = claimedParent();
    List<String> children = waitForChildren(parent);

    assertThat(claim(CHILDREN, 30)).containsExactlyElementsOf(children);
    old.completeJob(children.get(0), passed(1));
    assertThat(claim(PARENTS, 2)).isEmpty();
    old.failJob(children.get(1), new FailJobRequest().worker("w").fencingToken(1L).terminal(true));
    assertThat(claim(PARENTS, 30)).containsExactly(parent);
    // The parent has two attempts, so this failure would be its last if the wait had used one.
    assertThat(old.failJob(parent, new FailJobRequest().worker("w").fencingToken(2L).retryDelaySeconds(0)).getState()).isEqualTo(JobState.QUEUED);
    assertThat(claim(PARENTS, 30)).containsExactly(parent);

    SaveStepResponse resumed = onCurrentServer(current -> {
      assertThat(current.findStep(parent, new FindStepRequest().worker("w").fencingToken(3L).name(STEP)).getChildren())
          .extracting(Job::getState).containsExactly(JobState.SUCCEEDED, JobState.DEAD);
      return current.saveStep(parent, waitingStep(3));
    });
    assertThat(resumed.getWaiting()).isFalse();
    assertThat(resumed.getStep().getChildren()).isEqualTo(children);
    old.completeJob(parent, passed(3));

    Plain plain = new Plain(oldServer.uri());
    await().atMost(TIMEOUT).until(() -> Collections.frequency(eventKinds(plain), "job_completed") == 2);
    List<AuditEvent> events = onCurrentServer(current -> current.listAuditEvents(0L, 1_000));
    assertThat(events).filteredOn(AuditEvent::getKind, "job_step_saved").extracting(AuditEvent::getJobId).containsExactly(parent);
    assertThat(AuditOutput.inCurrentWording(verifyAuditLog(oldJar))).startsWith("intact: ")
        .isEqualTo(verifyAuditLog(Releases.serverJar(Releases.CURRENT)));
  }

  @Test
  void current_server_cancels_the_children_of_a_parent_that_the_older_replica_cancelled() {
    String parent = claimedParent();
    List<String> children = waitForChildren(parent);
    old.cancelJob(parent);

    List<Job> finished = onCurrentServer(current -> children.stream().map(child -> current.awaitJob(child, TIMEOUT)).toList());

    assertThat(finished).extracting(Job::getState).containsExactly(JobState.CANCELLED, JobState.CANCELLED);
  }

  @Test
  void older_replica_claims_from_a_fair_queue_within_the_limit_per_key() {
    List<String> jobIds = onCurrentServer(current -> {
      current.updateQueue("fair", new UpdateQueueRequest().fair(true).rateLimitPerKey(100));
      return current.enqueueJobs(Stream.of("a", "b", "a").map(key -> new EnqueueJobRequest().queue("fair").concurrencyKey(key)).toList()).stream()
          .map(Job::getJobId).toList();
    });

    assertThat(claim("fair", 30)).containsExactly(jobIds.get(0), jobIds.get(1));
    old.completeJob(jobIds.get(0), passed(1));
    assertThat(claim("fair", 30)).containsExactly(jobIds.get(2));

    old.updateQueue("fair", new UpdateQueueRequest().concurrencyLimit(5));
    Queue queue = onCurrentServer(current -> current.getQueue("fair"));
    assertThat(queue).extracting(Queue::getFair, Queue::getRateLimitPerKey, Queue::getConcurrencyLimit).containsExactly(true, 100, 5);
  }

  private String claimedParent() {
    String parent = old.enqueueJob(new EnqueueJobRequest().queue(PARENTS).maxAttempts(2L)).getJobId();
    assertThat(claim(PARENTS, 30)).containsExactly(parent);
    return parent;
  }

  private List<String> waitForChildren(String parent) {
    SaveStepResponse response = onCurrentServer(current -> current.saveStep(parent, waitingStep(1)));
    assertThat(response.getWaiting()).isTrue();
    return response.getStep().getChildren();
  }

  private <T> T onCurrentServer(Function<AgwpClient, T> calls) {
    try (HostedServer server = HostedServer.start(databaseUrl); AgwpClient client = AgwpClient.builder(server.uri()).build()) {
      return calls.apply(client);
    }
  }

  private List<String> claim(String queue, int waitSeconds) {
    return old.claimJob(new ClaimJobRequest().queues(List.of(queue)).worker("w").maxJobs(3).leaseSeconds(600).waitSeconds(waitSeconds)).stream()
        .map(Job::getJobId).toList();
  }

  private String verifyAuditLog(Path jar) {
    return Command.run(Path.of("."), Command.java("-jar", jar.toString(), "audit", "verify", "--db", databaseUrl)).orThrow();
  }

  private static List<String> eventKinds(Plain server) {
    return server.get("/v1/audit/events?limit=1000").findValuesAsText("kind");
  }

  private static SaveStepRequest waitingStep(long fencingToken) {
    return new SaveStepRequest().worker("w").fencingToken(fencingToken).name(STEP).wait(true)
        .jobs(Collections.nCopies(2, new EnqueueJobRequest().queue(CHILDREN)));
  }

  private static CompleteJobRequest passed(long fencingToken) {
    return new CompleteJobRequest().worker("w").fencingToken(fencingToken).outcome(JobOutcome.PASSED);
  }
}
