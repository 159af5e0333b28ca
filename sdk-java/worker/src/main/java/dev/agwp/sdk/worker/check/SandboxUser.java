package dev.agwp.sdk.worker.check;

import java.io.IOException;
import java.nio.file.Path;

/**
 * The account that isolated scripts run as.
 *
 * @param replacesRoot whether the worker is root, whose files a script could read even without capabilities
 * @param home at the path of the worker's own home directory, so that tools find what is mounted below it
 */
record SandboxUser(int uid, int gid, boolean replacesRoot, Path home) {
  private static final int NOBODY = 65534;

  static SandboxUser forThisWorker() throws IOException, InterruptedException {
    int uid = Integer.parseInt(HostCommand.run("id", "-u"));
    Path home = Path.of(System.getenv().getOrDefault("HOME", "/")).normalize();
    if (!home.isAbsolute() || home.getNameCount() == 0 || home.equals(Workspace.TMP) || SystemFiles.contains(home)) {
      home = Path.of("/sandbox/home");
    }
    return uid == 0 ? new SandboxUser(NOBODY, NOBODY, true, home) : new SandboxUser(uid, Integer.parseInt(HostCommand.run("id", "-g")), false, home);
  }

  /** Returns {@code UID:GID}. */
  String owner() {
    return uid + ":" + gid;
  }
}
