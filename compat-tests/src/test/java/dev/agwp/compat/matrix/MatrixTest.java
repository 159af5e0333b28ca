package dev.agwp.compat.matrix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.agwp.compat.Driver;
import dev.agwp.compat.Plain;
import dev.agwp.compat.Releases;
import dev.agwp.compat.WireFolder;
import dev.agwp.sdk.testing.ServerProcess;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command;
import dev.agwp.testing.IntendedBreaks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the clients and workers of the first and the newest release on the current server, and the current ones on each server. */
@Order(2)
@CiTier
final class MatrixTest {
  private static final String WORKS = "Claims, heartbeats, fails and completes a job";
  private static final String STOPS = "Stops with an error, and leaves the job queued";

  private final Map<String, ServerProcess> servers = new ConcurrentHashMap<>();
  private final Map<String, Scenario> scenarios = new ConcurrentHashMap<>();
  private final List<Driver> drivers = new ArrayList<>();

  /** @param isSdk false for code that a generator made from the contract, which does not check the server's version */
  record Client(String name, String release, boolean isSdk, MatrixClient calls) {}

  record Cell(Client client, String server, Scenario.Result operations, Map<Token, String> tokens) {
    /** The release that this cell compares with the current code. */
    String release() {
      return client.release().equals(Releases.CURRENT) ? server : client.release();
    }

    Stream<String> findings() {
      return operations.wrong().stream().map(line -> "%s %s on %s: %s".formatted(client.name(), client.release(), server, line));
    }
  }

  record WorkerCell(String language, String release, boolean requiresFencing, String server, String result) {}

  @AfterEach
  void stop() {
    drivers.forEach(Driver::close);
    servers.values().forEach(ServerProcess::close);
  }

  @Test
  void clients_and_workers_work_with_the_promised_servers(@TempDir Path directory) throws IOException {
    Releases.all().parallelStream().forEach(release -> start(release, directory));
    List<Cell> cells = clients().parallelStream().flatMap(client -> serversFor(client.release()).map(server -> cell(client, server)))
        .sorted(Comparator.comparing((Cell cell) -> age(cell.client().release())).thenComparing(cell -> age(cell.server()))).toList();
    // A thread for each language, because the workers mostly wait for heartbeats.
    List<CompletableFuture<Stream<WorkerCell>>> running = Driver.languages().stream()
        .map(language -> CompletableFuture.supplyAsync(() -> workers(language), task -> new Thread(task).start())).toList();
    List<WorkerCell> workers = running.stream().flatMap(CompletableFuture::join)
        .sorted(Comparator.comparing((WorkerCell cell) -> age(cell.release())).thenComparing(WorkerCell::requiresFencing)
            .thenComparing(cell -> age(cell.server())))
        .toList();
    String page = MatrixPage.of(cells, workers);
    Files.writeString(Path.of("target/matrix.md"), page);

    for (String release : Releases.all()) {
      List<String> findings = Stream.concat(changedFields(release),
          cells.stream().filter(cell -> cell.release().equals(release)).flatMap(Cell::findings)).toList();
      assertThat(IntendedBreaks.read().failures("matrix", release, findings)).as("differences with " + release).isEmpty();
    }
    assertThat(cells).allSatisfy(cell -> {
      assertThat(cell.operations().values()).isPositive();
      cell.tokens().forEach((token, result) -> assertThat(result).as("token " + token)
          .isEqualTo(token.expected(cell.client().release(), cell.server())));
    });
    assertThat(workers).allSatisfy(
        cell -> assertThat(cell.result()).isEqualTo(cell.requiresFencing() && cell.server().equals(Releases.FIRST) ? STOPS : WORKS));
    // Outside CI, a missing toolchain leaves a language out of the page.
    if (Command.inCi()) {
      assertThat(Path.of("results/matrix.md")).as("to update it: cp compat-tests/target/matrix.md compat-tests/results/").hasContent(page);
    }
  }

  private static int age(String release) {
    return Releases.all().indexOf(release);
  }

  /** No change can affect a pair of two releases. */
  private static Stream<String> serversFor(String client) {
    return client.equals(Releases.CURRENT) ? Releases.all().stream() : Stream.of(Releases.CURRENT);
  }

  private void start(String server, Path directory) {
    servers.put(server,
        ServerProcess.start(Releases.serverJar(server), "jdbc:sqlite:" + directory.resolve(server + ".db"), Releases.serverOptions(server)));
    plain(server).post("/v1/jobs", JsonNodeFactory.instance.objectNode().put("queue", "0"));
    // Before any client runs, so that each server has the same history when the fields of its responses are recorded.
    Releases.all().stream().filter(client -> client.equals(server) || serversFor(client).anyMatch(server::equals))
        .forEach(
            client -> scenarios.put(client + " on " + server, new Scenario(plain(server), Releases.contract(client), Releases.contract(server))));
  }

