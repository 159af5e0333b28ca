package dev.agwp.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.agwp.sdk.testing.PrivateAuthority;
import dev.agwp.sdk.testing.ServerProcess;
import dev.agwp.testing.Command;
import dev.agwp.testing.Command.Finished;
import dev.agwp.testing.Scratch;
import dev.agwp.testing.Thorough;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Builds the Linux archive, unpacks it in another directory, and uses it without JAVA_HOME and without Java on the PATH. */
@Thorough
@EnabledOnOs(OS.LINUX)
@Timeout(300)
final class LinuxArchiveTest {
  private static final int JDK_MISSING = 3;
  private static final String DOCUMENT = """
      openapi: 3.0.3
      info: {title: Shop, version: 1.0.0}
      paths:
        /orders:
          get:
            parameters: [{name: limit, in: query, schema: {type: integer, maximum: %d}}]
            responses: {'200': {description: The orders.}}
      """;

  private static Path home;
  private static String path;

  @TempDir
  private Path directory;

  @BeforeAll
  static void buildAndUnpack(@TempDir Path parent) throws IOException {
    Stream.of("git", "bash", "make").forEach(program -> Command.installed(program, program));
    Finished build = Command.run(Path.of(".."), List.of("sh", "server/dist/linux-archive", parent.toString()));
    assumeTrue(build.status() != JDK_MISSING || Command.inCi(), build.output());
    Path archive = Path.of(build.orThrow().strip());
    assertThat(archive.getFileName().toString()).startsWith("agwp-" + BinaryArchive.VERSION + "-linux-");
    home = Files.createDirectory(parent.resolve("path with spaces"));
    Command.run(home, List.of("tar", "-xzf", archive.toString(), "--strip-components=1")).orThrow();
    Path programs = Files.createDirectory(parent.resolve("programs"));
    Command.run(programs, List.of("sh", "-c", "ln -s /usr/bin/* . && rm -f java")).orThrow();
    path = home.resolve("bin") + ":" + programs;
  }

  @Test
  void gates_a_commit_locally() {
    commit("""
        printf 'test:\\n\\tsh test/run\\n' > Makefile
        mkdir test && echo 'exit 0' > test/run
        agwp init
        """);

    assertThat(shell("agwp gate --local").orThrow()).contains("Gate passed for commit");

    Finished broken = shell("echo 'exit 1' > test/run && git commit -qam Break && agwp gate --local");
    assertThat(broken.output()).contains("Failed: test.");
    assertThat(broken.status()).isEqualTo(1);
  }

  @Test
  void compares_two_documents() throws IOException {
    Files.writeString(directory.resolve("before.yaml"), DOCUMENT.formatted(500));
    Files.writeString(directory.resolve("after.yaml"), DOCUMENT.formatted(100));

    Finished comparison = shell("contract-diff before.yaml after.yaml");

    assertThat(comparison.output()).contains("request-limit-tightened");
    assertThat(comparison.status()).isEqualTo(1);
    shell("contract-diff before.yaml before.yaml").orThrow();
  }

  @ParameterizedTest
  @ValueSource(strings = {"agwp", "agwp-server", "ag-worker", "ag-lease", "contract-diff"})
  void launcher_ignores_java_home(String name) {
    assertThat(shell("JAVA_HOME=/missing " + name + " --version").orThrow()).startsWith(name + " " + BinaryArchive.VERSION).hasLineCount(1);
  }

  @Test
  void checks_do_not_see_the_bundled_runtime() throws IOException {
    commit("echo 'checks: {test: {run: env > \"$HOME/.git/environment\" && ! command -v java}}' > checks.yaml");

    shell("JAVA_HOME=/own/java agwp gate --local").orThrow();

    assertThat(Files.readAllLines(directory.resolve(".git/environment"))).contains("JAVA_HOME=/own/java", "PATH=" + path)
        .noneMatch(variable -> variable.contains(home.resolve("runtime").toString()));
  }

  @ParameterizedTest
  @CsvSource({"agwp, dev.agwp.cli.Agwp", "ag-worker, dev.agwp.sdk.worker.AgWorker", "ag-lease, dev.agwp.sdk.worker.AgLease",
      "contract-diff, dev.agwp.spec.diff.gate.ContractDiffCommand"})
  void class_data_archive_is_used_after_unpacking(String name, String mainClass) {
    assertThat(shell("JAVA_OPTS=-Xlog:class+load " + name + " --version").orThrow())
        .contains(" " + mainClass + " source: shared objects file", " picocli.CommandLine source: shared objects file");
  }

