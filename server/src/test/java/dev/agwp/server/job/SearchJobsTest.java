package dev.agwp.server.job;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.caller.NamePatterns;
import dev.agwp.server.caller.Scope;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.CiTier;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** listJobs by what jobs were called and what became of them. */
@Execution(ExecutionMode.CONCURRENT)
final class SearchJobsTest {
  /** As many as a page of a search looks at. */
  private static final int LOOKED_AT_MAX = 10_000;
  private static final int BATCH = 1_000;

  @EveryDatabase
  void a_blank_is_found_only_in_jobs_that_say_one(TestDatabase database) {
    Api api = database.serve();
    String withBlank = api.aQueuedJob();
    String oneWord = api.aQueuedJob();
    api.aQueuedJob();
    database.change("update job set summary = 'two words' where job_id = '" + withBlank + "'");
    database.change("update job set summary = 'word' where job_id = '" + oneWord + "'");

    assertThat(api.get("/v1/jobs?text=%20").ok().findValuesAsText("job_id")).containsExactly(withBlank);
    assertThat(api.get("/v1/jobs?text=%20%20").ok().findValuesAsText("job_id")).isEmpty();
  }

  @EveryDatabase
  void jobs_are_found_by_their_labels(TestDatabase database) {
    Api api = database.serve();
    String nightly = api.aQueuedJob("\"labels\": [\"commit=1f\", \"nightly\", \"nightly\"]");
    String other = api.aQueuedJob("\"labels\": [\"commit=1f\"]");
    api.aQueuedJob();

    assertThat(search(api, "labels=commit=1f")).containsExactly(other, nightly);
    assertThat(search(api, "labels=commit=1f,nightly")).containsExactly(nightly);
    assertThat(search(api, "labels=commit=1f&queue=other")).isEmpty();
    assertThat(search(api, "labels=commit")).isEmpty();
    assertThat(api.job(nightly).get("labels")).extracting(JsonNode::asText).containsExactly("commit=1f", "nightly");
    assertThat(api.job(api.aQueuedJob()).has("labels")).isFalse();
    api.post("/v1/jobs", "{\"queue\": \"q\", \"labels\": [\"a,b\"]}").refused(400, "invalid_argument");
  }

  @EveryDatabase
  void labels_go_with_their_job(TestDatabase database) {
    Api api = database.serve();
    api.aQueuedJob("\"labels\": [\"nightly\", \"commit=1f\"]");

    database.deleteJobs("true");

    assertThat(database.number("select count(*) from job_label")).isZero();
  }

  @EveryDatabase
  void jobs_are_found_by_what_became_of_them(TestDatabase database) {
    Api api = database.serve();
    String failed = api.aClaimedJob("runner-1");
    api.post("/v1/jobs/" + failed + "/complete", "{\"worker\": \"runner-1\", \"outcome\": \"failed\", \"summary\": \"3 Links are broken\"}").ok();
    String passed = api.aClaimedJob("1");
    api.call("complete", passed, "1").ok();
    String dead = api.aClaimedJob("runner-1");
    api.call("fail", dead, "runner-1", "\"terminal\": true, \"reason\": \"timeout\", \"message\": \"no answer\"").ok();

    assertThat(search(api, "worker=runner-1")).containsExactly(dead, failed);
    assertThat(search(api, "worker=1")).containsExactly(passed);
    assertThat(search(api, "outcome=failed")).containsExactly(failed);
    assertThat(search(api, "error_reason=timeout&queue=q&state=dead")).containsExactly(dead);
    assertThat(search(api, "text=links%20ARE")).containsExactly(failed);
    assertThat(search(api, "text=NO%20answer")).containsExactly(dead);
    assertThat(search(api, "text=%25")).isEmpty();
    assertThat(search(api, "worker=1&outcome=failed&error_reason=r&text=t&created_after=2020-01-01T00:00:00Z&created_before=2100-01-01T00:00:00Z"))
        .isEmpty();
    api.get("/v1/jobs?text=%00").refused(400, "invalid_argument");
    api.get("/v1/jobs?error_reason=%00").refused(400, "invalid_argument");
    JsonNode page = api.get("/v1/jobs?worker=runner-1&page_size=1").ok();
    assertThat(ClaimTest.ids(page.get("jobs"))).containsExactly(dead);
    assertThat(search(api, "worker=runner-1&page_size=1&page_token=" + page.get("next_page_token").asText())).containsExactly(failed);
    assertThat(api.get("/v1/jobs?outcome=good").json().toString()).contains("outcome must be one of passed, failed, got");
  }

  @EveryDatabase
  void jobs_are_found_by_when_they_were_enqueued(TestDatabase database) {
    Api api = database.serve();
    List<String> ids = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      ids.add(api.aQueuedJob());
    }
    // The first at 01:00 of this day, and one an hour.
    database.change("update job set created_at = 1796083200000 + 3600000 * (seq - (select min(seq) from job) + 1)");

