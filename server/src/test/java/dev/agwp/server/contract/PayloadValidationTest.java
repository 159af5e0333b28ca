package dev.agwp.server.contract;

import static dev.agwp.server.contract.Orders.assertViolation;
import static dev.agwp.server.contract.Orders.charge;
import static dev.agwp.server.contract.Orders.job;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
final class PayloadValidationTest {
  private static final String VALID = "{\"amount\": 1}";
  private static final String INVALID = "{\"amount\": \"secret\"}";

  @EveryDatabase
  void every_route_that_enqueues_rejects_an_invalid_payload_and_stores_nothing(TestDatabase database) {
    Api api = Orders.serving(database.serve());
    String parent = api.aClaimedJob("w", charge(VALID), "\"unique_key\": \"k\"");
    api.post("/v1/leases", "{\"repo\": \"r\", \"holder\": \"w\", \"paths\": [\"a\"]}").ok();
    List<String> before = database.everything();

    Api.Answer single = api.post("/v1/jobs", job(INVALID));
    assertViolation(single, 400, "payload/amount");
    assertThat(single.text()).doesNotContain("secret");
    assertViolation(api.post("/v1/jobs", job("{\"amount\": 1, \"amout\": 2}")), 400, "payload/amout");
    assertViolation(api.post("/v1/jobs", job(INVALID, "\"unique_key\": \"k\"")), 400, "payload/amount");
    assertViolation(api.post("/v1/jobs", "{\"queue\": \"q\", \"type\": \"chrage\"}"), 400, "type");
    assertViolation(api.post("/v1/jobs/batch", "{\"jobs\": [" + job(INVALID) + ", {\"queue\": \"other\"}, " + job("{}") + "]}"), 400,
        "jobs[0].payload/amount", "jobs[2].payload/amount");
    assertViolation(api.call("steps", parent, "w", "\"fencing_token\": 1", "\"name\": \"s\"", "\"jobs\": [" + job(INVALID) + "]"), 400,
        "jobs[0].payload/amount");
    assertViolation(api.patch("/v1/schedules/s", "{\"cron\": \"@daily\", \"job\": " + job(INVALID) + "}"), 400, "job.payload/amount");
    assertViolation(api.post("/v1/integrations", "{\"repo\": \"r\", \"holder\": \"w\", \"paths\": [\"a\"], \"fencing_tokens\": [1], "
        + "\"change_digest\": \"sha256:" + "0".repeat(64) + "\", \"validation\": {\"queue\": \"q\"}}"), 400, "validation.type");

    assertThat(database.everything()).isEqualTo(before);
  }

  @EveryDatabase
  void invalid_job_does_not_affect_concurrent_jobs(TestDatabase database) {
    Api api = Orders.serving(database.serve());

    List<CompletableFuture<Api.Answer>> responses =
        IntStream.range(0, 30).mapToObj(i -> api.postLater("/v1/jobs", job(i % 3 == 0 ? INVALID : VALID))).toList();

    for (int i = 0; i < responses.size(); i++) {
      assertThat(responses.get(i).join().status()).isEqualTo(i % 3 == 0 ? 400 : 201);
    }
    assertThat(database.number("select count(*) from job")).isEqualTo(20);
  }

  @Test
  void replica_applies_a_new_or_removed_contract_to_its_next_job() {
    try (TestDatabase database = TestDatabase.postgresql()) {
      Api first = database.serve();
      Api second = database.serve();
      second.cancel(second.aQueuedJob()).ok();

      Orders.serving(first);
      assertViolation(second.post("/v1/jobs", job("{\"cents\": 1}")), 400, "payload/amount", "payload/cents");
      Orders.set(first, "cents", "paid", false).ok();
      second.post("/v1/jobs", job("{\"cents\": 1}")).ok();
      Orders.set(first, "amount", "paid", true).ok();
      assertViolation(second.post("/v1/jobs", job("{\"cents\": 1}")), 400, "payload/amount", "payload/cents");
      Orders.post(first, Orders.PATH + "/remove").ok();
      second.post("/v1/jobs", job(INVALID)).ok();
    }
  }

  @EveryDatabase
  void resent_request_returns_its_job_after_the_contract_has_changed(TestDatabase database) {
    Api api = Orders.serving(database.serve());
    String request = job(VALID, "\"request_id\": \"r1\"");
    String jobId = api.post("/v1/jobs", request).ok().get("job_id").asText();

    Orders.set(api, "cents", "paid", true).ok();

    assertThat(api.post("/v1/jobs", request).ok().get("job_id").asText()).isEqualTo(jobId);
  }

  @EveryDatabase
  void finished_job_is_retried_or_rerun_only_if_it_fits(TestDatabase database) {
    Api api = database.serve();
    String invalid = api.aQueuedJob(charge(INVALID));
    String valid = api.aQueuedJob(charge(VALID));
    List.of(invalid, valid).forEach(jobId -> api.cancel(jobId).ok());
    Orders.serving(api);

    assertViolation(api.retry(invalid), 409, "payload/amount");
    assertViolation(api.rerun(invalid), 409, "payload/amount");
    api.rerun(valid).ok();
    String change = api.post("/v1/job-changes", "{\"change\": \"retry\", \"queue\": \"q\", \"request_id\": \"1\"}").ok()
        .get("job_change_id").asText();

    await().until(() -> api.get("/v1/job-changes/" + change).ok().get("state").asText().equals("done"));
    assertThat(api.job(valid).get("state").asText()).isEqualTo("queued");
    assertThat(api.job(invalid).get("state").asText()).isEqualTo("cancelled");
  }

  @EveryDatabase
  void dead_letters_are_exempt(TestDatabase database) {
    Api api = Orders.serving(database.serve());
    api.patch("/v1/queues/source", "{\"dead_letter_queue\": \"q\"}").ok();
    String dead = api.post("/v1/jobs", "{\"queue\": \"source\", " + charge(INVALID) + "}").ok().get("job_id").asText();
    api.post("/v1/jobs/claim", "{\"queues\": [\"source\"], \"worker\": \"w\"}").ok();

    api.call("fail", dead, "w", "\"terminal\": true").ok();

    Orders.set(api, "cents", "paid", false).ok();
    String letter = api.claim("w").get(0).get("job_id").asText();
    api.call("complete", letter, "w").ok();
    api.rerun(letter).ok();
  }

  @EveryDatabase
  void schedule_that_no_longer_fits_waits_until_it_is_corrected(TestDatabase database) {
    Api api = Orders.serving(database.serve());
    api.patch("/v1/schedules/old", "{\"cron\": \"@yearly\", \"job\": " + job(VALID) + "}").ok();
    api.patch("/v1/schedules/other", "{\"cron\": \"@yearly\", \"job\": {\"queue\": \"other\"}}").ok();
    Orders.set(api, "cents", "paid", true).ok();

    assertViolation(Orders.post(api, "/v1/schedules/old/run"), 409, "job.payload/amount", "job.payload/cents");
    database.change("update schedule set next_at = " + (System.currentTimeMillis() - 1_000));
    await().until(() -> !database.rows("select queue from job").isEmpty());
    assertThat(database.rows("select queue from job")).containsExactly("other");

    api.patch("/v1/schedules/old", "{\"job\": " + job("{\"cents\": 1}") + "}").ok();
    await().until(() -> database.rows("select queue from job").contains("q"));
  }
}
