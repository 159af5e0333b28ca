package dev.agwp.sdk.worker.check;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Runs scripts in Linux namespaces, with the programs of the worker's machine. */
final class BubblewrapSandbox implements Sandbox {
  /** Version 0.5.0 added --perms and --chmod. Overlays need 0.11.0, but the worker can copy caches instead. */
  static final String REMEDY = "Install the package bubblewrap, 0.5.0 or later; bwrap --version prints the version. It needs Linux and user "
      + "namespaces: Ubuntu 24.04 allows them only with an AppArmor profile, and Docker and Kubernetes forbid them by default. "
      + "See server/docs/sandbox.md, or use --sandbox container.";
  /** The script must be able to open /dev/stdout, which is a pipe that root owns. */
  private static final String DROP_ROOT = "chmod o+w /proc/self/fd/1 && exec setpriv --clear-groups --inh-caps=-setuid,-setgid \"$@\"";
  private static final Duration POLL_INTERVAL = Duration.ofMillis(5);

  private final SandboxUser user;
  private final List<Mount> mounts;
  private final Supplier<Set<Path>> hidden;
  private final boolean privateNetwork;

  /** @param hidden the files that no script may see, whose targets change when a secret is rotated */
  BubblewrapSandbox(SandboxUser user, List<Mount> mounts, Supplier<Set<Path>> hidden, boolean privateNetwork) {
    this.privateNetwork = privateNetwork;
    this.user = user;
    this.mounts = mounts;
    this.hidden = hidden;
  }

  @Override
  public boolean sharesNetwork() {
    return !privateNetwork;
  }

  @Override
  public Runnable connect(ProcessHandle process, Workspace workspace) throws IOException, InterruptedException {
    // unshare maps its user after it has entered the namespaces, and only then runs bubblewrap.
    while (!process.info().command().orElse("").endsWith("bwrap")) {
      if (!process.isAlive()) {
        return () -> {};
      }
      Thread.sleep(POLL_INTERVAL.toMillis());
    }
    return PrivateNetwork.connect(process.pid(), user, workspace, List.of("--preserve-credentials"));
  }

  @Override
  public String name() {
    return "bubblewrap";
  }

  @Override
  public Map<String, String> variables(Workspace workspace) {
    return Map.of("HOME", user.home().toString(), "PATH", HostCommand.path().map(Path::toString).collect(Collectors.joining(":")));
  }

  @Override
  public List<String> prepare(Workspace workspace, boolean network, List<String> command) throws IOException, InterruptedException {
    List<String> line = new ArrayList<>(List.of(HostCommand.require("bwrap"), "--die-with-parent", "--unshare-pid", "--as-pid-1", "--unshare-ipc",
        "--unshare-uts", "--hostname", "localhost", "--unshare-cgroup-try", "--cap-drop", "ALL"));
    Path resolver = SystemFiles.realPath(ResolverFile.PATH);
    List<Mount> all = new ArrayList<>(mounts);
    if (!network) {
      line.add("--unshare-net");
    } else if (privateNetwork) {
      line.addAll(0, List.of(HostCommand.require("unshare"), "--net"));
      if (!user.replacesRoot()) {
        // The worker sets the routes as root of the outer user namespace. The script is in an inner one, with the worker's IDs.
        line.addAll(1, List.of("--user", "--map-root-user"));
        line.addAll(List.of("--unshare-user", "--uid", String.valueOf(user.uid()), "--gid", String.valueOf(user.gid())));
      }
      Path adapted = PrivateNetwork.writeResolverFile(workspace);
      if (Files.exists(resolver)) {
        all.add(0, new Mount(adapted, resolver, Mount.Mode.READ_ONLY));
      }
    }
    line.addAll(SystemFiles.arguments(hidden.get(), user, network));
    line.addAll(ControlGroups.arguments(Path.of("/proc/self"), workspace));
    line.addAll(List.of("--proc", "/proc", "--dev", "/dev", "--perms", "1777", "--tmpfs", "/dev/shm"));
    for (Mount mount : workspace.isolate(user, all)) {
      String source = mount.source().toString();
      String target = mount.target().toString();
      // The parents that bubblewrap creates by itself are private to root.
      line.addAll(List.of("--dir", String.valueOf(mount.target().getParent())));
      line.addAll(switch (mount.mode()) {
        case READ_ONLY -> List.of("--ro-bind", source, target);
        case COPY -> List.of("--bind", source, target);
        case OVERLAY, MAPPED_OVERLAY -> List.of("--overlay-src", source, "--tmp-overlay", target, "--chmod", "0777", target);
      });
    }
    line.addAll(List.of("--remount-ro", "/", "--chdir", "/"));
    if (user.replacesRoot()) {
      // Root mounts, because the sandbox user could not reach a toolchain in root's home directory.
      line.addAll(List.of("--cap-add", "CAP_SETUID", "--cap-add", "CAP_SETGID", "/bin/sh", "-c", DROP_ROOT, "sh",
          "--reuid=" + user.uid(), "--regid=" + user.gid()));
    }
    line.addAll(command);
    return MappedOwners.wrap(user, mounts, line);
  }

  @Override
  public void restrict(Map<String, String> environment) {
    environment.clear();
  }

  /** Returns the directories of {@code PATH} that exist but that scripts cannot see. */
  List<Path> missingPathEntries() {
    return HostCommand.path().distinct().filter(Files::isDirectory)
        .filter(entry -> !SystemFiles.contains(entry) && mounts.stream().noneMatch(mount -> entry.startsWith(mount.target()))).toList();
  }
}
