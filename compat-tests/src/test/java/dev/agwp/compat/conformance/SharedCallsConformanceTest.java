package dev.agwp.compat.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.compat.Between;
import dev.agwp.compat.Driver;
import dev.agwp.sdk.JobState;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.model.SetQueueContractRequest;
import dev.agwp.sdk.testing.FaultProxy;
import dev.agwp.sdk.testing.FaultProxy.Fault;
import dev.agwp.sdk.testing.SharedServer;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** What every worker runtime sends in one call, and that no job suffers from it (ADR-0030). */
@Order(3)
@ParameterizedClass
@MethodSource("languages")
@Execution(ExecutionMode.CONCURRENT)
@CiTier
public final class SharedCallsConformanceTest extends DrivenWorker {
  private static final int AT_ONCE = 20;
  private static final String FAIL_MANY = "/v1/jobs/fail ";
  private static final TypeReference<Map<String, Object>> OBJECT = new TypeReference<>() {};
  /** The drivers complete jobs without a result, which only the type {@code count} requires. */
  private static final String CONTRACT = """
      openapi: 3.1.0, info: {title: Counts, version: '1'}, paths: {
        /: {post: {requestBody: {content: {application/json: {schema: {type: object}}}}, responses: {'200': {description: Done}}}},
        /count: {post: {requestBody: {content: {application/json: {schema: {type: object}}}}, responses: {'200': {description: The total,
          content: {application/json: {schema: {type: object, required: [total], properties: {total: {type: integer}}}}}}}}}}""";

  SharedCallsConformanceTest(String language) {
    super(language);
  }

  @Test
  @DisplayName("Concurrent reports of slow handlers are batched, and the same requests claim the next jobs")
  void reports_of_one_moment_go_in_few_calls_and_bring_the_next_jobs() {
    List<String> first = enqueue(AT_ONCE);
    start(60, AT_ONCE);
    runSlowly(first);
    List<String> next = enqueue(AT_ONCE);

    first.forEach(jobId -> finish(jobId, "passed"));
    next.forEach(jobId -> claimed(jobId, 1));
    assertThat(proxy.count("/claim ")).isEqualTo(1);
    next.forEach(jobId -> finish(jobId, "retry"));
    next.forEach(this::reported);

    assertThat(proxy.count("/complete ")).isLessThanOrEqualTo(AT_ONCE / 2);
    assertThat(proxy.count("/fail ")).isLessThanOrEqualTo(AT_ONCE / 2);
    first.forEach(jobId -> assertThat(client.getJob(jobId).getOutcome()).isEqualTo("passed"));
    next.forEach(jobId -> assertThat(client.getJob(jobId).getLastError()).isNotNull());
  }

  @Test
  @DisplayName("A stalled report does not block other reports")
  void no_report_waits_for_the_answer_to_another() {
    CountDownLatch others = new CountDownLatch(1);
    List<String> jobs = enqueue(3);
    proxy.faults(request -> {
      if (request.line().contains(jobs.get(0) + "/complete ")) {
        awaitLatch(others);
      }
      return Fault.PASS;
    });
    start(60, 3);
    jobs.forEach(jobId -> claimed(jobId, 1));
    finish(jobs.get(0), "passed");
    await().until(() -> proxy.count("/complete ") == 1);

    finish(jobs.get(1), "passed");
    reported(jobs.get(1));
    finish(jobs.get(2), "passed");
    reported(jobs.get(2));

    assertThat(isReported(jobs.get(0))).isFalse();
    others.countDown();
    reported(jobs.get(0));
  }

  @Test
  @DisplayName("A lease is renewed until the server acknowledges the report")
  void a_claim_is_kept_until_its_report_is_answered() {
    CountDownLatch kept = new CountDownLatch(1);
    proxy.faults(request -> {
      if (request.line().contains("/complete ")) {
        awaitLatch(kept);
      }
      return Fault.PASS;
    });
    String jobId = enqueue();
    start(4);
    claimed(jobId, 1);
    finish(jobId, "passed");
    await().until(() -> proxy.count("/complete ") == 1);
    long before = proxy.count("/heartbeat ");

    // More than one lease has.
    await().atMost(Duration.ofSeconds(40)).until(() -> proxy.count("/heartbeat ") >= before + 4);
    kept.countDown();

    reported(jobId);
    assertThat(client.getJob(jobId).getAttempts()).isEqualTo(1);
    assertThat(driver.told("lost")).isFalse();
  }

