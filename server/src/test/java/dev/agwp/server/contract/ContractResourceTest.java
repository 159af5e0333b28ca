package dev.agwp.server.contract;

import static dev.agwp.server.contract.Orders.PATH;
import static dev.agwp.server.contract.Orders.charge;
import static dev.agwp.server.contract.Orders.document;
import static dev.agwp.server.contract.Orders.job;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.AgwpDatabase;
import dev.agwp.server.caller.NamePatterns;
import dev.agwp.server.caller.Scope;
import dev.agwp.server.contract.schema.JobContract;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.storage.Database;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
final class ContractResourceTest {
  @EveryDatabase
  void revisions_are_never_reused(TestDatabase database) {
    Api api = database.serve();
    api.get(PATH).refused(404, "not_found");

    assertThat(Orders.set(api, "amount", "paid", false).ok().get("revision").asInt()).isEqualTo(1);
    assertThat(api.post(PATH, request("amount")).ok().get("revision").asInt()).as("resent").isEqualTo(1);
    assertThat(Orders.set(api, "cents", "paid", false).ok().get("revision").asInt()).isEqualTo(2);
    assertThat(api.get(PATH).ok().get("document").toString()).isEqualTo(document("cents", "paid").replaceAll("\\s", ""));
    assertThat(api.get("/v1/queues/q").ok().get("contract_revision").asInt()).isEqualTo(2);

    assertThat(Orders.post(api, PATH + "/remove").ok().get("revision").asInt()).isEqualTo(2);
    Orders.post(api, PATH + "/remove").refused(404, "not_found");
    assertThat(api.get("/v1/queues/q").ok().has("contract_revision")).isFalse();
    assertThat(api.post(PATH, request("amount")).ok().get("revision").asInt()).isEqualTo(3);
  }

  @EveryDatabase
  void one_of_several_concurrent_changes_wins(TestDatabase database) {
    Api api = database.serve();

    List<CompletableFuture<Api.Answer>> responses = IntStream.range(0, 6).mapToObj(i -> api.postLater(PATH, request("field" + i))).toList();

    assertThat(responses).extracting(response -> response.join().json().path("reason").asText("stored"))
        .containsOnly("stored", "stale_revision").containsOnlyOnce("stored");
    assertThat(database.number("select count(*) from queue_contract")).isEqualTo(1);
  }

  @EveryDatabase
  void unfinished_jobs_and_schedules_that_do_not_fit_block_a_change(TestDatabase database) {
    Api api = Orders.serving(database.serve());
    String old = charge("{\"amount\": 1}");
    String claimed = api.aClaimedJob("w", old);
    api.cancel(api.aQueuedJob(old)).ok();
    api.post("/v1/jobs/batch", "{\"jobs\": [" + String.join(",", Collections.nCopies(300, job("{\"amount\": 2}"))) + "]}").ok();
    api.post("/v1/jobs", "{\"queue\": \"other\"}").ok();
    api.patch("/v1/schedules/nightly", "{\"cron\": \"@yearly\", \"job\": " + job("{\"amount\": 3}") + "}").ok();
    List<String> before = database.everything();

    JsonNode check = api.post(PATH + "/check", request("cents")).ok();
    Api.Answer refusal = Orders.set(api, "cents", "paid", false);

    assertThat(check.get("complete").asBoolean()).isTrue();
    assertThat(List.of("checked_jobs", "invalid_jobs", "checked_schedules", "invalid_schedules"))
        .extracting(name -> check.get(name).asInt()).containsExactly(301, 301, 1, 1);
    assertThat(check.get("violations")).hasSize(11);
    assertThat(check.at("/violations/0/schedule").asText()).isEqualTo("nightly");
    assertThat(check.at("/violations/1/job_id").asText()).isEqualTo(claimed);
    assertThat(Orders.fields(check.at("/violations/1"))).containsExactlyInAnyOrder("payload/amount", "payload/cents");
    Orders.assertViolation(refusal, 409);
    assertThat(refusal.json().get("detail").asText()).contains("301 of 301", "job " + claimed, "schedule nightly");
    assertThat(database.everything()).isEqualTo(before);

    assertThat(api.post(PATH + "/check", request("amount")).ok().has("violations")).isFalse();
    Orders.set(api, "cents", "paid", true).ok();
  }

  @EveryDatabase
  void check_that_runs_out_of_time_does_not_pass_and_can_continue(TestDatabase database) {
    database.serve().aQueuedJob(charge("{\"amount\": 1}"));
    BacklogCheck check = new BacklogCheck("q", JobContract.compile(document("amount", "paid")));

    try (Database opened = AgwpDatabase.open(database.url())) {
      opened.read(tx -> check.run(query -> query.accept(tx), -1));
      assertThat(check.toMessage().getComplete()).isFalse();
      assertThatThrownBy(check::requirePassed).isInstanceOf(ApiException.class).hasMessageContaining("timed out after the oldest 0");

      opened.read(tx -> check.run(query -> query.accept(tx), 60_000)).requirePassed();
      assertThat(check.toMessage().getCheckedJobs()).isEqualTo(1);
    }
  }

  @EveryDatabase
  void invalid_document_stores_nothing(TestDatabase database) {
    Api api = database.serve();
    String outside = request("amount").replace("{\"type\": \"integer\"}", "{\"$ref\": \"other.yaml#/Amount\"}");

    api.post(PATH, outside).refused(400, "invalid_argument");
    api.post(PATH + "/check", outside).refused(400, "invalid_argument");

    api.get("/v1/queues/q").refused(404, "not_found");
  }

  @EveryDatabase
  void credential_needs_access_to_the_queue(TestDatabase database) {
    Api api = Orders.serving(database.serve()).as(database.aToken("team", new NamePatterns(List.of("team.*")), Scope.values()));

    List.of(api.get(PATH), api.post(PATH, request("cents")), api.post(PATH + "/check", request("cents")), Orders.post(api, PATH + "/remove"))
        .forEach(response -> response.refused(403, "permission_denied"));
  }

  private static String request(String payloadField) {
    return "{\"document\": " + document(payloadField, "paid") + "}";
  }
}
