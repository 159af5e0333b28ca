package dev.agwp.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.sdk.Queries.GetJobQuery;
import dev.agwp.sdk.Queries.ListAuditEventsQuery;
import dev.agwp.sdk.Queries.ListJobsQuery;
import dev.agwp.sdk.Queries.ListLeasesQuery;
import dev.agwp.sdk.model.ClaimJobRequest;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.HeartbeatJobRequest;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.testing.FaultProxy;
import dev.agwp.sdk.testing.FaultProxy.Fault;
import dev.agwp.sdk.testing.RecordingServer;
import dev.agwp.sdk.testing.RecordingServer.Answer;
import dev.agwp.sdk.testing.SharedServer;
import dev.agwp.testing.Extended;
import dev.agwp.testing.WallClock;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the generated methods give beside one blocking call: pages, parameters, futures, options of a call. */
@Execution(ExecutionMode.CONCURRENT)
final class OperationsTest {
  private final String queue = SharedServer.aName();
  private final FaultProxy proxy = new FaultProxy(SharedServer.uri());
  private final AgwpClient client = AgwpClient.builder(proxy.uri()).build();

  @AfterEach
  void stop() {
    client.close();
    proxy.close();
  }

  @Test
  void a_stream_of_items_asks_for_no_page_before_it_is_needed() {
    List<Job> stored = client.enqueueJobs(Collections.nCopies(5, new EnqueueJobRequest().queue(queue)));

    Items<Job> jobs = client.listJobsAll(new ListJobsQuery().queue(queue).pageSize(2));

    assertThat(proxy.count("page_size")).isZero();
    assertThat(jobs.stream().limit(4).toList()).hasSize(4);
    assertThat(proxy.count("page_size")).isEqualTo(2);
    assertThat(jobs).containsExactlyInAnyOrderElementsOf(stored);
  }

  @Test
  void a_search_goes_on_after_an_empty_page_and_the_audit_log_after_its_last_event() {
    Iterator<String> pages = List.of("{'jobs': [], 'next_page_token': 'a+b'}", "{'jobs': [{'job_id': 'j1'}]}",
        "{'events': [{'seq': 1}, {'seq': 7}]}", "{'events': []}").iterator();
    try (RecordingServer server = new RecordingServer(seen -> new Answer(200, pages.next().replace('\'', '"')));
        FaultProxy before = new FaultProxy(server.uri());
        AgwpClient reader = AgwpClient.builder(before.uri()).build()) {
      assertThat(reader.listJobsAll(new ListJobsQuery()).stream()).hasSize(1);
      assertThat(reader.listAuditEventsAll(new ListAuditEventsQuery()).stream()).hasSize(2);

      assertThat(before.seen()).extracting(seen -> seen.line().split(" ")[1])
          .containsExactly("/v1/jobs", "/v1/jobs?page_token=a%2Bb", "/v1/audit/events", "/v1/audit/events?after=7");
    }
  }

  @Test
  void a_page_that_comes_again_ends_a_list_and_no_item_comes_twice() {
    Iterator<String> pages = Collections.nCopies(2, "{\"events\": [{\"seq\": 7}]}").iterator();
    try (RecordingServer cache = new RecordingServer(seen -> new Answer(200, pages.next()));
        AgwpClient reader = AgwpClient.builder(cache.uri()).build()) {
      Iterator<?> events = reader.listAuditEventsAll(new ListAuditEventsQuery()).iterator();
      events.next();

      assertThatThrownBy(events::hasNext).isInstanceOf(NoAnswerException.class).hasMessageContaining("the same page was returned twice");
    }
  }

