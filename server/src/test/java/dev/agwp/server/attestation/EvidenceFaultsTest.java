package dev.agwp.server.attestation;

import static dev.agwp.server.testing.Signer.attestation;
import static dev.agwp.server.testing.Signer.bare;
import static dev.agwp.server.testing.Signer.enveloped;
import static dev.agwp.server.testing.Signer.statement;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.attestation.DsseEnvelope;
import dev.agwp.attestation.Statement;
import dev.agwp.server.caller.Scope;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.Signer;
import dev.agwp.server.testing.TestDatabase;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** ADR-0025: a queue that requires nothing stores and counts attestations that it cannot read as a statement. */
@Execution(ExecutionMode.CONCURRENT)
final class EvidenceFaultsTest {
  private static final String HEX = "ab".repeat(32);
  private static final String OTHER_HEX = "cd".repeat(32);
  private static final String SUBJECT = "\"subject_digest\": \"sha256:" + HEX + "\"";
  private static final String TOKEN = "\"fencing_token\": 1";
  private static final String ONE_SUBJECT = "{\"digest\":{\"sha256\":\"" + HEX + "\"}}";

  /** @param body for a job */
  private record Sent(String mediaType, Function<String, String> body, String... kinds) {
    String of(String jobId) {
      return attestation(mediaType, body.apply(jobId));
    }
  }

  private static Map<String, Sent> taken() {
    Map<String, Sent> taken = new LinkedHashMap<>();
    taken.put("no JSON", bareOf(job -> "nonsense", "malformed"));
    taken.put("no Statement", bareOf(job -> "{\"_type\":\"link\"}", "malformed"));
    taken.put("no subject", bareOf(job -> statement("[]", predicate(job, "")), "malformed"));
    taken.put("an envelope without signatures", envelope(job -> dsse(Statement.MEDIA_TYPE, statement(HEX, job, 1), "[]"), "malformed"));
    taken.put("an envelope without a payloadType", envelope(job -> dsse(Statement.MEDIA_TYPE, statement(HEX, job, 1), "[{\"sig\":\"AAAA\"}]")
        .replace("payloadType", "type"), "malformed"));
    taken.put("65 subjects", bareOf(job -> statement("[" + (ONE_SUBJECT + ",").repeat(64) + ONE_SUBJECT + "]", predicate(job, "")), "over_limit"));
    taken.put("9 signatures", envelope(job -> dsse(Statement.MEDIA_TYPE, statement(HEX, job, 1),
        "[" + "{\"sig\":\"AAAA\"},".repeat(8) + "{\"sig\":\"AAAA\"}]"), "over_limit"));
    taken.put("a long keyid", envelope(job -> dsse(Statement.MEDIA_TYPE, statement(HEX, job, 1),
        "[{\"sig\":\"AAAA\",\"keyid\":\"" + "k".repeat(257) + "\"}]"), "over_limit"));
    taken.put("deep", bareOf(job -> statement("[" + ONE_SUBJECT + "]", predicate(job, ",\"a\":" + "[".repeat(40) + "]".repeat(40))), "over_limit"));
    taken.put("SARIF", new Sent("application/sarif+json", job -> "{\"version\":\"2.1.0\",\"runs\":[]}", "not_a_statement"));
    taken.put("text", new Sent("text/plain", job -> "seen", "not_a_statement"));
    taken.put("SPDX in an envelope", envelope(job -> dsse("application/spdx+json", "{\"spdxVersion\":\"SPDX-2.3\"}", "[{\"sig\":\"AAAA\"}]"),
        "not_a_statement"));
    taken.put("CycloneDX in an envelope", envelope(job -> dsse("application/vnd.cyclonedx+json", "{\"bomFormat\":\"CycloneDX\"}",
        "[{\"sig\":\"AAAA\"}]"), "not_a_statement"));
    return taken;
  }

  private static Map<String, Sent> rejectedIfRequired() {
    Map<String, Sent> taken = taken();
    taken.put("v0.1 of another job", bareOf(job -> old(statement(HEX, "other", 1))));
    taken.put("v0.1 of another subject in an envelope", envelope(job -> Signer.ed25519().signed(old(statement(OTHER_HEX, job, 1)))));
    taken.put("another job", bareOf(job -> statement(HEX, "other", 1)));
    taken.put("another principal", bareOf(job -> statement("[" + ONE_SUBJECT + "]", predicate(job, ",\"principal\":\"root\""))));
    taken.put("another subject", bareOf(job -> statement(OTHER_HEX, job, 1)));
    taken.put("another attempt", bareOf(job -> statement(HEX, job, 7)));
    return taken;
  }

