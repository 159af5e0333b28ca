package dev.agwp.server.contract;

import static dev.agwp.server.contract.Orders.assertViolation;
import static dev.agwp.server.contract.Orders.charge;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import java.util.List;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
final class ResultValidationTest {
  private static final String JOB = charge("{\"amount\": 1}");

  @EveryDatabase
  void invalid_result_leaves_the_job_claimed(TestDatabase database) {
    Api api = Orders.serving(database.serve());
    String jobId = api.aClaimedJob("w", JOB);

    assertViolation(api.call("complete", jobId, "w", "\"result\": {\"paid\": true}"), 400, "result/paid");
    assertViolation(api.call("complete", jobId, "w"), 400, "result");
    assertThat(api.job(jobId).get("state").asText()).isEqualTo("claimed");

    api.call("complete", jobId, "w", "\"result\": {\"paid\": 1, \"added\": true}").ok();
    assertThat(api.job(jobId).at("/result/paid").asInt()).isEqualTo(1);
  }

  @EveryDatabase
  void stale_worker_is_fenced_whatever_its_result(TestDatabase database) {
    Api api = Orders.serving(database.serve());
    String jobId = api.aClaimedJob("w", JOB);
    api.call("release", jobId, "w").ok();
    assertThat(api.claim("w")).hasSize(1);

    for (String result : List.of("{\"paid\": 1}", "{}")) {
      Api.Answer response = api.call("complete", jobId, "w", "\"fencing_token\": 1", "\"result\": " + result);
      assertThat(response.json().path("reason").asText()).isEqualTo("stale_fencing_token");
    }
    assertThat(api.job(jobId).get("state").asText()).isEqualTo("claimed");
  }

  @EveryDatabase
  void batch_rejects_only_the_invalid_passed_results(TestDatabase database) {
    Api api = Orders.serving(database.serve());
    List<String> ids = List.of(api.aClaimedJob("w", JOB), api.aClaimedJob("w", JOB), api.aClaimedJob("w", JOB));
    String entry = "{\"job_id\": \"%s\", \"completion\": {\"worker\": \"w\", \"fencing_token\": 1, \"outcome\": \"%s\", \"result\": %s}}";

    JsonNode results = api.post("/v1/jobs/complete", "{\"omit_jobs\": true, \"completions\": [" + String.join(",",
        entry.formatted(ids.get(0), "passed", "{\"paid\": 1}"), entry.formatted(ids.get(1), "passed", "{}"),
        entry.formatted(ids.get(2), "failed", "{}")) + "]}").ok().get("results");

    assertThat(results).extracting(result -> result.at("/error/reason").asText()).containsExactly("", "contract_violation", "");
    assertThat(ids).extracting(id -> api.job(id).get("state").asText()).containsExactly("succeeded", "claimed", "succeeded");
  }

  @EveryDatabase
  void result_fits_the_current_revision_or_that_of_its_job(TestDatabase database) {
    Api api = database.serve();
    String beforeContract = api.aClaimedJob("w", JOB);
    Orders.serving(api);
    List<String> old = List.of(api.aClaimedJob("w", JOB), api.aClaimedJob("w", JOB));
    Orders.set(api, "amount", "charged", false).ok();
    String current = api.aClaimedJob("w", JOB);

    api.call("complete", old.get(0), "w", "\"result\": {\"paid\": 1}").ok();
    assertViolation(api.call("complete", old.get(1), "w", "\"result\": {}"), 400, "result/charged");
    api.call("complete", old.get(1), "w", "\"result\": {\"charged\": 1}").ok();
    assertViolation(api.call("complete", current, "w", "\"result\": {\"paid\": 1}"), 400, "result/charged");
    assertViolation(api.call("complete", beforeContract, "w", "\"result\": {\"paid\": 1}"), 400, "result/charged");

    Orders.post(api, Orders.PATH + "/remove").ok();
    api.call("complete", current, "w").ok();
  }
}
