package dev.agwp.server.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agwp.server.AgwpDatabase;
import dev.agwp.server.testing.TestDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who can read the files of an SQLite database. */
final class SqliteFileModesTest {
  @Test
  void files_of_a_new_database_are_accessible_only_to_their_owner() throws IOException {
    try (TestDatabase database = TestDatabase.emptySqlite()) {
      database.serve().aQueuedJob();

      assertModes(database, "rw-------");
    }
  }

  @Test
  void companion_files_get_the_mode_of_an_existing_database() throws IOException {
    try (TestDatabase database = TestDatabase.sqlite()) {
      Files.setPosixFilePermissions(DatabaseKind.SQLITE.file(database.url()), PosixFilePermissions.fromString("rw-rw----"));

      database.serve().aQueuedJob();

      assertModes(database, "rw-rw----");
    }
  }

  @Test
  void url_that_makes_sqlite_open_another_file_is_rejected(@TempDir Path directory) {
    Path file = directory.resolve("agwp.db");

    assertThatThrownBy(() -> AgwpDatabase.open("jdbc:sqlite:" + file + "?unknown=1")).hasMessageContaining("SQLite opened a file other than");
    assertThat(file).doesNotExist();
  }

  private static void assertModes(TestDatabase database, String mode) throws IOException {
    for (String suffix : List.of("", "-wal", "-shm", ".migrating", ".mark")) {
      Path file = Path.of(DatabaseKind.SQLITE.file(database.url()) + suffix);
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file))).as(file.toString()).isEqualTo(mode);
    }
  }
}
