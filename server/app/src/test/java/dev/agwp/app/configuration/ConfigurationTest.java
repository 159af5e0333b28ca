package dev.agwp.app.configuration;

import static dev.agwp.app.AgwpCommand.here;
import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.app.AgwpCommand;
import dev.agwp.app.AgwpCommand.Ran;
import dev.agwp.app.AgwpCommand.Running;
import dev.agwp.server.testing.Api;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command;
import dev.agwp.testing.Command.Finished;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Options of serve from a file and from variables. */
final class ConfigurationTest {
  private static final String TWO_ISSUERS = """
      jwt-issuers:
        - {jwt-scopes: [read, operate], jwt-issuer: first, jwt-audience: a, jwt-jwks: first.json, jwt-lifetime-max: 90m, jwt-require-claim: a=b}
        - {jwt-principals: ['ci-*', deploy], jwt-jwks: second.json, jwt-audience: '007', jwt-issuer: second, jwt-scopes: work}
      """;

  @TempDir
  private Path folder;

  @Test
  void file_sets_scalars_flags_and_lists() throws IOException {
    Ran printed = print("""
        port: 9000
        require-fencing: true
        retain-dead: 48h
        webhook-host: [ci.example, '*.ci.example']
        archive: 'a ${sys:user.name} $$'
        """, "--log-level", "warn");

    assertThat(printed.out().replace(folder + "/", "").lines()).contains("port: 9000  # agwp.yaml:1", "require-fencing: true  # agwp.yaml:2",
        "retain-dead: 2d  # agwp.yaml:3", "webhook-host: [ci.example, '*.ci.example']  # agwp.yaml:4",
        "archive: a ${sys:user.name} $$  # agwp.yaml:5", "log-level: warn  # command line", "call-timeout: 10s  # default")
        .noneMatch(line -> line.startsWith("drain"));
  }

  @Test
  void file_accepts_the_same_spellings_as_variables() throws IOException {
    assertThat(print("{compress: yes, shed-early: 1, require-fencing: Off, log-level: INFO}").out())
        .contains("compress: true", "shed-early: true", "require-fencing: false", "log-level: info");
  }

  @Test
  void command_line_replaces_a_list_and_clears_a_flag() throws IOException {
    Ran printed = print("webhook-host: [a.example, b.example]\ncompress: true", "--webhook-host", "c.example", "--compress=false");

    assertThat(printed.out().lines()).contains("webhook-host: [c.example]  # command line", "compress: false  # command line");
  }

  @Test
  void each_issuer_keeps_its_own_options() throws IOException {
    String[] issuers = print(TWO_ISSUERS).out().split("  - ", -1);

    assertThat(issuers).hasSize(3);
    assertThat(issuers[1]).contains("jwt-issuer: first", "jwt-scopes: [read, operate]", "jwt-lifetime-max: 90m").doesNotContain("jwt-principals");
    assertThat(issuers[2]).contains("jwt-issuer: second", "jwt-audience: '007'", "jwt-principals: [ci-*, deploy]", "jwt-scopes: [work]",
        "jwt-lifetime-max: 1d");
  }

  @Test
  void issuers_of_different_sources_are_not_merged() throws IOException {
    Ran printed = print(TWO_ISSUERS, "--jwt-issuer=third", "--jwt-audience=a", "--jwt-jwks=third.json", "--jwt-principals", "*",
        "--jwt-require-claim=c=d");

    assertThat(printed.out()).contains("jwt-issuer: third").doesNotContain("first", "second", "jwt-scopes");
  }

  @Test
  void restriction_of_an_overridden_source_is_not_dropped_silently() throws IOException {
    Ran rejected = here("serve", "--print-config", "--config=" + write(TWO_ISSUERS), "--jwt-issuer=second", "--jwt-audience=a", "--jwt-jwks=a.json",
        "--jwt-require-claim=c=d");

    assertThat(rejected.status()).isEqualTo(2);
    assertThat(rejected.err()).contains("agwp.yaml:3 sets --jwt-principals, which would not apply");
  }

  @ParameterizedTest
  @ValueSource(strings = {"&user=u&password=tulip", ";user=u;password=tulip", "?user=u;password=tulip", "?user=u?password=tulip"})
  void mistyped_url_is_rejected_without_its_password(String parameters) {
    Ran rejected = here("serve", "--print-config", "--db", "jdbc:postgresql://h/d" + parameters);

    assertThat(rejected.status()).isEqualTo(2);
    assertThat(rejected.output()).contains("the database must be").doesNotContain("tulip");
  }

