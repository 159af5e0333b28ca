package dev.agwp.server.storage.postgresql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.Thorough;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** For how long a server waits only briefly (ADR-0067). */
@Thorough
final class LockWaitsTest {
  private static final SQLException IN_VAIN = new SQLException("lock timeout", "55P03");
  private static final String OLDEST = "select txid_snapshot_xmin(txid_current_snapshot())";

  private final AtomicLong seconds = new AtomicLong();
  private final LockWaits waits = new LockWaits(() -> TimeUnit.SECONDS.toNanos(seconds.get()));

  @Test
  void a_shared_transaction_that_has_waited_for_the_audit_log_still_waits_for_no_row() throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql(); Connection ofCalls = database.connect()) {
      waits.ofTransaction(false).goesOn(IN_VAIN);
      LockWaits.Wait wait = waits.ofTransaction(true);
      wait.begin(ofCalls);
      wait.end();
      assertThat(wait.goesOn(IN_VAIN)).isTrue();

      wait.begin(ofCalls);

      assertThat(wait.goesOn(IN_VAIN)).isFalse();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void the_minute_is_prolonged_only_while_one_transaction_stays_open(boolean staysOpen) throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql(); Connection ofCall = database.connect(); Connection prompt = database.connect();
        Statement typed = prompt.createStatement()) {
      assertThat(waits.ofTransaction(false).isBrief()).isFalse();
      assertThat(waits.ofTransaction(false).goesOn(IN_VAIN)).isFalse();
      typed.execute("begin; update retention_turn set until_ms = 1");
      // Those of other tests count too.
      await().atMost(2, TimeUnit.MINUTES)
          .until(() -> database.number(OLDEST) == database.number("select cast(cast(xmax as text) as bigint) from retention_turn"));
      seconds.set(50);
      LockWaits.Wait wait = waits.ofTransaction(false);
      wait.begin(ofCall);
      assertThat(wait.isLong()).isFalse();
      if (!staysOpen) {
        typed.execute("rollback");
      }

      seconds.set(55);
      wait.begin(ofCall);
      assertThat(wait.isLong()).isTrue();
      assertThat(wait.goesOn(IN_VAIN)).isFalse();

      seconds.set(60);
      assertThat(waits.ofTransaction(false).isBrief()).isEqualTo(staysOpen);
      seconds.set(115);
      assertThat(waits.ofTransaction(false).isBrief()).isFalse();
    }
  }
}
