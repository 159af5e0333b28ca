package dev.agwp.server.storage;

import static dev.agwp.app.AgwpCommand.here;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.app.AgwpCommand.Ran;
import dev.agwp.server.caller.NamePatterns;
import dev.agwp.server.caller.Scope;
import dev.agwp.server.job.HotStatements;
import dev.agwp.server.job.store.JobSearch.LookUp;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.Thorough;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** {@code agwp-server index} (ADR-0052); {@code -Dthorough} asks among a million. */
@Execution(ExecutionMode.CONCURRENT)
@Thorough
final class SearchIndexesTest {
  private static final int JOBS = Thorough.ASKED ? 1_000_000 : 21_000;
  private static final int PAGE = 10;

  /** What all jobs have but the oldest, and what that one has. */
  private record Filter(String parameter, String by, String frequent, String rare) {}

  private static final List<Filter> FILTERS = List.of(new Filter("queue", "queue", "many", "q"), new Filter("labels", "label", "all", "first"),
      new Filter("worker", "worker", "busy", "w"), new Filter("outcome", "outcome", "passed", "failed"),
      new Filter("error_reason", "error_reason", "io", "timeout"), new Filter("text", "text", "fine", "broken"));

  @EveryDatabase
  void one_page_finds_an_old_job_whichever_filter_is_the_rare_one(TestDatabase database) throws SQLException {
    Api api = database.serve();
    String old = failedThenCompleted(api, "Links are broken");
    database.insertJobs("with recursive numbers (n) as (select 1 union all select n + 1 from numbers where n < " + JOBS + ") "
        + "insert into job (job_id, queue, state, claimable, priority, run_at, max_attempts, created_at, updated_at, "
        + "claimed_by, outcome, error_reason, error_at, summary) "
        + "select 'j' || n, 'many', 'succeeded', 1 = 0, 0, n, 5, n, n, 'a|b|busy', 'passed', 'io', n, 'fine' from numbers");
    database.change("insert into job_label (label, seq) select 'all', seq from job where queue = 'many'");

    index(database);

    database.change("analyze");
    for (Filter rare : FILTERS) {
      assertThat(found(api, rare.parameter() + "=" + rare.rare())).containsExactly(old);
      String withAllOthers = FILTERS.stream().map(each -> each.parameter() + "=" + (each == rare ? each.rare() : each.frequent()))
          .collect(Collectors.joining("&"));
      assertThat(found(api, withAllOthers)).isEmpty();
      assertThat(api.get("/v1/jobs?page_size=2&" + rare.parameter() + "=" + rare.frequent()).ok().findValuesAsText("job_id"))
          .containsExactly("j" + JOBS, "j" + (JOBS - 1));
      assertLookedUp(database, new LookUp(rare.by(), rare.rare()), 4 * PAGE);
      // A frequent text is read for a whole block of jobs, or two.
      assertLookedUp(database, new LookUp(rare.by(), rare.frequent()), rare.by().equals("text") ? 40_000 : 4 * PAGE);
    }
    assertThat(counted(api, "text=fine")).isEqualTo(JOBS);
  }

  @EveryDatabase
  void where_a_page_ends_tells_nothing_of_what_jobs_of_hidden_queues_say(TestDatabase database) {
    Api api = database.serve();
    failedThenCompleted(api, "the secret is tulip");
    // So many that one more fills a page, and one that has neither guess.
    database.insertJobs("with recursive numbers (n) as (select 1 union all select n + 1 from numbers where n < 10000) "
        + "insert into job (job_id, queue, state, claimable, priority, run_at, max_attempts, created_at, updated_at, summary) "
        + "select 'j' || n, 'mine', 'succeeded', 1 = 0, 0, n, 5, n, n, case when n > 1 then 'tulip daisy' end from numbers");
    index(database);
    Api mine = api.as(database.aToken("team", new NamePatterns(List.of("mine")), Scope.READ));

    assertThat(mine.get("/v1/job-counts?queue=mine&text=tulip").ok()).isEqualTo(mine.get("/v1/job-counts?queue=mine&text=daisy").ok());
  }

