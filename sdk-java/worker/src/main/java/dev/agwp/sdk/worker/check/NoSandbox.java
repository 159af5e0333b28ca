package dev.agwp.sdk.worker.check;

import java.util.List;
import java.util.Map;

/** Runs scripts as the worker's user, with access to everything that the worker has. */
final class NoSandbox implements Sandbox {
  private final boolean inheritEnvironment;

  NoSandbox(boolean inheritEnvironment) {
    this.inheritEnvironment = inheritEnvironment;
  }

  @Override
  public String name() {
    return "none";
  }

  @Override
  public boolean isolates() {
    return false;
  }

  @Override
  public Map<String, String> variables(Workspace workspace) {
    return inheritEnvironment ? Map.of() : Map.of("HOME", workspace.home().toString(), "TMPDIR", workspace.tmp().toString());
  }

  @Override
  public List<String> prepare(Workspace workspace, boolean network, List<String> command) {
    return command;
  }

  @Override
  public void restrict(Map<String, String> environment) {
    environment.keySet().removeIf(name -> inheritEnvironment ? name.startsWith("AGWP_") : !name.equals("PATH"));
  }
}
