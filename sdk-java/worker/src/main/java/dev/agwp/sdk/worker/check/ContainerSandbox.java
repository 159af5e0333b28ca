package dev.agwp.sdk.worker.check;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs each script in a new container of one image, with Podman or else Docker. */
final class ContainerSandbox implements Sandbox {
  static final String REMEDY = "Install Podman or Docker, check that this user can run the image, and that the image has bash and sleep.";
  /** Docker's client sets these in every container from its config.json, where they can contain passwords. */
  private static final List<String> PROXY_VARIABLES = List.of("HTTP_PROXY", "http_proxy", "HTTPS_PROXY", "https_proxy", "FTP_PROXY", "ftp_proxy",
      "ALL_PROXY", "all_proxy", "NO_PROXY", "no_proxy");
  private static final Duration INSPECT_INTERVAL = Duration.ofMillis(100);

  private final String engine;
  private final String imageId;
  private final String imageDigest;
  private final SandboxUser user;
  private final List<Mount> mounts;
  private final boolean privateNetwork;
  private final boolean unconfined;

  ContainerSandbox(String engine, String imageId, String imageDigest, SandboxUser user, List<Mount> mounts, boolean privateNetwork,
      boolean unconfined) {
    this.engine = engine;
    this.imageId = imageId;
    this.imageDigest = imageDigest;
    this.user = user;
    this.mounts = mounts;
    this.privateNetwork = privateNetwork;
    this.unconfined = unconfined;
  }

  @Override
  public String name() {
    return "container";
  }

  @Override
  public Optional<String> image() {
    return Optional.of(imageDigest);
  }

  @Override
  public Map<String, String> variables(Workspace workspace) {
    return Map.of("HOME", user.home().toString());
  }

  @Override
  public List<String> prepare(Workspace workspace, boolean network, List<String> command) throws IOException, InterruptedException {
    boolean podman = engine.equals("podman");
    List<String> line =
        new ArrayList<>(List.of(engine, "run", "--rm", "--interactive", "--pull=never", "--log-driver=none", "--name", workspace.name(),
            "--user", user.owner(), "--cap-drop=ALL", "--security-opt=no-new-privileges"));
    if (!network || privateNetwork) {
      line.add("--network=none");
    }
    if (network && privateNetwork) {
      line.add("--hostname=localhost");
      Path resolver = PrivateNetwork.writeResolverFile(workspace);
      if (mounts.stream().noneMatch(mount -> mount.target().equals(ResolverFile.PATH))) {
        line.addAll(List.of("--volume", resolver + ":" + ResolverFile.PATH + ":ro,Z"));
      }
    }
    if (podman) {
      // Podman would pass on the worker's proxy variables, which can hold passwords.
      line.add("--http-proxy=false");
      if (!user.replacesRoot()) {
        line.add("--userns=keep-id");
      }
    } else {
      // A name without a value unsets the variable, because restrict removes it from the client's environment.
      PROXY_VARIABLES.forEach(name -> line.addAll(List.of("--env", name)));
    }
    if (unconfined) {
      line.add("--security-opt=label=disable");
    }
    for (Mount mount : workspace.isolate(user, mounts)) {
      // Z relabels for SELinux, which only the workspace's own files may be.
      line.addAll(List.of("--volume", mount.source() + ":" + mount.target() + switch (mount.mode()) {
        case READ_ONLY -> mounts.contains(mount) ? ":ro" : ":ro,Z";
        case COPY -> ":Z";
        case OVERLAY, MAPPED_OVERLAY -> ":O";
      }));
    }
    line.addAll(List.of("--entrypoint", command.get(0), imageId));
    line.addAll(command.subList(1, command.size()));
    return MappedOwners.wrap(user, mounts, line);
  }

  @Override
  public boolean sharesNetwork() {
    return !privateNetwork;
  }

  @Override
  public Runnable connect(ProcessHandle process, Workspace workspace) throws IOException, InterruptedException {
    while (process.isAlive()) {
      long pid = runningProcess(workspace);
      if (pid != 0) {
        // The ID from an engine in a virtual machine or on another host names an unrelated process here, whose routes must not change.
        Path script = Path.of("/proc/" + pid + "/root" + SCRIPT);
        if (!Files.exists(script) || !Files.isSameFile(script, workspace.script())) {
          throw new IOException("the worker cannot access the container's process");
        }
        return PrivateNetwork.connect(pid, user, workspace, List.of());
      }
      Thread.sleep(INSPECT_INTERVAL.toMillis());
    }
    return () -> {};
  }

  /** Returns the ID of the container's first process, or 0 if the container is not running yet. */
  private long runningProcess(Workspace workspace) throws InterruptedException {
    try {
      return Long.parseLong(
          HostCommand.run(engine, "container", "inspect", "--format", "{{if .State.Running}}{{.State.Pid}}{{else}}0{{end}}", workspace.name()));
    } catch (IOException notCreated) {
      return 0;
    }
  }

  @Override
  public void restrict(Map<String, String> environment) {
    environment.remove("AGWP_TOKEN");
    if (!engine.equals("podman")) {
      PROXY_VARIABLES.forEach(environment::remove);
    }
  }

  @Override
  public void kill(Workspace workspace) {
    try {
      HostCommand.run(engine, "kill", workspace.name());
    } catch (IOException alreadyRemoved) {
      // The container ended by itself.
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
