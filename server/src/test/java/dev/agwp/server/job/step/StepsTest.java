package dev.agwp.server.job.step;

import static dev.agwp.server.job.step.StepCalls.childIds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.attestation.Sha256;
import dev.agwp.server.caller.NamePatterns;
import dev.agwp.server.caller.Scope;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.Api.Answer;
import dev.agwp.server.testing.AuditRows;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.spec.audit.Event.Field;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
final class StepsTest {
  private static final String CHILD = "\"jobs\": [{\"queue\": \"parts\"}]";

  @EveryDatabase
  void the_first_value_outlasts_its_attempt_and_is_audited_once(TestDatabase database) {
    StepCalls first = StepCalls.ofClaimedJob(database.serve());
    assertThat(first.find("export").ok().has("step")).isFalse();
    first.save("export", "\"value\": {\"price\": 1.20}").ok();
    database.expireLease(first.jobId());
    StepCalls second = first.resume();

    for (Answer response : List.of(second.save("export", "\"value\": {\"price\": 2}"), second.find("export"))) {
      assertThat(response.text()).contains("\"value\":{\"price\":1.20}");
      assertThat(response.ok().at("/step/attempts").asInt()).isEqualTo(1);
      assertThat(response.ok().at("/step/holder").asText()).isEqualTo("local|w");
    }
    AuditRows.awaitSealed(database);
    assertThat(AuditRows.events(database)).filteredOn(event -> "job_step_saved".equals(event.text(Field.KIND)))
        .extracting(event -> event.text(Field.DETAIL) + " " + event.text(Field.RESULT_DIGEST))
        .containsExactly("step=export revision=0 children=0 " + Sha256.of("{\"price\":1.20}".getBytes(StandardCharsets.UTF_8)));
  }

  @EveryDatabase
  void only_a_higher_revision_replaces_the_value_and_it_enqueues_nothing(TestDatabase database) {
    StepCalls job = StepCalls.ofClaimedJob(database.serve());

    assertThat(List.of(1, 3, 2, 3)).extracting(
        revision -> job.save("cursor", "\"revision\": " + revision, "\"value\": {\"at\": " + revision + "}", CHILD).ok().at("/step/value/at").asInt())
        .containsExactly(1, 3, 3, 3);
    assertThat(job.claimChildren(9)).hasSize(1);
  }

  @EveryDatabase
  void a_stale_worker_can_neither_save_nor_read(TestDatabase database) {
    StepCalls stale = StepCalls.ofClaimedJob(database.serve());
    stale.save("cursor").ok();
    database.expireLease(stale.jobId());
    stale.resume();

    assertRejected(database, () -> stale.save("new", CHILD, "\"wait\": true"), 404, "stale_fencing_token");
    assertRejected(database, () -> stale.save("cursor", "\"revision\": 9"), 404, "stale_fencing_token");
    assertRejected(database, () -> stale.find("cursor"), 404, "stale_fencing_token");
  }

  @EveryDatabase
  void concurrent_resends_create_each_child_once(TestDatabase database) {
    StepCalls job = StepCalls.ofClaimedJob(database.serve());

    List<JsonNode> responses = IntStream.range(0, 6).mapToObj(i -> CompletableFuture.supplyAsync(() -> job.fanOut("split", 3))).toList().stream()
        .map(CompletableFuture::join).toList();

    assertThat(responses).containsOnly(responses.get(0));
    assertThat(responses.get(0).get("waiting").asBoolean()).isTrue();
    assertThat(job.claimChildren(99)).hasSize(3).isEqualTo(childIds(responses.get(0)));
  }

  @EveryDatabase
  void a_child_that_comes_after_its_parent_runs_once_the_parent_passes(TestDatabase database) {
    StepCalls job = StepCalls.ofClaimedJob(database.serve());
    String child = childIds(job.save("notify", "\"jobs\": [{\"queue\": \"q\", \"after\": [\"" + job.jobId() + "\"]}]").ok()).get(0);
    assertThat(job.api().claim("w")).isEmpty();

    job.api().call("complete", job.jobId(), "w").ok();

    JsonNode claimed = job.api().claim("w", Api.SOON).get(0);
    assertThat(List.of(claimed.get("job_id").asText(), claimed.get("parent_id").asText())).containsExactly(child, job.jobId());
  }

  @EveryDatabase
  void a_retry_of_the_parent_restores_the_children_that_come_after_it_and_a_rerun_does_not(TestDatabase database) {
    Api api = database.serve();
    StepCalls job = StepCalls.ofClaimedJob(api);
    List<String> children = childIds(job.save("notify",
        "\"jobs\": [{\"queue\": \"parts\", \"name\": \"a\", \"after\": [\"" + job.jobId() + "\"]}, {\"queue\": \"parts\", \"after\": [\"a\"]}]")
        .ok());
    Supplier<List<String>> states = () -> children.stream().map(id -> api.job(id).get("state").asText()).toList();
    Runnable cancelParent = () -> {
      api.cancel(job.jobId()).ok();
      await().until(states::get, List.of("cancelled", "cancelled")::equals);
    };

    cancelParent.run();
    api.retry(job.jobId()).ok();
    assertThat(states.get()).containsOnly("queued");
    cancelParent.run();
    api.cancel(api.rerun(job.jobId()).ok().get("job_id").asText()).ok();
    assertThat(api.job(children.get(0)).at("/after/0").asText()).isEqualTo(job.jobId());
    assertThat(states.get()).containsOnly("cancelled");
    api.post("/v1/job-changes", "{\"change\": \"retry\", \"queue\": \"q\"}").ok();
    await().until(states::get, List.of("queued", "queued")::equals);

    api.claim("w", "\"max_jobs\": 2");
    api.call("complete", job.jobId(), "w").ok();
    await().until(() -> job.claimChildren(9), children.subList(0, 1)::equals);
  }

