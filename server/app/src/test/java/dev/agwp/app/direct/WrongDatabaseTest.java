package dev.agwp.app.direct;

import static dev.agwp.app.AgwpCommand.here;
import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.app.AgwpCommand.Ran;
import dev.agwp.testing.CiTier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands that have no database to make, with a mistyped {@code --db}. */
@CiTier
final class WrongDatabaseTest {
  @ParameterizedTest
  @ValueSource(strings = {"index", "audit verify", "queues pause q"})
  void the_file_of_another_program_is_left_as_it_is(String command, @TempDir Path folder) throws IOException, SQLException {
    Path file = folder.resolve("other.db");
    try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file); Statement statement = connection.createStatement()) {
      statement.execute("create table theirs (n integer)");
    }
    byte[] before = Files.readAllBytes(file);

    for (Path wrong : List.of(file, folder.resolve("none.db"))) {
      Ran ran = here(Stream.concat(Stream.of(command.split(" ")), Stream.of("--db", "jdbc:sqlite:" + wrong)).toArray(String[]::new));
      assertThat(ran.status()).isNotZero();
      assertThat(ran.err()).hasLineCount(1);
    }

    assertThat(file).hasBinaryContent(before);
    assertThat(folder.toFile().list()).containsExactly("other.db");
  }
}