  @EveryDatabase
  void indexes_change_nothing_of_what_is_found(TestDatabase database) {
    Api api = database.serve();
    failedThenCompleted(api, "100% of \\\"Links\\\" are_broken");
    index(database);
    failedThenCompleted(api, "Größe 😀😀 OR links*");
    database.deleteJobs("job_id = '" + failedThenCompleted(api, "links that are gone") + "'");
    List<String> searches = Stream.of("LINKS", "0% o", "\"links\"", "e_b", "öße", "😀😀", " OR ", "ks*", "ks", "no answer", "timeout")
        .map(text -> "text=" + URLEncoder.encode(text, StandardCharsets.UTF_8)).toList();

    List<List<String>> indexed = searches.stream().map(search -> found(api, search)).toList();
    index(database, "--drop");

    assertThat(indexed).noneMatch(List::isEmpty).isEqualTo(searches.stream().map(search -> found(api, search)).toList());
  }

  @EveryDatabase
  void no_claim_or_completion_is_planned_with_them(TestDatabase database) throws SQLException {
    index(database);

    for (Map.Entry<String, Map<String, Object>> hot : HotStatements.all().entrySet()) {
      assertThat(new HotStatement(database.url(), HotStatements.id(hot.getKey()), hot.getValue(), List.of("job"))
          .explained(database.isPostgresql() ? "explain (generic_plan) " : "explain query plan ").toString()).as(hot.getKey())
          .doesNotContain("job_by_worker", "job_by_outcome", "job_by_reason", "job_text");
    }
  }

  @EveryDatabase
  void a_run_makes_what_the_last_one_left_out_and_wants_a_database_of_ours(TestDatabase database) {
    index(database);
    database.change("drop index job_by_reason");

    index(database);

    assertThatNoException().isThrownBy(() -> database.change("drop index job_by_reason"));
    try (TestDatabase empty = database.empty()) {
      assertThat(here("index", "--db", empty.url()).err()).startsWith("Failed: ").hasLineCount(1);
    }
  }

  private static void assertLookedUp(TestDatabase database, LookUp lookUp, int rowsMax) throws SQLException {
    HotStatement hot = new HotStatement(database.url(), HotStatements.id("searchedTo"), Map.of("lookUp", lookUp, "queue", lookUp.value(),
        "states", List.of("succeeded", "dead"), "fromSeq", 0L, "beforeSeq", Long.MAX_VALUE, "jobsMax", PAGE), List.of("job", "job_label"));
    if (database.isPostgresql()) {
      assertThat(hot.rowsRead()).as(lookUp.toString()).isLessThanOrEqualTo(rowsMax);
    } else {
      assertThat(hot.explained("explain query plan ")).as(lookUp.toString())
          .anyMatch(step -> step.matches("(SEARCH job USING .*INDEX job_by_|SEARCH job_label|SCAN job_text VIRTUAL TABLE INDEX).*"));
    }
  }

  private static void index(TestDatabase database, String... options) {
    Ran ran = here(Stream.concat(Stream.of("index", "--db", database.url()), Stream.of(options)).toArray(String[]::new));
    assertThat(ran.status()).as(ran.err()).isZero();
  }

  private static String failedThenCompleted(Api api, String summary) {
    String jobId = api.aClaimedJob("w", "\"labels\": [\"first\"]");
    api.call("fail", jobId, "w", "\"retry_delay_seconds\": 0, \"reason\": \"timeout\", \"message\": \"no answer\"").ok();
    api.claim("w");
    api.post("/v1/jobs/" + jobId + "/complete", "{\"worker\": \"w\", \"outcome\": \"failed\", \"summary\": \"" + summary + "\"}").ok();
    return jobId;
  }

  /** Of a list that is one page. */
  private static List<String> found(Api api, String parameters) {
    JsonNode page = api.get("/v1/jobs?" + parameters).ok();
    assertThat(page.has("next_page_token")).as(parameters).isFalse();
    return page.findValuesAsText("job_id");
  }

  private static int counted(Api api, String parameters) {
    int jobs = 0;
    for (String from = ""; from != null;) {
      JsonNode page = api.get("/v1/job-counts?" + parameters + from).ok();
      jobs += page.at("/groups/0/jobs").asInt();
      from = page.has("next_page_token") ? "&page_token=" + page.get("next_page_token").asText() : null;
    }
    return jobs;
  }
}
