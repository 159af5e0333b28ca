package dev.agwp.server.retention;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.server.AgwpDatabase;
import dev.agwp.server.archive.Archive;
import dev.agwp.server.audit.AuditMapper;
import dev.agwp.server.audit.CutRow;
import dev.agwp.server.caller.NamePatterns;
import dev.agwp.server.caller.Scope;
import dev.agwp.server.lease.Leases;
import dev.agwp.server.retention.archive.ArchiveTest;
import dev.agwp.server.storage.Database;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.AuditRows;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.spec.audit.Event.Field;
import dev.agwp.testing.CiTier;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Attestations, leases and integrations are kept for a time of their own (ADR-0036). */
@Execution(ExecutionMode.CONCURRENT)
@CiTier
final class OldRecordsTest {
  private static final Duration MOMENT = Duration.ofSeconds(1);
  private static final Duration DAY = Duration.ofDays(1);
  private static final List<String> A = List.of("a");

  @TempDir
  private Path archive;

  @EveryDatabase
  void an_attestation_can_be_kept_longer_than_its_job(TestDatabase database) throws IOException {
    Api api = database.serve();
    String jobId = attested(api);

    database.serve(new Retention(MOMENT, null, null, DAY, null, null, null, null));

    await().until(() -> api.get("/v1/jobs/" + jobId).status() == 404);
    assertThat(api.get("/v1/jobs/" + jobId + "/attestation").text()).isEqualTo("a");
    Api ofAnyQueue = api.as(database.aToken("bob", Scope.READ));
    Api ofAnotherQueue = api.as(database.aToken("carol", new NamePatterns(List.of("other")), Scope.READ));
    ofAnotherQueue.get("/v1/jobs/" + jobId + "/attestation").refused(404, "not_found");

    database.change("update queue set retain_attestations = 1");
    database.serve(new Retention(null, null, null, null, null, null, null, archive));

    await().until(() -> ofAnyQueue.get("/v1/jobs/" + jobId + "/attestation").status() == 404);
    assertThat(lines("attestations-v1-")).singleElement().satisfies(line -> {
      assertThat(line.get("job_id").asText()).isEqualTo(jobId);
      assertThat(line.get("queue").asText()).isEqualTo("q");
      assertThat(line.at("/attestation/body").asText()).isEqualTo("YQ==");
    });
  }

  @EveryDatabase
  void an_attestation_can_go_before_its_job(TestDatabase database) {
    Api api = database.serve();
    String jobId = attested(api);
    ObjectNode queue = api.patch("/v1/queues/other", "{\"retain_attestations_seconds\": 86400}").ok();
    assertThat(queue.get("retain_attestations_seconds").asInt()).isEqualTo(86_400);
    api.post("/v1/jobs", "{\"queue\": \"other\"}").ok();
    String kept = api.post("/v1/jobs/claim", "{\"queues\": [\"other\"], \"worker\": \"w\"}").ok().at("/jobs/0/job_id").asText();
    complete(api, kept);

    database.serve(new Retention(null, null, null, MOMENT, null, null, null, null));

    await().until(() -> api.get("/v1/jobs/" + jobId + "/attestation").status() == 404);
    Api.Answer gone = api.get("/v1/jobs/" + jobId + "/attestation");
    assertThat(gone.json().get("reason").asText()).isEqualTo("removed");
    assertThat(api.job(jobId).get("attestation_digest").asText()).startsWith("sha256:");
    assertThat(api.get("/v1/jobs/" + kept + "/attestation").status()).isEqualTo(200);
    assertThat(AuditRows.events(database)).last().satisfies(event -> assertThat(event.values().toString())
        .contains("records_removed", "attestations=1"));
  }

  @EveryDatabase
  void leases_are_removed_once_they_ended_long_enough_ago(TestDatabase database) throws IOException {
    Leases leases = Leases.of(database.serve());
    ObjectNode released = leases.given("alice", "a", "b/");
    leases.release(released).ok();
    ObjectNode ranOut = leases.given("alice", "c");
    Leases.expire(database, ranOut);
    ObjectNode held = leases.given("bob", "a");

    database.serve(new Retention(null, null, null, null, MOMENT, null, null, archive));

    await().until(() -> database.number("select count(*) from lease") == 1);
    assertThat(database.rows("select path from lease_path")).containsExactly("a");
    assertThat(leases.renew(ranOut).json().get("reason").asText()).isEqualTo("removed");
    assertThat(leases.integrate(released, A).json().get("reason").asText()).isIn("not_holder", "stale_fencing_token");
    assertThat(leases.integrate(held, A).status()).isEqualTo(201);
    assertThat(leases.given("carol", "c").get("fencing_token").asInt()).as("the next token").isEqualTo(4);
    assertThat(lines("leases-v1-")).extracting(line -> line.get("lease_id")).containsExactly(released.get("lease_id"), ranOut.get("lease_id"));
  }

