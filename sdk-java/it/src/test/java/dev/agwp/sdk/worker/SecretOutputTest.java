package dev.agwp.sdk.worker;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.testing.JobLogs;
import dev.agwp.sdk.testing.SharedServer;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** What the server stores of the output of a command or a check. */
@Execution(ExecutionMode.CONCURRENT)
@CiTier
final class SecretOutputTest {
  private static final String FAILING_REPORT = """
      echo "printed $DEPLOY_TOKEN"
      echo "<testsuite><testcase name='total'><failure message='printed $DEPLOY_TOKEN'/></testcase></testsuite>" > report.xml
      """;

  private final String queue = SharedServer.aName();
  private final AgwpClient client = AgwpClient.builder(SharedServer.uri()).build();
  @TempDir
  private Path directory;

  @AfterEach
  void close() {
    client.close();
  }

  @Test
  void secrets_of_the_environment_are_masked_without_an_option() throws IOException {
    String jobId = client.enqueueJob(new EnqueueJobRequest().queue(queue)).getJobId();
    ProcessBuilder worker = worker("--", "sh", "-c", """
        echo $AWS_SECRET_ACCESS_KEY $DATABASE_URL db-password "$1" ${1#*=}
        echo "$SIGNING_KEY" | sed 's/^/> /'
        echo inner-string $SHORT_TOKEN $REGION
        echo amqp://app:from-a-file@broker
        """, "sh", "--password=in-an-argument");
    worker.environment().putAll(Map.of("AWS_SECRET_ACCESS_KEY", "cloud-key-value", "DATABASE_URL", "postgres://app:db%2Dpassword@db/shop",
        "SIGNING_KEY", "first-line\nsecond-line", "CLOUD_CREDENTIALS", "{\"a\": [\"inner-string\"]}", "SHORT_TOKEN", "1234567", "REGION",
        "eu-central-1"));

    Command.run(worker).orThrow();

    String masked = "*** postgres://app:***@db/shop *** --password=*** ***\n> ***\n> ***\n*** 1234567 eu-central-1\namqp://app:***@broker";
    assertThat(JobLogs.read(client, jobId, 1)).isEqualTo(masked + "\n");
    assertThat(client.getJob(jobId).getSummary()).isEqualTo(masked);
  }

  @Test
  void unsigned_statement_has_the_command_without_its_secrets() throws IOException {
    String jobId = client.enqueueJob(new EnqueueJobRequest().queue(queue).subjectDigest("sha256:" + "ab".repeat(32))).getJobId();
    ProcessBuilder worker = worker("--", "true", "postgres://app:db-password@db/shop", "cloud-key-value");
    worker.environment().put("AWS_SECRET_ACCESS_KEY", "cloud-key-value");

    Command.run(worker).orThrow();

    assertThat(new ObjectMapper().readTree(client.getAttestation(jobId)).at("/predicate/configuration/0/content").binaryValue()).asString()
        .isEqualTo("[\"true\",\"postgres://app:***@db/shop\",\"***\"]");
  }

  @Test
  void no_log_keeps_output_out_of_the_error_message() {
    String jobId = client.enqueueJob(new EnqueueJobRequest().queue(queue)).getJobId();

    Command.run(worker("--no-log", "--", "sh", "-c", "echo printed; exit 75"));

    assertThat(client.getJob(jobId).getLastError().getMessage()).isEqualTo("The command exited with status 75.");
  }

  @Test
  void secrets_of_a_check_are_masked_without_being_declared() throws IOException {
    Job job = runCheck(FAILING_REPORT);

    assertThat(job.getSummary()).isEqualTo("1 of 1 test failed\ntotal\n    printed ***");
    assertThat(job.getResult().toString()).contains("printed ***");
    assertThat(JobLogs.read(client, job.getJobId(), 1)).startsWith("printed ***\n");
    assertThat(attestation(job)).contains("report.xml");
  }

  @Test
  void secret_in_the_name_of_a_file_is_masked_in_the_result() throws IOException {
    Job job = runCheck("mkdir out; echo broken > out/$DEPLOY_TOKEN.xml; ln -s /etc/hostname link-$DEPLOY_TOKEN", List.of("out"), List.of("link-*"));

    assertThat(job.getResult().toString()).contains("link-***", "out/***.xml").doesNotContain("token-value");
    assertThat(attestation(job)).doesNotContain("token-value");
  }

  @Test
  void no_log_stores_neither_messages_nor_reports_of_tests() throws IOException {
    Job job = runCheck(FAILING_REPORT, "--no-log");

    assertThat(job.getOutcome()).isEqualTo("failed");
    assertThat(job.getSummary()).isEqualTo("1 of 1 test failed\ntotal");
    assertThat(job.getResult().toString()).doesNotContain("printed");
    assertThat(client.getJobLog(job.getJobId()).getSize()).isZero();
    assertThat(attestation(job)).doesNotContain("report.xml");
  }

  @Test
  void no_log_keeps_output_out_of_the_summary_of_a_check() throws IOException {
    assertThat(runCheck("echo printed; exit 2", "--no-log").getSummary()).isEqualTo("The script exited with status 2.");
  }

  private Job runCheck(String script, String... options) throws IOException {
    return runCheck(script, List.of("report.xml"), List.of(), options);
  }

  private Job runCheck(String script, List<String> reports, List<String> artifacts, String... options) throws IOException {
    Map<String, Object> check = artifacts.isEmpty() ? Map.of("script", script, "timeout_seconds", 60, "junit", reports)
        : Map.of("script", script, "timeout_seconds", 60, "junit", reports, "artifacts", artifacts);
    String jobId = client
        .enqueueJob(new EnqueueJobRequest().queue(queue).subject(WorkerProcesses.createRepository(directory)).payload(Map.of("agwp_run_v1", check)))
        .getJobId();
    ProcessBuilder worker = worker("--run-checks", "--checkout", "origin", "--sandbox", "none", "--env", "DEPLOY_TOKEN=token-value");
    worker.command().addAll(List.of(options));
    Command.Finished finished = Command.run(worker);
    assertThat(finished.status()).as(finished.output()).isOne();
    return client.getJob(jobId);
  }

  private String attestation(Job job) {
    return new String(client.getAttestation(job.getJobId()), StandardCharsets.UTF_8);
  }

  private ProcessBuilder worker(String... arguments) {
    ProcessBuilder worker = WorkerProcesses.of(AgWorker.class, directory, "--queue", queue, "--once");
    worker.command().addAll(List.of(arguments));
    return worker;
  }
}
