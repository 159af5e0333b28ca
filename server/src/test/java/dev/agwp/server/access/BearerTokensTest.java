package dev.agwp.server.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.server.caller.Scope;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import java.time.Duration;

/** ADR-0017. */
final class BearerTokensTest {
  @EveryDatabase
  void a_token_is_not_read_anew_for_each_call(TestDatabase database) {
    database.aToken("so-that-one-is-asked-for", Scope.values());
    Api api = database.serve();

    // With another token where the machine was so slow that its two seconds were over.
    await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
      String token = database.aToken("ci", Scope.values());
      api.as(token).get("/v1/queues").ok();
      database.expire(token);

      assertThat(api.as(token).get("/v1/queues").status()).isEqualTo(200);
    });
  }
}
