package dev.agwp.compat.faults.cluster;

import dev.agwp.testing.Command;
import dev.agwp.testing.Scratch;
import dev.agwp.testing.SmallDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;

/** Where a database and its archive are: a disk that can be filled, or a plain folder on a machine that cannot mount one. */
public final class Disk implements AutoCloseable {
  public static final boolean CAN_BE_FILLED = Command.isInstalled("unshare") && Command.isInstalled("nsenter")
      && Command.run(Path.of("."), List.of("unshare", "--map-root-user", "--mount", "mount", "-t", "tmpfs", "tmpfs", ".")).status() == 0;
  private static final int MEBIBYTES = 4_096;

  private final Path scratch = Scratch.folder("agwp-faults");
  /** Null for a plain folder. */
  private final SmallDisk mounted;

  public Disk() {
    try {
      mounted = CAN_BE_FILLED ? new SmallDisk(scratch.resolve("disk"), MEBIBYTES) : null;
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** As programs see it that run {@link #inside}. */
  Path path(String name) {
    return (mounted == null ? scratch : mounted.folder()).resolve(name);
  }

  /** The same as this JVM sees it. */
  Path pathFromOutside(String name) {
    return (mounted == null ? scratch : mounted.folderFromOutside()).resolve(name);
  }

  /** @param command all of whose paths are absolute */
  List<String> inside(List<String> command) {
    return mounted == null ? command : mounted.inside(new ProcessBuilder(command)).command();
  }

  /** Whether programs that run {@link #inside} take themselves for root. */
  boolean makesRoot() {
    return mounted != null || System.getProperty("user.name").equals("root");
  }

  void fill() {
    mounted.fill();
  }

  void free() {
    mounted.free();
  }

  @Override
  public void close() {
    if (mounted != null) {
      mounted.close();
    }
    Scratch.delete(scratch);
  }
}
