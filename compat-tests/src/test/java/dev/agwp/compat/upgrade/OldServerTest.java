package dev.agwp.compat.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.compat.Postgres;
import dev.agwp.compat.Releases;
import dev.agwp.compat.upgrade.FrozenData.Engine;
import dev.agwp.sdk.testing.ServerProcess;
import dev.agwp.testing.Command;
import dev.agwp.testing.Command.Finished;
import dev.agwp.testing.Thorough;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A released server and this release never share a database. */
@Thorough
final class OldServerTest {
  @TempDir
  private Path directory;

  static Stream<Arguments> servers() {
    return Releases.released().stream().filter(release -> release.startsWith("1."))
        .flatMap(release -> Stream.of(Engine.values()).map(engine -> Arguments.of(release, engine)));
  }

  @ParameterizedTest
  @MethodSource("servers")
  void running_server_blocks_the_upgrade_and_cannot_start_after_it(String release, Engine engine) {
    Path jar = Releases.serverJar(release);
    String url = engine == Engine.SQLITE ? "jdbc:sqlite:" + directory.resolve("agwp.db") : Postgres.emptyDatabase();
    try (ServerProcess old = ServerProcess.startWithoutLog(jar, url)) {
      Finished rejected = ServerProcess.command("migrate", "--db", url);

      assertThat(rejected.status()).isOne();
      assertThat(rejected.output()).contains("Nothing was changed. Stop ").doesNotContain("migration 1 of");
      new ApiClient(old.uri(), "").post("/v1/jobs", "{\"queue\": \"q\"}");
    }

    assertThat(ServerProcess.command("migrate", "--db", url).orThrow()).contains("migration 1 of", "The schema is up to date");

    List<String> serve = new ArrayList<>(List.of("timeout", "120"));
    serve.addAll(ServerProcess.program(jar));
    serve.addAll(List.of("serve", "--port", "0", "--db", url));
    Finished shutOut = Command.run(directory, serve);
    assertThat(shutOut.status()).isOne();
    assertThat(shutOut.output()).contains("THIS DATABASE WAS UPGRADED TO AGWP 2");
  }
}
