package dev.agwp.server.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.caller.Scope;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.CiTier;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
final class IdempotentEnqueueTest {
  private static final String JOB = "{\"queue\": \"q\", \"request_id\": \"r1\", \"payload\": {\"a\": 1, \"b\": {\"c\": 2, \"d\": 3}}}";

  @EveryDatabase
  void resent_request_returns_the_finished_job_and_changes_nothing(TestDatabase database) {
    Api api = database.serve();
    Api.Answer first = api.post("/v1/jobs", JOB);
    String jobId = first.ok().get("job_id").asText();
    api.cancel(jobId).ok();
    List<String> before = database.everything();

    Api.Answer resent = api.post("/v1/jobs", """
        {"payload": {"b": {"d": 3, "c": 2}, "a": 1}, "request_id": "r1", "queue": "q", "labels": [],
         "traceparent": "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01"}""");

    assertThat(List.of(first.status(), resent.status())).containsExactly(201, 200);
    assertThat(resent.json()).isEqualTo(api.job(jobId));
    assertThat(resent.json().get("request_id").asText()).isEqualTo("r1");
    assertThat(database.everything()).isEqualTo(before);
  }

  @EveryDatabase
  void concurrent_requests_create_one_job(TestDatabase database) {
    Api api = database.serve();

    List<CompletableFuture<Api.Answer>> calls = IntStream.range(0, 8).mapToObj(i -> api.postLater("/v1/jobs", JOB)).toList();

    assertThat(calls.stream().map(call -> call.join().ok().get("job_id")).distinct()).hasSize(1);
    assertThat(database.number("select count(*) from job")).isOne();
  }

  @EveryDatabase
  void id_cannot_be_used_for_another_job_except_by_another_principal_or_after_a_day(TestDatabase database) {
    Api api = database.serve().as(database.aToken("alice", Scope.ENQUEUE));
    String other = JOB.replace("\"a\": 1", "\"a\": 2");
    api.post("/v1/jobs", JOB).ok();

    api.post("/v1/jobs", other).refused(409, "already_exists");
    assertThat(api.as(database.aToken("bob", Scope.ENQUEUE)).post("/v1/jobs", other).status()).isEqualTo(201);
    database.change("update enqueue_request set created_at = created_at - 86400001");
    assertThat(api.post("/v1/jobs", other).status()).isEqualTo(201);
  }

  @EveryDatabase
  @CiTier
  void only_expired_ids_are_deleted(TestDatabase database) {
    Api api = database.serve();
    api.aQueuedJob("\"request_id\": \"old\"");
    database.change("update enqueue_request set created_at = created_at - 86400001");
    api.aQueuedJob("\"request_id\": \"new\"");

    await().atMost(Duration.ofSeconds(30))
        .untilAsserted(() -> assertThat(database.rows("select request_id from enqueue_request")).containsExactly("new"));
  }

  @EveryDatabase
  void request_whose_job_was_deleted_creates_nothing(TestDatabase database) {
    Api api = database.serve();
    String jobId = api.post("/v1/jobs", JOB).ok().get("job_id").asText();
    api.cancel(jobId).ok();
    database.deleteJobs("true");

    Api.Answer resent = api.post("/v1/jobs", JOB);

    resent.refused(409, "already_exists");
    assertThat(resent.json().get("reason").asText()).isEqualTo("removed");
    assertThat(resent.text()).contains(jobId);
    assertThat(database.number("select count(*) from job")).isZero();
  }

  @EveryDatabase
  void request_that_matched_a_unique_key_keeps_returning_that_job(TestDatabase database) {
    Api api = database.serve();
    String existing = api.aQueuedJob("\"unique_key\": \"u\"");
    String request = "{\"queue\": \"q\", \"unique_key\": \"u\", \"request_id\": \"r1\"}";
    api.post("/v1/jobs", request).ok();
    api.cancel(existing).ok();

    assertThat(api.post("/v1/jobs", request).ok().get("job_id").asText()).isEqualTo(existing);
  }

  @EveryDatabase
  void resent_graph_keeps_its_jobs_and_a_new_job_can_depend_on_them(TestDatabase database) {
    Api api = database.serve();
    String graph = """
        {"queue": "q", "name": "child", "after": ["parent"], "request_id": "c"}, {"queue": "q", "name": "parent", "request_id": "p"}""";
    List<String> first = api.post("/v1/jobs/batch", "{\"jobs\": [" + graph + "]}").ok().findValuesAsText("job_id");

    JsonNode resent = api.post("/v1/jobs/batch", "{\"jobs\": [" + graph + ", {\"queue\": \"q\", \"after\": [\"child\"]}]}").ok();

    assertThat(resent.findValuesAsText("job_id")).hasSize(3).startsWith(first.toArray(String[]::new));
    assertThat(resent.at("/jobs/2/after/0").asText()).isEqualTo(first.get(0));
    assertThat(database.number("select count(*) from job_dependency")).isEqualTo(2);
  }

  @EveryDatabase
  void batch_with_a_duplicate_id_is_rejected(TestDatabase database) {
    Api.Answer response = database.serve().post("/v1/jobs/batch", "{\"jobs\": [" + JOB + ", " + JOB + "]}");

    response.refused(400, "invalid_argument");
    assertThat(response.json().at("/errors/0/field").asText()).isEqualTo("jobs[1].request_id");
  }

  @EveryDatabase
  void rerun_does_not_copy_the_id(TestDatabase database) {
    Api api = database.serve();
    String jobId = api.post("/v1/jobs", JOB).ok().get("job_id").asText();
    api.cancel(jobId).ok();

    assertThat(api.rerun(jobId).ok().has("request_id")).isFalse();
  }
}
