package dev.agwp.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** A file system that can be filled. It is mounted in a namespace of its own, which ends with its processes: nothing is left mounted. */
public final class SmallDisk implements AutoCloseable {
  private static final int MEBIBYTES = 96;

  private final Path folder;
  private final int mebibytes;
  private final Process namespace;

  /** Skips the test where the machine cannot mount. */
  public SmallDisk(Path folder) throws IOException {
    this(folder, MEBIBYTES);
  }

  /** @param mebibytes of which only what is written takes memory */
  public SmallDisk(Path folder, int mebibytes) throws IOException {
    this.folder = Files.createDirectory(folder);
    this.mebibytes = mebibytes;
    Command.installed("nsenter", "util-linux");
    namespace = new ProcessBuilder(Command.installed("unshare", "util-linux"), "--map-root-user", "--mount", "sh", "-c",
        "mount -t tmpfs -o size=" + mebibytes + "m tmpfs \"$0\" && echo mounted && exec cat", folder.toString()).redirectErrorStream(true).start();
    String said = namespace.inputReader(StandardCharsets.UTF_8).readLine();
    assumeTrue("mounted".equals(said), "skipped: this machine cannot mount a tmpfs: " + said);
  }

  /** Where it is for programs that run {@link #inside}. */
  public Path folder() {
    return folder;
  }

  /** Where it is for this JVM. Not for SQLite, which follows the link in it to where the disk is not. */
  public Path folderFromOutside() {
    return Path.of("/proc/" + namespace.pid() + "/root" + folder);
  }

  /** The command, changed so that it sees this disk. */
  public ProcessBuilder inside(ProcessBuilder command) {
    Stream<String> enter = Stream.of("nsenter", "--target", String.valueOf(namespace.pid()), "--user", "--mount", "--preserve-credentials");
    return command.command(Stream.concat(enter, command.command().stream()).toList());
  }

  /** Leaves 4 MiB, by making it small. Where others write faster than that, it stays as it is. */
  public void almostFill() {
    shell("mount -o remount,size=$(($(df -k --output=used \"$0\" | tail -1) + 4096))k tmpfs \"$0\"");
  }

  /** To the last byte. */
  public void fill() {
    almostFill();
    assertThat(shell("LC_ALL=C cat /dev/zero >> \"$0\"/filler").output()).contains("No space left");
  }

  public void free() {
    shell("mount -o remount,size=" + mebibytes + "m tmpfs \"$0\" && rm -f \"$0\"/filler").orThrow();
  }

  private Command.Finished shell(String script) {
    return Command.run(inside(new ProcessBuilder("sh", "-c", script, folder.toString())));
  }

  @Override
  public void close() {
    namespace.destroy();
  }
}
