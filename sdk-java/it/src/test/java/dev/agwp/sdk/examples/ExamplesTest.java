package dev.agwp.sdk.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.JobState;
import dev.agwp.sdk.Outcome;
import dev.agwp.sdk.Queries.ListLeasesQuery;
import dev.agwp.sdk.Worker;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.Integration;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.testing.HostedServer;
import dev.agwp.sdk.testing.SharedServer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ExamplesTest {

  @Test
  void the_examples_of_the_readme_work_together(@TempDir Path folder) {
    try (HostedServer server = HostedServer.start(folder); AgwpClient client = AgwpClient.builder(server.uri()).build()) {
      Job job = TypedJobsExample.enqueue(client).get(0);
      try (Worker worker = WorkerExample.worker(server.uri(), TypedJobsExample.router())) {
        new Thread(worker::run).start();

        Job ended = await().until(() -> client.getJob(job.getJobId()), now -> JobState.SUCCEEDED.equals(now.getState()));

        assertThat(TypedJobsExample.REVIEW.resultOf(ended)).isEqualTo("first".length());
      }
    }
  }

  @Test
  void the_example_of_a_lease_integrates_a_change_and_gives_the_lease_back(@TempDir Path folder) {
    try (HostedServer server = HostedServer.start(folder); AgwpClient client = AgwpClient.builder(server.uri()).build()) {
      Integration integration = LeaseExample.change(server.uri(), "sha256:" + "ab".repeat(32));

      assertThat(client.getJob(integration.getJobId()).getSubjectDigest()).isEqualTo(integration.getChangeDigest());
      assertThat(client.listLeases(new ListLeasesQuery().repo("acme/site")).getLeases().get(0).getState()).isEqualTo("released");
    }
  }

  @Test
  void the_evidence_of_the_readme_is_signed_and_verified(@TempDir Path folder) throws IOException, GeneralSecurityException {
    KeyPair pair = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
    Path privateKey = Files.writeString(folder.resolve("key.pem"), pem("PRIVATE KEY", pair.getPrivate()));
    Path publicKey = Files.writeString(folder.resolve("key.pub"), pem("PUBLIC KEY", pair.getPublic()));
    String digest = "sha256:" + "ab".repeat(32);
    try (HostedServer server = HostedServer.start(folder); AgwpClient client = AgwpClient.builder(server.uri()).build()) {
      String jobId = client.enqueueJob(new EnqueueJobRequest().queue("validate").subjectDigest(digest)).getJobId();
      try (Worker worker = Worker.builder(client, "w", List.of("validate")).handler(job -> SignedEvidenceExample.passed(job, privateKey))) {
        worker.runOne();
      }

      assertThat(SignedEvidenceExample.isAttested(client, jobId, digest, publicKey)).isTrue();
      assertThat(SignedEvidenceExample.isAttested(client, jobId, "sha256:" + "cd".repeat(32), publicKey)).isFalse();
    }
  }

  @Test
  void the_examples_of_an_operator_hear_of_a_dead_job_and_retry_it(@TempDir Path folder) {
    try (HostedServer server = HostedServer.start(folder); AgwpClient client = AgwpClient.builder(server.uri()).build()) {
      String jobId = client.enqueueJob(new EnqueueJobRequest().queue("validate")).getJobId();
      CompletableFuture<String> end = OperatorExample.endOf(client, jobId);
      try (Worker worker = Worker.builder(client, "w", List.of("validate")).handler(job -> Outcome.giveUp("broken", "on purpose"))) {
        worker.runOne();
      }
      assertThat(end.join()).isEqualTo(JobState.DEAD);

      OperatorExample.retryDead(client);

      assertThat(client.getJob(jobId).getState()).isEqualTo(JobState.QUEUED);
    }
  }

  @Test
  void the_examples_of_errors_tell_a_refusal_from_no_answer() {
    try (AgwpClient client = AgwpClient.builder(SharedServer.uri()).build();
        AgwpClient ofNobody = AgwpClient.builder(URI.create("http://127.0.0.1:2")).triesMax(1).build()) {
      Job job = client.enqueueJob(new EnqueueJobRequest().queue(SharedServer.aName()));

      assertThat(ErrorsExample.atOnce(client, job.getJobId())).isEqualTo(job);
      assertThat(ErrorsExample.stateOf(client, job.getJobId())).isEqualTo(JobState.QUEUED);
      assertThat(ErrorsExample.stateOf(client, "none")).isEqualTo("no such job");
      assertThat(ErrorsExample.stateOf(ofNobody, "none")).startsWith("retry later: no response from");
    }
  }

  private static String pem(String block, Key key) {
    return "-----BEGIN " + block + "-----\n" + Base64.getMimeEncoder().encodeToString(key.getEncoded()) + "\n-----END " + block + "-----\n";
  }
}