  @EveryDatabase
  void an_invalid_step_stores_nothing(TestDatabase database) {
    StepCalls job = StepCalls.ofClaimedJob(database.serve());
    job.save("plain").ok();
    job.api().aQueuedJob("\"sequence_key\": \"k\"", "\"sequence_version\": 2");

    for (String field : List.of("\"unique_key\": \"u\"", "\"sequence_key\": \"k\"", "\"after\": [\"" + job.jobId() + "\"]",
        "\"request_id\": \"r\"")) {
      assertRejected(database, () -> job.save("split", "\"wait\": true", "\"jobs\": [{\"queue\": \"q\"}, {\"queue\": \"q\", " + field + "}]"), 400,
          "jobs[1]." + field.split("\"", -1)[1]);
    }
    assertRejected(database, () -> job.save("late", "\"jobs\": [{\"queue\": \"q\", \"sequence_key\": \"k\", \"sequence_version\": 1}]"), 400,
        "superseded");
    assertRejected(database, () -> job.save("plain", "\"wait\": true"), 400, "use another name");
    assertRejected(database, () -> job.save("large", valueOf(65_537)), 413, "at most 65536 bytes");
  }

  @EveryDatabase
  void the_limits_of_a_job_count_only_current_revisions(TestDatabase database) {
    StepCalls job = StepCalls.ofClaimedJob(database.serve());
    IntStream.range(0, 16).forEach(i -> job.save("s" + i, valueOf(65_536)).ok());

    assertRejected(database, () -> job.save("more", valueOf(9)), 413, "1048576 bytes of step values");
    job.save("s0", "\"revision\": 1", valueOf(65_536)).ok();
    database.change("update job_step set children = 25000 where name = 's0'");
    assertRejected(database, () -> job.save("more", CHILD), 413, "25000 children");
    database.change("with recursive numbers (n) as (select 17 union all select n + 1 from numbers where n < 1000) "
        + "insert into job_step (seq, name, number, revision, children, waits, attempts, holder, saved_at) "
        + "select 1, 'n' || n, n, 0, 0, false, 1, 'local|w', 1 from numbers");
    assertRejected(database, () -> job.save("more"), 413, "1000 steps");
  }

  @EveryDatabase
  void steps_are_listed_in_the_order_of_their_first_save(TestDatabase database) {
    StepCalls job = StepCalls.ofClaimedJob(database.serve());
    List.of("c", "a", "b").forEach(name -> job.save(name).ok());
    job.save("c", "\"revision\": 1").ok();
    String path = "/v1/jobs/" + job.jobId() + "/steps?page_size=2";

    JsonNode first = job.api().get(path).ok();
    JsonNode second = job.api().get(path + "&page_token=" + first.get("next_page_token").asText()).ok();

    assertThat(first.findValuesAsText("name")).containsExactly("c", "a");
    assertThat(second.findValuesAsText("name")).containsExactly("b");
    assertThat(second.has("next_page_token")).isFalse();
  }

  @EveryDatabase
  void children_need_the_enqueue_scope_and_no_scope_to_be_read(TestDatabase database) {
    Api api = database.serve();
    String foreign = api.post("/v1/jobs", "{\"queue\": \"parts\", \"unique_key\": \"u\"}").ok().get("job_id").asText();
    String jobId = api.aQueuedJob();
    Api worker = api.as(database.aToken("ci", Scope.WORK));
    worker.claim("w");
    StepCalls workOnly = new StepCalls(worker, jobId, 1);
    StepCalls oneQueue = new StepCalls(api.as(database.aToken("ci", new NamePatterns(List.of("q")), Scope.WORK, Scope.ENQUEUE)), jobId, 1);

    assertRejected(database, () -> workOnly.save("split", CHILD), 403, "enqueue");
    assertRejected(database, () -> oneQueue.save("split", CHILD), 403, "parts");
    List<String> children = childIds(new StepCalls(api.as(database.aToken("ci", Scope.WORK, Scope.ENQUEUE)), jobId, 1)
        .save("split", "\"jobs\": [{\"queue\": \"parts\", \"unique_key\": \"u\"}, {\"queue\": \"parts\"}]").ok());

    assertThat(children).hasSize(2).startsWith(foreign);
    assertThat(workOnly.find("split").ok().get("children").findValuesAsText("job_id")).containsExactly(children.get(1));
  }

  private static String valueOf(int bytes) {
    return "\"value\": {\"v\":\"" + "x".repeat(bytes - "{\"v\":\"\"}".length()) + "\"}";
  }

  private static void assertRejected(TestDatabase database, Supplier<Answer> call, int status, String text) {
    List<String> before = database.everything();
    Answer response = call.get();
    assertThat(response.status()).as(response.text()).isEqualTo(status);
    assertThat(response.text()).contains(text);
    assertThat(database.everything()).isEqualTo(before);
  }
}
