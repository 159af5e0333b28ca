package dev.agwp.server.job.log;

import static dev.agwp.server.job.log.LogCalls.summary;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.agwp.app.AgwpCommand;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.Api.Answer;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.spec.Contract;
import dev.agwp.spec.Transcoder;
import dev.agwp.spec.WireSchema;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
final class ReadLogTest {
  private static final String PROTOBUF = "application/x-protobuf";

  @EveryDatabase
  void each_attempt_keeps_its_own_output_and_error(TestDatabase database) {
    Api api = database.serve();
    LogCalls log = LogCalls.ofClaimedJob(api);
    log.append(0, "one").ok();
    api.call("fail", log.jobId(), "w", "\"reason\": \"exit\", \"message\": \"first\", \"retry_delay_seconds\": 0").ok();
    api.claim("w", Api.SOON);
    log.append(0, "two").ok();
    database.expireLease(log.jobId());
    assertThat(summary(log.read(""))).isEqualTo("2 0-3/3 [two] open");
    api.claim("w", Api.SOON);
    api.call("release", log.jobId(), "w").ok();
    api.claim("w", Api.SOON);
    log.append(0, "four").ok();
    api.call("complete", log.jobId(), "w").ok();

    assertThat(List.of("attempt=1", "attempt=2", "attempt=3", "")).extracting(query -> summary(log.read(query))).containsExactly(
        "1 0-3/3 [one] complete exit", "2 0-3/3 [two] complete lease_expired", "3 0-0/0 [] complete", "4 0-4/4 [four] complete");
    assertThat(log.read("attempt=1").at("/error/message").asText()).isEqualTo("first");
    api.get(log.path("attempt=5")).refused(404, "not_found");
  }

  @EveryDatabase
  void lease_expiry_that_ends_a_claim_is_the_error_of_the_attempt(TestDatabase database) {
    Api api = database.serve();
    for (String jobField : List.of("\"max_attempts\": 1", "\"retry_delay_seconds\": 60")) {
      LogCalls log = LogCalls.ofClaimedJob(api, jobField);
      database.expireLease(log.jobId());

      assertThat(summary(log.read("wait_seconds=30"))).isEqualTo("1 0-0/0 [] complete lease_expired");
    }
  }

  @EveryDatabase
  void timeout_is_the_error_of_the_attempt(TestDatabase database) {
    LogCalls log = LogCalls.ofClaimedJob(database.serve(), "\"timeout_seconds\": 1");

    assertThat(summary(log.read("wait_seconds=30"))).isEqualTo("1 0-0/0 [] complete timeout");
    log.append(0, "late").refused(404, "not_found");
  }

  @EveryDatabase
  void latest_attempt_is_the_last_claim_after_a_restore_has_advanced_the_tokens(TestDatabase database) {
    LogCalls log = LogCalls.ofClaimedJob(database.serve());
    log.append(0, "saved").ok();
    log.api().server().close();

    assertThat(AgwpCommand.here("restored", "--db", database.url()).status()).isZero();

    assertThat(summary(new LogCalls(database.serve(), log.jobId()).read(""))).isEqualTo("1 0-5/5 [saved] complete");
  }

  @EveryDatabase
  void error_of_a_queued_job_belongs_to_no_attempt(TestDatabase database) {
    LogCalls log = LogCalls.ofClaimedJob(database.serve());
    log.api().call("release", log.jobId(), "w").ok();

    database.change("update job set state = 'dead', claimable = false, finished_at = 1, error_reason = 'dependency_failed', error_at = 1");

    assertThat(summary(log.read(""))).isEqualTo("1 0-0/0 [] complete");
  }

  @EveryDatabase
  void unclaimed_job_has_an_empty_log_that_is_complete_once_the_job_is_cancelled(TestDatabase database) {
    Api api = database.serve();
    LogCalls log = new LogCalls(api, api.aQueuedJob());

    assertThat(summary(log.read("wait_seconds=1"))).isEqualTo("0 0-0/0 [] open");
    api.get(log.path("attempt=1")).refused(404, "not_found");
    assertThat(readAfter(log, "", () -> api.cancel(log.jobId()).ok())).isEqualTo("0 0-0/0 [] complete");
  }

