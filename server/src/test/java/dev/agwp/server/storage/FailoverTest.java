package dev.agwp.server.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.server.AgwpServer;
import dev.agwp.server.lease.Leases;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.InstalledPostgres;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.CiTier;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A server keeps running while a standby that lacks the last writes is promoted (ADR-0032). */
@CiTier
final class FailoverTest {
  @TempDir
  private Path directory;

  @Test
  void failover_keeps_claims_and_leases_and_issues_no_token_twice() throws IOException {
    try (InstalledPostgres postgres = new InstalledPostgres(directory, UnaryOperator.identity())) {
      postgres.create(directory.resolve("primary"));
      try (AgwpServer server = TestDatabase.serve(postgres)) {
        Api api = Api.at(server.uri());
        Leases leases = Leases.of(api);
        String kept = api.aClaimedJob("w");
        String reclaimed = api.aClaimedJob("w");
        ObjectNode keptLease = leases.given("alice", "a");
        postgres.run("pg_basebackup", "-c", "fast", "--no-sync", "--write-recovery-conf", "-D", "standby");
        api.call("release", reclaimed, "w").ok();
        assertThat(api.claim("w").findValuesAsText("attempts")).containsExactly("2");
        assertThat(leases.given("bob", "b").get("fencing_token").asLong()).isEqualTo(2);

        postgres.stop();
        postgres.start(directory.resolve("standby"));
        // These connections are opened before the promotion, and outlive it.
        await().atMost(Duration.ofSeconds(30)).until(() -> api.get("/v1/jobs/" + kept).status() == 200);
        postgres.run("pg_ctl", "promote", "-D", "standby");
        await().atMost(Duration.ofSeconds(30)).until(() -> api.call("heartbeat", kept, "w", "\"fencing_token\": 1").status() == 200);

        api.call("complete", kept, "w", "\"fencing_token\": 1").ok();
        leases.renew(keptLease).ok();
        assertThat(leases.given("carol", "b").get("fencing_token").asLong()).isEqualTo(1_000_002);
        assertThat(new Leases(api, "new").given("carol", "b").get("fencing_token").asLong()).isEqualTo(1_000_001);
        assertThat(api.job(api.aClaimedJob("w")).get("attempts").asLong()).isOne();

        api.call("release", reclaimed, "w", "\"fencing_token\": 1").ok();
        assertThat(api.claim("w").findValuesAsText("attempts")).containsExactly("1000001");
        api.call("complete", reclaimed, "w", "\"fencing_token\": 2").refused(409, "failed_precondition");
        api.call("release", reclaimed, "w", "\"fencing_token\": 1000001").ok();
        assertThat(api.claim("w").findValuesAsText("attempts")).containsExactly("1000002");
      }
    }
  }
}
