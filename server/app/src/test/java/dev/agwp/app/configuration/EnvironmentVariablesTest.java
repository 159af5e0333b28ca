package dev.agwp.app.configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.app.AgwpCommand;
import dev.agwp.app.AgwpCommand.Running;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command;
import dev.agwp.testing.Command.Finished;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Empty values, spellings and references in the {@code AGWP_*} variables, and the messages that name a variable. */
@CiTier
final class EnvironmentVariablesTest {
  private static final Map<String, String> STAGED = Map.of("AGWP_DB", "jdbc:sqlite:agwp-${STAGE}.db", "STAGE", "prod");

  @TempDir
  private Path directory;

  @ParameterizedTest
  @CsvSource({"AGWP_JWT_PRINCIPALS, ''", "AGWP_JWT_PRINCIPALS, ' '", "AGWP_JWT_PRINCIPALS, ','", "AGWP_JWT_REQUIRE_CLAIM, ''",
      "AGWP_JWT_QUEUES_CLAIM, ''", "AGWP_JWT_LIFETIME_MAX, ''", "AGWP_JWT_JWKS, ''", "AGWP_TLS_CLIENT_CA, ''", "AGWP_TLS_CLIENT_SCOPES, ''",
      "AGWP_DB, ''", "AGWP_DB_FILE, ''", "AGWP_CONFIG, ''", "AGWP_ARCHIVE, ' '"})
  void empty_variable_is_rejected(String name, String value) {
    Finished rejected = print(Map.of("AGWP_JWT_ISSUER", "https://sso.example", "AGWP_JWT_AUDIENCE", "agwp", name, value));

    assertThat(rejected.status()).isEqualTo(2);
    assertThat(rejected.output()).contains(name + " is empty");
  }

  @Test
  void command_line_overrides_an_empty_restriction() {
    Finished printed = run(Map.of("AGWP_JWT_PRINCIPALS", ""), "serve", "--print-config", "--jwt-issuer=https://sso.example",
        "--jwt-audience=agwp", "--jwt-principals=ci");

    assertThat(printed.orThrow()).contains("jwt-principals: [ci]");
  }

  @ParameterizedTest
  @ValueSource(strings = {"serve --print-config", "token create --principal=ci --scope=read"})
  void misspelt_database_variable_stops_the_command(String command) {
    Finished rejected = run(Map.of("AGWP_DB_URL", "jdbc:sqlite:tulip.db"), command.split(" ", -1));

    assertThat(rejected.status()).isEqualTo(2);
    assertThat(rejected.output()).contains("AGWP_DB_URL is not a setting; did you mean AGWP_DB?").doesNotContain("tulip");
    assertThat(directory).isDirectoryNotContaining("glob:**.db");
  }

  @Test
  void parts_of_a_database_url_are_accepted_if_the_database_is_set() {
    Map<String, String> part = Map.of("AGWP_DB_NAME", "prod");

    assertThat(run(part, "serve", "--print-config", "--db=jdbc:sqlite:prod.db").status()).isZero();
    assertThat(print(Map.of("AGWP_DB_NAME", "prod", "AGWP_DB", "jdbc:sqlite:prod.db")).status()).isZero();
    assertThat(print(Map.of("AGWP_DB_POOL", "5", "AGWP_DB", "jdbc:sqlite:prod.db")).output()).contains("did you mean AGWP_DB_POOL_SIZE?");
  }

  @Test
  void maintenance_command_checks_only_the_variables_that_it_reads() {
    createToken("jdbc:sqlite:agwp.db", "ci");

    assertThat(run(Map.of("AGWP_DB_POOL_SIZE", "5", "AGWP_REQUIRE_FENCE", "true", "AGWP_ARCHIVE", ""), "token", "list").orThrow()).contains(" ci ");
  }

  @Test
  void flags_and_keywords_accept_the_usual_spellings() {
    String printed = print(Map.of("AGWP_COMPRESS", "1", "AGWP_REQUIRE_FENCING", "Yes", "AGWP_SHED_EARLY", "0", "AGWP_NO_ARCHIVE", "NO",
        "AGWP_LOG_LEVEL", "INFO", "AGWP_LOG_FORMAT", "Json", "AGWP_TLS_CLIENT_SCOPES", "READ,Work", "AGWP_DRAIN", "10S", "AGWP_ARCHIVE", "Yes"))
        .orThrow();

    assertThat(printed).contains("compress: true  #", "require-fencing: true  #", "shed-early: false  #", "no-archive: false  #",
        "log-level: info  #", "log-format: json  #", "tls-client-scopes: [read, work]  #", "drain: 10s  #", "archive: 'Yes'  #");
  }

  @Test
  void capital_m_is_rejected_because_it_may_mean_months() {
    Finished rejected = print(Map.of("AGWP_RETAIN_DEAD", "6M"));

    assertThat(rejected.status()).isEqualTo(2);
    assertThat(rejected.output()).contains("got 6M", "AGWP_RETAIN_DEAD");
  }

