package dev.agwp.sdk.worker.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.agwp.sdk.worker.process.TemporaryDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The files of one try of a check, on the worker's machine. Only the worker can enter its root, which {@link #close} deletes. */
final class Workspace implements AutoCloseable {
  static final Path TMP = Path.of("/tmp");

  private final TemporaryDirectory directory;
  /** Empty if caches are not copied. */
  private final Optional<Progress> progress;

  /** Creates the workspace of a check. */
  Workspace(String script, Consumer<String> onDeleteFailure, Progress progress) throws IOException {
    this(script, onDeleteFailure, Optional.of(progress));
  }

  /** Creates a workspace for testing a sandbox, in which an empty directory stands for each cache that a check would copy. */
  Workspace(String script, Consumer<String> onDeleteFailure) throws IOException {
    this(script, onDeleteFailure, Optional.empty());
  }

  private Workspace(String script, Consumer<String> onDeleteFailure, Optional<Progress> progress) throws IOException {
    this.progress = progress;
    directory = new TemporaryDirectory("ag-worker-", onDeleteFailure);
    try {
      for (Path each : List.of(checkout(), home(), tmp())) {
        Files.createDirectory(each);
      }
      Files.write(script(), script.getBytes(UTF_8));
    } catch (IOException failure) {
      directory.close();
      throw failure;
    }
  }

  /** Returns a name that no other workspace on this machine has. */
  String name() {
    return directory.path().getFileName().toString();
  }

  /** Returns a path for the worker's own use, which no script sees. */
  Path file(String name) {
    return directory.path().resolve(name);
  }

  Path checkout() {
    return directory.path().resolve("checkout");
  }

  Path home() {
    return directory.path().resolve("home");
  }

  Path tmp() {
    return directory.path().resolve("tmp");
  }

  Path script() {
    return directory.path().resolve("script");
  }

  /** Makes the workspace the sandbox user's, and returns everything to mount, parents first. */
  List<Mount> isolate(SandboxUser user, List<Mount> mounts) throws IOException, InterruptedException {
    // Java, ssh and others take the home directory from this file, and fail for a user without an entry.
    Path passwd = Files.writeString(directory.path().resolve("passwd"),
        "root:x:0:0::/:/bin/bash\ncheck:x:" + user.owner() + "::" + user.home() + ":/bin/bash\n");
    Path group = Files.writeString(directory.path().resolve("group"), "root:x:0:\ncheck:x:" + user.gid() + ":\n");
    List<Mount> all = new ArrayList<>(List.of(new Mount(tmp(), TMP, Mount.Mode.COPY), new Mount(home(), user.home(), Mount.Mode.COPY),
        new Mount(checkout(), Sandbox.CHECKOUT, Mount.Mode.COPY), new Mount(script(), Sandbox.SCRIPT, Mount.Mode.READ_ONLY),
        new Mount(passwd, Path.of("/etc/passwd"), Mount.Mode.READ_ONLY), new Mount(group, Path.of("/etc/group"), Mount.Mode.READ_ONLY)));
    for (Mount mount : mounts) {
      all.add(mount.mode() == Mount.Mode.COPY ? copy(mount, directory.path().resolve("cache" + all.size())) : mount);
      // The sandbox would create the parents as root, and the script could not write beside the mount.
      if (mount.target().startsWith(user.home()) && !mount.target().equals(user.home())) {
        Files.createDirectories(home().resolve(user.home().relativize(mount.target())).getParent());
      }
    }
    if (user.replacesRoot()) {
      try (Stream<Path> entries = Files.list(directory.path())) {
        HostCommand.run(Stream.concat(Stream.of("chown", "-RhP", user.owner()), entries.map(Path::toString)).toArray(String[]::new));
      }
    }
    all.sort(Comparator.comparingInt(mount -> mount.target().getNameCount()));
    return all;
  }

  private Mount copy(Mount cache, Path copy) throws IOException, InterruptedException {
    if (progress.isPresent()) {
      progress.get().during("Copying the cache " + cache.source(), () -> HostCommand.run("cp", "-RPp", cache.source().toString(), copy.toString()));
    } else {
      Files.createDirectory(copy);
    }
    return new Mount(copy, cache.target(), cache.mode());
  }

  @Override
  public void close() {
    directory.close();
  }
}
