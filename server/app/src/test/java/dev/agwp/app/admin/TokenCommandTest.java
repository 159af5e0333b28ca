package dev.agwp.app.admin;

import static dev.agwp.app.AgwpCommand.here;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.app.AgwpCommand;
import dev.agwp.app.AgwpCommand.Ran;
import dev.agwp.app.AgwpCommand.Running;
import dev.agwp.app.serve.JwtOptions;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Extended;
import dev.agwp.testing.Thorough;
import dev.agwp.testing.WallClock;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import picocli.CommandLine;
import picocli.CommandLine.ArgGroup;

/** {@code agwp-server token} and the options of access, as an operator uses them. */
@Order(2)
@Execution(ExecutionMode.CONCURRENT)
@CiTier
final class TokenCommandTest {
  private static final String A_TOKEN = "agwp_[0-9a-f]{16}_[A-Za-z0-9_-]{43}\\R";

  @TempDir
  private Path folder;
  private AgwpCommand agwp;

  @BeforeEach
  void inTheFolder() {
    agwp = new AgwpCommand(folder);
  }

  @Test
  void a_token_that_nobody_has_read_is_a_failure_and_is_revoked() throws IOException, InterruptedException {
    String db = "jdbc:sqlite:" + folder.resolve("unread.db");
    Process toAPipe = agwp.command("token", "create", "--db", db, "--principal", "ci", "--scope", "read").start();
    toAPipe.getInputStream().close();

    assertThat(toAPipe.errorReader().lines()).anyMatch(line -> line.contains("so it is revoked"));
    assertThat(toAPipe.waitFor()).isEqualTo(1);
    assertThat(here("token", "list", "--db", db).out()).containsPattern(" ci +read +\\* +\\S+Z +- +\\S+Z");
  }

  @EveryDatabase
  @Extended
  void a_token_is_made_used_listed_and_revoked(TestDatabase database) throws IOException, InterruptedException {
    try (database; Running server = agwp.start("serve", "--port", "0", "--db", database.url())) {
      String output = standardOutput("token", "create", "--db", database.url(), "--principal", "ci", "--scope", "enqueue,read",
          "--queue", "team-a.*", "--queue", "shared", "--expires", "90d");
      assertThat(output).matches(A_TOKEN);
      String token = output.strip();
      String id = token.split("_", 3)[1];
      await().atMost(WallClock.seconds(5), SECONDS).until(() -> enqueue(server, null, "shared").statusCode() == 401);
      assertThat(enqueue(server, token, "shared").statusCode()).isEqualTo(201);
      assertThat(enqueue(server, token, "other").statusCode()).isEqualTo(403);

      Ran list = here("token", "list", "--db", database.url());
      assertThat(list.status()).isZero();
      assertThat(list.output()).doesNotContain(token.substring(22)).containsPattern(
          id + " +ci +enqueue,read +team-a\\.\\*,shared +\\d{4}-\\S+Z +\\d{4}-\\S+Z +- +\\d{4}-\\S+Z");

      Ran revoked = here("token", "revoke", "--db", database.url(), id);
      assertThat(revoked.status()).isZero();
      assertThat(revoked.output()).contains("Token " + id + " of ci was revoked at ");
      await().atMost(WallClock.seconds(5), SECONDS).until(() -> enqueue(server, token, "shared").statusCode() == 401);
      assertThat(here("token", "revoke", "--db", database.url(), id).output()).isEqualTo(revoked.output());
    }
  }

  @Test
  void wrong_usage_says_what_to_give_and_makes_no_token() throws IOException, InterruptedException {
    refused("--principal must be 1 to 128 characters", "--principal", "a|b", "--scope", "work");
    refused("--principal must be", "--principal", "a".repeat(129), "--scope", "work");
    refused("--principal must be", "--principal", "", "--scope", "work");
    refused("must be one of enqueue, work, read, operate; got admin", "--principal", "a", "--scope", "work,admin");
    refused("--scope", "--principal", "a");
    refused("--queue must be 1 to 128 characters", "--principal", "a", "--scope", "work", "--queue", "a b");
    refused("at most 4 *", "--principal", "a", "--scope", "work", "--queue", "*a*b*c*d*");
    refused("such as 90d", "--principal", "a", "--scope", "work", "--expires", "soon");
    refused("such as 90d", "--principal", "a", "--scope", "work", "--expires", "0d");
    refused("at most 3650d", "--principal", "a", "--scope", "work", "--expires", "3651d");
    assertThat(folder).isEmptyDirectory();
    assertThat(here("token", "create", "--db", database(), "--principal", "a", "--scope", "work").status()).isZero();
    Ran unknown = here("token", "revoke", "--db", database(), "0123456789abcdef");
    assertThat(unknown.status()).isEqualTo(1);
    assertThat(unknown.output()).contains("No token has the ID 0123456789abcdef");
    assertThat(here("token").err()).contains("token create, list or revoke");
    assertThat(here("token", "create", "--help").out()).contains("--principal", "--scope", "--queue", "--expires", "--db");
  }

