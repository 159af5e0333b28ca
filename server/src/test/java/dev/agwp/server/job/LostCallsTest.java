package dev.agwp.server.job;

import static dev.agwp.server.job.ManyCallsTest.claimed;
import static dev.agwp.server.job.ManyCallsTest.many;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.http.CallLimits;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.AuditRows;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.testing.faults.DatabaseLine;
import dev.agwp.spec.audit.Event.Field;
import dev.agwp.spec.audit.EventKind;
import dev.agwp.testing.CiTier;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Requests for many jobs, of a worker that has lost them. */
@Execution(ExecutionMode.CONCURRENT)
@CiTier
final class LostCallsTest {
  private static final List<String> OPERATIONS = List.of("heartbeat", "fail", "complete");

  @EveryDatabase
  void each_is_refused_and_recorded_as_it_is_alone(TestDatabase database) {
    Api api = database.serve();
    List<String> jobs = lostInEachWay(api);
    List<JsonNode> before = jobs.stream().<JsonNode>map(api::job).toList();
    api.patch("/v1/queues/q", "{\"require_fencing\": true}").ok();

    for (int token : List.of(1, 0)) {
      for (String operation : OPERATIONS) {
        List<String> alone = jobs.stream().map(job -> many(api, operation, List.of(job), call(operation, token)).at("/0/error").toString()).toList();

        assertThat(many(api, operation, jobs, call(operation, token))).extracting(result -> result.get("error").toString()).isEqualTo(alone);
      }
      List<String> events = refusals(database);
      List<String> last = events.subList(events.size() - 2 * jobs.size(), events.size());
      assertThat(last.subList(jobs.size(), last.size())).containsExactlyInAnyOrderElementsOf(last.subList(0, jobs.size()));
    }
    assertThat(refusals(database)).hasSize(4 * jobs.size());
    assertThat(jobs.stream().<JsonNode>map(api::job)).isEqualTo(before);
  }

  /** Of {@code w}, with the token 1. */
  private static List<String> lostInEachWay(Api api) {
    List<String> jobs = claimed(api, 6);
    api.cancel(jobs.get(0)).ok();
    api.call("fail", jobs.get(1), "w", "\"terminal\": true").ok();
    many(api, "complete", jobs.subList(2, 3), "\"worker\": \"w\", \"outcome\": \"failed\"");
    api.call("release", jobs.get(3), "w").ok();
    api.claim("w");
    api.call("release", jobs.get(4), "w").ok();
    api.claim("other");
    api.call("release", jobs.get(5), "w").ok();
    return jobs;
  }

  @EveryDatabase
  void among_them_a_large_completion_is_applied_and_a_repeated_one_is_answered_again(TestDatabase database) {
    Api api = database.serve();
    List<String> jobs = new ArrayList<>(claimed(api, 2));
    api.call("complete", jobs.get(1), "w").ok();
    jobs.addAll(lostInEachWay(api));

    JsonNode results = many(api, "complete", jobs, call("complete", 1) + ", \"result\": {\"log\": \"" + "x".repeat(70_000) + "\"}");

    assertThat(results).extracting(result -> result.at("/job/state").asText() + result.at("/error/reason").asText())
        .containsExactly("succeeded", "succeeded", "job_cancelled", "job_ended", "job_ended", "stale_fencing_token", "not_holder", "not_holder");
    assertThat(refusals(database)).hasSize(6);
  }

  /** The fewest of some tries count, since the server also asks the database by itself. */
  @Test
  void a_hundred_lost_claims_take_fewer_round_trips_than_one_for_each() throws IOException {
    try (TestDatabase database = TestDatabase.postgresql(); DatabaseLine line = new DatabaseLine(database)) {
      Api api = line.serve(CallLimits.DEFAULT);
      List<String> jobs = claimed(api, 100);

      for (String operation : OPERATIONS) {
        assertThat(IntStream.range(0, 3).map(each -> {
          int before = line.sent();
          assertThat(many(api, operation, jobs, call(operation, 2)).findValuesAsText("reason")).hasSize(100).containsOnly("stale_fencing_token");
          return line.sent() - before;
        }).min().orElseThrow()).as(operation).isLessThan(100);
      }
    }
  }

  @Test
  void a_database_that_is_read_only_may_be_behind_and_tells_nobody_that_a_claim_is_lost() throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql(); Connection operator = database.connect()) {
      Api primary = database.serve();
      List<String> jobs = List.of(primary.aQueuedJob(), primary.aQueuedJob());
      database.change("alter database " + operator.getCatalog() + " set default_transaction_read_only = on");

      JsonNode results = many(database.serve(), "heartbeat", jobs, call("heartbeat", 1));

      assertThat(results.findValuesAsText("code")).containsExactly("unavailable", "unavailable");
    }
  }

  @Test
  void refusals_whose_commit_breaks_off_are_recorded_once_and_what_was_applied_is_told() throws IOException {
    try (TestDatabase database = TestDatabase.postgresql(); DatabaseLine line = new DatabaseLine(database)) {
      Api api = line.serve(CallLimits.DEFAULT);
      List<String> jobs = List.of(api.aClaimedJob("other"), api.aClaimedJob("w"), api.aClaimedJob("other"));
      line.cutCommitOf("not_holder");

      JsonNode results = many(api, "complete", jobs, call("complete", 1));

      assertThat(results).extracting(result -> result.at("/error/code").asText()).containsExactly("unavailable", "", "unavailable");
      assertThat(refusals(database)).hasSize(2);
    }
  }

  private static String call(String operation, int token) {
    return "\"worker\": \"w\", \"fencing_token\": " + token + (operation.equals("complete") ? ", \"outcome\": \"passed\"" : "");
  }

  private static List<String> refusals(TestDatabase database) {
    return AuditRows.events(database).stream().filter(event -> event.text(Field.KIND).equals(EventKind.COMPLETION_REFUSED.word()))
        .map(event -> Stream.of(Field.JOB_ID, Field.QUEUE, Field.WORKER, Field.REASON).map(event::text).toList().toString()).toList();
  }
}
