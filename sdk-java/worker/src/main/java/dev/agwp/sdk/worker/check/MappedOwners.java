package dev.agwp.sdk.worker.check;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Lets a root worker overlay a cache of another owner, with an ID-mapped mount. The script gains no access to that owner's other files. */
final class MappedOwners {
  private static final String SCRIPT = ScriptLauncher.resource("map-owners.pl");

  private MappedOwners() {}

  /** Returns a command that runs a sandbox's command where the {@link Mount.Mode#MAPPED_OVERLAY} caches belong to the user. */
  static List<String> wrap(SandboxUser user, List<Mount> mounts, List<String> command) throws IOException {
    List<String> caches =
        mounts.stream().filter(mount -> mount.mode() == Mount.Mode.MAPPED_OVERLAY).map(mount -> mount.source().toString()).distinct().toList();
    if (caches.isEmpty()) {
      return command;
    }
    String unshare = HostCommand.require("unshare");
    // The mounts end with the command's namespace, even if the worker is killed.
    List<String> line = new ArrayList<>(List.of(unshare, "--mount", "--propagation", "slave", HostCommand.require("perl"), "-e", SCRIPT, unshare,
        String.valueOf(user.uid()), String.valueOf(user.gid())));
    line.addAll(caches);
    line.add("--");
    line.addAll(command);
    return line;
  }
}
