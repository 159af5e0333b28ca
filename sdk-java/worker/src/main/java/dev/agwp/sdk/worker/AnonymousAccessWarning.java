package dev.agwp.sdk.worker;

import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.AgwpException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** Warns once if the server accepts calls without a token, because a check with network access can make such calls. */
final class AnonymousAccessWarning implements Runnable {
  private final ServerOptions server;
  private final Consumer<String> warnings;
  private final AtomicBoolean tested = new AtomicBoolean();

  AnonymousAccessWarning(ServerOptions server, Consumer<String> warnings) {
    this.server = server;
    this.warnings = warnings;
  }

  @Override
  public void run() {
    if (tested.getAndSet(true)) {
      return;
    }
    if (acceptsAnonymousCalls()) {
      warnings.accept(server.uri() + " accepts calls without a token, so checks with network: true that reach it can change its jobs. "
          + "Create tokens with agwp-server token create.");
    }
  }

  private boolean acceptsAnonymousCalls() {
    try (AgwpClient anonymous = server.anonymousClient()) {
      anonymous.withTriesMax(1).getAuditHead();
      return true;
    } catch (AgwpException rejected) {
      // The client reports an old server only for a request that has passed authentication.
      return "server_too_old".equals(rejected.reason());
    }
  }
}
