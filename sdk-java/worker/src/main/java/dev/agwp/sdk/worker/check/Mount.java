package dev.agwp.sdk.worker.check;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * A file or directory of the worker's machine that scripts can see.
 *
 * @param source without symbolic links
 * @param target its path in the sandbox
 */
record Mount(Path source, Path target, Mode mode) {
  enum Mode {
    READ_ONLY,
    /** Writable, behind an overlay that is thrown away. */
    OVERLAY,
    /** As {@link #OVERLAY}, with the source's owner mapped to the sandbox user. Only root can do that. */
    MAPPED_OVERLAY,
    /** Writable, as a copy that is thrown away. */
    COPY
  }

  /**
   * Reads {@code SOURCE[:TARGET]}.
   *
   * @param hidden what no script may see, and how to name it in an error
   * @throws IllegalArgumentException with a message for the operator
   */
  static Mount parse(String option, String argument, Mode mode, Map<Path, String> hidden) {
    String[] parts = argument.split(":", 2);
    Path source = Path.of(parts[0]).toAbsolutePath().normalize();
    Path target = parts.length == 1 ? source : Path.of(parts[1]).normalize();
    String problem = option + " " + argument + ": ";
    if (!target.isAbsolute() || target.startsWith(Sandbox.CHECKOUT) || Sandbox.CHECKOUT.startsWith(target)) {
      throw new IllegalArgumentException(problem + "the target must be an absolute path outside " + Sandbox.CHECKOUT);
    }
    if (parts[0].isEmpty() || !Files.exists(source) || (mode != Mode.READ_ONLY && !Files.isDirectory(source))) {
      throw new IllegalArgumentException(problem + "no such " + (mode == Mode.READ_ONLY ? "file or directory" : "directory"));
    }
    Path real = SystemFiles.realPath(source);
    hidden.forEach((path, description) -> {
      if (path.startsWith(real)) {
        throw new IllegalArgumentException(problem + "checks could read " + description + " in " + path + "; specify a directory without it");
      }
    });
    return new Mount(real, target, mode);
  }

  boolean isCache() {
    return mode != Mode.READ_ONLY;
  }

  Mount asCopy() {
    return isCache() ? new Mount(source, target, Mode.COPY) : this;
  }

  /** Returns this cache in a mode that lets the user change every file. An overlay keeps the owners of the files below it. */
  Mount forUser(SandboxUser user) throws IOException, InterruptedException {
    int uid = (Integer) Files.getAttribute(source, "unix:uid");
    int gid = (Integer) Files.getAttribute(source, "unix:gid");
    boolean owned = uid == user.uid() && gid == user.gid();
    if (!(owned || user.replacesRoot()) || !HostCommand.run("find", source.toString(), "(", "!", "-user", Integer.toUnsignedString(uid), "-o", "!",
        "-group", Integer.toUnsignedString(gid), ")", "-print", "-quit").isEmpty()) {
      return asCopy();
    }
    return new Mount(source, target, owned ? Mode.OVERLAY : Mode.MAPPED_OVERLAY);
  }
}