  private void refused(String why, String... options) {
    Ran refused = here(Stream.concat(Stream.of("token", "create", "--db", database()), Stream.of(options)).toArray(String[]::new));
    assertThat(refused.status()).isEqualTo(2);
    assertThat(refused.err()).contains(why).doesNotContain("\tat ");
  }

  @Test
  void no_log_ever_holds_a_credential() throws IOException, InterruptedException {
    String token = here("token", "create", "--db", database(), "--principal", "ci", "--scope", "enqueue").out().strip();
    String wrong = token.substring(0, 22) + "B".repeat(43);
    String jwt = "eyJhbGciOiJub25lIn0.eyJzdWIiOiJhZG1pbiJ9.c2lnbmF0dXJl";
    Path jwks = Files.writeString(folder.resolve("jwks.json"), "{\"keys\": []}");
    try (Running server = agwp.start("serve", "--port", "0", "--log-level", "debug", "--jwt-issuer", "https://issuer.example",
        "--jwt-audience", "agwp", "--jwt-jwks", jwks.toString(), "--jwt-principals", "*")) {
      assertThat(enqueue(server, token, "q").statusCode()).isEqualTo(201);
      assertThat(enqueue(server, wrong, "q").statusCode()).isEqualTo(401);
      assertThat(enqueue(server, jwt, "q").statusCode()).isEqualTo(401);
      server.process().destroy();
      server.process().waitFor();

      assertThat(Files.readString(server.log())).contains("POST v1/jobs 201", "POST v1/jobs 401", "a JWT was rejected")
          .doesNotContain(token.substring(22), "B".repeat(43), "eyJ", "c2lnbmF0dXJl");
    }
  }

  @Test
  void another_address_needs_a_token_and_a_proxy() throws IOException, InterruptedException {
    Ran noToken = here("serve", "--db", database(), "--host", "0.0.0.0", "--port", "0", "--insecure-behind-proxy");
    assertThat(noToken.status()).isEqualTo(1);
    assertThat(noToken.output()).contains("Could not start", "token create").doesNotContain("\tat ");
    Ran everybody = here("serve", "--host", "0.0.0.0", "--port", "0", "--insecure-behind-proxy", "--allow-anonymous");
    assertThat(everybody.status()).isEqualTo(2);
    assertThat(everybody.output()).contains("otherwise anyone could use the server");
    String token = here("token", "create", "--db", database(), "--principal", "ci", "--scope", "enqueue").out().strip();

    try (Running server = agwp.start("serve", "--host", "0.0.0.0", "--port", "0", "--insecure-behind-proxy")) {
      assertThat(enqueue(server, null, "q").statusCode()).isEqualTo(401);
      assertThat(enqueue(server, token, "q").statusCode()).isEqualTo(201);
    }
  }

