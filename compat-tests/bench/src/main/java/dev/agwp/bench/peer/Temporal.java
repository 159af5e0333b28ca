package dev.agwp.bench.peer;

import dev.agwp.bench.measure.ChildProcess;
import dev.agwp.bench.measure.Contender;
import dev.agwp.bench.measure.Folders;
import dev.agwp.bench.measure.QueueProgram;
import dev.agwp.bench.product.Agwp;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Temporal's development server on a new SQLite file, with the Go SDK's worker. */
public final class Temporal implements Contender {
  private static final String LOOPBACK = "127.0.0.1";
  private static final Path CLI = Folders.TARGET.resolve("temporal/bin/temporal");
  private static final Path WORKER = Folders.TARGET.resolve("temporal-worker");
  private static final List<String> DYNAMIC_CONFIG = List.of(
      "frontend.enableServerVersionCheck=false",
      "history.enableChasm=true",
      "activity.enableStandalone=true",
      // With one worker, further partitions only split its pollers.
      "matching.numTaskqueueReadPartitions=1",
      "matching.numTaskqueueWritePartitions=1");

  private final QueueProgram worker = new QueueProgram("Temporal development server on SQLite, standalone activities", WORKER, "Go",
      List.of(WORKER.toString()));
  private String serverVersion = "";

  @Override
  public String name() {
    return worker.name();
  }

  @Override
  public String version() {
    return serverVersion + ", " + worker.version();
  }

  @Override
  public boolean keepsWarm() {
    return false;
  }

  @Override
  public Result run(int jobs, int callers) throws IOException, SQLException {
    if (!Files.exists(CLI)) {
      throw new NotOffered("temporalio-cli is not installed: it needs micromamba");
    }
    worker.checkBuilt();
    int port = freePort();
    try (ChildProcess server = ChildProcess.start("temporal-server", command(port))) {
      // The server prints its version, then its address, when it is ready.
      serverVersion = server.lineWith("(Server ").replaceFirst(".*\\(Server ([\\w.]+).*", "Temporal $1");
      return worker.run(List.of(LOOPBACK + ":" + port), callers, jobs, Agwp.PAYLOAD);
    }
  }

  private static List<String> command(int port) throws IOException {
    Path database = Files.createTempDirectory(Folders.SCRATCH, "temporal").resolve("temporal.db");
    List<String> command = new ArrayList<>(List.of("env", "TEMPORAL_VERSION_CHECK_DISABLED=1", CLI.toString(), "server", "start-dev", "--headless",
        "--disable-config-env", "--disable-config-file", "--ip", LOOPBACK, "--port", Integer.toString(port), "--db-filename", database.toString(),
        "--sqlite-pragma", "journal_mode=wal", "--sqlite-pragma", "synchronous=full"));
    DYNAMIC_CONFIG.forEach(setting -> Collections.addAll(command, "--dynamic-config-value", setting));
    return command;
  }

  private static int freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    }
  }
}