  @EveryDatabase
  void a_lease_that_ended_anew_since_it_was_found_for_the_archive_stays(TestDatabase database) {
    Leases leases = Leases.of(database.serve());
    ObjectNode lease = leases.given("alice", "a");
    Leases.expire(database, lease);

    String told = removeAfter(database, now -> new OldLeases(leases.repo(), 0, now), () -> {
      leases.renew(lease).ok();
      leases.release(lease).ok();
    });

    assertThat(database.rows("select state from lease")).containsExactly("released");
    assertThat(told).isNull();
  }

  @EveryDatabase
  void a_change_that_was_validated_since_it_was_found_rejected_for_the_archive_stays(TestDatabase database) {
    Api api = database.serve();
    Leases leases = Leases.of(api);
    ObjectNode change = leases.integrate(leases.given("alice", "a"), A, "\"validation\": {\"queue\": \"q\"}").ok();
    String validates = change.get("job_id").asText();
    api.cancel(validates).ok();

    String told = removeAfter(database, now -> new OldIntegrations(leases.repo(), 0, now), () -> {
      api.retry(validates).ok();
      api.claim("w");
      api.call("complete", validates, "w").ok();
    });

    assertThat(leases.state(change)).isEqualTo("validated");
    assertThat(told).isNull();
  }

  @EveryDatabase
  void what_is_removed_at_a_time_is_in_one_file(TestDatabase database) throws IOException {
    Api api = database.serve();
    for (String repo : List.of("r1", "r2", "r3")) {
      Leases leases = new Leases(api, repo);
      leases.release(leases.given("alice", "a")).ok();
    }

    database.serve(new Retention(null, null, null, null, Duration.ZERO, null, null, archive));

    await().until(() -> database.number("select count(*) from lease") == 0);
    assertThat(lines("leases-v1-")).extracting(line -> line.get("repo").asText()).containsExactly("r1", "r2", "r3");
    assertThat(Archive.toRead(archive).files("leases-v1-")).singleElement().asString().contains("leases-v1-20");
    assertThat(AuditRows.events(database)).last().extracting(event -> event.text(Field.DETAIL)).isEqualTo("leases=1 kept_seconds=0 repo=r3");
  }

  @EveryDatabase
  void integrations_are_removed_from_the_first_on_and_none_is_built_on_what_is_gone(TestDatabase database) throws IOException {
    Api api = database.serve();
    Leases leases = Leases.of(api);
    ObjectNode lease = leases.given("alice", "a");
    ObjectNode first = leases.integrate(lease, A, "\"validation\": {\"queue\": \"q\"}").ok();
    String validates = api.claim("w").get(0).get("job_id").asText();
    api.call("complete", validates, "w").ok();
    ObjectNode second = leases.integrate(lease, A, base(first), "\"validation\": {\"queue\": \"q\"}").ok();
    ObjectNode third = leases.integrate(lease, A, base(second)).ok();

    database.serve(new Retention(null, null, null, null, null, MOMENT, null, archive));

    String url = "/v1/integrations/" + first.get("integration_id").asText();
    await().until(() -> api.get(url).status() == 404);
    assertThat(api.get(url).json().get("reason").asText()).isEqualTo("removed");
    assertThat(leases.state(second)).isEqualTo("validating");
    assertThat(leases.state(third)).as("one behind that").isEqualTo("accepted");
    assertThat(leases.integrate(lease, A, base(first)).json().get("reason").asText()).isEqualTo("stale_base");
    assertThat(leases.integrate(lease, A, base(third)).status()).isEqualTo(201);
    assertThat(lines("integrations-v1-")).extracting(line -> line.get("integration_id")).containsExactly(first.get("integration_id"));
  }