    assertThat(search(api, "created_after=2026-12-01T02:00:00Z&created_before=2026-12-01T04:00:00Z")).containsExactly(ids.get(2), ids.get(1));
    assertThat(search(api, "created_after=2026-12-01T06:00:00%2B01:00")).containsExactly(ids.get(4));
    assertThat(search(api, "created_before=2026-12-01T01:00:00Z")).isEmpty();
    assertThat(search(api, "created_before=2026-12-01T05:00:01Z")).hasSize(5);
    Api.Answer refused = api.get("/v1/jobs?created_after=yesterday");
    refused.refused(400, "invalid_argument");
    assertThat(refused.json().toString()).contains("created_after must be");
  }

  @EveryDatabase
  @CiTier
  void a_search_looks_at_so_many_jobs_at_a_time_and_misses_none(TestDatabase database) {
    Api api = database.serve();
    String first = api.aQueuedJob("\"labels\": [\"all\", \"first\"]");
    String batch = "{\"jobs\": [" + String.join(",", Collections.nCopies(BATCH, "{\"queue\": \"q\", \"labels\": [\"all\"]}")) + "]}";
    for (int i = 0; i < LOOKED_AT_MAX / BATCH; i++) {
      api.post("/v1/jobs/batch", batch).ok();
    }
    database.change("update job set outcome = 'passed' where seq = (select min(seq) from job)");

    for (String search : List.of("outcome=passed", "outcome=passed&queue=q", "outcome=passed&labels=all")) {
      JsonNode page = api.get("/v1/jobs?" + search).ok();
      assertThat(page.get("jobs")).isEmpty();
      assertThat(search(api, search + "&page_token=" + page.get("next_page_token").asText())).containsExactly(first);
    }
    assertThat(search(api, "labels=all,first")).containsExactly(first);
    assertThat(counts(api, "")).containsExactly("queued 10000");
    assertThat(counts(api, "page_token=" + api.get("/v1/job-counts").ok().get("next_page_token").asText())).containsExactly("queued 1");
  }

  @EveryDatabase
  void jobs_are_counted_by_what_they_have_in_common(TestDatabase database) {
    Api api = database.serve();
    api.call("fail", api.aClaimedJob("w", "\"labels\": [\"a\", \"b\"]"), "w", "\"terminal\": true, \"reason\": \"timeout\"").ok();
    api.call("complete", api.aClaimedJob("w", "\"labels\": [\"b\"]"), "w").ok();
    api.aQueuedJob();

    assertThat(counts(api, "group_by=label")).containsExactly("b 2", " 1", "a 1");
    assertThat(counts(api, "group_by=worker")).containsExactly("w 2", " 1");
    assertThat(counts(api, "group_by=outcome")).containsExactly(" 2", "passed 1");
    assertThat(counts(api, "group_by=queue&labels=b")).containsExactly("q 2");
    assertThat(counts(api, "group_by=error_reason&queue=q&state=dead")).containsExactly("timeout 1");
    api.get("/v1/job-counts?group_by=payload").refused(400, "invalid_argument");
    api.as(database.aToken("ci", new NamePatterns(List.of("mine")), Scope.READ)).get("/v1/job-counts").refused(403, "permission_denied");
  }

  @EveryDatabase
  void a_page_of_counts_ends_sooner_where_labels_are_many_and_the_next_goes_on_from_there(TestDatabase database) {
    Api api = database.serve();
    List<String> jobs = IntStream.range(0, 1_000)
        .mapToObj(job -> "{\"queue\": \"q\", \"labels\": " + IntStream.range(0, 16).mapToObj(i -> "\"" + job + "-" + i + "\"").toList() + "}")
        .toList();
    api.post("/v1/jobs/batch", "{\"jobs\": " + jobs + "}").ok();

    JsonNode first = api.get("/v1/job-counts?group_by=label").ok();
    JsonNode last = api.get("/v1/job-counts?group_by=label&page_token=" + first.get("next_page_token").asText()).ok();

    assertThat(last.has("next_page_token")).isFalse();
    assertThat(first.findValuesAsText("value")).hasSize(12_000).contains("999-0");
    assertThat(Stream.of(first, last).flatMap(page -> page.findValuesAsText("value").stream()).collect(Collectors.toSet())).hasSize(16_000);
    assertThat(last.get("groups")).hasSize(4_000);
  }

  private static List<String> counts(Api api, String parameters) {
    return api.get("/v1/job-counts?" + parameters).ok().get("groups").valueStream()
        .map(group -> group.get("value").asText() + " " + group.get("jobs"))
        .toList();
  }

  /** Of a list that is one page. */
  private static List<String> search(Api api, String parameters) {
    JsonNode page = api.get("/v1/jobs?" + parameters).ok();
    assertThat(page.has("next_page_token")).isFalse();
    return ClaimTest.ids(page.get("jobs"));
  }
}