  @Test
  void options_of_issuers_come_together_and_again_for_each() throws IOException, InterruptedException {
    Ran alone = here("serve", "--port", "0", "--jwt-issuer", "https://a.example");
    assertThat(alone.status()).isEqualTo(2);
    assertThat(alone.err()).contains("Missing required argument(s): --jwt-audience");
    assertThat(here("serve", "--jwt-issuer", "a", "--jwt-audience", "b", "--jwt-jwks", "http://localhost:x@keys.example/jwks").err())
        .contains("must be an https URL");
    Ran plain = here("serve", "--jwt-issuer", "a", "--jwt-audience", "b", "--jwt-jwks", "http://keys.example/jwks");
    assertThat(plain.status()).isEqualTo(2);
    assertThat(plain.err()).contains("must be an https URL");
    Ran missing = here("serve", "--db", database(), "--port", "0", "--jwt-issuer", "a", "--jwt-audience", "b", "--jwt-jwks", "missing.json",
        "--jwt-principals", "*");
    assertThat(missing.status()).isEqualTo(1);
    assertThat(missing.output()).contains("Could not start: --jwt-jwks missing.json").doesNotContain("\tat ");
    Path jwks = Files.writeString(folder.resolve("jwks.json"), "{\"keys\": []}");
    String[] twice = {"serve", "--port", "0", "--jwt-issuer", "a", "--jwt-audience", "b", "--jwt-jwks", jwks.toString(), "--jwt-principals=w",
        "--jwt-issuer", "c", "--jwt-audience", "d", "--jwt-jwks", jwks.toString(), "--jwt-scopes", "work,read", "--jwt-lifetime-max", "1h",
        "--jwt-principals", "x*", "--jwt-principals", "y*,z", "--db", database()};
    try (Running server = agwp.start(twice)) {
      assertThat(enqueue(server, null, "q").statusCode()).isEqualTo(401);
    }
    twice[11] = "a";
    assertThat(here(twice).output()).contains("--jwt-issuer a is specified twice");
    assertThat(here("serve", "--rate-limit", "-1").err()).contains("--rate-limit must be 0..100000, got -1");
  }

  @Test
  void each_issuer_has_its_own_principals_and_scopes() {
    class Issuers {
      @ArgGroup(exclusive = false, multiplicity = "0..*")
      private List<JwtOptions> all;
    }
    String issuer = "--jwt-issuer i --jwt-audience a --jwt-jwks k ";
    String line = issuer + "--jwt-principals x* --jwt-scopes read " + issuer + "--jwt-principals y* --jwt-scopes work " + issuer;

    assertThat(CommandLine.populateCommand(new Issuers(), line.split(" ")).all).map(JwtOptions::issuer)
        .extracting(each -> Stream.of("x1", "y1").filter(each.principals()::allow).toList() + " " + each.scopes().size())
        .containsExactly("[x1] 1", "[y1] 1", "[x1, y1] 0");
  }

  @Test
  @Thorough
  void a_token_is_revoked_though_others_keep_the_database_busy_for_longer_than_a_write_waits() throws IOException, SQLException {
    String id = here("token", "create", "--db", database(), "--principal", "a", "--scope", "work").out().split("_")[1];
    try (Connection busy = DriverManager.getConnection(database()); Statement lock = busy.createStatement()) {
      lock.execute("begin immediate");
      Process revoke = agwp.command("token", "revoke", "--db", database(), id).start();
      assertThat(revoke.errorReader().lines().anyMatch(line -> line.startsWith("Not revoked yet"))).isTrue();

      lock.execute("rollback");

      assertThat(revoke.onExit()).succeedsWithin(Duration.ofSeconds(30)).extracting(Process::exitValue).isEqualTo(0);
    }
  }

  @Test
  void a_pattern_of_queues_may_have_four_stars() {
    assertThat(here("token", "create", "--db", database(), "--principal", "a", "--scope", "work", "--queue", "*a*b*c*").out()).matches(A_TOKEN);
  }

  /** That of the folder, as a command there would find it. */
  private String database() {
    return "jdbc:sqlite:" + folder.resolve("agwp.db");
  }

  /** Standard output alone, as a script would take it. */
  private String standardOutput(String... args) throws IOException, InterruptedException {
    Process process = agwp.command(args).redirectError(folder.resolve("errors.log").toFile()).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(Files.readString(folder.resolve("errors.log"))).isZero();
    return output;
  }

  private static HttpResponse<String> enqueue(Running server, String token, String queue) throws IOException {
    HttpRequest.Builder request = HttpRequest.newBuilder(server.address().resolve("/v1/jobs")).header("Content-Type", "application/json")
        .POST(BodyPublishers.ofString("{\"queue\": \"" + queue + "\"}"));
    try {
      return HttpClient.newHttpClient().send(
          (token == null ? request : request.header("Authorization", "Bearer " + token)).build(), BodyHandlers.ofString());
    } catch (InterruptedException interrupted) {
      throw new IllegalStateException(interrupted);
    }
  }
}