  @EveryDatabase
  void a_change_whose_base_is_no_longer_kept_is_not_validated_again(TestDatabase database) {
    Api api = database.serve();
    Leases leases = Leases.of(api);
    ObjectNode lease = leases.given("alice", "a");
    ObjectNode base = leases.integrate(lease, A).ok();
    leases.integrate(lease, A, base(base), "\"validation\": {\"queue\": \"q\"}").ok();
    String validates = api.claim("w").get(0).get("job_id").asText();

    database.serve(new Retention(null, null, null, null, null, MOMENT, null, null));

    await().until(() -> database.number("select count(*) from integration") == 1);
    api.call("fail", validates, "w", "\"terminal\": true").ok();
    assertThat(api.retry(validates).json().get("reason").asText()).isEqualTo("stale_base");
  }

  @EveryDatabase
  void whoever_calls_for_a_job_that_was_removed_is_told_so(TestDatabase database) {
    Api api = database.serve();
    String jobId = attested(api);
    String later = api.aClaimedJob("w");

    database.serve(new Retention(MOMENT, null, null, null, null, null, null, null));

    await().until(() -> api.get("/v1/jobs/" + jobId).status() == 404);
    for (Api.Answer answer : List.of(api.get("/v1/jobs/" + jobId), api.call("complete", jobId, "w"), api.cancel(jobId), api.retry(jobId),
        api.get("/v1/jobs/" + jobId + "/attestation"))) {
      answer.refused(404, "not_found");
      assertThat(answer.json().get("reason").asText()).isEqualTo("removed");
    }
    String neverWas = later.substring(0, later.length() - 1) + (later.endsWith("0") ? "1" : "0");
    assertThat(api.get("/v1/jobs/" + neverWas).json().get("reason").asText()).isEqualTo("unknown_job");
    assertThat(api.get("/v1/jobs/0").json().get("reason").asText()).isEqualTo("unknown_job");
  }

  @EveryDatabase
  void an_integration_that_was_not_found_for_the_archive_stays_however_old_it_is(TestDatabase database) {
    Leases leases = Leases.of(database.serve());
    ObjectNode lease = leases.given("alice", "a");
    leases.integrate(lease, A).ok();

    String told = removeAfter(database, now -> new OldIntegrations("r", 0, now.plus(DAY)), () -> leases.integrate(lease, A).ok());

    assertThat(database.rows("select sequence from integration")).containsExactly("2");
    assertThat(told).isEqualTo("integrations=1 kept_seconds=0 repo=r");
  }

  @EveryDatabase
  void events_are_cut_up_to_the_first_that_is_not_old(TestDatabase database) throws IOException {
    database.serve().aQueuedJob();
    AuditRows.awaitSealed(database);
    try (Database opened = AgwpDatabase.open(database.url())) {
      CutRow none = opened.read(tx -> AuditMapper.of(tx).cut());
      Instant now = Instant.now();

      assertThat(ArchivedEvents.write(opened, none, now, now.minus(DAY), null, () -> {}).seq()).isZero();
      assertThat(ArchivedEvents.write(opened, none, now, now.plus(MOMENT), null, () -> {}).seq()).isOne();
    }
  }

  /** A turn of retention that finds one record, and is held up before it removes it. Returns what the audit log would be told. */
  private static <R> String removeAfter(TestDatabase database, Function<Instant, OldRecords.Kind<R>> kindAt, Runnable meanwhile) {
    try (Database opened = AgwpDatabase.open(database.url())) {
      OldRecords.Kind<R> kind = kindAt.apply(Instant.ofEpochMilli(opened.read(tx -> AuditMapper.of(tx).now())));
      List<R> found = kind.find(opened);
      assertThat(found).hasSize(1);
      meanwhile.run();
      return opened.inTransaction(tx -> kind.remove(tx, found));
    }
  }

  private static String base(JsonNode integration) {
    return "\"base\": \"" + integration.get("integration_id").asText() + "\"";
  }

  private static String attested(Api api) {
    String jobId = api.aClaimedJob("w");
    complete(api, jobId);
    return jobId;
  }

  private static void complete(Api api, String jobId) {
    api.call("complete", jobId, "w", "\"attestation\": {\"media_type\": \"text/plain\", \"body\": \"YQ==\"}").ok();
  }

  private List<JsonNode> lines(String prefix) throws IOException {
    return ArchiveTest.lines(archive, prefix);
  }
}
