package dev.agwp.cli.queues;

import static dev.agwp.app.AgwpCommand.here;
import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.app.AgwpCommand.Ran;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.TestDatabase;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class FairQueueCommandsTest {
  private static final String KEY = "\"concurrency_key\": \"acme\"";

  private final TestDatabase database = TestDatabase.sqlite();
  private final Api api = database.serve();

  @AfterEach
  void stop() {
    database.close();
  }

  @Test
  void options_set_and_remove_fairness_and_override_the_request() {
    Ran set = call("queues", "set", "q", "{\"rate_limit_per_key\": 1, \"concurrency_limit\": 7}", "--fair", "--rate-limit-per-key", "30",
        "--rate-limit-per-key-period", "2m");

    assertThat(set.status()).as(set.err()).isZero();
    assertThat(call("queues", "show", "q").out().replaceAll(" +", " ").lines())
        .contains("fair true", "rate_limit_per_key 30", "rate_limit_per_key_period_seconds 120", "concurrency_limit 7", "demand 0");

    assertThat(call("queues", "set", "q", "--no-fair", "--rate-limit-per-key", "0").status()).isZero();
    assertThat(api.get("/v1/queues/q").ok().fieldNames()).toIterable().contains("concurrency_limit").doesNotContain("fair", "rate_limit_per_key");
  }

  @Test
  void missing_or_contradictory_settings_are_usage_errors() {
    assertThat(call("queues", "set", "q").status()).isEqualTo(2);
    assertThat(call("queues", "set", "q", "--fair", "--no-fair").status()).isEqualTo(2);
    api.get("/v1/queues/q").refused(404, "not_found");
  }

  @Test
  void listings_show_demand_and_explain_the_rate_limit_per_key() {
    api.patch("/v1/queues/q", """
        {"fair": true, "concurrency_limit_per_key": 5, "rate_limit_per_key": 1, "rate_limit_per_key_period_seconds": 86400}""").ok();
    api.aClaimedJob("w", KEY);
    String limited = api.aQueuedJob(KEY);
    api.aQueuedJob();

    assertThat(call("queues").out()).containsPattern("CANCELLED +DEMAND\nq +active +2 .* 2\n");
    assertThat(call("jobs", "show", limited).out()).containsPattern("waiting_for +rate_limit_per_key \\(its concurrency_key has reached");
  }

  @Test
  void doctor_ignores_jobs_that_wait_only_for_their_key() {
    api.aClaimedJob("w", KEY);
    api.aQueuedJob(KEY);
    database.change("update job set run_at = 1");
    assertThat(call("doctor").out()).containsPattern("ok +waiting");

    api.aQueuedJob();
    database.change("update job set run_at = 1");
    assertThat(call("doctor").out()).containsPattern("warning +waiting +.* in q\\. ");
  }

  private Ran call(String... command) {
    return here(Stream.concat(Stream.of(command), Stream.of("--server", api.base().toString())).toArray(String[]::new));
  }
}
