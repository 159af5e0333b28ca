package dev.agwp.server.retention.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.server.background.Background;
import dev.agwp.server.retention.Retention;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.LogLines;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.CiTier;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;

/** Retention goes on after a failure that nobody foresaw, but not as if its file had been written. */
@CiTier
final class BrokenOffArchiveTest {
  @EveryDatabase
  void no_job_is_removed_whose_file_was_broken_off_and_the_turn_is_given_back(TestDatabase database, @TempDir Path archive) throws IOException {
    Api api = database.serve();
    List<String> jobIds = List.of(api.aQueuedJob(), api.aQueuedJob(), api.aQueuedJob());
    jobIds.forEach(jobId -> api.cancel(jobId).ok());
    database.change("update job set created_at = 1000, finished_at = 1000");
    database.change("update job_definition set options = '{\"after\": \"no list\"}' where seq = (select max(seq) from job)");

    try (LogLines log = LogLines.of(Background.class)) {
      database.serve(new Retention(null, null, Duration.ofSeconds(1), null, null, null, null, archive));
      await().until(() -> log.lines().stream().anyMatch(line -> line.getFormattedMessage().startsWith("agwp-retention failed")));
    }

    await().until(() -> database.number("select until_ms from retention_turn") <= System.currentTimeMillis());
    assertThat(database.number("select count(*) from job")).isEqualTo(jobIds.size());
    assertThat(ArchiveTest.lines(archive, "jobs")).isEmpty();
  }
}
