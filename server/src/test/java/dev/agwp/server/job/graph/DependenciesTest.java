package dev.agwp.server.job.graph;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.caller.NamePatterns;
import dev.agwp.server.caller.Scope;
import dev.agwp.server.http.CallLimits;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.AuditRows;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.testing.faults.DatabaseLine;
import dev.agwp.testing.CiTier;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Jobs that come after others. */
@Execution(ExecutionMode.CONCURRENT)
final class DependenciesTest {

  @EveryDatabase
  void a_job_is_claimed_once_all_that_it_comes_after_have_passed(TestDatabase database) {
    Api api = database.serve();
    List<String> ids = graph(api, job("release", "lint", "test"), job("lint"), job("test")).ok().findValuesAsText("job_id");
    assertThat(api.job(ids.get(0)).get("after")).extracting(JsonNode::asText).isEqualTo(ids.subList(1, 3));
    assertThat(claimed(api)).containsExactly("lint", "test");

    api.call("complete", ids.get(1), "w").ok();
    awaitSettled(database);
    assertThat(claimed(api)).isEmpty();
    assertThat(api.job(ids.get(0)).get("waiting_for").asText()).isEqualTo("after");
    assertThat(api.get("/v1/queues/q").ok().has("oldest_claimable_age_seconds")).isFalse();

    // As retention does.
    database.deleteJobs("state = 'succeeded'");
    api.call("complete", ids.get(2), "w").ok();
    assertThat(api.claim("w", Api.SOON).findValuesAsText("name")).containsExactly("release");
    database.deleteJobs("true");
    assertThat(database.number("select count(*) from job_dependency")).isZero();
  }

  @EveryDatabase
  void a_verdict_of_failed_cancels_all_that_comes_after_and_no_retry_or_move_passes_it(TestDatabase database) {
    Api api = database.serve();
    List<String> ids = graph(api, job("test"), job("sign", "test"), job("release", "sign")).ok().findValuesAsText("job_id");
    api.claim("w");

    api.post("/v1/jobs/" + ids.get(0) + "/complete", "{\"worker\": \"w\", \"outcome\": \"failed\"}").ok();

    assertThat(api.get("/v1/jobs/" + ids.get(2) + "?wait_seconds=20").ok().get("state").asText()).isEqualTo("cancelled");
    assertThat(api.job(ids.get(1)).get("last_error").toString()).contains("dependency_failed", ids.get(0) + ", which finished as failed");
    assertThat(AuditRows.kinds(database)).filteredOn("job_cancelled"::equals).hasSize(2);
    api.retry(ids.get(1)).ok();
    assertThat(claimed(api)).isEmpty();
    api.post("/v1/job-changes", "{\"change\": \"move\", \"queue\": \"q\", \"priority\": 3}").ok();
    await().until(() -> api.job(ids.get(1)).get("priority").asInt() == 3);
    assertThat(claimed(api)).isEmpty();
  }

  @EveryDatabase
  void after_a_job_that_died_others_are_kept_for_its_retry_or_run_as_they_say(TestDatabase database) {
    Api api = database.serve();
    String test = api.aClaimedJob("w", "\"max_attempts\": 1");
    api.call("fail", test, "w").ok();
    String cancelled = api.aQueuedJob(after(test), "\"name\": \"cancel\"");
    for (String choice : List.of("keep", "run")) {
      api.aQueuedJob(after(test), "\"name\": \"" + choice + "\", \"on_dependency_failure\": \"" + choice + "\"");
    }
    awaitSettled(database);
    assertThat(claimed(api)).containsExactly("run");

    api.retry(test).ok();
    api.claim("w");
    api.call("complete", test, "w").ok();

    awaitSettled(database);
    assertThat(claimed(api)).containsExactly("keep");
    api.retry(cancelled).ok();
    assertThat(claimed(api)).containsExactly("cancel");
  }

  @EveryDatabase
  void a_clean_up_that_was_cancelled_with_its_graph_runs_alone_or_after_what_is_retried_with_it(TestDatabase database) {
    Api api = database.serve();
    String test = api.aQueuedJob("\"name\": \"test\"");
    String alone = api.aQueuedJob(after(test), "\"name\": \"alone\", \"on_dependency_failure\": \"run\"");
    api.aQueuedJob(after(test), "\"name\": \"with\", \"on_dependency_failure\": \"run\"");
    api.post("/v1/job-changes", "{\"change\": \"cancel\", \"queue\": \"q\"}").ok();
    await().until(() -> api.job(test).has("finished_at"));
    awaitSettled(database);

    api.retry(alone).ok();
    awaitSettled(database);
    assertThat(claimed(api)).containsExactly("alone");

    api.post("/v1/job-changes", "{\"change\": \"retry\", \"queue\": \"q\"}").ok();
    await().until(() -> !api.job(test).has("finished_at"));
    awaitSettled(database);
    assertThat(claimed(api)).containsExactly("test");
    api.call("complete", test, "w").ok();
    awaitSettled(database);
    assertThat(claimed(api)).containsExactly("with");
  }

