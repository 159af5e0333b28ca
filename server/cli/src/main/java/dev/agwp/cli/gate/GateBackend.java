package dev.agwp.cli.gate;

import dev.agwp.cli.client.Server;
import java.net.URI;
import java.util.List;

/** The server and workers that run a gate's checks. */
public interface GateBackend extends AutoCloseable {
  Server server();

  /** Returns the base URL under which a person can open the dashboard. */
  default URI dashboard() {
    return server().base();
  }

  /** Returns the lines that tell a person how to open a page of the dashboard, if its URL is not enough. */
  default List<String> dashboardInstructions(String url) {
    return List.of();
  }

  /** Returns the command that prints the log of the job whose ID follows it. */
  default String logCommand() {
    return "agwp jobs log";
  }

  /** Returns what distinguishes two runs of the same checks for the same commit. */
  default String conditions() {
    return "";
  }

  /** Returns whether the user has chosen to run checks without a sandbox, so that no earlier result holds. */
  default boolean isUnsandboxed() {
    return false;
  }

  /** Throws {@link CallFailed} if waiting any longer is pointless. */
  default void requireAlive() {}

  @Override
  default void close() {}
}
