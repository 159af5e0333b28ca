package dev.agwp.sdk.worker.check;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Creates tested sandboxes with the operator's mounts, each with the cheapest kind of cache that works in it. Thread-safe. */
final class SandboxFactory {
  private final SandboxUser user;
  private final List<Mount> mounts = new ArrayList<>();
  private final boolean privateNetwork;
  private final Consumer<String> warnings;
  private volatile boolean unconfined;

  /** Creates a factory after reading the owners of the caches' files. */
  SandboxFactory(List<Mount> requested, boolean privateNetwork, Consumer<String> warnings, Progress progress)
      throws IOException, InterruptedException {
    this.user = SandboxUser.forThisWorker();
    this.privateNetwork = privateNetwork;
    this.warnings = warnings;
    for (Mount mount : requested) {
      Mount usable = mount.isCache() ? progress.during("Reading the cache " + mount.source(), () -> mount.forUser(user)) : mount;
      if (usable.mode() == Mount.Mode.COPY) {
        warnAboutCopy(mount, user.replacesRoot() ? "its files have different owners or groups" : "it has files of another owner or group");
      }
      mounts.add(usable);
    }
  }

  Sandbox bubblewrap(Supplier<Set<Path>> hidden, Progress progress) throws IOException, InterruptedException {
    BubblewrapSandbox sandbox = tested(all -> new BubblewrapSandbox(user, all, hidden, privateNetwork), mounts, progress);
    if (!sandbox.missingPathEntries().isEmpty()) {
      warnings.accept("checks cannot see these directories of PATH; add the toolchains that they need with --mount: "
          + sandbox.missingPathEntries().stream().map(Path::toString).collect(Collectors.joining(", ")));
    }
    return sandbox;
  }

  /** Returns a sandbox whose statements name the image by the given reference. */
  Sandbox container(ContainerImage image, String reference, Progress progress) throws IOException, InterruptedException {
    List<Mount> usable = mountsFor(image.engine());
    if (!usable.equals(mounts)) {
      warnings.accept("caches are copied for every check, because Docker has no overlays for them; Podman has");
    }
    return tested(all -> new ContainerSandbox(image.engine(), image.id(), reference, user, all, privateNetwork, unconfined), usable, progress);
  }

  /** Throws {@link IllegalArgumentException} if SELinux would deny the engine's containers a mount, unless they may run unconfined. */
  void validateLabels(String engine, boolean allowUnconfined) throws InterruptedException {
    unconfined = SeLinux.disablesConfinement(SeLinux.unreadableInContainers(mountsFor(engine)), allowUnconfined);
    if (unconfined) {
      warnings.accept("containers run without SELinux confinement, because of " + SeLinux.OPT_OUT);
    }
  }

  private List<Mount> mountsFor(String engine) {
    return engine.equals("podman") ? mounts : mounts.stream().map(Mount::asCopy).toList();
  }

  /** Warns if the sandbox cannot give checks a private network. */
  void testNetwork(Sandbox sandbox, Progress progress) throws InterruptedException {
    try {
      if (privateNetwork) {
        SandboxProbe.test(sandbox, List.of(), true, warnings, progress);
      }
    } catch (IOException failure) {
      warnings.accept("checks with network: true cannot run: " + failure.getMessage());
    }
  }

  /** Tries the mounts as they are, then with copies instead of mapped overlays, and then without any overlay. */
  private <S extends Sandbox> S tested(Function<List<Mount>, S> create, List<Mount> best, Progress progress)
      throws IOException, InterruptedException {
    List<Mount> unmapped = best.stream().map(mount -> mount.mode() == Mount.Mode.MAPPED_OVERLAY ? mount.asCopy() : mount).toList();
    List<List<Mount>> candidates = Stream.of(best, unmapped, best.stream().map(Mount::asCopy).toList()).distinct().toList();
    String cause = "";
    for (int index = 0;; index++) {
      List<Mount> candidate = candidates.get(index);
      S sandbox = create.apply(candidate);
      try {
        SandboxProbe.test(sandbox, candidate.stream().filter(Mount::isCache).toList(), false, warnings, progress);
      } catch (IOException failure) {
        if (index == candidates.size() - 1) {
          throw failure;
        }
        cause = String.valueOf(failure.getMessage());
        continue;
      }
      for (Mount copied : best.stream().filter(mount -> !candidate.contains(mount)).toList()) {
        warnings.accept("--cache " + copied.source() + " is copied for every check. An overlay needs bubblewrap 0.11 or Podman"
            + (copied.mode() == Mount.Mode.MAPPED_OVERLAY ? ", and Linux 5.19 and perl unless the cache belongs to " + user.owner() : "")
            + ": " + cause);
      }
      return sandbox;
    }
  }

  private void warnAboutCopy(Mount cache, String reason) {
    warnings.accept("--cache " + cache.source() + " is copied for every check, because " + reason + ". To avoid that: chown -R "
        + (user.replacesRoot() ? "0:0" : user.owner()) + " " + cache.source());
  }
}