  @EveryDatabase
  void a_job_that_is_retried_at_once_is_not_cancelled_for_what_ended_before(TestDatabase database) {
    Api api = database.serve();
    // A server looks twice a second, so in most rounds not between the last two calls.
    for (int round = 0; round < 5; round++) {
      String test = api.aQueuedJob();
      String release = api.aQueuedJob(after(test));
      api.post("/v1/jobs/" + release + "/cancel", "{}").ok();
      api.post("/v1/jobs/" + test + "/cancel", "{}").ok();
      api.retry(release).ok();
    }

    awaitSettled(database);

    assertThat(api.get("/v1/queues/q").ok().at("/depth/queued").asInt()).isEqualTo(5);
  }

  @EveryDatabase
  void a_job_is_found_by_its_unique_key_though_one_that_it_comes_after_was_removed(TestDatabase database) {
    Api api = database.serve();
    String lint = api.aClaimedJob("w");
    String release = job("release", lint, api.aQueuedJob());
    JsonNode first = api.post("/v1/jobs", release).ok();
    api.call("complete", lint, "w").ok();

    database.deleteJobs("state = 'succeeded'");

    assertThat(api.post("/v1/jobs", release).ok().get("job_id")).isEqualTo(first.get("job_id"));
    api.post("/v1/jobs", job("another", lint)).refused(400, "invalid_argument");
  }