  @ParameterizedTest
  @CsvSource({"AGWP_CONFIG, missing.yaml, 2", "AGWP_JWT_ISSUER, https://sso.example, 2", "AGWP_ARCHIVE, a-file, 1", "AGWP_DB, mysql://h/d, 1",
      "AGWP_INSECURE_BEHIND_PROXY, true, 1"})
  void error_names_the_variable_that_causes_it(String name, String value, int status) throws IOException {
    Files.createFile(directory.resolve("a-file"));

    Finished failed = run(Map.of(name, value), "serve", "--port", "0");

    assertThat(failed.status()).isEqualTo(status);
    assertThat(failed.output()).contains(name);
  }

  @ParameterizedTest
  @CsvSource({"token, list", "key, list", "audit, verify"})
  void error_of_a_maintenance_command_names_the_variable(String command, String subcommand) {
    assertThat(run(Map.of("AGWP_DB", "mysql://h/d"), command, subcommand).output()).contains("the database must be", "(--db is set by AGWP_DB)");
  }

  @Test
  void server_opens_the_expanded_database_and_logs_its_variables() throws IOException {
    createToken("jdbc:sqlite:agwp-prod.db", "from-1.8");
    ProcessBuilder serve = command(STAGED, "serve");
    serve.environment().put("AGWP_PORT", "0");

    try (Running server = new AgwpCommand(directory).start(serve)) {
      await().untilAsserted(() -> assertThat(server.log()).content().contains("agwp-prod.db (--db is set by AGWP_DB)",
          "Variables in effect: AGWP_DB, AGWP_PORT"));
    }
    assertThat(run(STAGED, "token", "list").orThrow()).contains("from-1.8");
    assertThat(directory.resolve("agwp-${STAGE}.db")).doesNotExist();
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      AGWP_DB           | jdbc:sqlite:${UNSET:-${STAGE}}.db           | db: jdbc:sqlite:prod.db
      AGWP_DB           | jdbc:sqlite:$${UNSET}.db                    | db: jdbc:sqlite:${UNSET}.db
      AGWP_DB           | postgres://h/${STAGE}                       | db: postgres://h/prod
      AGWP_DB           | jdbc:postgresql://h/d?user=a$$b             | db: jdbc:postgresql://h/d?user=a$$b
      AGWP_ALLOW_ORIGIN | https://${STAGE}.example                    | allow-origin: ['https://prod.example']
      AGWP_ARCHIVE      | a-${STAGE}                                  | archive: a-${STAGE}
      """)
  void references_are_expanded_in_the_variables_that_support_them(String name, String value, String line) {
    assertThat(print(Map.of(name, value, "STAGE", "prod")).orThrow().lines()).contains(line + "  # " + name);
  }

  @Test
  void reference_to_an_unset_variable_creates_no_database() {
    Finished rejected = run(Map.of("AGWP_DB", "jdbc:sqlite:agwp-${UNSET}.db"), "token", "list");

    assertThat(rejected.status()).isEqualTo(2);
    assertThat(rejected.output()).contains("AGWP_DB refers to ${UNSET}, which is not set");
    assertThat(directory).isDirectoryNotContaining("glob:**.db");
  }

  @Test
  void unset_reference_is_rejected_with_the_name_of_an_existing_database() {
    createToken("jdbc:sqlite:agwp-null.db", "existing");

    Finished rejected = run(Map.of("AGWP_DB", "jdbc:sqlite:agwp-${UNSET}.db"), "token", "list");

    assertThat(rejected.status()).isEqualTo(2);
    assertThat(rejected.output()).contains("set AGWP_DB to jdbc:sqlite:agwp-null.db");
  }

  @Test
  void database_with_the_unexpanded_name_is_rejected_until_the_reference_is_escaped() {
    createToken("jdbc:sqlite:agwp-${STAGE}.db", "unexpanded");

    Finished rejected = run(STAGED, "token", "list");

    assertThat(rejected.status()).isEqualTo(2);
    assertThat(rejected.output()).contains("the unexpanded name", "agwp-${STAGE}.db", "write each $ in AGWP_DB as $$");
    assertThat(directory.resolve("agwp-prod.db")).doesNotExist();

    createToken("jdbc:sqlite:agwp-prod.db", "expanded");

    assertThat(run(STAGED, "token", "list").status()).isEqualTo(2);
    assertThat(run(Map.of("AGWP_DB", "jdbc:sqlite:agwp-$${STAGE}.db", "STAGE", "prod"), "token", "list").orThrow()).contains("unexpanded");
  }

  private void createToken(String url, String principal) {
    run(Map.of(), "token", "create", "--principal", principal, "--scope", "read", "--db", url).orThrow();
  }

  private Finished print(Map<String, String> environment) {
    return run(environment, "serve", "--print-config");
  }

  private Finished run(Map<String, String> environment, String... arguments) {
    return Command.run(command(environment, arguments));
  }

  private ProcessBuilder command(Map<String, String> environment, String... arguments) {
    ProcessBuilder command = new AgwpCommand(directory).command(arguments);
    command.environment().putAll(environment);
    return command;
  }
}
