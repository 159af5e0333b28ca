package dev.agwp.server.job.log;

import static dev.agwp.server.job.log.LogCalls.summary;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.caller.NamePatterns;
import dev.agwp.server.caller.Scope;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.Api.Answer;
import dev.agwp.server.testing.AuditRows;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
final class AppendLogTest {
  private static final int KIB = 1024;
  private static final int MIB = 1024 * KIB;

  @EveryDatabase
  void overlapping_retries_are_idempotent_and_a_later_offset_leaves_a_gap(TestDatabase database) {
    LogCalls log = LogCalls.ofClaimedJob(database.serve());

    assertThat(List.of(log.append(0, "abc"), log.append(0, "XY"), log.append(1, "XYde"), log.append(9, "z")))
        .extracting(response -> response.ok().get("size").asInt()).containsExactly(3, 3, 5, 10);
    log.append(5, "late").ok();

    assertThat(summary(log.read(""))).isEqualTo("1 0-5/10 [abcde] open");
    assertThat(summary(log.read("offset=2"))).isEqualTo("1 2-5/10 [cde] open");
    assertThat(summary(log.read("offset=5"))).isEqualTo("1 9-10/10 [z] open");
    assertThat(summary(log.read("offset=12"))).isEqualTo("1 12-12/10 [] open");
    assertThat(log.text()).isEqualTo("abcde\n[... 4 bytes omitted ...]\nz");
  }

  @EveryDatabase
  void concurrent_retries_store_each_byte_once(TestDatabase database) {
    LogCalls log = LogCalls.ofClaimedJob(database.serve());
    String output = "0123456789".repeat(1_000);

    IntStream.rangeClosed(1, 10).mapToObj(i -> CompletableFuture.runAsync(() -> log.append(0, output.substring(0, i * 1_000)).ok())).toList()
        .forEach(CompletableFuture::join);

    assertThat(log.text()).isEqualTo(output);
    assertThat(database.number("select sum(octet_length(data)) from job_log_chunk")).isEqualTo(output.length());
  }

  @EveryDatabase
  void append_changes_neither_the_job_nor_the_audit_log(TestDatabase database) {
    LogCalls log = LogCalls.ofClaimedJob(database.serve());
    List<String> job = database.rows("select * from job");

    log.append(0, "a").ok();

    AuditRows.awaitSealed(database);
    assertThat(database.rows("select * from job")).isEqualTo(job);
    assertThat(database.number("select seq from audit_head")).isEqualTo(2);
  }

  @EveryDatabase
  void append_is_rejected_like_a_heartbeat(TestDatabase database) {
    Api api = database.serve();
    String jobId = api.aClaimedJob("w");
    api.call("release", jobId, "w").ok();
    assertRejected(database, api, jobId, "w", 1, "not_holder");
    api.claim("w");
    assertRejected(database, api, jobId, "w", 1, "stale_fencing_token");
    assertRejected(database, api, jobId, "other", 2, "not_holder");
    assertRejected(database, api, "missing", "w", 2, "unknown_job");
    api.patch("/v1/queues/q", "{\"require_fencing\": true}").ok();
    assertRejected(database, api, jobId, "w", 0, "fencing_token_required");
    api.cancel(jobId).ok();
    assertRejected(database, api, jobId, "w", 2, "job_cancelled");
  }

  @EveryDatabase
  void server_can_require_a_fencing_token(TestDatabase database) {
    Api api = database.serveRequiringFencing();

    assertRejected(database, api, api.aClaimedJob("w"), "w", 0, "fencing_token_required");
  }

  @EveryDatabase
  void job_outside_the_queues_of_a_credential_is_unknown(TestDatabase database) {
    String everyQueue = database.aToken("ci", Scope.values());
    String otherQueue = database.aToken("ci", new NamePatterns(List.of("other")), Scope.values());
    Api api = database.serve();
    String jobId = api.as(everyQueue).aClaimedJob("w");

    assertRejected(database, api.as(otherQueue), jobId, "w", 1, "unknown_job");
    api.as(otherQueue).get("/v1/jobs/" + jobId + "/log").refused(404, "not_found");
  }

  private static void assertRejected(TestDatabase database, Api api, String jobId, String worker, int token, String reason) {
    List<String> before = database.everything();
    Answer append = api.call("log", jobId, worker, "\"fencing_token\": " + token, "\"offset\": 0, \"data\": \"YQ==\"");
    assertThat(database.everything()).isEqualTo(before);

    Answer heartbeat = api.call("heartbeat", jobId, worker, "\"fencing_token\": " + token);
    append.refused(heartbeat.status(), heartbeat.code());
    assertThat(append.json().get("reason").asText()).isEqualTo(reason);
    assertThat(append.json().get("detail")).isEqualTo(heartbeat.json().get("detail"));
  }

  @EveryDatabase
  void data_must_be_one_byte_to_one_mib(TestDatabase database) {
    LogCalls log = LogCalls.ofClaimedJob(database.serve());

    log.append(0, "").refused(400, "invalid_argument");
    log.append(0, new byte[MIB + 1]).refused(413, "payload_too_large");
    log.append(-1, "a").refused(400, "invalid_argument");

    assertThat(summary(log.read(""))).isEqualTo("1 0-0/0 [] open");
  }

  @EveryDatabase
  void log_beyond_10_mib_keeps_its_start_and_its_end(TestDatabase database) {
    LogCalls log = LogCalls.ofClaimedJob(database.serve());
    byte[] output = new byte[12 * MIB];
    new Random(1).nextBytes(output);
    for (int offset = 0; offset < output.length; offset += MIB) {
      log.append(offset, Arrays.copyOfRange(output, offset, offset + MIB)).ok();
    }
    log.api().call("complete", log.jobId(), "w").ok();

    ByteArrayOutputStream expectedText = new ByteArrayOutputStream();
    expectedText.write(output, 0, 5 * MIB);
    expectedText.writeBytes(("\n[... " + 2 * MIB + " bytes omitted ...]\n").getBytes(US_ASCII));
    expectedText.write(output, 7 * MIB, 5 * MIB);
    assertThat(Arrays.mismatch(log.get("", "text/plain").http().body(), expectedText.toByteArray())).isEqualTo(-1);
    JsonNode afterGap = log.read("offset=" + 5 * MIB);
    assertThat(afterGap.get("offset").asInt()).isEqualTo(7 * MIB);
    assertThat(afterGap.get("complete").asBoolean()).isFalse();
    assertThat(Arrays.mismatch(LogCalls.data(afterGap), Arrays.copyOfRange(output, 7 * MIB, 8 * MIB))).isEqualTo(-1);
    assertThat(log.read("offset=" + 11 * MIB).get("complete").asBoolean()).isTrue();
    assertThat(database.number("select sum(octet_length(data)) from job_log_chunk")).isEqualTo(10 * MIB);
  }

  @EveryDatabase
  void tiny_appends_use_a_bounded_number_of_rows(TestDatabase database) {
    LogCalls log = LogCalls.ofClaimedJob(database.serveKeepingLogBytes(64 * KIB));

    IntStream.range(0, 20).forEach(offset -> log.append(offset, "a").ok());
    assertThat(database.number("select count(*) from job_log_chunk")).isEqualTo(1);

    IntStream.rangeClosed(11, 110).forEach(i -> log.append(2L * i, "b").ok());
    assertThat(database.number("select count(*) from job_log_chunk")).isBetween(60L, 65L);
    assertThat(log.text()).startsWith("a".repeat(20) + "\n[... 2 bytes omitted ...]\nb").endsWith("\n[... 1 bytes omitted ...]\nb");
  }
}