  @Test
  @DisplayName("A rejected report does not affect the other reports in its batch")
  void a_report_that_is_refused_among_others_harms_none_of_them() {
    List<String> jobs = enqueue(AT_ONCE);
    String cancelled = jobs.get(3);
    String refused = jobs.get(7);
    start(60, AT_ONCE);
    jobs.forEach(jobId -> claimed(jobId, 1));
    client.cancelJob(cancelled);

    // No text of the contract holds U+0000: the server refuses the whole request.
    jobs.forEach(jobId -> driver.send(Driver.order("finish").put("job_id", jobId).put("outcome", "passed")
        .put("summary", jobId.equals(refused) ? "\0" : "fine")));

    driver.await("lost", event -> event.get("job_id").asText().equals(cancelled));
    jobs.stream().filter(jobId -> !jobId.equals(cancelled)).forEach(this::reported);
    assertThat(client.getJob(refused).getLastError().getReason()).isEqualTo("outcome_refused");
    assertThat(jobs).filteredOn(jobId -> !jobId.equals(cancelled) && !jobId.equals(refused)).allSatisfy(jobId -> {
      assertThat(client.getJob(jobId).getSummary()).isEqualTo("fine");
      assertThat(client.getJob(jobId).getAttempts()).isEqualTo(1);
    });
  }

  @Test
  @DisplayName("A result that the queue's contract rejects makes its job dead immediately, alone or in a batch")
  void a_result_that_the_contract_rejects_is_final() {
    client.setQueueContract(queue, new SetQueueContractRequest().document(new ObjectMapper().convertValue(message(CONTRACT), OBJECT)));
    start(600, AT_ONCE);
    String alone = enqueueWithRequiredResult();
    finishAndAwait(List.of(alone));
    assertThat(proxy.count(alone + "/complete ")).isEqualTo(1);
    assertRejectedByContract(alone);

    await().atMost(WITHIN).pollInSameThread().until(() -> {
      List<String> rejected = Stream.generate(this::enqueueWithRequiredResult).limit(AT_ONCE / 2).toList();
      List<String> accepted = enqueue(AT_ONCE / 2);
      finishAndAwait(IntStream.range(0, AT_ONCE).mapToObj(i -> (i % 2 == 0 ? rejected : accepted).get(i / 2)).toList());

      rejected.forEach(this::assertRejectedByContract);
      assertThat(accepted).extracting(jobId -> client.getJob(jobId).getOutcome()).containsOnly("passed");
      return bodies(COMPLETE_MANY).stream()
          .anyMatch(body -> rejected.stream().anyMatch(body::contains) && accepted.stream().anyMatch(body::contains));
    });
  }

  private String enqueueWithRequiredResult() {
    return client.enqueueJob(new EnqueueJobRequest().queue(queue).type("count").maxAttempts(3L)).getJobId();
  }

  private void assertRejectedByContract(String jobId) {
    Job job = client.getJob(jobId);
    assertThat(job.getState()).isEqualTo(JobState.DEAD);
    assertThat(job.getLastError().getReason()).isEqualTo("invalid_result");
    assertThat(job.getLastError().getMessage()).contains("the result does not fit the contract of the queue " + queue + ": result");
  }

  @Test
  @DisplayName("A batch of completions whose response was lost is stored once, and the jobs that it claimed are recovered")
  void reports_whose_common_answer_was_lost_are_taken_once_and_strand_no_next_job() {
    faults(COMPLETE_MANY, Fault.DROP_ANSWER);
    List<String> first = enqueue(AT_ONCE);
    start(60, AT_ONCE);
    runSlowly(first);
    List<String> next = enqueue(AT_ONCE);

    first.forEach(jobId -> finish(jobId, "passed"));
    next.forEach(jobId -> claimed(jobId, 1));
    next.forEach(jobId -> finish(jobId, "passed"));

    first.forEach(this::reported);
    next.forEach(this::reported);
    assertThat(next).allSatisfy(jobId -> assertThat(client.getJob(jobId).getAttempts()).isEqualTo(1));
    assertThat(bodies(COMPLETE_MANY)).filteredOn(bodies(COMPLETE_MANY).get(0)::equals).hasSize(2);
    assertThat(driver.told("lost")).isFalse();
  }

  @Test
  @DisplayName("A batch of failure reports whose response was lost is not sent twice")
  void failures_whose_common_answer_was_lost_are_not_repeated() {
    List<String> jobs = enqueue(AT_ONCE);
    faults(FAIL_MANY, Fault.DROP_ANSWER);
    start(60, AT_ONCE);
    jobs.forEach(jobId -> claimed(jobId, 1));

    jobs.forEach(jobId -> driver.send(
        Driver.order("finish").put("job_id", jobId).put("outcome", "retry").put("retry_delay_seconds", 3600)));

    jobs.forEach(this::reported);
    assertThat(jobs).allSatisfy(jobId -> {
      assertThat(client.getJob(jobId).getState()).isEqualTo(JobState.QUEUED);
      assertThat(proxy.seen()).filteredOn(request -> request.line().contains("/fail ") && (request.line() + request.body()).contains(jobId))
          .hasSize(1);
    });
    assertThat(proxy.count(FAIL_MANY)).isPositive();
  }

