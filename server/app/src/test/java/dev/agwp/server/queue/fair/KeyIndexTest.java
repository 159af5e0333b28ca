package dev.agwp.server.queue.fair;

import static dev.agwp.app.AgwpCommand.here;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.agwp.app.AgwpCommand.Ran;
import dev.agwp.server.AgwpDatabase;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.problem.ErrorCode;
import dev.agwp.server.request.Deadline;
import dev.agwp.server.storage.Database;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Test;

final class KeyIndexTest {
  private static final String FAIR = "{\"fair\": true}";

  @EveryDatabase
  void the_index_exists_only_after_it_is_requested(TestDatabase database) {
    database.serve().patch("/v1/queues/q", "{\"concurrency_limit_per_key\": 2, \"fair\": false}").ok();
    assertThat(hasIndex(database)).isFalse();

    for (int run = 0; run < 2; run++) {
      Ran ran = here("index", "--fair", "--db", database.url());
      assertThat(ran.status()).as(ran.err()).isZero();
      assertThat(hasIndex(database)).isTrue();
    }
  }

  @Test
  void an_index_from_an_interrupted_build_is_rebuilt() {
    try (TestDatabase database = TestDatabase.postgresql()) {
      Api api = database.serve();
      api.patch("/v1/queues/q", FAIR).ok();
      database.change("update pg_index set indisvalid = false where indexrelid = to_regclass('job_by_key')");

      api.patch("/v1/queues/q", FAIR).ok();

      assertThat(hasIndex(database)).isTrue();
    }
  }

  @Test
  void a_slow_build_continues_after_its_request_is_rejected() throws SQLException {
    Deadline soon = new Deadline() {
      @Override
      public long remainingMs(long maxMs) {
        return Math.min(maxMs, 1_000);
      }
    };
    try (TestDatabase database = TestDatabase.postgresql(); Database opened = AgwpDatabase.open(database.url());
        Connection writer = database.connect(); Statement statement = writer.createStatement()) {
      writer.setAutoCommit(false);
      statement.execute("lock job in row exclusive mode");

      assertThatThrownBy(() -> new KeyIndex(opened, database.url()).ensure(soon))
          .isInstanceOfSatisfying(ApiException.class, rejected -> assertThat(rejected.code()).isEqualTo(ErrorCode.UNAVAILABLE));
      writer.commit();

      await().until(() -> opened.read(tx -> FairMapper.of(tx).hasIndex()));
    }
  }

  @Test
  void a_queue_does_not_become_fair_if_the_build_fails() {
    try (TestDatabase database = TestDatabase.postgresql()) {
      Api api = database.serve();
      api.aQueuedJob();
      database.change("create view job_by_key as select 1");

      assertThat(api.patch("/v1/queues/q", FAIR).text()).contains("failed_precondition", "agwp-server index --fair");
      assertThat(api.get("/v1/queues/q").ok().has("fair")).isFalse();
    }
  }

  private static boolean hasIndex(TestDatabase database) {
    try (Database opened = AgwpDatabase.open(database.url())) {
      return opened.read(tx -> FairMapper.of(tx).hasIndex());
    }
  }
}
