package dev.agwp.server.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.app.AgwpCommand;
import dev.agwp.app.AgwpCommand.Ran;
import dev.agwp.app.AgwpCommand.Running;
import dev.agwp.app.Main;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.Certificates;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.Command;
import dev.agwp.testing.Thorough;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.sqlite.util.OSInfo;

/** The command lines in server/deploy start the server of today: as they are written, but in a folder and on a port of the test's. */
@Execution(ExecutionMode.CONCURRENT)
@Thorough
final class CommandLinesTest {
  private static final int IN_FLIGHT_SECONDS = 10;
  private static final String PORT = Main.commandLine("serve").getSubcommands().get("serve").getCommandSpec().findOption("--port").defaultValue();

  @TempDir
  private Path folder;
  /** 0 for none. */
  private int healthPort;

  /** The real one is made after the tests. */
  @BeforeEach
  void aJarThatLeadsToTheClasses() throws IOException {
    Manifest manifest = new Manifest();
    Stream<String> classPath = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator));
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().put(Attributes.Name.MAIN_CLASS, Main.class.getName());
    manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, String.join(" ", classPath.map(each -> Path.of(each).toUri().toString()).toList()));
    new JarOutputStream(Files.newOutputStream(folder.resolve("agwp-server.jar")), manifest).close();
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void the_container_serves_sqlite_without_a_temporary_folder() throws IOException {
    String library = Deploy.line("Dockerfile", "RUN unzip ").split("\"")[1].replace("$(uname -m)", OSInfo.getArchName());
    try (InputStream packed = ClassLoader.getSystemResourceAsStream(library)) {
      Files.copy(packed, folder.resolve(Path.of(library).getFileName()));
    }
    String url = "jdbc:sqlite:" + folder.resolve("agwp.db");
    String token = aToken(url);
    List<String> line = inTheContainer(Deploy.ofDockerfile("CMD"));
    line.add(1, "-Djava.io.tmpdir=" + folder.resolve("missing"));
    line.add("--insecure-behind-proxy");

    try (Running server = start(line, url)) {
      api(server).as(token).aQueuedJob();
    }
    assertThat(Deploy.line("Dockerfile", "EXPOSE ")).isEqualTo(PORT);
  }

  @Test
  void compose_comes_from_an_empty_database_to_a_server_that_asks_for_a_token() throws IOException {
    JsonNode services = Deploy.composeServices();
    assertThat(services.at("/agwp/depends_on/first-token/condition").asText()).isEqualTo("service_completed_successfully");
    assertThat(services.at("/agwp/ports/0/target").asText()).isEqualTo(PORT);
    assertThat(services.at("/agwp/ports/0/host_ip").asText()).isEqualTo("127.0.0.1");
    try (TestDatabase database = TestDatabase.emptyPostgresql()) {
      String logged = run(Deploy.words(services.at("/first-token/command")), database.url());

      try (Running server = start(inTheContainer(Deploy.words(services.at("/agwp/command"))), database.url())) {
        api(server).get("/v1/queues").refused(401, "unauthenticated");
        await().until(() -> api(server).as(logged).get("/v1/queues").status() == 401);
        api(server).as(aToken(database.url())).aQueuedJob();
      }
    }
  }

  @Test
  void a_replica_of_the_chart_answers_its_probes_and_drains_within_its_grace_period() throws IOException, InterruptedException {
    Certificates authority = new Certificates(folder);
    authority.sign("server", "EC", "CN=agwp", "ip:127.0.0.1");
    authority.writeChain("server", folder.resolve("tls.crt"));
    authority.writeKey("server", folder.resolve("tls.key"));

    assertAReplicaServesAndDrains(Deploy.TLS, HttpClient.newBuilder().sslContext(authority.client(null)).build());
  }

  @Test
  void a_replica_of_the_chart_does_so_behind_a_proxy_too() throws IOException, InterruptedException {
    assertAReplicaServesAndDrains(Deploy.PLAIN, HttpClient.newHttpClient());
  }

  @Test
  void a_replica_of_the_chart_is_probed_on_a_port_of_its_own_when_it_has_one() throws IOException, InterruptedException {
    try (ServerSocket free = new ServerSocket(0)) {
      healthPort = free.getLocalPort();
    }

    assertAReplicaServesAndDrains(Deploy.PLAIN + ",healthPort=" + healthPort, HttpClient.newHttpClient());
  }

  @Test
  void the_unit_starts_a_server_that_stops_when_it_is_told() throws IOException, InterruptedException {
    List<String> line = List.of(Deploy.line("agwp.service", "ExecStart=").replace("$AGWP_OPTIONS", "").split(" "));

    try (TestDatabase database = TestDatabase.sqlite(); Running server = start(line, database.url())) {
      api(server).aQueuedJob();
      server.process().destroy();

      assertThat(server.process().waitFor(Long.parseLong(Deploy.line("agwp.service", "TimeoutStopSec=")), TimeUnit.SECONDS)).isTrue();
      assertThat(server.process().exitValue()).isZero();
    }
  }

  private void assertAReplicaServesAndDrains(String values, HttpClient kubelet) throws IOException, InterruptedException {
    int drainSeconds = 5;
    String manifests = Deploy.chart(values + ",drainSeconds=" + drainSeconds).orThrow();
    JsonNode pod = Deploy.resource(manifests, "Deployment").at("/spec/template/spec");
    JsonNode container = pod.at("/containers/0");
    assertThat(container.at("/ports/0/containerPort").asText()).isEqualTo(PORT);
    assertThat(pod.get("terminationGracePeriodSeconds").asInt()).isGreaterThan(drainSeconds + IN_FLIGHT_SECONDS);
    try (TestDatabase database = TestDatabase.postgresql()) {
      run(Deploy.words(Deploy.resource(manifests, "Job").at("/spec/template/spec/containers/0/args")), database.url());

      try (Running server = start(inTheContainer(Deploy.words(container.get("args"))), database.url())) {
        for (String probe : List.of("startupProbe", "livenessProbe", "readinessProbe")) {
          await(probe).until(() -> ask(kubelet, server, container.get(probe)) == 200);
        }
        server.process().destroy();

        await().until(() -> ask(kubelet, server, container.get("readinessProbe")) == 503);
        assertThat(ask(kubelet, server, container.get("livenessProbe"))).isEqualTo(200);
        assertThat(server.process().waitFor(pod.get("terminationGracePeriodSeconds").asInt(), TimeUnit.SECONDS)).isTrue();
        assertThat(server.process().exitValue()).isZero();
      }
    }
  }

  private int ask(HttpClient kubelet, Running server, JsonNode probe) throws IOException, InterruptedException {
    String scheme = probe.at("/httpGet/scheme").asText().toLowerCase(Locale.ROOT);
    assertThat(probe.at("/httpGet/port").asText()).isEqualTo(healthPort == 0 ? "api" : "health");
    URI address =
        URI.create(scheme + "://127.0.0.1:" + (healthPort == 0 ? server.address().getPort() : healthPort) + probe.at("/httpGet/path").asText());
    return kubelet.send(HttpRequest.newBuilder(address).build(), BodyHandlers.discarding()).statusCode();
  }

  private static List<String> inTheContainer(List<String> args) throws IOException {
    List<String> line = new ArrayList<>(Deploy.ofDockerfile("ENTRYPOINT"));
    line.addAll(args);
    return line;
  }

  private Running start(List<String> written, String url) throws IOException {
    assertThat(written.get(0)).endsWith("java");
    // Without warnings of the missing archive, which would stand where the address is read.
    List<String> line = new ArrayList<>(List.of(Command.ofJdk("java"), "-XX:TieredStopAtLevel=1", "-Xlog:disable"));
    written.stream().skip(1).map(word -> word.replaceFirst("(?<=^|=)/(app|tls|opt/agwp)(?=/|$)", folder.toString())).forEach(line::add);
    line.add("--port=0");
    ProcessBuilder command = new ProcessBuilder(line).directory(folder.toFile());
    command.environment().put("AGWP_DB", url);
    return new AgwpCommand(folder).start(command);
  }

  private static Api api(Running server) {
    return Api.at(URI.create("http://127.0.0.1:" + server.address().getPort()));
  }

  private static String aToken(String url) {
    return run(List.of("token", "create", "--principal", "me", "--scope", "enqueue,work,read,operate"), url);
  }

  private static String run(List<String> args, String url) {
    Ran ran = AgwpCommand.here(Stream.concat(args.stream(), Stream.of("--db", url)).toArray(String[]::new));
    assertThat(ran.status()).as(ran.output()).isZero();
    return ran.out().strip();
  }
}
