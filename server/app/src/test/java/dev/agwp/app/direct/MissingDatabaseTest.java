package dev.agwp.app.direct;

import static dev.agwp.app.AgwpCommand.here;
import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.app.AgwpCommand;
import dev.agwp.app.AgwpCommand.Ran;
import dev.agwp.server.testing.Signer;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command.Finished;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Administration commands that run in a directory without the server's SQLite file. */
@CiTier
final class MissingDatabaseTest {
  private static final String CREATE = "token create --principal=ci --scope=read";

  @TempDir
  private Path directory;

  @ParameterizedTest
  @ValueSource(strings = {CREATE, "key add --principal=ci --public-key=key.pub", CREATE + " --config=relative.yaml"})
  void implicit_or_configured_relative_path_creates_no_database(String command) throws IOException {
    Files.writeString(directory.resolve("key.pub"), Signer.ed25519().key().publicHalf().pem());
    Files.writeString(directory.resolve("relative.yaml"), "db: jdbc:sqlite:agwp.db");

    Finished rejected = run(command);

    assertThat(rejected.status()).isOne();
    assertThat(rejected.output()).contains("there is no database at " + directory.toRealPath().resolve("agwp.db"), "--db");
    assertThat(directory).isDirectoryNotContaining("glob:**.db*");
  }

  @ParameterizedTest
  @ValueSource(strings = {"token list", "token revoke 0123456789abcdef", "key list", "key show sha256:00", "key revoke sha256:00"})
  void command_that_adds_nothing_creates_no_database(String command) {
    Ran rejected = here((command + " --db=jdbc:sqlite:" + directory.resolve("typo.db")).split(" ", -1));

    assertThat(rejected.status()).isOne();
    assertThat(rejected.err()).contains("there is no database at " + directory.resolve("typo.db"));
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void relative_path_on_the_command_line_creates_the_database_and_reports_where() throws IOException {
    assertThat(run(CREATE + " --db=jdbc:sqlite:agwp.db").orThrow())
        .contains("Created a new database at " + directory.toRealPath().resolve("agwp.db"));

    assertThat(run(CREATE).orThrow()).contains("agwp_").doesNotContain("Created");
  }

  @Test
  void configured_absolute_path_creates_the_database() throws IOException {
    Files.writeString(directory.resolve("absolute.yaml"), "db: jdbc:sqlite:" + directory.resolve("first.db"));

    run(CREATE + " --config=absolute.yaml").orThrow();

    assertThat(directory.resolve("first.db")).isNotEmptyFile();
  }

  private Finished run(String command) {
    return new AgwpCommand(directory).run(command.split(" ", -1));
  }
}
