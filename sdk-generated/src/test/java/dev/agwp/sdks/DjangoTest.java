package dev.agwp.sdks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.Queries.ListJobsQuery;
import dev.agwp.sdk.testing.HostedServer;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Installs the Django sample outside the checkout as its README says. The backend's own tests and its type check share that installation. */
@CiTier
@Execution(ExecutionMode.CONCURRENT)
final class DjangoTest {
  private static final Path MODULE = Path.of("").toAbsolutePath();
  private static final Path DJANGO = MODULE.resolve("python/django");
  private static final String VERSION = System.getProperty("agwp.version");

  /** On disk, because the default location may be mounted noexec. */
  @TempDir(factory = TempDirFactory.Standard.class)
  private static Path project;

  @TempDir
  private Path directory;

  @BeforeAll
  static void install() throws IOException {
    // A pyenv shim can be on the PATH without working.
    assumeTrue(Command.inCi() || Command.run(new ProcessBuilder("sh", "-c", "python3.12 --version")).status() == 0,
        "skipped: python3.12 is not on the PATH; .ci/linters installs it");
    SdkFolder python = SdkFolder.all(MODULE).stream().filter(sdk -> sdk.language().equals("python")).findFirst().orElseThrow();
    bash(Map.of("WHEEL", MODULE.resolve("target/dist/agwp-" + python.version(VERSION) + "-py3-none-any.whl").toString()), """
        cp -R "$DJANGO/sample/." "$WHEEL" .
        grep -o '^[a-z].*==[^\\]*' "$DJANGO/../package/requirements-lock.txt" | cat - "$DJANGO/constraints.txt" > constraints.txt
        """ + readmeBlock("Install", "sh") + """
        printf '#!/bin/sh\\nexec "%s" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -jar "%s" "$@"\\n' "$JAVA" "$SERVER_JAR" > .venv/bin/agwp-server
        chmod +x .venv/bin/agwp-server
        """);
  }

  @Test
  void sample_runs_a_committed_task_once_and_no_rolled_back_task() throws IOException {
    try (EmbeddedPostgres postgres = EmbeddedPostgres.start(); HostedServer server = HostedServer.start(directory);
        AgwpClient client = AgwpClient.builder(server.uri()).build()) {
      String output = bash(environment(postgres, server), ". .venv/bin/activate\n" + readmeBlock("Run", "sh"));

      assertThat(output).isEqualTo(readmeBlock("Run", "text"));
      assertThat(client.listJobs(new ListJobsQuery().queue("default")).getJobs()).extracting(job -> job.getState() + " " + job.getAttempts())
          .containsExactly("succeeded 1");
    }
  }

  @Test
  void backend_passes_its_tests() throws IOException {
    try (EmbeddedPostgres postgres = EmbeddedPostgres.start(); HostedServer server = HostedServer.start(directory)) {
      bash(environment(postgres, server), """
          . .venv/bin/activate
          cp -R "$DJANGO/tests" tests && cd tests
          python -m unittest
          """);
    }
  }

  @Test
  void backend_and_sample_pass_the_type_check() {
    bash(Map.of(), """
        python3.12 -m venv --without-pip typing
        .venv/bin/pip --python typing/bin/python install --quiet --no-compile ./agwp-*.whl django-stubs mypy
        typing/bin/mypy --strict --cache-dir=/dev/null -p agwp.django -p shop
        """);
  }

  private static Map<String, String> environment(EmbeddedPostgres postgres, HostedServer server) {
    return Map.of("AGWP_SERVER", server.uri().toString(), "PGHOST", "127.0.0.1", "PGPORT", String.valueOf(postgres.getPort()),
        "PGUSER", "postgres", "PGDATABASE", "postgres");
  }

  private static String readmeBlock(String section, String language) throws IOException {
    return Pattern.compile("(?s)\n## " + section + "\n.*?```" + language + "\n(.*?)```").matcher(Files.readString(DJANGO.resolve("sample/README.md")))
        .results().findFirst().orElseThrow().group(1);
  }

  /** Stops the script's background processes if it fails or hangs. */
  private static String bash(Map<String, String> environment, String script) {
    String cleanup = "trap 'kill $(jobs -p) 2> /dev/null || true' EXIT\n";
    ProcessBuilder process = new ProcessBuilder("timeout", "600", "bash", "-ec", cleanup + script).directory(project.toFile());
    process.environment().putAll(Map.of("DJANGO", DJANGO.toString(), "PIP_CONSTRAINT", "constraints.txt", "JAVA", Command.ofJdk("java"),
        "SERVER_JAR", System.getProperty("agwp.server.jar", MODULE.resolveSibling("server/app/target/agwp-server.jar").toString())));
    process.environment().putAll(environment);
    Command.Finished finished = Command.run(process);
    assertThat(finished.status()).as("%s%n%s", script, finished.output()).isZero();
    return finished.output();
  }
}
