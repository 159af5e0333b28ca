package dev.agwp.compat.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.agwp.compat.Driver;
import dev.agwp.sdk.Queries.ListJobsQuery;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.testing.FaultProxy.Fault;
import dev.agwp.testing.CiTier;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Request IDs, outbox rows and sequences in every language. */
@ParameterizedClass
@MethodSource("languages")
@Execution(ExecutionMode.CONCURRENT)
@CiTier
public final class EnqueueConformanceTest extends DrivenWorker {
  EnqueueConformanceTest(String language) {
    super(language);
  }

  @Test
  void a_client_retries_lost_responses_and_creates_each_job_once() {
    faults("POST /v1/jobs", Fault.DROP_ANSWER, Fault.PASS, Fault.ANSWER_503);

    JsonNode response = enqueueSum(proxy.uri(), "idempotent");

    assertThat(response.get("event").asText()).as("%s", response).isEqualTo("answer");
    assertThat(proxy.count("POST /v1/jobs")).isEqualTo(4);
    assertThat(jobs()).hasSize(3).extracting(Job::getRequestId).doesNotContainNull().doesNotHaveDuplicates();
  }

  @Test
  @DisplayName("With `idempotent_enqueue` off, an enqueue has no request ID and is not retried")
  void with_the_option_off_an_enqueue_has_no_request_id_and_is_not_retried() {
    faults("POST /v1/jobs", Fault.DROP_ANSWER);

    assertThat(enqueueSum(proxy.uri(), "unidentified").get("event").asText()).isEqualTo("invalid");
    assertThat(jobs()).singleElement().extracting(Job::getRequestId).isNull();
  }

  @Test
  @DisplayName("A lost response creates no second job, even if the job with that `unique_key` has finished")
  void a_lost_response_creates_no_second_job_after_the_unique_key_is_free() {
    faults("POST /v1/jobs", Fault.DROP_ANSWER);
    proxy.beforeAnswers(request -> jobs().stream().filter(job -> job.getFinishedAt() == null).forEach(job -> client.cancelJob(job.getJobId())));

    JsonNode response = callAt(proxy.uri(), "enqueueJob", "queue: QUEUE, unique_key: order-7");

    assertThat(proxy.count("POST /v1/jobs")).isEqualTo(2);
    assertThat(jobs()).extracting(Job::getJobId).containsExactly(response.at("/body/job_id").asText());
  }

  @Test
  void a_job_type_supplies_an_outbox_row() throws IOException {
    String row = enqueueSum(proxy.uri(), "outbox").at("/body/row").asText();

    assertThat(new ObjectMapper().readTree(row))
        .isEqualTo(message("queue: QUEUE, payload: {a: 1, b: 2}, priority: 7, max_attempts: 3, sequence_key: sums"));
  }

  @Test
  void a_later_job_of_a_sequence_supersedes_an_earlier_one() {
    String first = call("enqueueJob", "queue: QUEUE, sequence_key: 'a/b ü', start_by: '2099-01-01T00:00:00Z'").get("job_id").asText();
    String second = call("enqueueJob", "queue: QUEUE, sequence_key: 'a/b ü', sequence_mode: replace, sequence_version: 9007199254740991, "
        + "delay_seconds: 60, max_delay_seconds: 600").get("job_id").asText();

    assertThat(call("getJob", "job_id: " + first).get("superseded_by").asText()).isEqualTo(second);
    assertThat(call("listJobs", "queue: QUEUE, sequence_key: 'a/b ü', id_suffix: '" + second.substring(24) + "'").get("jobs")).singleElement()
        .satisfies(job -> assertThat(job.get("sequence_version").asLong()).isEqualTo(9_007_199_254_740_991L));
  }

  @Test
  @DisplayName("A failed job halts its sequence until it is skipped, unless `halt_on_failure` is false")
  void a_failed_job_halts_its_sequence_until_it_is_skipped() {
    call("enqueueJob", "queue: QUEUE, sequence_key: k, halt_on_failure: false");
    JsonNode halting = call("enqueueJob", "queue: QUEUE, sequence_key: k");
    String haltingId = halting.get("job_id").asText();
    String last = call("enqueueJob", "queue: QUEUE, sequence_key: k").get("job_id").asText();
    for (int i = 0; i < 2; i++) {
      call("completeJob", "worker: w, fencing_token: 1, outcome: failed, job_id: " + claimNext());
    }

    assertThat(halting.get("max_attempts").asInt()).isEqualTo(14);
    assertThat(call("getJob", "job_id: " + last).path("waiting_for").asText()).isEqualTo("halted");
    assertThat(call("listJobs", "queue: QUEUE, halts_sequence: true").findValuesAsText("job_id")).containsExactly(haltingId);
    call("skipJob", "job_id: " + haltingId);
    assertThat(claimNext()).isEqualTo(last);
  }

  private String claimNext() {
    return call("claimJob", "queues: [QUEUE], worker: w, wait_seconds: 10").findValue("job_id").asText();
  }

  private JsonNode enqueueSum(URI server, String via) {
    var order = Driver.order("enqueue_sum").put("server", server.toString()).put("queue", queue).put("a", 1).put("b", 2);
    return driver.ask(via == null ? order : order.put("via", via));
  }

  private List<Job> jobs() {
    return client.listJobs(new ListJobsQuery().queue(queue)).getJobs();
  }
}
