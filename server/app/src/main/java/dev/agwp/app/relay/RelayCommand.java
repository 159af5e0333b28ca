package dev.agwp.app.relay;

import com.sun.net.httpserver.HttpServer;
import dev.agwp.cli.client.RemoteCommand;
import dev.agwp.cli.client.Server;
import dev.agwp.server.storage.CannotOpenDatabase;
import dev.agwp.server.storage.DatabaseKind;
import jakarta.annotation.Nullable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.sql.SQLException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code agwp-server relay}. */
@Command(name = "relay", description = "Enqueues one job for each committed row of the table agwp_outbox in an application's database.")
public final class RelayCommand extends RemoteCommand {
  @Option(names = "--source", paramLabel = "URL", defaultValue = "${env:AGWP_RELAY_SOURCE:-}",
      description = "The application's database: postgres://USER@HOST/NAME, jdbc:postgresql://HOST/NAME?user=USER or jdbc:sqlite:FILE. Default: "
          + "the environment variable AGWP_RELAY_SOURCE.")
  private String source = "";

  @Option(names = "--once",
      description = "Exit when no row is left to send or a call fails, and with 1 if a row was set aside or a sequence is halted "
          + "(default: keep running).")
  private boolean once;

  @Option(names = "--metrics-port", paramLabel = "PORT", description = "Serve Prometheus metrics at /metrics on this port (default: none).")
  @Nullable
  private Integer metricsPort;

  @Option(names = "--metrics-host", paramLabel = "ADDRESS", defaultValue = "127.0.0.1",
      description = "Address for --metrics-port (default: ${DEFAULT-VALUE}).")
  private String metricsHost = "";

  /** A user could mistake {@code --db} for {@code --source}, and create the server's tables in the application's database. */
  @Override
  public boolean acceptsDatabase() {
    return false;
  }

  @Override
  protected int run(Server server) {
    if (source.isEmpty()) {
      throw wrong("Specify the application's database with --source or AGWP_RELAY_SOURCE");
    }
    RelayMetrics metrics = new RelayMetrics();
    HttpServer http = serve(metrics);
    try {
      Relay relay = new Relay(source, server, metrics, err());
      if (once) {
        relay.runUntilEmpty();
        out().println("Rows enqueued: " + metrics.sentRows() + ". Rows set aside: " + metrics.rejectedRows() + ".");
        return metrics.rejectedRows() == 0 && metrics.haltedSequences() == 0 ? DONE : NOT_DONE;
      }
      out().println("Relaying from " + DatabaseKind.describe(source) + " to " + server.base() + ".");
      relay.runUntilInterrupted();
      return DONE;
    } catch (CannotOpenDatabase invalid) {
      throw wrong("--source cannot be used: " + invalid.getMessage());
    } catch (SQLException failed) {
      err().println(Relay.describe(failed));
      return NOT_DONE;
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      return DONE;
    } finally {
      if (http != null) {
        http.stop(0);
      }
    }
  }

  @Nullable
  private HttpServer serve(RelayMetrics metrics) {
    try {
      return metricsPort == null ? null : metrics.serve(new InetSocketAddress(metricsHost, metricsPort));
    } catch (IOException | IllegalArgumentException unusable) {
      throw wrong("Cannot serve metrics on " + metricsHost + ":" + metricsPort + ": " + unusable.getMessage());
    }
  }
}
