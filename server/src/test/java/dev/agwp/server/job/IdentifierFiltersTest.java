package dev.agwp.server.job;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.server.job.store.JobSearch;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import java.util.List;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
final class IdentifierFiltersTest {

  @EveryDatabase
  void each_filter_selects_only_its_jobs(TestDatabase database) {
    Api api = database.serve();
    api.aQueuedJob();
    for (String field : List.of("name", "unique_key", "concurrency_key", "sequence_key")) {
      String jobId = api.aQueuedJob("\"" + field + "\": \"x\"");
      api.aQueuedJob("\"" + field + "\": \"xy\"");

      assertThat(listed(api, field + "=x")).containsExactly(jobId);
      assertThat(listed(api, field + "=nosuch")).isEmpty();
      assertThat(listed(api, "queue=q&id_suffix=" + jobId.substring(28))).containsExactly(jobId);
      assertThat(api.get("/v1/job-counts?" + field + "=x").ok().at("/groups/0/jobs").asInt()).isOne();
    }
    assertThat(listed(api, "id_suffix=_")).isEmpty();
  }

  @EveryDatabase
  void part_of_a_name_matches_literally_in_any_letter_case(TestDatabase database) {
    Api api = database.serve();
    api.aQueuedJob();
    String cart = api.aQueuedJob("\"name\": \"UI-cart_tests\"");
    api.aQueuedJob("\"name\": \"cart-tests\"");

    assertThat(listed(api, "name_contains=ui-CART")).containsExactly(cart);
    assertThat(listed(api, "name_contains=t_t")).containsExactly(cart);
    assertThat(listed(api, "name_contains=cart")).hasSize(2);
  }

  @EveryDatabase
  void reruns_are_found_by_their_original(TestDatabase database) {
    Api api = database.serve();
    String original = api.aQueuedJob();
    api.cancel(original).ok();
    String copy = api.rerun(original).ok().get("job_id").asText();

    assertThat(listed(api, "rerun_of=" + original)).containsExactly(copy);
    assertThat(listed(api, "rerun_of=" + copy)).isEmpty();
    assertThat(listed(api, "is_rerun=true")).containsExactly(copy);
    assertThat(listed(api, "is_rerun=false")).containsExactly(original);
    assertThat(api.get("/v1/jobs?is_rerun=1").json().get("detail").asText()).startsWith("is_rerun must be true or false");
  }

  @EveryDatabase
  void the_first_page_has_a_rerun_however_many_jobs_are_newer(TestDatabase database) {
    Api api = database.serve();
    String original = api.aQueuedJob();
    api.cancel(original).ok();
    String copy = api.rerun(original).ok().get("job_id").asText();
    database.insertJobs("""
        with recursive numbers (n) as (select 1 union all select n + 1 from numbers where n <= %d)
        insert into job (job_id, queue, state, claimable, priority, run_at, max_attempts, created_at, updated_at)
        select 'j' || n, 'q', 'queued', true, 0, n, 5, n, n from numbers""".formatted(JobSearch.LOOKED_AT_MAX));

    assertThat(listed(api, "queue=q&rerun_of=" + original)).containsExactly(copy);
    assertThat(listed(api, "is_rerun=true")).containsExactly(copy);
  }

  private static List<String> listed(Api api, String query) {
    return api.get("/v1/jobs?" + query).ok().findValuesAsText("job_id");
  }
}