  @Test
  void a_call_locks_the_jobs_that_it_names_newest_first_so_that_no_two_wait_for_each_other() throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql(); Connection other = database.connect(); Statement locks = other.createStatement()) {
      Api api = database.serve();
      String older = api.aQueuedJob();
      String newer = api.aQueuedJob();
      other.setAutoCommit(false);
      locks.execute("select from job where job_id = '" + newer + "' for update");

      CompletableFuture<Api.Answer> call = api.postLater("/v1/jobs/batch", "{\"jobs\": [" + job("a", older) + ", " + job("b", newer) + "]}");
      await().until(() -> database.number("select count(*) from pg_stat_activity where datname = current_database() "
          + "and wait_event = 'transactionid' and query like '%set linked%'") == 1);

      assertThatNoException().isThrownBy(() -> locks.execute("select from job where job_id = '" + older + "' for update nowait"));
      other.commit();
      call.join().ok();
    }
  }

  /** Else a call that has the one and a call that has the other would wait for each other. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_call_locks_the_job_that_it_names_before_it_takes_the_unique_key_of_the_one_after(boolean byId) throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql(); Connection other = database.connect(); Statement locks = other.createStatement()) {
      Api api = database.serve();
      String first = graph(api, job("first")).ok().at("/jobs/0/job_id").asText();
      // A sequence tells of what is not committed.
      database.change("create sequence key_taken");
      database.change("alter table job add check (case when unique_key = 'second' then nextval('key_taken') > 0 end)");
      locks.execute("begin; select from job for no key update");

      String jobs = byId ? job("second", first) : job("first") + ", " + job("second", "first");
      CompletableFuture<Api.Answer> call = api.postLater("/v1/jobs/batch", "{\"jobs\": [" + jobs + "]}");
      await().until(() -> database.number("select count(*) from pg_stat_activity where datname = current_database() "
          + "and wait_event = 'transactionid' and query like '%set linked%'") == 1);

      assertThat(database.number("select count(*) from key_taken where is_called")).isZero();
      locks.execute("rollback");
      call.join().ok();
      assertThat(database.number("select count(*) from key_taken where is_called")).isOne();
    }
  }

  @EveryDatabase
  void a_graph_with_a_cycle_or_a_missing_member_is_refused_whole(TestDatabase database) {
    Api api = database.serve();
    String ofOthers = api.post("/v1/jobs", "{\"queue\": \"other\"}").ok().get("job_id").asText();
    Api some = api.as(database.aToken("ci", new NamePatterns(List.of("q")), Scope.ENQUEUE));
    List<String> before = database.everything();

    assertThat(refusal(some, job("x", "a"), job("a", "b"), job("b", "a"))).isEqualTo("jobs[1].after must not form a cycle, got a after b after a");
    assertThat(refusal(some, job("a"), job("b", "a", "typo"))).startsWith("jobs[1].after must contain names of jobs in this batch").contains("typo");
    assertThat(refusal(some, job("a"), job("a"))).startsWith("jobs[1].name must be unique within the batch");
    assertThat(refusal(some, job("a", ofOthers))).startsWith("jobs[0].after must contain names of jobs in this batch");
    String dense = job("b", Collections.nCopies(100, "a").toArray(String[]::new));
    assertThat(refusal(some, Collections.nCopies(100, dense).toArray(String[]::new))).as("not too many").startsWith("jobs[1].name must");
    assertThat(refusal(some, Collections.nCopies(101, dense).toArray(String[]::new))).startsWith("jobs must have at most 10000 entries");
    assertThat(database.everything()).isEqualTo(before);
  }

  @EveryDatabase
  void a_name_stands_for_the_job_that_is_alive_under_its_unique_key(TestDatabase database) {
    Api api = database.serve();
    String alive = api.aQueuedJob("\"unique_key\": \"test\"");

    JsonNode first = graph(api, job("test"), job("release", "test")).ok();

    assertThat(first.at("/jobs/1/after/0").asText()).isEqualTo(alive);
    assertThat(graph(api, job("test"), job("release", "test")).ok()).isEqualTo(first);
    assertThat(api.post("/v1/jobs", job("release", alive)).status()).isEqualTo(200);
  }

  @Test
  @CiTier
  void no_job_waits_for_ever_for_one_that_ended_on_another_replica_as_it_was_enqueued() {
    try (TestDatabase database = TestDatabase.postgresql()) {
      Api one = database.serve();
      Api other = database.serve();
      for (int round = 0; round < 50; round++) {
        String first = one.aClaimedJob("w");
        CompletableFuture<Api.Answer> second = other.postLater("/v1/jobs", "{\"queue\": \"later\", " + after(first) + "}");
        one.call("complete", first, "w").ok();
        second.join().ok();
      }
      awaitSettled(database);
      assertThat(one.post("/v1/jobs/claim", "{\"queues\": [\"later\"], \"worker\": \"w\", \"max_jobs\": 100}").ok().get("jobs")).hasSize(50);
    }
  }

  @Test
  void a_waiting_job_whose_row_somebody_holds_keeps_no_other_waiting_and_goes_on_when_it_is_free() throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql(); Connection prompt = database.connect(); Statement typed = prompt.createStatement()) {
      Api api = database.serve();
      List<String> ids = graph(api, job("test"), job("held", "test"), job("free", "test")).ok().findValuesAsText("job_id");
      api.claim("w");
      typed.execute("begin; select from job where job_id = '" + ids.get(1) + "' for update");

      api.call("complete", ids.get(0), "w").ok();

      assertThat(api.claim("w", Api.SOON).findValuesAsText("name")).containsExactly("free");
      typed.execute("rollback");
      assertThat(api.claim("w", Api.SOON).findValuesAsText("name")).containsExactly("held");
    }
  }

  @Test
  void a_large_call_does_not_ask_the_database_once_for_each_job_nor_does_its_repeat() throws IOException {
    String[] chain = IntStream.range(0, 1_000).mapToObj(i -> job("c" + i, i == 0 ? new String[0] : new String[] {"c" + (i - 1)}))
        .map(job -> job.replaceFirst("\"unique_key\": \"\\w+\", ", "")).toArray(String[]::new);
    String[] fan = IntStream.range(0, 1_000).mapToObj(i -> i == 0 ? job("root") : job("f" + i, "root")).toArray(String[]::new);
    try (TestDatabase database = TestDatabase.postgresql(); DatabaseLine line = new DatabaseLine(database)) {
      Api api = line.serve(CallLimits.ofTime(Duration.ofMinutes(1)));

      for (String[] jobs : List.of(chain, fan, fan)) {
        int before = line.sent();
        graph(api, jobs).ok();
        assertThat(line.sent() - before).isLessThan(jobs.length / 2);
      }

      assertThat(database.rows("select (select count(*) from job), (select count(*) from job_dependency)")).containsExactly("2000|1998");
      assertThat(claimed(api)).containsExactly("c0", "root");
    }
  }

  private static String job(String name, String... after) {
    return "{\"queue\": \"q\", \"name\": \"" + name + "\", \"unique_key\": \"" + name + "\", " + after(after) + "}";
  }

  private static String after(String... jobs) {
    return Stream.of(jobs).map(job -> "\"" + job + "\"").collect(Collectors.joining(", ", "\"after\": [", "]"));
  }

  private static Api.Answer graph(Api api, String... jobs) {
    return api.post("/v1/jobs/batch", "{\"jobs\": [" + String.join(", ", jobs) + "]}");
  }

  private static String refusal(Api api, String... jobs) {
    Api.Answer answer = graph(api, jobs);
    answer.refused(400, "invalid_argument");
    return answer.json().get("detail").asText();
  }

  private static List<String> claimed(Api api) {
    return api.claim("w", "\"max_jobs\": 10").findValuesAsText("name");
  }

  private static void awaitSettled(TestDatabase database) {
    await().until(() -> database.number("select count(*) from job_dependency where unsettled") == 0);
  }
}
