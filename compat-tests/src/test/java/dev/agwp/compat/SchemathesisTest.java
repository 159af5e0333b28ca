package dev.agwp.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.agwp.sdk.testing.HostedServer;
import dev.agwp.sdk.testing.ServerProcess;
import dev.agwp.sdks.Toolchain;
import dev.agwp.spec.Contract;
import dev.agwp.spec.Contract.Operation;
import dev.agwp.testing.Command.Finished;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Schemathesis makes up calls from the contract alone, and holds the answers of a real server to it with all its checks. */
@Thorough
final class SchemathesisTest {
  private static final Path SOURCE = Path.of("fuzz/schemathesis");
  private static final Path TARGET = Path.of("target/schemathesis");
  private static final Toolchain PYTHON = Toolchain.of(SOURCE.resolve("schemathesis.properties"), TARGET, List.of("build", "run"));
  private static final String SEED = "--seed " + Long.getLong("seed", 1);
  private static final String SHORT = SEED + " --phases examples,fuzzing --max-examples 3";
  private static final String LONG = SEED + " --max-time " + Long.getLong("seconds", 300);

  @BeforeAll
  static void install() throws IOException {
    assumeTrue(PYTHON.isThereFor("schemathesis"));
    Files.createDirectories(TARGET);
    try (Stream<Path> files = Files.list(SOURCE)) {
      for (Path file : files.toList()) {
        Files.copy(file, TARGET.resolve(file.getFileName()), StandardCopyOption.REPLACE_EXISTING);
      }
    }
    PYTHON.run("build", Map.of()).orThrow();
  }

  @Test
  void calls_made_up_from_the_contract_are_answered_as_it_says_on_postgresql() throws IOException {
    assertNothingIsFound(Postgres.emptyDatabase());
  }

  @Test
  void calls_made_up_from_the_contract_are_answered_as_it_says_on_sqlite(@TempDir Path folder) throws IOException {
    assertNothingIsFound("jdbc:sqlite:" + folder.resolve("agwp.db"));
  }

  private static void assertNothingIsFound(String databaseUrl) throws IOException {
    String token = ServerProcess.command("token", "create", "--db", databaseUrl, "--principal", "fuzzer", "--scope", "enqueue,work,read,operate")
        .orThrow().lines().filter(line -> line.matches("agwp_\\S+")).findFirst().orElseThrow();
    // The check ignored_auth sends a wrong credential after each call that is served.
    try (ServerProcess server = ServerProcess.start(Releases.serverJar(Releases.CURRENT), databaseUrl, "--bad-credentials-max", "0", "--webhook-host",
        HostedServer.WEBHOOK_HOST)) {
      Finished run = PYTHON.run("run", Map.of("CONTRACT", Path.of("../spec/openapi.yaml").toAbsolutePath().toString(),
          "AGWP_URL", server.uri().toString(), "AGWP_TOKEN", token, "OPTIONS", Thorough.ASKED ? LONG : SHORT));

      System.out.println(run.output());
      assertThat(run.status()).as(run.output()).isZero();
    }
    assertThat(Contract.load().operations()).map(Operation::id).as("operations that were served, and not only refused")
        .isSubsetOf(Files.readAllLines(TARGET.resolve("served")));
  }
}
