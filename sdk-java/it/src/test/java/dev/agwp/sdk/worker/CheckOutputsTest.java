package dev.agwp.sdk.worker;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.Queries.GetJobArtifactQuery;
import dev.agwp.sdk.model.Artifact;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.testing.JobLogs;
import dev.agwp.sdk.testing.SharedServer;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How test reports and artifacts decide a check. The tests share one worker. */
@CiTier
final class CheckOutputsTest {
  private static final String QUEUE = SharedServer.aName();
  private static final Map<String, String> SECRETS = Map.of("TOKEN", "hunter2&<", "WORD", "suite", "DATABASE", "postgres://app:db-password@db/shop",
      "KEY", "-----BEGIN PRIVATE KEY-----\nTm90IGEgcmVhbCBrZXkgYXQgYWxs\n-----END PRIVATE KEY-----\n", "ACCOUNT",
      "{\"type\": \"service_account\", \"token_uri\": \"https://example.com/token\", \"private_key\": \"account-key\"}");
  private static final String PASSING = "echo '<testsuite><testcase name=\"a\"/></testsuite>'";
  private static final String FAILED_THEN_PASSED = "<testcase name='a'><failure/></testcase><testcase name='a'/>";

  private static Path directory;
  private static String subject;
  private static AgwpClient client;
  private static Process worker;

  @BeforeAll
  static void start(@TempDir Path temporary) throws IOException {
    directory = temporary;
    subject = WorkerProcesses.createRepository(directory);
    client = AgwpClient.builder(SharedServer.uri()).build();
    ProcessBuilder builder = worker(QUEUE);
    // The shell keeps the value independent of this JVM's locale.
    builder.command().addAll(0, List.of("sh", "-c", "LC_ALL=C.UTF-8 PASSWORD=$(printf 'sesam-gr\\303\\274n') exec \"$@\"", "sh"));
    SECRETS.keySet().forEach(name -> builder.command().add("--secret=" + name));
    builder.environment().putAll(SECRETS);
    worker = builder.redirectErrorStream(true).redirectOutput(directory.resolve("worker.log").toFile()).start();
  }

