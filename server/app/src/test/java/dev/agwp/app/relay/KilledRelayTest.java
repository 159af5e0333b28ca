package dev.agwp.app.relay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.app.AgwpCommand;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.Thorough;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;

@Thorough
final class KilledRelayTest {
  private static final int ROUNDS = 20;
  private static final int ROWS_PER_ROUND = 500;
  private static final Duration WITHIN = Duration.ofMinutes(2);

  @EveryDatabase
  void every_committed_row_becomes_exactly_one_job(TestDatabase database, @TempDir Path directory) throws Exception {
    Api api = database.serve();
    Random random = new Random(108);
    try (TestDatabase application = Outboxes.ofSameKindAs(database)) {
      ProcessBuilder command = new AgwpCommand(directory).command("relay", "--source", application.url(), "--server", api.base().toString())
          .redirectErrorStream(true).redirectOutput(Redirect.appendTo(directory.resolve("relay.log").toFile()));
      Process[] relays = {command.start(), command.start()};
      try {
        for (int round = 0; round < ROUNDS; round++) {
          long jobsBefore = jobs(database);
          commitRound(application, database, round * ROWS_PER_ROUND);
          await().atMost(WITHIN).pollInterval(Duration.ofMillis(5)).until(() -> jobs(database) > jobsBefore);
          Thread.sleep(random.nextInt(60));
          // Both, so that the one that is sending is among them.
          for (int i = 0; i < relays.length; i++) {
            relays[i].destroyForcibly().waitFor();
          }
          relays = new Process[] {command.start(), command.start()};
        }
        await().atMost(WITHIN).until(() -> application.number("select count(*) from agwp_outbox") == 0);
      } finally {
        for (Process relay : relays) {
          relay.destroyForcibly().waitFor();
        }
      }
    }

    assertThat(database.rows("select payload from job_definition").stream().sorted().toList())
        .isEqualTo(IntStream.range(0, ROUNDS * ROWS_PER_ROUND).mapToObj(n -> "{\"n\":" + n + "}").sorted().toList());
  }

  /** On PostgreSQL, the first half commits only after a relay has sent rows with higher positions. SQLite has one writer at a time. */
  private static void commitRound(TestDatabase application, TestDatabase database, int first) throws SQLException {
    try (Connection early = application.connect(); Connection late = application.connect()) {
      early.setAutoCommit(false);
      insert(early, -10, 0);
      early.rollback();
      insert(early, first, first + ROWS_PER_ROUND / 2);
      if (!application.isPostgresql()) {
        early.setAutoCommit(true);
      }
      late.setAutoCommit(false);
      insert(late, first + ROWS_PER_ROUND / 2, first + ROWS_PER_ROUND);
      late.setAutoCommit(true);
      if (application.isPostgresql()) {
        await().atMost(WITHIN).until(() -> jobs(database) > first);
        early.commit();
      }
    }
  }

  private static void insert(Connection connection, int from, int to) throws SQLException {
    for (int n = from; n < to; n++) {
      Outboxes.insert(connection, "{\"queue\": \"q\", \"payload\": {\"n\": " + n + "}}");
    }
  }

  private static long jobs(TestDatabase database) {
    return database.number("select count(*) from job");
  }
}
