package dev.agwp.app.direct;

import dev.agwp.app.serve.ServeCommand;
import dev.agwp.cli.client.OwnServer;
import dev.agwp.server.AgwpDatabase;
import dev.agwp.server.AgwpServer;
import dev.agwp.server.ServerOptions;
import dev.agwp.server.access.OneCaller;
import dev.agwp.server.retention.Retention;
import dev.agwp.server.storage.CannotOpenDatabase;
import dev.agwp.server.storage.Database;
import dev.agwp.spec.Contract;
import java.io.IOException;
import java.net.URI;
import java.util.concurrent.CompletableFuture;
import org.slf4j.LoggerFactory;

/** What a command with {@code --db} calls: the operations of any server, without what a server does by itself (ADR-0043). */
public final class CommandServer implements OwnServer {
  private final OneCaller caller = new OneCaller(System.getProperty("user.name"));
  private final AgwpServer server;

  public CommandServer(String url) throws IOException {
    CompletableFuture<Contract> contract = CompletableFuture.supplyAsync(Contract::load);
    ServeCommand.useOneLog();
    // It warns of each stop.
    ((ch.qos.logback.classic.Logger) LoggerFactory.getLogger("org.glassfish.grizzly")).setLevel(ch.qos.logback.classic.Level.ERROR);
    checkSchema(url);
    server = AgwpServer.start(ServerOptions.forCommand(url, false, Retention.FOR_EVER), contract, caller);
  }

  /** A server makes a database that is not there, and brings an older one up to date. */
  private static void checkSchema(String url) {
    try (Database database = AgwpDatabase.openToRead(url)) {
      if (!database.isCurrent()) {
        throw new CannotOpenDatabase("there is no agwp-server database at --db", null);
      }
    }
  }

  @Override
  public URI uri() {
    return server.uri();
  }

  @Override
  public String token() {
    return caller.token();
  }

  @Override
  public void carryOut(String jobChangeId) {
    server.carryOut(jobChangeId);
  }

  @Override
  public void close() {
    server.close();
  }
}
