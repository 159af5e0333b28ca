package dev.agwp.sdks;

import static dev.agwp.sdks.UserShell.CHECKOUT;
import static dev.agwp.sdks.UserShell.bash;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.Queries.ListJobsQuery;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.testing.HostedServer;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Thorough;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Follows the Spring Boot starter's README with a copy of the sample outside the checkout, against a real server, relay and PostgreSQL. */
@CiTier
final class SpringBootSampleTest {
  private static final Path STARTER = CHECKOUT.resolve("sdk-java/spring-boot-starter");
  private static final Duration PATIENCE = Duration.ofMinutes(3);
  private static final String INVOICE_WRITTEN = "Wrote an invoice for 1999 cents";

  @TempDir
  private Path directory;
  private Path project;
  private Path log;
  private List<String> commands;

  @BeforeEach
  void copySample() throws IOException {
    project = directory.resolve("shop");
    log = directory.resolve("shop.log");
    bash(directory, Map.of("SAMPLE", STARTER.resolve("sample").toString()), "mkdir shop && cp -R \"$SAMPLE\"/{pom.xml,src} shop");
    String readme = Files.readString(STARTER.resolve("README.md"));
    assertThat(readme).contains("prints `" + INVOICE_WRITTEN + "`");
    commands = Pattern.compile("```sh\n(.*?)```", Pattern.DOTALL).matcher(readme).results().map(block -> block.group(1)).toList();
  }

  @Test
  void installed_from_packages_only_the_committed_transaction_runs_its_job() throws IOException, SQLException {
    build(Map.of("VERSION", System.getProperty("agwp.version")), """
        cp "$CHECKOUT"/{spec/attestation/target/agwp-attestation,sdk-java/target/agwp-sdk}-$VERSION.{jar,pom} .
        cp "$CHECKOUT"/sdk-java/spring-boot-starter/target/agwp-spring-boot-starter-$VERSION.{jar,pom} .
        """ + command("install-file"));

    runSample();
  }

  @Test
  @Thorough
  void installed_from_git_only_the_committed_transaction_runs_its_job() throws IOException, SQLException {
    Path repository = Files.createDirectory(directory.resolve("repository"));
    UserShell.snapshotWorkTree(repository);
    build(Map.of("AGWP_REPO", "file://" + repository), command("git clone"));

    assertThat(directory.resolve("agwp-src/server/target")).as("installing the starter does not build the server").doesNotExist();
    runSample();
  }

  private void build(Map<String, String> variables, String install) throws IOException {
    Map<String, String> environment = new HashMap<>(variables);
    environment.put("MAVEN_OPTS", UserShell.isolatedMavenOptions(directory));
    bash(project, environment, install + command("mvn -q package"));
  }

  private void runSample() throws IOException, SQLException {
    try (EmbeddedPostgres postgres = EmbeddedPostgres.start();
        HostedServer server = HostedServer.start(directory);
        AgwpClient client = AgwpClient.builder(server.uri()).build()) {
      String database = postgres.getJdbcUrl("postgres", "postgres");
      Process shop = startShop(server.uri().toString(), database);
      try {
        awaitOutput(shop, "Placed an order of 1999 cents");
        assertThat(log).content().contains("Rolled back an order of 250000 cents");
        assertThat(client.listJobs(new ListJobsQuery().queue("billing")).getJobs()).as("jobs before the relay runs").isEmpty();

        String relay = "agwp-server() { java -XX:TieredStopAtLevel=1 -jar \"$CHECKOUT/server/app/target/agwp-server.jar\" \"$@\"; }\n"
            + command("relay");
        assertThat(bash(project, Map.of("AGWP_SERVER", server.uri().toString(), "DATABASE", database), relay))
            .contains("Rows enqueued: 1. Rows set aside: 0.");
        awaitOutput(shop, INVOICE_WRITTEN);
        shop.destroy();
        assertThat(shop.onExit()).succeedsWithin(PATIENCE);
      } finally {
        shop.destroyForcibly();
      }

      List<Job> jobs = client.listJobs(new ListJobsQuery().queue("billing")).getJobs();
      assertThat(jobs).extracting(job -> job.getType() + " " + job.getState() + " " + job.getAttempts()).containsExactly("write-invoice succeeded 1");
      assertThat(log).content().containsOnlyOnce("Wrote an invoice");
      assertThat(column(postgres, "select cents from orders")).containsExactly("1999");
      assertThat(column(postgres, "select document::json ->> 'cents' from invoices")).containsExactly("1999");
      assertThat(column(postgres, "select request from agwp_outbox")).isEmpty();

      assertExitsAfterFatalError(startShop(server.uri() + "/wrong", database));
    }
  }

  private void assertExitsAfterFatalError(Process shop) {
    try {
      assertThat(shop.onExit()).succeedsWithin(PATIENCE).extracting(Process::exitValue).isEqualTo(1);
      assertThat(log).content().containsPattern("ERROR .* worker shop-\\w+ stopped: ");
    } finally {
      shop.destroyForcibly();
    }
  }

  private Process startShop(String server, String database) throws IOException {
    ProcessBuilder shop = new ProcessBuilder("bash", "-c", "exec env " + command("shop.jar")).directory(project.toFile());
    shop.environment().putAll(Map.of("AGWP_SERVER", server, "DATABASE", database, "JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC"));
    return shop.redirectErrorStream(true).redirectOutput(log.toFile()).start();
  }

  private void awaitOutput(Process shop, String line) {
    await().atMost(PATIENCE).until(() -> !shop.isAlive() || Files.readString(log).contains(line));
    assertThat(log).content().contains(line);
  }

  /** Returns the README's only shell block that contains this text. */
  private String command(String text) {
    List<String> matches = commands.stream().filter(command -> command.contains(text)).toList();
    assertThat(matches).as("shell blocks with %s", text).hasSize(1);
    return matches.get(0);
  }

  private static List<String> column(EmbeddedPostgres postgres, String query) throws SQLException {
    try (Connection connection = postgres.getPostgresDatabase().getConnection();
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery(query)) {
      List<String> values = new ArrayList<>();
      while (rows.next()) {
        values.add(rows.getString(1));
      }
      return values;
    }
  }
}