  @Test
  @DisplayName("A worker's heartbeats share one request")
  void the_heartbeats_of_a_worker_go_in_one_call() {
    List<String> jobs = enqueue(3);
    start(6, 3);
    jobs.forEach(jobId -> claimed(jobId, 1));

    // More than one lease has.
    await().atMost(Duration.ofSeconds(40)).until(() -> proxy.count(HEARTBEAT_MANY) >= 4);
    jobs.forEach(jobId -> finish(jobId, "passed"));
    jobs.forEach(this::reported);

    assertThat(bodies(HEARTBEAT_MANY)).allSatisfy(body -> assertThat(body).contains(jobs));
    assertThat(jobs).allSatisfy(jobId -> assertThat(client.getJob(jobId).getAttempts()).isEqualTo(1));
  }

  @Test
  @DisplayName("Heartbeats set `omit_payload`")
  void a_heartbeat_does_not_ask_for_the_payload_again() {
    String jobId = enqueue(1).get(0);
    start(3, 1);
    claimed(jobId, 1);

    await().atMost(Duration.ofSeconds(40)).until(() -> proxy.count("/heartbeat ") > 0);

    assertThat(bodies("/heartbeat ")).allSatisfy(body -> assertThat(body).containsPattern("\"omit_payload\": ?true"));
  }

  @Test
  @DisplayName("A worker detects a server without batch operations and falls back to individual reports")
  void a_server_that_takes_one_report_a_call_is_found_out_once() {
    withoutCallsForMany();
    List<String> first = enqueue(AT_ONCE);
    start(60, AT_ONCE);
    finishAndAwait(first);
    long refused = proxy.count(COMPLETE_MANY);

    finishAndAwait(enqueue(AT_ONCE));

    // One, and those that were under way when it was refused.
    assertThat(refused).isBetween(1L, AT_ONCE / 4L);
    assertThat(proxy.count(COMPLETE_MANY)).isEqualTo(refused);
  }

  @Test
  @Thorough
  @DisplayName("After a server upgrade, a worker tries batching again once two lease periods have passed")
  void a_server_that_is_upgraded_gets_calls_for_many_after_two_leases() {
    Unfenced unfenced = new Unfenced();
    try (Between old = new Between(SharedServer.uri(), unfenced)) {
      proxy.close();
      proxy = new FaultProxy(old.uri());
      withoutCallsForMany();
      List<String> held = enqueue(2);
      start(4, held.size() + REPORTS_OF_A_MOMENT);
      finishUntilReportsShareACall();
      await().atMost(WITHIN).until(() -> held.stream().allMatch(jobId -> proxy.count(jobId + "/heartbeat ") > 0));
      List<FaultProxy.Seen> refused = callsOf(HEARTBEAT_MANY);

      unfenced.upgraded = true;
      proxy.faults(request -> Fault.PASS);

      await().atMost(WITHIN).until(() -> proxy.count(HEARTBEAT_MANY) > refused.size());
      assertThat(refused).hasSize(1);
      assertThat(Duration.ofNanos(callsOf(HEARTBEAT_MANY).get(1).nanos() - refused.get(0).nanos())).isGreaterThan(Duration.ofSeconds(8));
      finishUntilReportsShareACall();
      held.forEach(this::assertKeptToItsEnd);
      assertThat(bodies("/complete ")).allMatch(body -> body.contains("\"fencing_token\""));
      driver.reset();
    }
  }

  /** As a server before release 1.2.0, which knows no token and no next job. */
  private static final class Unfenced implements Between.Change {
    private static final ObjectMapper JSON = new ObjectMapper();

    private volatile boolean upgraded;

    @Override
    public byte[] of(Between.Said said, byte[] body) throws IOException {
      return !upgraded && JSON.readTree(body) instanceof ObjectNode message
          ? JSON.writeValueAsBytes(message.remove(List.of("fencing_token", "fencing_enforced", "claim_next"))) : body;
    }
  }

  /** As a server before release 1.3.0. */
  private void withoutCallsForMany() {
    proxy.faults(request -> List.of(COMPLETE_MANY, FAIL_MANY, HEARTBEAT_MANY).stream().anyMatch(request.line()::contains)
        ? Fault.ANSWER_405 : Fault.PASS);
  }

  private boolean isReported(String jobId) {
    return driver.events().stream().anyMatch(
        event -> event.get("event").asText().equals("reported") && event.get("job_id").asText().equals(jobId));
  }
}
