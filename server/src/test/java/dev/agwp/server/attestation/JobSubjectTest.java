package dev.agwp.server.attestation;

import static dev.agwp.server.testing.Signer.bare;
import static dev.agwp.server.testing.Signer.enveloped;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.Signer;
import dev.agwp.server.testing.TestDatabase;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A job's {@code subject} is stored, copied and matched like its {@code subject_digest}. */
@Execution(ExecutionMode.CONCURRENT)
final class JobSubjectTest {
  private static final String COMMIT = "gitCommit:" + "ab".repeat(20);
  /** Starts with {@link #COMMIT}. */
  private static final String LONG_COMMIT = "gitCommit:" + "ab".repeat(32);
  private static final String SHA256 = "sha256:" + "ab".repeat(32);
  private static final List<String> SUBJECTS = List.of(COMMIT, LONG_COMMIT, SHA256, "sha512:" + "ab".repeat(64));

  @EveryDatabase
  void required_attestation_must_name_the_subject_with_the_same_algorithm_and_length(TestDatabase database) {
    Api api = database.serve();
    api.patch("/v1/queues/q", "{\"attestation\": \"required\"}").ok();

    for (String subject : SUBJECTS) {
      String jobId = api.aClaimedJob("w", field(subject));
      String[] others = SUBJECTS.stream().filter(other -> !other.equals(subject)).toArray(String[]::new);

      assertMismatch(api.call("complete", jobId, "w", bare(statement(jobId, others))), subject);
      assertMismatch(api.call("complete", jobId, "w", bare(statement(jobId, "md5:00"))), subject);
      api.call("complete", jobId, "w").refused(409, "failed_precondition");
      assertThat(api.call("complete", jobId, "w", bare(statement(jobId, subject))).ok().path("subject").asText()).isEqualTo(subject);
    }
  }

  @EveryDatabase
  void job_with_subject_and_subject_digest_must_match_both(TestDatabase database) {
    Api api = database.serve();
    Signer signer = Signer.ed25519().addedFor("local", database);
    api.patch("/v1/queues/q", "{\"attestation\": \"signed\"}").ok();
    String jobId = api.aClaimedJob("w", field(COMMIT) + ", \"subject_digest\": \"" + SHA256 + "\"");

    assertMismatch(api.call("complete", jobId, "w", enveloped(signer.signed(statement(jobId, COMMIT)))), SHA256);
    assertMismatch(api.call("complete", jobId, "w", enveloped(signer.signed(statement(jobId, SHA256)))), COMMIT);

    JsonNode job = api.call("complete", jobId, "w", enveloped(signer.signed(statement(jobId, COMMIT, SHA256)))).ok();
    assertThat(job.path("attestation_key_id").asText()).isEqualTo(signer.key().id());
  }

  @EveryDatabase
  void queue_without_a_policy_rejects_another_subject(TestDatabase database) {
    Api api = database.serve();
    Signer signer = Signer.ed25519().addedFor("local", database);
    String matching = api.aClaimedJob("w", field(COMMIT));
    String other = api.aClaimedJob("w", field(COMMIT));

    assertThat(api.call("complete", matching, "w", enveloped(signer.signed(statement(matching, COMMIT)))).ok().has("attestation_key_id")).isTrue();
    assertMismatch(api.call("complete", other, "w", enveloped(signer.signed(statement(other, LONG_COMMIT)))), COMMIT);

    assertThat(api.job(other).path("state").asText()).isEqualTo("claimed");
  }

  @EveryDatabase
  void malformed_subject_is_rejected(TestDatabase database) {
    Api api = database.serve();

    for (String subject : List.of("", "HEAD", COMMIT + "a", "gitCommit:" + "AB".repeat(20), "sha512:" + "ab".repeat(32), "sha1:" + "ab".repeat(20))) {
      Api.Answer response = api.post("/v1/jobs", "{\"queue\": \"q\", " + field(subject) + "}");
      response.refused(400, "invalid_argument");
      assertThat(response.json().at("/errors/0/field").asText()).as(subject).isEqualTo("subject");
    }
  }

  @EveryDatabase
  void subject_is_copied_to_reruns_and_dead_letters(TestDatabase database) {
    Api api = database.serve();
    api.patch("/v1/queues/q", "{\"dead_letter_queue\": \"dead\"}").ok();
    String jobId = api.aClaimedJob("w", field(COMMIT));

    api.call("fail", jobId, "w", "\"terminal\": true").ok();

    await().untilAsserted(() -> assertThat(api.get("/v1/jobs?queue=dead").ok().at("/jobs/0/subject").asText()).isEqualTo(COMMIT));
    assertThat(api.post("/v1/jobs/" + jobId + "/rerun", "{}").ok().path("subject").asText()).isEqualTo(COMMIT);
  }

  @EveryDatabase
  void schedule_passes_its_subject_to_jobs_and_the_audit_log_records_it(TestDatabase database) {
    Api api = database.serve();

    JsonNode schedule = api.patch("/v1/schedules/s", "{\"cron\": \"0 0 29 2 *\", \"job\": {\"queue\": \"q\", " + field(COMMIT) + "}}").ok();

    assertThat(schedule.at("/job/subject").asText()).isEqualTo(COMMIT);
    assertThat(api.post("/v1/schedules/s/run", "{}").ok().path("subject").asText()).isEqualTo(COMMIT);
    await().untilAsserted(() -> assertThat(api.get("/v1/audit/events").ok().findValuesAsText("detail")).contains("subject=" + COMMIT));
  }

  private static void assertMismatch(Api.Answer response, String subject) {
    response.refused(400, "invalid_argument");
    assertThat(response.json().path("reason").asText()).isEqualTo("attestation_mismatch");
    assertThat(response.json().path("detail").asText()).contains(subject);
  }

  private static String field(String subject) {
    return "\"subject\": \"" + subject + "\"";
  }

  private static String statement(String jobId, String... subjects) {
    return Signer.statement(
        Arrays.stream(subjects).map(subject -> "{\"digest\":{\"" + subject.replace(":", "\":\"") + "\"}}").collect(Collectors.joining(",", "[", "]")),
        "{\"job_id\":\"" + jobId + "\",\"fencing_token\":1}");
  }
}
