package dev.agwp.sdk.worker.check;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Reads the SELinux labels of the operator's mounts. The worker never changes them, because other programs depend on them. */
final class SeLinux {
  static final String OPT_OUT = "--allow-unconfined";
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

  /**
   * Returns whether containers must run without confinement to read these sources.
   *
   * @throws IllegalArgumentException if they must, and the operator has not allowed it
   */
  static boolean disablesConfinement(List<Path> unreadable, boolean allowed) {
    if (!unreadable.isEmpty() && !allowed) {
      throw new IllegalArgumentException("SELinux denies containers a --mount or --cache. For a source that cannot be relabelled, " + OPT_OUT
          + " removes the containers' confinement. If only checks use it, run: chcon -R -t container_file_t "
          + unreadable.stream().map(source -> "'" + source.toString().replace("'", "'\\''") + "'").collect(Collectors.joining(" ")));
    }
    return !unreadable.isEmpty();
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