  @Test
  void printed_configuration_is_an_equivalent_file() throws IOException {
    String printed = print(TWO_ISSUERS, "--retain-leases", "61s", "--allow-origin", "https://a.example,https://b.example").out();

    assertThat(withoutComments(print(printed).out())).isEqualTo(withoutComments(printed))
        .contains("retain-leases: 61s", "allow-origin: ['https://a.example', 'https://b.example']");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      jdbc:postgresql://h:5432/d?user=u@az&password=tulip&sslpassword=tulip | jdbc:postgresql://h:5432/d?user=u@az&password=***&sslpassword=***
      postgres://u:tu@lip@h,[::1]:5433/d?sslmode=require                    | postgres://u:***@h,[::1]:5433/d?sslmode=require
      postgres://h/d?currentSchema=a;password=tulip                         | postgres://h/d?currentSchema=***
      jdbc:postgresql:d?password=tulip                                      | '''***'''
      jdbc:sqlite:/data/agwp.db                                             | jdbc:sqlite:/data/agwp.db
      """)
  void passwords_are_masked(String url, String masked) throws IOException {
    assertThat(print("", "--db", url).out().lines()).contains("db: " + masked + "  # command line");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      prot: 80                          | agwp.yaml:1: unknown key prot; did you mean port?
      log_level: warn                   | unknown key log_level; did you mean log-level?
      --host: localhost                 | unknown key --host; did you mean host?
      jwt-issuers: [{jwt-isuer: a}]     | unknown key jwt-isuer; did you mean jwt-issuer?
      jwt-issuers: [{jwt-scopes: read}] | agwp.yaml:1: the issuer has no jwt-issuer
      jwt-issuers: {jwt-issuer: a}      | jwt-issuers must be a list of mappings
      db:                               | agwp.yaml:1: db must have a value
      db-file:                          | agwp.yaml:1: db-file must have a value
      archive:                          | agwp.yaml:1: archive must have a value
      require-fencing:                  | require-fencing must have a value
      audit-checkpoints: ""             | audit-checkpoints must have a value
      jwt-principals: []                | jwt-principals must have a value
      jwt-require-claim:                | jwt-require-claim must have a value
      tls-client-scopes:                | tls-client-scopes must have a value
      jwt-principals: ""                | jwt-principals must have a value
      tls-client-ca:                    | tls-client-ca must have a value
      jwt-issuers:                      | jwt-issuers must be a list of mappings
      jwt-audience: 007                 | jwt-audience must be a string
      port: [1, 2]                      | port must be a single value
      port: eighty                      | agwp.yaml:1 sets --port.
      port: 70000                       | agwp.yaml:1 sets --port.
      compress: maybe                   | agwp.yaml:1 sets --compress.
      webhook-timeout: 6m               | --webhook-timeout must be 1s..5m, got 6m
      [port]                            | expected a mapping
      port: [                           | invalid YAML
      {db: a, db-file: b}               | specify either db or db-file
      db: postgres://h/d?sslmod=require | --db: invalid database URL
      db-file: missing                  | agwp.yaml:1 must name a file that contains the value of --db
      """)
  void invalid_file_is_a_usage_error(String content, String message) throws IOException {
    Ran rejected = here("serve", "--print-config", "--config=" + write(content));

    assertThat(rejected.status()).isEqualTo(2);
    assertThat(rejected.err()).contains(message);
  }

  @Test
  void secret_file_in_utf16_is_rejected_without_its_content() throws IOException {
    Path secret = Files.writeString(folder.resolve("secret"), "postgres://u:tulip@h/d\r\n", StandardCharsets.UTF_16LE);

    Ran rejected = here("serve", "--print-config", "--config=" + write("db-file: " + secret));

    assertThat(rejected.err()).contains("agwp.yaml:1 must name a file", "is not UTF-8 text").doesNotContain("tulip");
  }

  @Test
  void empty_checkpoint_directory_on_the_command_line_is_rejected() {
    assertThat(here("serve", "--print-config", "--audit-checkpoints=").err()).contains("--audit-checkpoints must name a directory");
  }

