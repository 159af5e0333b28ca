package dev.agwp.server.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.agwp.app.AgwpCommand;
import dev.agwp.app.AgwpCommand.Running;
import dev.agwp.app.Main;
import dev.agwp.server.AgwpDatabase;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.Certificates;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.testing.TestPostgresql;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command;
import dev.agwp.testing.Command.Finished;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.DriverManager;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code postgres://} URLs against a PostgreSQL that requires TLS, and a SCRAM password or a client certificate. */
@CiTier
final class ProviderUrlTest {
  @TempDir
  private static Path directory;
  private static EmbeddedPostgres postgres;
  private static TestDatabase database;

  @BeforeAll
  static void start() throws IOException {
    postgres = TestPostgresql.start();
    database = TestDatabase.emptyIn(postgres);
    Certificates certificates = new Certificates(directory);
    certificates.sign("db", "RSA", "CN=db", "dns:localhost,dns:db.test");
    certificates.writeChain("ca", directory.resolve("ca.crt"));
    certificates.writeChain("db", directory.resolve("db.crt"));
    certificates.writeKey("db", directory.resolve("db.key"));
    new Certificates(Files.createDirectory(directory.resolve("other"))).writeChain("ca", directory.resolve("other.crt"));

    Path data = Path.of(database.rows("show data_directory").get(0));
    // The copy has the owner and mode that PostgreSQL requires of a key.
    Path key = Files.copy(data.resolve("PG_VERSION"), data.resolve("server.key"), StandardCopyOption.COPY_ATTRIBUTES);
    Files.write(key, Files.readAllBytes(directory.resolve("db.key")));
    Files.copy(directory.resolve("db.crt"), data.resolve("server.crt"));
    Files.copy(directory.resolve("ca.crt"), data.resolve("ca.crt"));
    for (String algorithm : List.of("RSA", "EC")) {
      certificates.sign(algorithm, algorithm, "CN=client");
      certificates.writeChain(algorithm, directory.resolve(algorithm + ".crt"));
      certificates.writeKey(algorithm, directory.resolve(algorithm + ".key"));
    }
    Files.writeString(data.resolve("pg_hba.conf"),
        "host all postgres all trust\nhostssl all client all cert\nhostssl all all all scram-sha-256\n");
    database.change("create role \"app.ref\" login password 'S3CRET+ @/%'; alter database own owner to \"app.ref\"");
    database.change("create role client login in role \"app.ref\"; alter role client set role \"app.ref\"");
    database.change("alter system set ssl_ca_file = 'ca.crt'");
    database.change("alter system set ssl = on");
    database.rows("select pg_reload_conf()");
    await().ignoreExceptions().untilAsserted(() -> DriverManager.getConnection(database.url() + "&sslmode=require").close());
  }

  @AfterAll
  static void stop() throws IOException {
    postgres.close();
  }

  @Test
  void a_server_uses_the_trust_store_and_logs_no_password() throws IOException {
    AgwpCommand agwp = new AgwpCommand(directory);
    ProcessBuilder serve = agwp.command("serve", "--port", "0", "--log-level", "debug", "--db-pool-size", "5");
    serve.environment().put("AGWP_DB", url("localhost", "sslrootcert=system&channel_binding=require&application_name=provider"));
    serve.command(new ArrayList<>(serve.command())).command().addAll(1,
        List.of("-Djavax.net.ssl.trustStore=" + directory.resolve("keys.p12"), "-Djavax.net.ssl.trustStorePassword=secret"));

    try (Running server = agwp.start(serve)) {
      Api api = Api.at(server.address());
      api.aQueuedJob();
      await().until(() -> api.get("/readyz").status() == 200);

      await().until(() -> database.number("select count(*) from pg_stat_activity where application_name = 'provider'") == 5);
      await().until(() -> Files.readString(server.log()).contains("Database: PostgreSQL, jdbc:postgresql://localhost:"));
      assertThat(Files.readString(server.log())).doesNotContain("S3CRET");
    }
  }

  @Test
  void commands_accept_the_url_and_try_each_host() {
    // The certificate does not name the first host. Without hostRecheckSeconds, the driver would remember the failures of other tests.
    String url = url("127.0.0.1:" + postgres.getPort() + ",localhost",
        "sslmode=verify-full&target_session_attrs=read-write&hostRecheckSeconds=0&sslrootcert=" + directory.resolve("ca.crt"));

    for (AgwpCommand.Ran ran : List.of(AgwpCommand.here("token", "list", "--db", url), AgwpCommand.here("queues", "--db", url),
        AgwpCommand.here("index", "--db", url))) {
      assertThat(ran.status()).as(ran.output()).isZero();
    }
  }

  @Test
  void a_certificate_is_verified_whenever_libpq_would_verify_it() {
    AgwpDatabase.open(url("127.0.0.1", "sslmode=require&sslrootcert=" + directory.resolve("ca.crt"))).close();

    assertRejected(url("localhost", "sslmode=require&sslrootcert=" + directory.resolve("other.crt")), "SSL error");
    assertRejected(url("localhost", "sslrootcert=system"), "SSL error");
    assertRejected(url("127.0.0.1", "sslmode=verify-full&sslrootcert=" + directory.resolve("ca.crt")), "could not be verified");
  }

  @Test
  void certificate_of_a_remote_host_is_verified_unless_the_url_sets_a_mode() throws IOException {
    String ca = "sslrootcert=" + directory.resolve("ca.crt");
    String[] trustStore = {"-Djavax.net.ssl.trustStore=" + directory.resolve("keys.p12"), "-Djavax.net.ssl.trustStorePassword=secret"};

    assertThat(connectByName("jdbc:postgresql://db.test:" + postgres.getPort() + "/own?user=postgres").output())
        .contains("SSL error", "sslrootcert=FILE");
    assertThat(connectByName(url("impostor.test", ca)).output()).contains("could not be verified");
    assertThat(connectByName(url("db.test", ""), trustStore).status()).isZero();
    assertThat(connectByName(url("impostor.test", "sslmode=require")).status()).isZero();
  }

