package dev.agwp.server.attestation;

import static dev.agwp.server.testing.Signer.bare;
import static dev.agwp.server.testing.Signer.enveloped;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.attestation.Statement;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.Signer;
import dev.agwp.server.testing.TestDatabase;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Every queue rejects an in-toto Statement that contradicts its completion (ADR-0019). */
@Execution(ExecutionMode.CONCURRENT)
final class ContradictingStatementTest {
  private static final String HEX = "ab".repeat(32);
  private static final String SUBJECT = "\"subject_digest\": \"sha256:" + HEX + "\"";

  @EveryDatabase
  void default_queue_rejects_another_subject_job_attempt_or_principal(TestDatabase database) {
    Api api = database.serve();
    Signer signer = Signer.ed25519();
    String jobId = api.aClaimedJob("w", SUBJECT);
    String correct = statement(jobId, "PASSED");
    List<String> before = database.everything();

    Map.of(
        "subject_digest", correct.replace(HEX, "cd".repeat(32)),
        "a job other than", correct.replace(jobId, "other"),
        "attempt 2", correct.replace("\"fencing_token\":1", "\"fencing_token\":2"),
        "a principal other than", correct.replace("local", "root")).forEach((cause, statement) -> {
          assertMismatch(complete(api, jobId, "passed", bare(statement)), cause);
          assertMismatch(complete(api, jobId, "passed", enveloped(signer.signed(statement))), cause);
        });

    assertThat(database.everything()).isEqualTo(before);
    complete(api, jobId, "passed", bare(correct)).ok();
  }

  @EveryDatabase
  void result_must_not_contradict_the_outcome_under_any_policy(TestDatabase database) {
    Signer signer = Signer.ed25519().addedFor("local", database);
    Api api = database.serve();

    for (String policy : List.of("none", "required", "signed")) {
      api.patch("/v1/queues/q", "{\"attestation\": \"" + policy + "\"}").ok();
      for (String predicateType : List.of(Statement.JOB_PREDICATE, Statement.TEST_RESULT_PREDICATE, "https://example.com/review/v1")) {
        String jobId = api.aClaimedJob("w", SUBJECT);
        String failed = enveloped(signer.signed(statement(jobId, "FAILED").replace(Statement.JOB_PREDICATE, predicateType)));
        String passed = enveloped(signer.signed(statement(jobId, "PASSED").replace(Statement.JOB_PREDICATE, predicateType)));
        List<String> before = database.everything();

        assertMismatch(complete(api, jobId, "passed", failed), "has the result FAILED, but the outcome is passed");
        assertMismatch(complete(api, jobId, "failed", passed), "has the result PASSED, but the outcome is failed");

        assertThat(database.everything()).isEqualTo(before);
        complete(api, jobId, "failed", failed).ok();
      }
    }
  }

  @EveryDatabase
  void other_results_and_other_formats_are_not_compared(TestDatabase database) {
    Api api = database.serve();

    for (String outcome : List.of("passed", "failed")) {
      String warned = api.aClaimedJob("w", SUBJECT);
      complete(api, warned, outcome, bare(statement(warned, "WARNED"))).ok();
      complete(api, api.aClaimedJob("w", SUBJECT), outcome, Signer.attestation("application/json", statement("other", "FAILED"))).ok();
    }
  }

  @EveryDatabase
  void batch_on_a_default_queue_rejects_only_the_contradicting_entries(TestDatabase database) {
    Api api = database.serve();
    String failed = api.aClaimedJob("w", SUBJECT);
    String replayed = api.aClaimedJob("w", SUBJECT);
    String correct = api.aClaimedJob("w", SUBJECT);
    String entry = "{\"job_id\": \"%s\", \"completion\": {\"worker\": \"w\", \"outcome\": \"passed\", %s}}";

    JsonNode results = api.post("/v1/jobs/complete", "{\"completions\": " + List.of(
        entry.formatted(failed, bare(statement(failed, "FAILED"))),
        entry.formatted(replayed, bare(statement(correct, "PASSED"))),
        entry.formatted(correct, bare(statement(correct, "PASSED")))) + "}").ok().get("results");

    assertThat(results).extracting(result -> result.at("/error/reason").asText()).containsExactly("attestation_mismatch", "attestation_mismatch", "");
    assertThat(database.rows("select job_id from job where state = 'succeeded'")).containsExactly(correct);
  }

  private static String statement(String jobId, String result) {
    return Signer.statement("[{\"digest\":{\"sha256\":\"" + HEX + "\"}}]",
        "{\"job_id\":\"" + jobId + "\",\"fencing_token\":1,\"principal\":\"local\",\"result\":\"" + result + "\"}");
  }

  private static Api.Answer complete(Api api, String jobId, String outcome, String attestation) {
    return api.post("/v1/jobs/" + jobId + "/complete", "{\"worker\": \"w\", \"outcome\": \"" + outcome + "\", " + attestation + "}");
  }

  private static void assertMismatch(Api.Answer response, String cause) {
    response.refused(400, "invalid_argument");
    assertThat(response.json().path("reason").asText()).isEqualTo("attestation_mismatch");
    assertThat(response.json().path("detail").asText()).startsWith("attestation.body ").contains(cause);
  }
}