  @Test
  void missing_file_is_an_error_except_for_help() {
    String missing = folder.resolve("missing.yaml").toString();

    assertThat(here("serve", "--config", missing).err()).contains("Cannot read the configuration file: " + missing);
    assertThat(here("serve", "--config", missing, "--help").status()).isZero();
  }

  @Test
  @CiTier
  void options_override_variables_which_override_the_file() throws IOException {
    write("{port: 1, rate-limit: 1, connections-max: 1, drain: 1s, health-port: 1, jwt-issuer: first, jwt-audience: a, jwt-jwks: a.json}");
    Map<String, String> environment = Map.of("AGWP_CONFIG", "agwp.yaml", "AGWP_PORT", "2", "AGWP_RATE_LIMIT", "2",
        "AGWP_HEALTH_PORT", "tcp://127.0.0.1:8080", "AGWP_VERSION", "latest", "AGWP_JWT_ISSUER", "second", "AGWP_JWT_AUDIENCE", "b",
        "AGWP_JWT_JWKS", "b.json", "AGWP_JWT_PRINCIPALS", "ci", "AGWP_JWT_SCOPES", "read,work\nenqueue\n");

    Finished printed = Command.run(command(environment, "serve", "--port", "3", "--print-config"));

    assertThat(printed.output().lines()).contains("port: 3  # command line", "rate-limit: 2  # AGWP_RATE_LIMIT", "connections-max: 1  # agwp.yaml:1",
        "drain: 1s  # agwp.yaml:1", "health-port: 1  # agwp.yaml:1", "  - jwt-issuer: second", "    jwt-scopes: [read, work, enqueue]")
        .noneMatch(line -> line.contains("first"));
  }

  @Test
  @CiTier
  void invalid_variable_is_named() {
    Finished rejected = Command.run(command(Map.of("AGWP_CALL_TIMEOUT", "soon"), "serve"));

    assertThat(rejected.status()).isEqualTo(2);
    assertThat(rejected.output()).contains("AGWP_CALL_TIMEOUT sets --call-timeout.");
  }

  @Test
  @CiTier
  void server_and_maintenance_commands_share_the_database_of_a_secret_file() throws IOException {
    Files.writeString(folder.resolve("secret"), "jdbc:sqlite:shared.db\n");
    write("port: 0\ndb-file: secret");
    Map<String, String> kubernetes = Map.of("AGWP_PORT", "tcp://127.0.0.1:8080", "AGWP_SERVICE_HOST", "127.0.0.1",
        "DATABASE_URL", "postgres://u:tulip@h");

    try (Running server = new AgwpCommand(folder).start(command(kubernetes, "serve", "--config", "agwp.yaml"))) {
      Api.at(server.address()).aQueuedJob();
      new AgwpCommand(folder).run("token", "create", "--principal", "from-config", "--scope", "read", "--config", "agwp.yaml").orThrow();

      assertThat(Command.run(command(Map.of("AGWP_DB_FILE", "secret"), "token", "list")).output()).contains("from-config");
      assertThat(server.log()).content().contains("DATABASE_URL is set but not used").doesNotContain("tulip");
      assertThat(folder.resolve("shared.db")).exists();
      assertThat(folder.resolve("agwp.db")).doesNotExist();
    }
  }

  @Test
  @CiTier
  void database_url_in_use_gives_no_warning() {
    Finished printed = Command.run(command(Map.of("DATABASE_URL", "jdbc:sqlite:a.db", "AGWP_DB", "jdbc:sqlite:a.db"), "serve", "--print-config"));

    assertThat(printed.output()).contains("db: jdbc:sqlite:a.db  # AGWP_DB").doesNotContain("DATABASE_URL");
  }

  private Ran print(String content, String... options) throws IOException {
    String[] arguments = Stream.concat(Stream.of("serve", "--config", write(content).toString(), "--print-config"), Stream.of(options))
        .toArray(String[]::new);
    Ran printed = here(arguments);
    assertThat(printed.status()).as(printed.err()).isZero();
    return printed;
  }

  private Path write(String content) throws IOException {
    return Files.writeString(folder.resolve("agwp.yaml"), content);
  }

  private ProcessBuilder command(Map<String, String> environment, String... arguments) {
    ProcessBuilder command = new AgwpCommand(folder).command(arguments);
    command.environment().putAll(environment);
    return command;
  }

  private static String withoutComments(String yaml) {
    return yaml.replaceAll(" +# .*", "");
  }
}