  @AfterAll
  static void stop() throws InterruptedException {
    worker.destroyForcibly().waitFor();
    client.close();
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      true                                       | no JUnit report matches out
      echo passed > out/b.txt                    | no JUnit report matches out
      echo '<coverage/>' > out/b.xml             | no JUnit report matches out
      touch out/b.xml                            | cannot read the JUnit report out/b.xml
      echo '<testsuite><testcase na' > out/b.xml | cannot read the JUnit report out/b.xml
      ln -s missing out/b.xml                    | out/b.xml is neither a readable file
      """)
  void report_that_cannot_be_read_fails_the_check(String script, String problem) {
    Job job = run("mkdir out; " + PASSING + " > a.xml; " + script, Map.of("junit", List.of("a.xml", "out")));

    assertThat(job.getOutcome()).isEqualTo("failed");
    assertThat(result(job).path("problem").asText()).contains(problem);
    assertThat(job.getSummary()).contains(problem);
  }

  @Test
  void other_files_in_a_directory_of_reports_are_ignored() {
    Job job = run("mkdir out; echo '<failsafe-summary/>' > out/summary.xml; touch out/a.txt; " + PASSING + " > out/a.xml",
        Map.of("junit", List.of("out")));

    assertThat(job.getOutcome()).isEqualTo("passed");
    assertThat(job.getSummary()).isEqualTo("1 test passed");
  }

  @Test
  void failure_with_a_later_pass_is_flaky_if_the_runner_passed() {
    Job job = runWithReport(FAILED_THEN_PASSED, 0);

    assertThat(job.getOutcome()).isEqualTo("passed");
    assertThat(job.getSummary()).isEqualTo("1 test passed, 1 flaky");
    assertThat(result(job).at("/tests/flakes").toString()).isEqualTo("[\"a\"]");
  }

  @Test
  void test_with_the_same_name_hides_no_failure_if_the_runner_failed() {
    assertThat(runWithReport(FAILED_THEN_PASSED, 1).getSummary()).isEqualTo("1 of 2 tests failed\na");
    assertThat(runWithReport(FAILED_THEN_PASSED + "<testcase name='b'><error/></testcase>", 0).getSummary()).isEqualTo("2 of 3 tests failed\na\nb");
  }

  @Test
  void secret_is_masked_in_a_report_in_iso_8859_1() throws IOException {
    Path report = Files.writeString(directory.resolve("latin.xml"),
        "<?xml version='1.0' encoding='ISO-8859-1'?><testsuite><testcase name='maß'><error message='got sesam-grün'/></testcase></testsuite>",
        ISO_8859_1);

    Job job = run("cp '" + report + "' a.xml", Map.of("junit", List.of("a.xml")));

    assertThat(job.getSummary()).isEqualTo("1 of 1 test failed\nmaß\n    got ***");
    byte[] stored = client.getJobArtifact(job.getJobId(), new GetJobArtifactQuery().name("a.xml")).getData();
    assertThat(new String(stored, ISO_8859_1)).contains("got ***");
  }

  /** Java 25 limits the escaped characters of a document to 100,000. */
  @Test
  void large_report_is_read_on_the_runtime_of_the_linux_archive() throws IOException {
    Path java = Path.of(System.getenv().getOrDefault("AGWP_RUNTIME_JDK", "/usr/lib/jvm/temurin-25-jdk-amd64"), "bin", "java");
    assumeTrue(Files.isExecutable(java), "Install Temurin 25 and set AGWP_RUNTIME_JDK.");
    Path report = Files.writeString(directory.resolve("large.xml"), "<testsuite><testcase name='a'><system-out>" + "&lt;".repeat(300_000)
        + "</system-out></testcase><testcase name='b'><failure/></testcase></testsuite>");
    String queue = SharedServer.aName();
    String jobId = enqueue(queue, "cp '" + report + "' a.xml", Map.of("junit", List.of("a.xml")));
    ProcessBuilder once = worker(queue);
    once.command().set(0, java.toString());
    once.command().add("--once");

    Command.run(once);

    assertThat(client.getJob(jobId).getSummary()).isEqualTo("1 of 2 tests failed\nb");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      TOKEN    | { head -c 2097150 /dev/zero; echo "$TOKEN"; } > out/leak
      TOKEN    | echo '<a>hunter2&amp;&lt;</a>' > out/leak
      TOKEN    | touch "out/leak-$TOKEN"
      TOKEN    | echo "$TOKEN" > out/leak; ln -s leak out/link
      TOKEN    | ln -s clean "out/leak-$TOKEN"
      KEY      | echo $KEY > out/leak
      DATABASE | echo db-password > out/leak
      ACCOUNT  | echo account-key > out/leak
      """)
  void artifact_with_a_requested_secret_fails_the_check_and_is_not_uploaded(String secret, String script) {
    Job job = run("mkdir out; touch out/clean; " + script, Map.of("artifacts", List.of("out"), "secrets", List.of(secret), "retries", 1));

    assertThat(job.getOutcome()).isEqualTo("failed");
    assertThat(result(job).path("problem").asText()).contains("out/leak", "contains the secret " + secret).doesNotContain("hunter2");
    assertThat(client.listJobArtifacts(job.getJobId()).getArtifacts()).extracting(Artifact::getName).containsExactly("out/clean");
  }

  @Test
  void failed_check_does_not_upload_a_secret_either() {
    Job job = run("echo \"$TOKEN\" > leak; exit 1", Map.of("artifacts", List.of("leak"), "secrets", List.of("TOKEN")));

    assertThat(client.listJobArtifacts(job.getJobId()).getArtifacts()).isEmpty();
    assertThat(JobLogs.read(client, job.getJobId(), 1)).contains("leak contains the secret TOKEN");
  }

  @ParameterizedTest
  @ValueSource(strings = {"-----BEGIN PRIVATE KEY-----", "service_account https://example.com/token", "suite"})
  void artifact_may_contain_text_that_is_not_specific_to_a_requested_secret(String text) {
    Job job = run("echo '" + text + "' > out", Map.of("artifacts", List.of("out"), "secrets", List.of("KEY", "ACCOUNT")));

    assertThat(job.getOutcome()).isEqualTo("passed");
  }

  private static Job runWithReport(String tests, int exitStatus) {
    return run("echo \"<testsuite>" + tests + "</testsuite>\" > a.xml; exit " + exitStatus, Map.of("junit", List.of("a.xml")));
  }

  private static Job run(String script, Map<String, Object> keys) {
    String jobId = enqueue(QUEUE, script, keys);
    return await().atMost(Duration.ofMinutes(1)).until(() -> client.getJob(jobId), job -> job.getFinishedAt() != null);
  }

  private static String enqueue(String queue, String script, Map<String, Object> keys) {
    Map<String, Object> check = new HashMap<>(keys);
    check.putAll(Map.of("script", script, "timeout_seconds", 60));
    return client.enqueueJob(new EnqueueJobRequest().queue(queue).subject(subject).payload(Map.of("agwp_run_v1", check))).getJobId();
  }

  private static JsonNode result(Job job) {
    return new ObjectMapper().valueToTree(job.getResult());
  }

  private static ProcessBuilder worker(String queue) {
    return WorkerProcesses.of(AgWorker.class, directory, "--queue", queue, "--run-checks", "--checkout", "origin", "--sandbox", "none");
  }
}