  private Plain plain(String server) {
    return new Plain(servers.get(server).uri());
  }

  /** The operations in which a release's client sees other fields from the current server than from its own. */
  private Stream<String> changedFields(String release) {
    Map<String, Set<String>> own = scenarios.get(release + " on " + release).shapes();
    return scenarios.get(release + " on " + Releases.CURRENT).shapes().entrySet().stream()
        .filter(shape -> !shape.getValue().equals(own.get(shape.getKey())))
        .map(shape -> "fields of %s: %s".formatted(shape.getKey(), Scenario.difference(shape.getValue(), own.get(shape.getKey()))));
  }

  private List<Client> clients() {
    List<Client> clients = new ArrayList<>();
    for (String release : Releases.all()) {
      for (String language : Driver.languages()) {
        Driver.ofSdk(language, release).ifPresent(sdk -> clients.add(client(language + " SDK", release, true, sdk, "json")));
      }
      for (WireFolder language : WireFolder.built()) {
        Driver wire = Driver.ofWire(language, release);
        clients.add(client(language.language() + " Protobuf", release, false, wire, "protobuf"));
        // The first release had only a Java SDK.
        if (release.equals(Releases.FIRST) && !language.language().equals("java")) {
          clients.add(client(language.language() + " JSON", release, false, wire, "json"));
        }
      }
    }
    clients.add(new Client("stock java JSON", Releases.FIRST, false, new MatrixClient.OfStock("dev.agwp.stock100")));
    clients.add(new Client("stock java JSON", Releases.CURRENT, false, new MatrixClient.OfStock("dev.agwp.stock")));
    return clients;
  }

  private Client client(String name, String release, boolean isSdk, Driver driver, String format) {
    if (!drivers.contains(driver)) {
      drivers.add(driver);
    }
    return new Client(name, release, isSdk, new MatrixClient.OfDriver(driver, format, Releases.contract(release)));
  }

  private Cell cell(Client client, String server) {
    Scenario scenario = scenarios.get(client.release() + " on " + server);
    Scenario.Result operations =
        server.equals(Releases.FIRST) ? scenario.runWorkerCalls(client.calls(), client.isSdk()) : scenario.run(client.calls());
    Map<Token, String> tokens = new EnumMap<>(Token.class);
    for (Token token : Token.values()) {
      tokens.put(token, token.send(client, plain(server)));
    }
    return new Cell(client, server, operations, tokens);
  }

  private Stream<WorkerCell> workers(String language) {
    List<WorkerCell> cells = new ArrayList<>();
    for (String release : Releases.all()) {
      Driver.ofSdk(language, release).ifPresent(driver -> {
        try (driver) {
          serversFor(release).forEach(server -> {
            cells.add(new WorkerCell(language, release, false, server, work(driver, plain(server), false)));
            if (release.equals(Releases.CURRENT)) {
              cells.add(new WorkerCell(language, release, true, server, work(driver, plain(server), true)));
            }
          });
        }
      });
    }
    return cells.stream();
  }

  /** Has a worker report progress on a job, fail the first attempt and complete the second. */
  private static String work(Driver driver, Plain server, boolean requiresFencing) {
    String queue = "workers-" + UUID.randomUUID();
    String jobId = server.post("/v1/jobs", JsonNodeFactory.instance.objectNode().put("queue", queue)).get("job_id").asText();
    String path = "/v1/jobs/" + jobId;
    driver.send(Driver.start(server.server(), Stage.WORKER, queue, 9).put("require_fencing", requiresFencing));
    // The driver's previous worker may end after the reset, but without an error.
    JsonNode first = driver.awaitAny("a claim or an error", event -> event.get("event").asText().equals("claimed") || event.has("error"));
    boolean hasClaimed = first.get("event").asText().equals("claimed");
    if (hasClaimed) {
      driver.send(Driver.order("progress").put("job_id", jobId).put("percent", 50).put("message", "half"));
      await("a heartbeat").atMost(Duration.ofSeconds(30)).until(() -> server.get(path).path("progress").asInt() == 50);
      driver.send(Driver.order("finish").put("job_id", jobId).put("outcome", "retry").put("retry_delay_seconds", 0));
      driver.await("claimed", event -> event.get("attempts").asInt() == 2);
      driver.send(Driver.order("finish").put("job_id", jobId).put("outcome", "passed"));
      await("the completion").atMost(Duration.ofSeconds(30)).until(() -> server.get(path).has("finished_at"));
    }
    driver.reset();
    JsonNode job = server.get(path);
    if (job.path("outcome").asText().equals("passed") && !job.at("/last_error/reason").asText().equals("lease_expired")) {
      return WORKS;
    }
    return first.path("type").asText().startsWith("UnfencedServer") && job.get("state").asText().equals("queued") ? STOPS : first + " left " + job;
  }
}