  @EveryDatabase
  void unreadable_attestation_is_stored_and_counted_where_none_is_required(TestDatabase database) {
    Api api = database.serve();
    taken().forEach((name, sent) -> {
      database.change("delete from attestation_fault");
      String jobId = api.aClaimedJob("w", SUBJECT);
      String field = sent.of(jobId);

      JsonNode job = api.call("complete", jobId, "w", TOKEN, field).ok();

      assertThat(job.get("state").asText()).as(name).isEqualTo("succeeded");
      Api.Answer stored = api.get("/v1/jobs/" + jobId + "/attestation");
      assertThat(attestation(stored.header("Content-Type"), stored.text())).as(name).isEqualTo(field);
      assertThat(database.rows("select queue, principal, worker, kind, completions from attestation_fault")).as(name)
          .containsExactlyInAnyOrder(List.of(sent.kinds()).stream().map(kind -> "q|local|w|" + kind + "|1").toArray(String[]::new));
    });
  }

  @EveryDatabase
  void evidence_of_every_kind_is_refused_from_when_its_queue_requires_it_and_counted_no_more(TestDatabase database) {
    Api api = database.serve();
    String jobId = api.aClaimedJob("w", SUBJECT);
    api.call("complete", api.aClaimedJob("w", SUBJECT), "w", bare("{}")).ok();

    for (String policy : List.of("required", "signed")) {
      api.patch("/v1/queues/q", "{\"attestation\": \"" + policy + "\"}").ok();
      List<String> before = database.everything();
      rejectedIfRequired().forEach((name, sent) -> {
        Api.Answer answer = api.call("complete", jobId, "w", TOKEN, sent.of(jobId));
        boolean read = !sent.mediaType().equals("text/plain") && !sent.mediaType().equals("application/sarif+json");
        assertThat(answer.status() + " " + answer.code()).as(name).isEqualTo(read ? "400 invalid_argument" : "409 failed_precondition");
        assertThat(database.everything()).as(name).isEqualTo(before);
      });
    }

    api.patch("/v1/queues/q", "{\"attestation\": \"none\"}").ok();
    api.call("complete", jobId, "w", TOKEN, bare("{}")).ok();
  }

  @EveryDatabase
  void evidence_without_fault_and_no_evidence_are_not_counted(TestDatabase database) {
    Api api = database.serve();
    Signer signer = Signer.ed25519().addedFor("local", database);
    String bare = api.aClaimedJob("w", SUBJECT);
    api.call("complete", bare, "w", TOKEN, bare(statement(HEX, bare, 1))).ok();
    String signed = api.aClaimedJob("w", SUBJECT);
    api.call("complete", signed, "w", TOKEN, enveloped(signer.signed(statement(HEX, signed, 1)))).ok();
    api.call("complete", api.aClaimedJob("w"), "w").ok();

    assertThat(api.get("/v1/queues/q").ok().has("attestation_faults")).isFalse();
    assertThat(api.get("/metrics").text()).doesNotContain("agwp_attestation_faults{");
  }

  @EveryDatabase
  void faults_are_told_by_queue_principal_worker_and_kind_with_the_last_time(TestDatabase database) {
    Api server = database.serve();
    Api api = server.as(database.aToken("dev", Scope.values()));
    Api ci = server.as(database.aToken("ci", Scope.values()));
    for (int i = 0; i < 2; i++) {
      api.call("complete", api.aClaimedJob("w1"), "w1", attestation("text/plain", "seen")).ok();
    }
    String last = ci.aClaimedJob("w1");
    ci.call("complete", last, "w1", bare("{}")).ok();

    JsonNode faults = api.get("/v1/queues/q").ok().get("attestation_faults");

    assertThat(faults).extracting(EvidenceFaultsTest::who).startsWith("ci w1 malformed 1")
        .containsExactlyInAnyOrder("ci w1 malformed 1", "dev w1 not_a_statement 2");
    assertThat(faults.get(0).get("last_at").asText()).isGreaterThanOrEqualTo(api.job(last).get("updated_at").asText());
    assertThat(api.get("/v1/queues").ok().at("/queues/0").has("attestation_faults")).as("lists leave it out").isFalse();
    assertThat(api.get("/metrics").text())
        .contains("agwp_attestation_faults{kind=\"not_a_statement\",principal=\"dev\",queue=\"q\",worker=\"w1\"} 2.0")
        .containsPattern(
            "agwp_attestation_faults_last_timestamp_seconds\\{kind=\"malformed\",principal=\"ci\",queue=\"q\",worker=\"w1\"} 1\\.\\d+E9");
  }

  @EveryDatabase
  void faults_that_did_not_come_for_30_days_are_forgotten(TestDatabase database) {
    Api api = database.serve();
    api.call("complete", api.aClaimedJob("w1"), "w1", bare("{}")).ok();
    database.change("update attestation_fault set last_at = last_at - 2592000000 - 1");
    assertThat(api.get("/v1/queues/q").ok().has("attestation_faults")).isFalse();

    api.call("complete", api.aClaimedJob("w2"), "w2", bare("{}")).ok();

    assertThat(database.rows("select worker from attestation_fault")).containsExactly("w2");
  }

