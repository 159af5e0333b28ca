package dev.agwp.sdk.worker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.agwp.attestation.DsseEnvelope;
import dev.agwp.attestation.Sha256;
import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.model.AttestationPolicy;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.UpdateQueueRequest;
import dev.agwp.sdk.testing.JobLogs;
import dev.agwp.sdk.testing.SharedServer;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** What ag-worker's statements record about the subject, the check, the payload and the log. */
@Execution(ExecutionMode.CONCURRENT)
@CiTier
final class WorkerStatementTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String COMMIT = "c0".repeat(20);
  private static final String SHA256 = "ab".repeat(32);
  private static final String ANNOTATIONS = "/predicate/configuration/0/annotations";
  private static final String PRECISE = "{\"z\": [9007199254740993, 12345678901234567.890, 1e400, -0.0, 1.0], \"a\": {\"\\u00e9\": null}}";
  private static final String PRECISE_CANONICAL = "{\"a\":{\"\u00e9\":null},\"z\":[9007199254740993,12345678901234567.89,1e+400,0,1]}";

  private final String queue = SharedServer.aName();
  private final AgwpClient client = AgwpClient.builder(SharedServer.uri()).build();

  @AfterEach
  void closeClient() {
    client.close();
  }

  @Test
  void signed_statement_names_both_subjects_the_check_the_payload_and_the_log(@TempDir Path directory) throws IOException, GeneralSecurityException {
    byte[] der = KeyPairGenerator.getInstance("Ed25519").generateKeyPair().getPrivate().getEncoded();
    Path key = Files.writeString(directory.resolve("key.pem"),
        "-----BEGIN PRIVATE KEY-----\n" + Base64.getEncoder().encodeToString(der) + "\n-----END PRIVATE KEY-----\n");
    client.updateQueue(queue, new UpdateQueueRequest().attestation(AttestationPolicy.REQUIRED));
    String jobId = enqueue(new EnqueueJobRequest().name("lint").type("check.lint").subject("gitCommit:" + COMMIT).subjectDigest("sha256:" + SHA256)
        .payload(Map.of("target", "lint")));

    work("--key", key.toString(), "--", "sh", "-c", "echo $AGWP_JOB_NAME $AGWP_JOB_TYPE $AGWP_SUBJECT $AGWP_COMMIT");

    String log = "lint check.lint gitCommit:" + COMMIT + " " + COMMIT + "\n";
    assertThat(JobLogs.read(client, jobId, 1)).isEqualTo(log);
    JsonNode statement = JSON.readTree(DsseEnvelope.parse(client.getAttestation(jobId)).payload());
    assertThat(statement.get("subject").findValues("digest"))
        .containsExactly(JSON.valueToTree(Map.of("gitCommit", COMMIT)), JSON.valueToTree(Map.of("sha256", SHA256)));
    assertThat(statement.at("/predicate/check").asText()).isEqualTo("lint");
    assertThat(statement.at("/predicate/job_type").asText()).isEqualTo("check.lint");
    assertThat("sha256:" + statement.at("/predicate/payload_digest/sha256").asText()).isEqualTo(digest("{\"target\":\"lint\"}"));
    assertThat("sha256:" + statement.at("/predicate/log_digest/sha256").asText()).isEqualTo(digest(log));
  }

  @Test
  void log_digest_covers_the_whole_masked_output_without_an_upload() throws IOException {
    String jobId = enqueue(new EnqueueJobRequest().name("unit").subject("gitCommit:" + COMMIT).payload(Map.of("password", "hunter2")));

    // The output ends with the start of the secret, which the mask holds back until the stream closes.
    work("--no-log", "--redact", "AGWP_PAYLOAD_PASSWORD", "--", "sh", "-c", "echo hunter2 >&2; yes | head -n 3000000; printf hunt");

    JsonNode annotations = statement(jobId).at(ANNOTATIONS);
    assertThat(annotations.path("agwp_check").asText()).isEqualTo("unit");
    assertThat(annotations.path("agwp_log_digest").asText()).isEqualTo(digest("***\n" + "y\n".repeat(3_000_000) + "hunt"));
  }

  @Test
  void job_without_a_name_or_commit_has_no_check_and_no_such_variables() throws IOException {
    String jobId = enqueue(new EnqueueJobRequest().subject("sha512:" + SHA256.repeat(2)));

    work("--", "sh", "-c", "echo ${AGWP_JOB_NAME-unset} ${AGWP_JOB_TYPE-unset} ${AGWP_COMMIT-unset}");

    assertThat(client.getJob(jobId).getSummary()).isEqualTo("unset unset unset");
    JsonNode statement = statement(jobId);
    assertThat(statement.get("subject").findValues("digest")).containsExactly(JSON.valueToTree(Map.of("sha512", SHA256.repeat(2))));
    assertThat(statement.at(ANNOTATIONS).has("agwp_check")).isFalse();
    assertThat(statement.at(ANNOTATIONS).path("agwp_payload_digest").asText()).isEqualTo(digest("{}"));
  }

  @Test
  void payload_digest_keeps_every_digit_of_a_json_request() throws IOException, InterruptedException {
    String jobId = enqueueJson(PRECISE);

    work("--", "true");

    assertThat(statement(jobId).at(ANNOTATIONS).path("agwp_payload_digest").asText()).isEqualTo(digest(PRECISE_CANONICAL));
  }

  @Test
  void payload_digest_keeps_every_digit_of_a_protobuf_request() throws IOException, InterruptedException {
    ByteArrayOutputStream request = new ByteArrayOutputStream();
    writeShortField(request, queue, 0x0a);
    writeShortField(request, PRECISE, 0x12);
    // Field 19, subject.
    writeShortField(request, "gitCommit:" + COMMIT, 0x9a, 0x01);
    String jobId = post("application/x-protobuf", request.toByteArray());

    work("--", "true");

    assertThat(statement(jobId).at(ANNOTATIONS).path("agwp_payload_digest").asText()).isEqualTo(digest(PRECISE_CANONICAL));
  }

  @Test
  void payload_that_the_worker_cannot_read_exactly_has_no_digest() throws IOException, InterruptedException {
    String jobId = enqueueJson("{\"n\": 100e2147483647}");

    work("--", "true");

    assertThat(statement(jobId).at(ANNOTATIONS).fieldNames()).toIterable().contains("agwp_log_digest").doesNotContain("agwp_payload_digest");
  }

  private String enqueue(EnqueueJobRequest request) {
    return client.enqueueJob(request.queue(queue)).getJobId();
  }

  private String enqueueJson(String payload) throws IOException, InterruptedException {
    return post("application/json",
        "{\"queue\":\"%s\",\"subject\":\"gitCommit:%s\",\"payload\":%s}".formatted(queue, COMMIT, payload).getBytes(UTF_8));
  }

  private static String post(String mediaType, byte[] body) throws IOException, InterruptedException {
    HttpRequest request = HttpRequest.newBuilder(SharedServer.uri().resolve("/v1/jobs")).header("Content-Type", mediaType)
        .header("Accept", "application/json").POST(HttpRequest.BodyPublishers.ofByteArray(body)).build();
    String response = HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString()).body();
    assertThat(response).contains("\"job_id\"");
    return JSON.readTree(response).get("job_id").asText();
  }

  /** Writes a Protobuf field of fewer than 128 bytes. */
  private static void writeShortField(ByteArrayOutputStream out, String value, int... tag) {
    for (int octet : tag) {
      out.write(octet);
    }
    out.write(value.getBytes(UTF_8).length);
    out.writeBytes(value.getBytes(UTF_8));
  }

  private JsonNode statement(String jobId) throws IOException {
    return JSON.readTree(client.getAttestation(jobId));
  }

  private static String digest(String content) {
    return Sha256.of(content.getBytes(UTF_8));
  }

  private void work(String... arguments) {
    List<String> command = new ArrayList<>(Command.java("-cp", System.getProperty("java.class.path"), AgWorker.class.getName(),
        "--server", SharedServer.uri().toString(), "--queue", queue, "--once"));
    command.addAll(List.of(arguments));
    Command.run(new ProcessBuilder(command)).orThrow();
  }
}
