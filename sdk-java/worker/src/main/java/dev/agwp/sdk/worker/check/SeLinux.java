package dev.agwp.sdk.worker.check;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Reads the SELinux labels of the operator's mounts. The worker never changes them, because other programs depend on them. */
final class SeLinux {
  /** A label with categories belongs to one container. */
  private static final String SHARED_WITH_CONTAINERS = "[^:]+:[^:]+:container_(ro_)?file_t:s0";

  private SeLinux() {}

  /** Returns the sources that are mounted in place, and whose label is not for containers. */
  static List<Path> unreadableInContainers(List<Mount> mounts) throws InterruptedException {
    List<Path> sources = new ArrayList<>();
    for (Mount mount : mounts) {
      if (mount.mode() != Mount.Mode.COPY && hasOtherLabel(mount.source())) {
        sources.add(mount.source());
      }
    }
    return sources;
  }

  private static boolean hasOtherLabel(Path path) throws InterruptedException {
    try {
      String label = HostCommand.run("stat", "-c", "%C", path.toString());
      return label.contains(":") && !label.matches(SHARED_WITH_CONTAINERS);
    } catch (IOException withoutSeLinux) {
      return false;
    }
  }
}
