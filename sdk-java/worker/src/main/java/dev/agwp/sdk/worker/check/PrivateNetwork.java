package dev.agwp.sdk.worker.check;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Connects the network namespace of a script to other hosts with pasta, and keeps the script from the {@link BlockedAddresses}. The script cannot
 * change the namespace's routes, because it has no capabilities there. On a shared network, the tests of a broken commit could also reach the server
 * that another commit's check has started on the same port.
 */
final class PrivateNetwork {
  static final String REMEDY = "Install the packages passt and iproute2 on the worker, which also needs /dev/net/tun, a default route and, "
      + "for Docker, root. Or start the worker with --share-network, which lets checks reach its ports and a cloud's credentials.";
  private static final String DEVICE = "eth0";
  private static final String RESOLVER_FILE = "resolv.conf";
  private static final String MOUNT_AND_RUN = "mount --no-mtab --bind \"$1\" \"$2\" && shift 2 && exec \"$@\"";

  private PrivateNetwork() {}

  /** Writes the file that the sandbox must show as /etc/resolv.conf, and returns its path. */
  static Path writeResolverFile(Workspace workspace) throws IOException {
    Path file = workspace.file(RESOLVER_FILE);
    ResolverFile.write(file, BlockedAddresses.ofThisMachine());
    return file;
  }

  /**
   * Connects the namespace of a process whose script has not started, and returns how to end the connection.
   *
   * @param nsenterOptions what a worker that is not root needs to become root of the process's user namespace
   */
  static Runnable connect(long pid, SandboxUser user, Workspace workspace, List<String> nsenterOptions) throws IOException, InterruptedException {
    BlockedAddresses blocked = BlockedAddresses.ofThisMachine();
    String networkNamespace = "/proc/" + pid + "/ns/net";
    String userNamespace = "/proc/" + pid + "/ns/user";
    Path pidFile = workspace.file("pasta.pid");
    // By default, pasta forwards ports in both directions, and maps the gateway's address to the machine's loopback interface.
    List<String> pasta = new ArrayList<>(List.of("pasta", "--quiet", "--config-net", "--ns-ifname", DEVICE, "--no-map-gw", "--tcp-ports", "none",
        "--udp-ports", "none", "--tcp-ns", "none", "--udp-ns", "none", "--pid", pidFile.toString()));
    List<String> ip = new ArrayList<>(List.of("nsenter", "--net=" + networkNamespace));
    if (user.replacesRoot()) {
      // pasta drops the capability that it needs to open the namespace in /proc, so it gets a mount that no other process sees.
      String mountPoint = Files.createFile(workspace.file("netns")).toString();
      pasta.addAll(0, List.of("unshare", "--mount", "sh", "-c", MOUNT_AND_RUN, "sh", networkNamespace, mountPoint));
      pasta.addAll(List.of("--netns", mountPoint, "--runas", "0"));
    } else {
      pasta.addAll(List.of("--netns", networkNamespace, "--userns", userNamespace));
      ip.add("--user=" + userNamespace);
      ip.addAll(nsenterOptions);
    }
    if (!blocked.ipv6()) {
      pasta.add("--ipv4-only");
    }
    ResolverFile.forwardedAddresses(workspace.file(RESOLVER_FILE)).forEach(address -> pasta.addAll(List.of("--dns-forward", address)));
    ip.addAll(List.of("ip", "-batch", Files.write(workspace.file("routes"), blocked.commands(DEVICE)).toString()));

    HostCommand.run(pasta.toArray(String[]::new));
    Optional<ProcessHandle> daemon = ProcessHandle.of(Long.parseLong(Files.readString(pidFile).strip()));
    Runnable disconnect = () -> daemon.ifPresent(ProcessHandle::destroyForcibly);
    try {
      HostCommand.run(ip.toArray(String[]::new));
    } catch (IOException | InterruptedException failure) {
      disconnect.run();
      throw failure;
    }
    return disconnect;
  }
}
