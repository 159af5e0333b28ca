package dev.agwp.server.job;

import static dev.agwp.server.job.SignedChecks.predicate;
import static dev.agwp.server.job.SignedChecks.query;
import static dev.agwp.server.job.SignedChecks.statement;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.attestation.Sha256;
import dev.agwp.attestation.Statement;
import dev.agwp.server.caller.NamePatterns;
import dev.agwp.server.caller.Scope;
import dev.agwp.server.job.artifact.ArtifactCalls;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.Signer;
import dev.agwp.server.testing.TestDatabase;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
final class ReusableResultsTest {
  private static final String FIND = "/v1/reusable-results/find";

  @EveryDatabase
  void each_query_gets_the_newest_pass_of_its_queue(TestDatabase database) {
    SignedChecks checks = SignedChecks.on(database);
    checks.pass("a");
    String newest = checks.pass("a");
    String other = checks.pass("b", predicate -> predicate.putObject("execution").put("sandbox", "container"));

    JsonNode results = checks.api().post(FIND, "{\"queries\": [" + String.join(",", query("checks", "b"), query("checks", "miss"),
        query("debug", "a"), query("checks", "a")) + "]}").ok().get("results");

    assertThat(results.findValues("job")).containsExactly(checks.api().job(other), checks.api().job(newest));
    assertThat(results.at("/1/input_digest").asText()).isEqualTo(Sha256.of("a".getBytes(UTF_8)));
  }

  @EveryDatabase
  void a_test_result_statement_matches_by_its_annotations(TestDatabase database) {
    SignedChecks checks = SignedChecks.on(database);
    ArtifactCalls job = checks.claim();
    ObjectNode fields = predicate(job, "a");
    ObjectNode predicate = fields.objectNode().put("result", "PASSED");
    predicate.putArray("configuration").addObject().putObject("annotations").put("agwp_job_id", job.jobId()).put("agwp_attempts", 1)
        .put("agwp_input_digest", Sha256.of("a".getBytes(UTF_8))).set("agwp_execution", fields.get("execution"));

    checks.complete(job, "passed",
        Signer.enveloped(checks.signer().signed(statement(predicate).replace(Statement.JOB_PREDICATE, Statement.TEST_RESULT_PREDICATE))));

    assertThat(checks.find("a", "")).containsExactly(job.jobId());
  }

  @EveryDatabase
  void a_failed_unsigned_forged_or_replayed_result_never_matches(TestDatabase database) {
    SignedChecks checks = SignedChecks.on(database);
    ArtifactCalls failed = checks.claim();
    checks.complete(failed, "failed", Signer.enveloped(checks.signer().signed(statement(predicate(failed, "a").put("result", "WARNED")))));
    ArtifactCalls unsigned = checks.claim();
    checks.complete(unsigned, "passed", Signer.bare(statement(predicate(unsigned, "a"))));
    new SignedChecks(checks.api(), Signer.ed25519()).pass("a");
    checks.pass("a", predicate -> predicate.put("result", "WARNED"));
    ArtifactCalls job = checks.claim();
    for (ObjectNode forged : List.of(predicate(job, "a").put("result", "FAILED"), predicate(job, "a").put("job_id", failed.jobId()),
        predicate(job, "a").put("fencing_token", 2))) {
      checks.api().call("complete", job.jobId(), "w", Signer.enveloped(checks.signer().signed(statement(forged)))).refused(400, "invalid_argument");
    }

    assertThat(checks.find("a", ", \"allow_unsandboxed\": true")).isEmpty();
    assertThat(database.rows("select * from reusable_result")).isEmpty();
  }

  @EveryDatabase
  void a_signed_failure_ends_the_reuse_of_earlier_passes_with_its_inputs(TestDatabase database) {
    SignedChecks checks = SignedChecks.on(database);
    String earlier = checks.pass("a");
    String other = checks.pass("b");
    ArtifactCalls unsigned = checks.claim();
    checks.complete(unsigned, "failed", Signer.bare(statement(predicate(unsigned, "a").put("result", "FAILED"))));
    assertThat(checks.find("a", "")).containsExactly(earlier);

    ArtifactCalls failed = checks.claim();
    checks.complete(failed, "failed", Signer.enveloped(checks.signer().signed(statement(predicate(failed, "a").put("result", "FAILED")))));

    assertThat(checks.find("a", "")).isEmpty();
    assertThat(checks.find("b", "")).containsExactly(other);
    String later = checks.pass("a");
    assertThat(checks.find("a", "")).containsExactly(later);
  }

