package dev.agwp.sdk.worker.check;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Separates a check's script from the worker and from other checks. Implementations are thread-safe. */
interface Sandbox {
  /** Where an isolated script finds its checkout and itself. */
  Path CHECKOUT = Path.of("/sandbox/checkout");
  Path SCRIPT = Path.of("/sandbox/script");

  /** Returns the name in {@code --sandbox} and in statements. */
  String name();

  /** Returns the digest of the image that scripts run in. */
  default Optional<String> image() {
    return Optional.empty();
  }

  /** Returns whether scripts get their own files, processes and network. */
  default boolean isolates() {
    return true;
  }

  /** Returns the variables that the sandbox itself gives a script, such as {@code HOME}. */
  Map<String, String> variables(Workspace workspace);

  /** Prepares the workspace, and returns the host's command that runs {@code command} in the sandbox. */
  List<String> prepare(Workspace workspace, boolean network, List<String> command) throws IOException, InterruptedException;

  /** Returns whether a script with network access can reach the worker's machine and other scripts. */
  default boolean sharesNetwork() {
    return false;
  }

  /** Connects a started sandbox that does not share the network to its {@link PrivateNetwork}, and returns how to disconnect it. */
  default Runnable connect(ProcessHandle process, Workspace workspace) throws IOException, InterruptedException {
    return () -> {};
  }

  /** Adjusts the environment of the command that {@link #prepare} returned. */
  void restrict(Map<String, String> environment);

  /** Ends a sandbox that may have outlived the command that started it. */
  default void kill(Workspace workspace) {}
}