  /** Runs in a JVM that resolves two names to the test's PostgreSQL. */
  private static Command.Finished connectByName(String url, String... javaOptions) throws IOException {
    Path hosts = Files.writeString(directory.resolve("hosts"), "127.0.0.1 localhost db.test impostor.test\n");
    List<String> command = new ArrayList<>(Command.java(javaOptions));
    command.addAll(List.of("-Djdk.net.hosts.file=" + hosts, "-cp", System.getProperty("java.class.path"), Main.class.getName()));
    command.addAll(List.of("token", "list", "--db", url));
    return Command.run(new ProcessBuilder(command));
  }

  @Test
  void channel_binding_is_enforced() {
    assertRejected("postgres://postgres@localhost:" + postgres.getPort() + "/own?sslmode=require&channel_binding=require", "Channel binding");
  }

  @ParameterizedTest
  @ValueSource(strings = {"postgres://app.ref@localhost:%d/own", "jdbc:postgresql://localhost:%d/own?user=app.ref"})
  void pgpassword_supplies_a_missing_password(String url) {
    Finished listed = listTokens(url.formatted(postgres.getPort()), Map.of("PGPASSWORD", "S3CRET+ @/%"));

    assertThat(listed.status()).as(listed.output()).isZero();
  }

  @Test
  void url_and_password_file_override_pgpassword() throws IOException {
    Path file = restrict(Files.writeString(directory.resolve("pgpass"), "*:*:*:app.ref:S3CRET+ @/%\n"));
    String withoutPassword = "postgres://app.ref@localhost:" + postgres.getPort() + "/own";

    assertThat(listTokens(url("localhost", ""), Map.of("PGPASSWORD", "tulip")).status()).isZero();
    assertThat(listTokens(withoutPassword, Map.of("PGPASSWORD", "tulip", "PGPASSFILE", file.toString())).status()).isZero();
    assertThat(listTokens(withoutPassword, Map.of("PGPASSWORD", "tulip")).output()).contains("password authentication failed")
        .doesNotContain("tulip");
  }

  @ParameterizedTest
  @CsvSource({"RSA, pkcs1.key, pkey -traditional", "RSA, pkcs8.key, pkey", "RSA, pkcs8.pk8, pkcs8 -topk8 -nocrypt -outform DER",
      "EC, sec1.pem, pkey -traditional", "EC, pkcs8.key, pkey"})
  void client_key_is_read_in_each_format(String algorithm, String name, String conversion) throws IOException {
    String url = clientUrl(algorithm, convert(algorithm, name, conversion), "ca.crt");

    try (Database opened = AgwpDatabase.open(url)) {
      assertThat(opened.isCurrent()).isTrue();
    }
  }

  @Test
  void server_certificate_is_verified_with_a_client_key() throws IOException {
    Path key = convert("EC", "verified.key", "pkey -traditional");

    assertRejected(clientUrl("EC", key, "other.crt"), "SSL error");
    assertRejected(clientUrl("EC", key, "other.crt").replace("verify-full", "require"), "SSL error");
    assertRejected(clientUrl("EC", key, "ca.crt").replace("localhost", "127.0.0.1"), "could not be verified");
    assertRejected(clientUrl("EC", key, "missing.crt"), "missing.crt");
  }

  @Test
  void unusable_client_key_is_explained() throws IOException {
    Path readable = Files.setPosixFilePermissions(convert("RSA", "readable.key", "pkey -traditional"), PosixFilePermissions.fromString("rw-r--r--"));

    assertRejected(clientUrl("RSA", readable, "ca.crt"), "has group or world access");
    assertRejected(clientUrl("RSA", convert("RSA", "locked.key", "pkey -traditional -aes128 -passout pass:S3CRET"), "ca.crt"), "is encrypted");
    assertRejected(clientUrl("RSA", convert("EC", "wrong.key", "pkey -traditional"), "ca.crt"), "is not the RSA key");
  }

  private static Finished listTokens(String url, Map<String, String> environment) {
    ProcessBuilder command = new AgwpCommand(directory).command("token", "list", "--db", url);
    command.environment().putAll(environment);
    return Command.run(command);
  }

  private static Path convert(String algorithm, String name, String conversion) throws IOException {
    String line = Command.installed("openssl", "openssl") + " " + conversion + " -in " + algorithm + ".key -out " + algorithm + "-" + name;
    Command.run(directory, List.of(line.split(" "))).orThrow();
    return restrict(directory.resolve(algorithm + "-" + name));
  }

  private static Path restrict(Path file) throws IOException {
    return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
  }

  private static String clientUrl(String algorithm, Path key, String ca) {
    return "postgres://client@localhost:" + postgres.getPort() + "/own?sslmode=verify-full&sslrootcert=" + directory.resolve(ca) + "&sslcert="
        + directory.resolve(algorithm + ".crt") + "&sslkey=" + key;
  }

  private static void assertRejected(String url, String message) {
    assertThatThrownBy(() -> AgwpDatabase.open(url).close()).isInstanceOf(CannotOpenDatabase.class).hasMessageContaining(message)
        .hasMessageNotContaining("S3CRET");
  }

  private static String url(String host, String query) {
    return "postgresql://app.ref:S3CRET+%20%40%2F%25@" + host + ":" + postgres.getPort() + "/own?" + query;
  }
}
