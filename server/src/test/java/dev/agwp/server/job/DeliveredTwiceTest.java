package dev.agwp.server.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.AuditRows;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.testing.Timed;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** One replica has claimed under a request id and not committed yet, when another claims under it in a transaction of its own. */
@Timed
final class DeliveredTwiceTest {
  private static final String CLAIM = "{\"queues\": [\"q\"], \"worker\": \"w\", \"request_id\": \"r\"}";

  private final TestDatabase database = TestDatabase.postgresql();
  private final Api here = database.serve();
  private final Api there = database.serve();
  private final String held = here.aClaimedJob("w");
  private final String first = here.aQueuedJob();
  private final String second = here.aQueuedJob();

  @AfterEach
  void close() {
    database.close();
  }

  @Test
  void a_large_completion_is_applied_and_its_next_job_is_that_of_the_other_delivery() throws SQLException {
    JsonNode completed = besideUncommittedClaim("/v1/jobs/" + held + "/complete", """
        {"worker": "w", "outcome": "passed", "result": {"a": "%s"}, "claim_next": {"queues": ["q"], "request_id": "r"}}"""
        .formatted("x".repeat(70_000)));

    assertThat(completed.get("state").asText()).isEqualTo("succeeded");
    assertThat(completed.at("/next_job/job_id").asText()).isEqualTo(first);
  }

  @Test
  void a_claim_whose_shared_transaction_has_failed_gets_the_job_of_the_other_delivery() throws SQLException {
    database.change("create sequence tries; create function fail() returns trigger language plpgsql as $$ begin raise 'no'; end $$");
    database.change("create trigger once before update on job for each row when (nextval('tries') = 2) execute function fail()");

    assertThat(besideUncommittedClaim("/v1/jobs/claim", CLAIM).findValuesAsText("job_id")).containsExactly(first);
  }

  private JsonNode besideUncommittedClaim(String path, String request) throws SQLException {
    // Or the sealer would wait for the lock too.
    AuditRows.awaitSealed(database);
    try (Connection prompt = database.connect(); Statement typed = prompt.createStatement()) {
      typed.execute("begin; lock table audit_segment in share mode");
      CompletableFuture<Api.Answer> claim = there.postLater("/v1/jobs/claim", CLAIM);
      await().until(() -> database.waitingForLocks() == 1);
      CompletableFuture<Api.Answer> again = here.postLater(path, request);
      await().until(() -> database.waitingForLocks() == 2);
      typed.execute("rollback");

      assertThat(claim.join().ok().findValuesAsText("job_id")).containsExactly(first);
      JsonNode answer = again.join().ok();
      assertThat(here.job(second).get("attempts").asInt()).isZero();
      return answer;
    }
  }
}
