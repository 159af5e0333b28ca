package dev.agwp.app.serve;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.AgwpServer;
import dev.agwp.server.AuditOptions;
import dev.agwp.server.ServerOptions;
import dev.agwp.server.access.AccessOptions;
import dev.agwp.server.http.CallLimits;
import dev.agwp.server.http.grizzly.AllowedOrigins;
import dev.agwp.server.http.grizzly.Limits;
import dev.agwp.server.http.message.Json;
import dev.agwp.server.retention.Retention;
import dev.agwp.server.storage.CannotOpenDatabase;
import dev.agwp.server.webhook.Destinations;
import java.io.IOException;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code agwp-server train}: the training run of a class-data archive or an AOT cache (ADR-0046). */
@Command(
    name = "train",
    mixinStandardHelpOptions = true,
    description = "Runs a short workload from which the JVM can record a class archive for faster start-up. Uses a free port and a temporary SQLite "
        + "file, never your database.",
    footer = {
        "",
        "The launcher bin/agwp-server records and uses the archive. With the jar alone:",
        "  java -Xlog:disable -XX:ArchiveClassesAtExit=agwp.jsa -jar agwp-server.jar train",
        "  java -XX:SharedArchiveFile=agwp.jsa -jar agwp-server.jar serve",
        "",
        "On JDK 25 and later, -XX:AOTCacheOutput=agwp.jsa records more.",
        "Exit status: 0 success, 1 failure, 2 usage error."})
public final class TrainCommand implements Callable<Integer> {
  private static final int JOBS = 20;
  private static final String STATEMENT = """
      {"_type": "https://in-toto.io/Statement/v1", "subject": [{"digest": {"sha256": "%s"}}], "predicateType": "urn:agwp:training"}"""
      .formatted("0".repeat(64));

  @Spec
  private CommandSpec command;

  @Override
  public Integer call() {
    ServeCommand.useOneLog();
    // It warns of each stop.
    ((ch.qos.logback.classic.Logger) LoggerFactory.getLogger("org.glassfish.grizzly")).setLevel(ch.qos.logback.classic.Level.ERROR);
    try {
      Path folder = Files.createTempDirectory("agwp-train");
      try (AgwpServer server = AgwpServer.start(options(folder))) {
        for (int i = 0; i < JOBS; i++) {
          doAJob(server.uri());
        }
      } finally {
        delete(folder);
      }
      command.commandLine().getOut().println("Trained with " + JOBS + " jobs");
      return CommandLine.ExitCode.OK;
    } catch (CannotOpenDatabase | IOException failed) {
      command.commandLine().getErr().println("Could not train (requires a free port on 127.0.0.1 and a writable java.io.tmpdir): " + failed);
      return CommandLine.ExitCode.SOFTWARE;
    }
  }

  private static ServerOptions options(Path folder) {
    return new ServerOptions("127.0.0.1", 0, "jdbc:sqlite:" + folder.resolve("agwp.db"), false, AccessOptions.DEFAULTS,
        Limits.of(Limits.CONNECTIONS_MAX_DEFAULT, Limits.CONNECTIONS_MAX_DEFAULT), CallLimits.DEFAULT, null, AuditOptions.NONE, Retention.FOR_EVER,
        Destinations.NONE, false, null, AllowedOrigins.NONE);
  }

  private static void doAJob(URI server) throws IOException {
    post(server, "/v1/jobs", Map.of("queue", "training", "payload", Map.of("path", "README.md")));
    JsonNode claimed = post(server, "/v1/jobs/claim", Map.of("worker", "trainer", "queues", List.of("training")));
    String job = "/v1/jobs/" + claimed.at("/jobs/0/job_id").asText();
    post(server, job + "/heartbeat", Map.of("worker", "trainer", "fencing_token", 1));
    post(server, job + "/complete", Map.of("worker", "trainer", "fencing_token", 1, "outcome", "passed",
        "attestation", Map.of("media_type", "application/vnd.in-toto+json", "body", STATEMENT.getBytes(StandardCharsets.UTF_8))));
  }

  /** By the smallest client there is, since its classes are recorded too. */
  private static JsonNode post(URI server, String path, Map<String, Object> request) throws IOException {
    URLConnection call = server.resolve(path).toURL().openConnection(Proxy.NO_PROXY);
    call.setDoOutput(true);
    call.setRequestProperty("Content-Type", "application/json");
    Json.MAPPER.writeValue(call.getOutputStream(), request);
    return Json.MAPPER.readTree(call.getInputStream());
  }

  private static void delete(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.toList()) {
        Files.delete(file);
      }
    }
    Files.delete(folder);
  }
}