  @Test
  void a_query_finds_jobs_by_labels_and_times() {
    Job job = client.enqueueJob(new EnqueueJobRequest().queue(queue).labels(List.of("team=a+b")));
    aJob();
    OffsetDateTime longAgo = OffsetDateTime.parse("2020-01-01T00:00+02:00");

    assertThat(client.listJobs(new ListJobsQuery().queue(queue).labels("team=a+b").createdAfter(longAgo)).getJobs()).containsExactly(job);
    assertThat(client.listJobs(new ListJobsQuery().queue(queue).createdBefore(longAgo)).getJobs()).isEmpty();
  }

  @Test
  @Extended
  void a_job_is_waited_for_beside_the_time_limit() {
    Job job = aJob();
    Duration limit = Duration.ofMillis(2500);
    long beganNanos = System.nanoTime();

    assertThat(client.withRequestTimeout(limit).withTriesMax(1).getJob(job.getJobId(), new GetJobQuery().waitSeconds(3))).isEqualTo(job);
    WallClock.check(() -> assertThat(Duration.ofNanos(System.nanoTime() - beganNanos)).isGreaterThan(limit));
  }

  @Test
  void other_options_leave_the_first_client_as_it_was() {
    proxy.faults(seen -> Fault.ANSWER_503);
    AgwpClient twice = client.withTriesMax(2);

    assertThatThrownBy(() -> twice.withTriesMax(1).getJob("first")).isInstanceOf(AgwpException.class);
    assertThatThrownBy(() -> twice.getJob("second")).isInstanceOf(AgwpException.class);

    assertThat(List.of(proxy.count("first"), proxy.count("second"))).containsExactly(1L, 2L);
  }

  @Test
  void a_future_fails_with_what_the_blocking_call_throws() {
    assertThatThrownBy(client.async().heartbeatJob("none", new HeartbeatJobRequest().worker("w"))::join).cause()
        .isInstanceOf(LostClaimException.class);
  }

  @Test
  void cancelling_a_future_breaks_its_call_off() {
    ExecutorService one = Executors.newSingleThreadExecutor();
    try {
      CompletableFuture<?> claim = client.async(one).claimJobWith(new ClaimJobRequest().queues(List.of(queue)).worker("w").waitSeconds(60));
      await().until(() -> proxy.count("/claim") == 1);

      claim.cancel(true);

      assertThat(client.async(one).getAuditHead()).succeedsWithin(Duration.ofSeconds(20));
    } finally {
      one.shutdownNow();
    }
  }

  @Test
  void a_call_that_no_method_makes_has_the_same_errors() {
    String jobId = client.enqueueJob(new EnqueueJobRequest().queue(queue)).getJobId();

    assertThat(client.call(new Call<>(JsonNode.class, "GET", "/v1/jobs/{job_id}", jobId)).path("queue").asText()).isEqualTo(queue);
    assertThatThrownBy(
        () -> client.call(new Call<>(JsonNode.class, "POST", "/v1/jobs/{job_id}/release", jobId).body(Map.of("worker", "w")).ofHolder()))
        .isInstanceOf(LostClaimException.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"null", "{\"status\": \"ok\"}"})
  void an_answer_that_is_no_message_of_the_contract_is_no_answer(String answer) {
    try (RecordingServer server = new RecordingServer(seen -> new Answer(200, answer));
        AgwpClient reader = AgwpClient.builder(server.uri()).triesMax(1).build()) {
      assertThatThrownBy(() -> reader.getJob("j1")).isInstanceOf(NoAnswerException.class).hasMessageContaining("returned an invalid API response");
      assertThatThrownBy(() -> reader.listLeases(new ListLeasesQuery().repo("r"))).isInstanceOf(NoAnswerException.class);
    }
  }

  @Test
  void a_name_that_would_reach_another_resource_is_not_sent() {
    for (String id : new String[] {"", ".", "..", null}) {
      assertThatIllegalArgumentException().isThrownBy(() -> client.getJob(id)).withMessageStartingWith("job_id must be");
    }
    assertThat(proxy.seen()).isEmpty();
  }

  private Job aJob() {
    return client.enqueueJob(new EnqueueJobRequest().queue(queue));
  }
}