  @EveryDatabase
  void a_faulty_completion_that_is_repeated_or_refused_is_counted_once(TestDatabase database) {
    Api api = database.serve();
    String one = api.aClaimedJob("w");
    String other = api.aClaimedJob("w");
    String many = "{\"completions\": [" + completion(other, "w", bare("{}")) + "]}";

    for (int i = 0; i < 2; i++) {
      api.call("complete", one, "w", TOKEN, bare("{}")).ok();
      assertThat(api.post("/v1/jobs/complete", many).ok().at("/results/0/job/state").asText()).isEqualTo("succeeded");
      api.call("complete", one, "stranger", TOKEN, bare("{}")).refused(409, "failed_precondition");
    }

    assertThat(database.rows("select worker, kind, completions from attestation_fault")).containsExactly("w|malformed|2");
  }

  @EveryDatabase
  void of_many_completions_each_is_counted_with_its_own_faults(TestDatabase database) {
    Api api = database.serve();
    String first = api.aClaimedJob("w1", SUBJECT);
    String second = api.aClaimedJob("w2", SUBJECT);
    String third = api.aClaimedJob("w1", SUBJECT);

    JsonNode results = api.post("/v1/jobs/complete", "{\"completions\": [" + completion(first, "w1", bare("{}")) + ","
        + completion(second, "w2", attestation("text/plain", "seen")) + "," + completion(third, "w1", bare("{}"))
        + "]}").ok().get("results");

    assertThat(results.findValuesAsText("state")).containsExactly("succeeded", "succeeded", "succeeded");
    assertThat(database.rows("select worker, kind, completions from attestation_fault order by worker, kind"))
        .containsExactly("w1|malformed|2", "w2|not_a_statement|1");
  }

  @EveryDatabase
  void faulty_completions_at_once_are_all_counted(TestDatabase database) {
    Api api = database.serve();
    Api replica = database.isPostgresql() ? database.serve() : api;
    List<String> jobs = new ArrayList<>();
    for (int i = 0; i < 40; i++) {
      jobs.add(api.aClaimedJob("w" + i % 2, SUBJECT));
    }

    List<CompletableFuture<Api.Answer>> answers = new ArrayList<>();
    for (int i = 0; i < jobs.size(); i++) {
      answers.add((i % 4 < 2 ? api : replica).postLater("/v1/jobs/" + jobs.get(i) + "/complete", "{\"worker\": \"w" + i % 2
          + "\", \"outcome\": \"passed\", " + (i < 20 ? bare("{}") : attestation("text/plain", "seen")) + "}"));
    }

    answers.forEach(answer -> answer.join().ok());
    assertThat(database.rows("select worker, kind, completions from attestation_fault order by worker, kind"))
        .containsExactly("w0|malformed|10", "w0|not_a_statement|10", "w1|malformed|10", "w1|not_a_statement|10");
  }

  @EveryDatabase
  void a_signature_of_a_v0_1_statement_is_verified_and_told_with_the_job(TestDatabase database) {
    Api api = database.serve();
    Signer signer = Signer.p256().addedFor("local", database);
    String jobId = api.aClaimedJob("w", SUBJECT);

    api.call("complete", jobId, "w", TOKEN, enveloped(signer.signed(old(statement(HEX, jobId, 1))))).ok();

    assertThat(api.job(jobId).get("attestation_key_id").asText()).isEqualTo(signer.key().id());
    assertThat(database.rows("select kind from attestation_fault")).isEmpty();
  }

  private static Sent bareOf(Function<String, String> body, String... kinds) {
    return new Sent(Statement.MEDIA_TYPE, body, kinds);
  }

  private static Sent envelope(Function<String, String> body, String... kinds) {
    return new Sent(DsseEnvelope.MEDIA_TYPE, body, kinds);
  }

  private static String dsse(String payloadType, String payload, String signatures) {
    return "{\"payloadType\":\"" + payloadType + "\",\"payload\":\"" + Base64.getEncoder().encodeToString(payload.getBytes(StandardCharsets.UTF_8))
        + "\",\"signatures\":" + signatures + "}";
  }

  private static String old(String statement) {
    return statement.replace(Statement.TYPE, Statement.OLD_TYPE);
  }

  private static String predicate(String jobId, String more) {
    return "{\"job_id\":\"" + jobId + "\",\"fencing_token\":1" + more + "}";
  }

  private static String completion(String jobId, String worker, String attestation) {
    return "{\"job_id\": \"" + jobId + "\", \"completion\": {\"worker\": \"" + worker + "\", \"outcome\": \"passed\", " + TOKEN + ", " + attestation
        + "}}";
  }

  private static String who(JsonNode faults) {
    return faults.get("principal").asText() + " " + faults.get("worker").asText() + " " + faults.get("kind").asText() + " "
        + faults.get("completions").asLong();
  }
}