  @ParameterizedTest
  @ValueSource(strings = {"touch lib/contract-diff.jar", "truncate -s 1000 lib/contract-diff-*.jsa", "rm lib/contract-diff-*.jsa"})
  void unusable_class_data_archive_is_ignored_silently(String damage) {
    Finished version = shell("cp -a '%s'/. . && %s && bin/contract-diff --version".formatted(home, damage));

    assertThat(version.orThrow()).startsWith("contract-diff " + BinaryArchive.VERSION).hasLineCount(1);
  }

  @Test
  void server_uses_its_class_data_archive_after_unpacking() {
    assertThat(shell("JAVA_OPTS=-Xlog:class+load agwp-server --version").orThrow()).contains(" dev.agwp.app.Main source: shared objects file");
  }

  @Test
  void server_can_be_trained() {
    Finished version = shell("cp -a '%s'/. . && rm lib/agwp-server-*.jsa && bin/agwp-server train".formatted(home)
        + " && JAVA_OPTS=-Xlog:class+load bin/agwp-server --version");

    assertThat(version.orThrow()).contains(" dev.agwp.app.Main source: shared objects file");
  }

  @Test
  void runtime_has_its_own_licence_and_trust_store() {
    assertThat(home.resolve("runtime/legal/java.base/LICENSE")).content().contains("GNU General Public License");
    assertThat(shell("'%s/runtime/bin/keytool' -list -cacerts".formatted(home)).orThrow()).contains("trustedCertEntry");
    assertThat(shell("find '%s' -lname '/*' -o -xtype l".formatted(home)).orThrow()).isEmpty();
  }

  @Test
  void runs_a_job_over_tls_with_an_ec_key_on_postgresql_with_scram() throws IOException, SQLException {
    PrivateAuthority tls = PrivateAuthority.in(directory);
    Path rules = Files.writeString(directory.resolve("pg_hba.conf"), "host all postgres all trust\nhost all agwp all scram-sha-256\n");
    try (EmbeddedPostgres postgres =
        EmbeddedPostgres.builder().setDataDirectory(Scratch.folder("agwp-postgresql")).setServerConfig("hba_file", rules.toString()).start()) {
      try (Connection connection = postgres.getPostgresDatabase().getConnection(); Statement statement = connection.createStatement()) {
        statement.execute("create user agwp password 'secret'");
        statement.execute("create database agwp owner agwp");
      }
      String database = postgres.getJdbcUrl("agwp", "agwp") + "&password=secret";
      String token = shell("agwp-server token create --db '" + database + "' --principal me --scope enqueue,work,read | grep ^agwp_").orThrow();
      List<String> launcher = List.of("env", "-i", "PATH=" + path, home.resolve("bin/agwp-server").toString());
      try (ServerProcess server = ServerProcess.start(launcher, database, "--tls-cert=" + tls.certificate(), "--tls-key=" + tls.key())) {
        Finished clients = shell("""
            export AGWP_SERVER=%s AGWP_CA_FILE=%s AGWP_TOKEN=%s
            job=$(agwp jobs enqueue greet)
            ag-lease --repo r --path p -- true
            ag-worker --queue greet --once -- true
            agwp jobs show "$job"
            """.formatted(server.uri(), tls.ca(), token.lines().reduce((first, last) -> last).orElseThrow()));

        assertThat(clients.orThrow()).containsPattern("state +passed").doesNotContain("WARNING");
      }
    }
  }

  private void commit(String script) {
    shell("""
        git config --global user.name Test && git config --global user.email test@example.com
        git init -q -b main
        %s
        git add -A && git commit -qm Start
        """.formatted(script)).orThrow();
  }

  private Finished shell(String script) {
    ProcessBuilder shell = new ProcessBuilder("bash", "-ec", script).directory(directory.toFile());
    shell.environment().clear();
    shell.environment().putAll(Map.of("PATH", path, "HOME", directory.toString(), "LANG", "C.UTF-8", "XDG_CACHE_HOME", "/dev/null"));
    return Command.run(shell);
  }
}