  @EveryDatabase
  void an_unsandboxed_result_matches_only_if_allowed(TestDatabase database) {
    SignedChecks checks = SignedChecks.on(database);
    String sandboxed = checks.pass("a");
    checks.pass("a", predicate -> predicate.remove("execution"));
    String unsandboxed = checks.pass("a", predicate -> predicate.putObject("execution").put("sandbox", "none"));

    assertThat(checks.find("a", "")).containsExactly(sandboxed);
    assertThat(checks.find("a", ", \"allow_unsandboxed\": true")).containsExactly(unsandboxed);
  }

  @EveryDatabase
  void an_expired_result_does_not_match(TestDatabase database) {
    SignedChecks checks = SignedChecks.on(database);
    String jobId = checks.pass("a");
    database.change("update reusable_result set finished_at = finished_at - 3600001");

    assertThat(checks.find("a", ", \"max_age_seconds\": 3600")).isEmpty();
    assertThat(checks.find("a", ", \"max_age_seconds\": 2147483647")).containsExactly(jobId);
  }

  @EveryDatabase
  void after_a_revocation_the_newest_result_of_another_key_matches(TestDatabase database) {
    Signer leaked = Signer.ed25519().addedFor("local", database);
    SignedChecks checks = SignedChecks.on(database);
    String older = checks.pass("a");
    String newer = new SignedChecks(checks.api(), leaked).pass("a");
    assertThat(checks.find("a", "")).containsExactly(newer);

    leaked.revoke(database);

    assertThat(checks.find("a", "")).containsExactly(older);
  }

  @EveryDatabase
  void a_result_needs_every_artifact_exactly_as_signed(TestDatabase database) {
    SignedChecks checks = SignedChecks.on(database);
    Map<String, Consumer<ObjectNode>> changes = Map.of("same", file -> {}, "missing", file -> file.put("name", "other"),
        "mode", file -> file.put("executable", true), "kind", file -> file.put("kind", "junit"),
        "content", file -> file.putObject("digest").put("sha256", "0".repeat(64)));

    changes.forEach((inputs, change) -> {
      ArtifactCalls job = checks.claim();
      job.upload("dist/a", "binary");
      checks.pass(job, inputs, predicate -> {
        ObjectNode file = predicate.putArray("artifacts").addObject().put("name", "dist/a").put("executable", false).put("kind", "file");
        file.putObject("digest").put("sha256", Sha256.hex("binary".getBytes(UTF_8)));
        change.accept(file);
      });
    });

    assertThat(changes.keySet()).filteredOn(inputs -> !checks.find(inputs, "").isEmpty()).containsExactly("same");
    database.change("delete from job_artifact");
    assertThat(checks.find("same", "")).isEmpty();
  }

  @EveryDatabase
  void a_result_ends_with_its_attestation_or_its_job(TestDatabase database) {
    SignedChecks checks = SignedChecks.on(database);
    checks.pass("a");

    database.change("delete from attestation");
    assertThat(checks.find("a", "")).isEmpty();
    database.deleteJobs("true");
    assertThat(database.rows("select * from reusable_result")).isEmpty();
  }

  @EveryDatabase
  void a_response_over_16_mib_is_rejected(TestDatabase database) {
    SignedChecks checks = SignedChecks.on(database);
    checks.pass("a");
    database.change("update job_definition set payload = '{\"a\": \"" + "x".repeat(20_000) + "\"}'");

    checks.api().post(FIND, "{\"queries\": [" + String.join(",", Collections.nCopies(1_000, query("checks", "a"))) + "]}")
        .refused(413, "payload_too_large");
  }

  @EveryDatabase
  void each_queue_must_be_allowed(TestDatabase database) {
    String token = database.aToken("team", new NamePatterns(List.of("checks")), Scope.READ);
    Api team = database.serve().as(token);

    team.post(FIND, "{\"queries\": [" + query("checks", "a") + "]}").ok();
    team.post(FIND, "{\"queries\": [" + query("checks", "a") + "," + query("secret", "a") + "]}").refused(403, "permission_denied");
  }
}