  @EveryDatabase
  void long_poll_returns_on_the_first_attempt_on_output_and_at_the_end(TestDatabase database) {
    Api api = database.serve();
    LogCalls log = new LogCalls(api, api.aQueuedJob());
    LogCalls otherReplica = database.isPostgresql() ? new LogCalls(database.serve(), log.jobId()) : log;

    assertThat(readAfter(log, "", () -> {
      api.claim("w");
      log.append(0, "a").ok();
    })).isEqualTo("1 0-1/1 [a] open");
    assertThat(readAfter(log, "offset=1", () -> otherReplica.append(1, "b").ok())).isEqualTo("1 1-2/2 [b] open");
    assertThat(readAfter(log, "offset=2", () -> {
      otherReplica.api().call("release", log.jobId(), "w").ok();
      otherReplica.api().claim("w");
    })).isEqualTo("1 2-2/2 [] complete");
    assertThat(readAfter(log, "", () -> api.server().close())).isEqualTo("2 0-0/0 [] open");
  }

  /** Runs the action while a read is waiting, and returns the summary of the read. */
  private static String readAfter(LogCalls log, String query, Runnable action) {
    CompletableFuture<Answer> response = log.api().getLater(log.path("wait_seconds=60&" + query));
    await().until(() -> log.api().get("/metrics").text().contains("agwp_logs_waiting 1"));
    action.run();
    return summary(response.orTimeout(30, SECONDS).join().ok());
  }

  @EveryDatabase
  void plain_text_is_returned_only_when_preferred_and_never_as_markup(TestDatabase database) {
    LogCalls log = LogCalls.ofClaimedJob(database.serve());
    log.append(0, "<html>é").ok();

    for (String accept : List.of("text/plain", "text/*", "text/html, text/plain", "application/json;q=0.5, text/plain", "text/plain, */*")) {
      Answer response = log.get("", accept);
      assertThat(response.text()).as(accept).isEqualTo("<html>é");
      assertThat(response.header("Content-Type")).isEqualTo("text/plain;charset=utf-8");
      assertThat(response.header("X-Content-Type-Options")).isEqualTo("nosniff");
    }
    for (String accept : List.of("application/json, application/x-protobuf, text/plain, application/problem+json", "text/html, */*;q=0.8")) {
      assertThat(log.get("", accept).header("Content-Type")).as(accept).isEqualTo("application/json");
    }
    assertThat(log.get("offset=6", "text/plain").text()).isEqualTo("é");
    Answer afterWaiting = log.get("offset=8&wait_seconds=1", "text/plain");
    assertThat(afterWaiting.status() + afterWaiting.text()).isEqualTo("200");
    log.get("attempt=2", "text/plain").refused(404, "not_found");
    log.get("", "text/html").refused(406, "not_acceptable");
  }

  @EveryDatabase
  void binary_output_is_appended_and_read_in_protobuf(TestDatabase database) throws Exception {
    Transcoder transcoder = new Transcoder(WireSchema.of(Contract.load()));
    LogCalls log = LogCalls.ofClaimedJob(database.serve());
    JsonNode request = new ObjectMapper().readTree("{\"worker\": \"w\", \"fencing_token\": 1, \"offset\": 0, \"data\": \"AP8K\"}");

    Answer appended = log.api().send(log.api().request(log.path("")).header("Content-Type", PROTOBUF)
        .POST(BodyPublishers.ofByteArray(transcoder.toProtobuf("AppendJobLogRequest", request))).build());

    assertThat(transcoder.toJson("AppendJobLogResponse", appended.http().body()).path("size").asInt()).isEqualTo(3);
    assertThat(transcoder.toJson("JobLog", log.get("", PROTOBUF).http().body()).get("data").binaryValue()).containsExactly(0, 0xff, '\n');
  }
}
