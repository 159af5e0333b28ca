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

  Mount asCopy() {
    return mode == Mode.OVERLAY ? new Mount(source, target, Mode.COPY) : this;
  }

  /** An overlay keeps the owners of the files below it, so a script can change only those that are its own. */
  boolean belongsTo(SandboxUser user) throws IOException, InterruptedException {
    return HostCommand.run("find", source.toString(), "(", "!", "-user", String.valueOf(user.uid()), "-o", "!", "-group", String.valueOf(user.gid()),
        ")", "-print", "-quit").isEmpty();
  }
}
