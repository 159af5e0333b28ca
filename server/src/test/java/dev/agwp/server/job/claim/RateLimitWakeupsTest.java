package dev.agwp.server.job.claim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.server.AgwpDatabase;
import dev.agwp.server.queue.QueueMapper;
import dev.agwp.server.storage.Database;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.testing.Timed;
import dev.agwp.testing.Thorough;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;

/** Long polls on a queue with a rate limit. */
@Timed
final class RateLimitWakeupsTest {
  @EveryDatabase
  @Thorough
  void long_polls_receive_jobs_at_the_full_rate(TestDatabase database) {
    Api api = database.serve();
    api.patch("/v1/queues/q", "{\"rate_limit\": 5}").ok();
    for (int i = 0; i < 55; i++) {
      api.aQueuedJob();
    }

    List<Instant> claimedAt = new ArrayList<>();
    while (claimedAt.size() < 55) {
      claimedAt.add(Instant.parse(api.claim("w", Api.SOON).get(0).get("updated_at").asText()));
    }

    assertThat(Duration.between(claimedAt.get(0), claimedAt.get(50))).isBetween(Duration.ofMillis(9_900), Duration.ofSeconds(11));
  }

  @EveryDatabase
  void a_full_window_opens_one_period_after_its_oldest_claim(TestDatabase file) {
    Api api = file.serve();
    api.patch("/v1/queues/q", "{\"rate_limit\": 2, \"rate_limit_period_seconds\": 3600}").ok();
    try (Database database = AgwpDatabase.open(file.url())) {
      LongFunction<Long> opensInMs = agoMs -> database.read(tx -> QueueMapper.of(tx).rateWindowOpensInMs("q", agoMs));

      api.aClaimedJob("w");
      assertThat(opensInMs.apply(0)).as("with room for another claim").isNull();

      file.change("update queue_claims set claimed_at = claimed_at - 1800000");
      api.aClaimedJob("w");
      assertThat(opensInMs.apply(0)).isBetween(1_500_000L, 1_800_000L);

      file.change("update queue_claims set claimed_at = claimed_at - 1860000");
      assertThat(opensInMs.apply(0)).as("a minute after it opened").isNull();
      assertThat(opensInMs.apply(600_000)).as("for an attempt from before it opened").isNegative();
    }
  }
}
