package dev.agwp.testing;

import dev.agwp.testing.Command.Finished;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The history of this repository, in which releases are found. */
public final class History {
  private History() {}

  /** The folder of each release in {@code spec/released}, the oldest first. */
  public static List<Path> releases(Path released) {
    try (Stream<Path> entries = Files.list(released)) {
      return entries.filter(Files::isDirectory).sorted(Comparator.comparing(release -> Version.parse(release.getFileName().toString()))).toList();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** The commits that touched the paths, the newest first; none where there is no history to look at, as in a source archive. */
  public static List<String> commits(Path folder, String... paths) {
    return log(folder, List.of(), paths);
  }

  /** The commits that added the paths, as {@link #commits}. */
  public static List<String> commitsThatAdded(Path folder, String... paths) {
    return log(folder, List.of("--diff-filter=A"), paths);
  }

  private static List<String> log(Path folder, List<String> options, String... paths) {
    List<String> command = new ArrayList<>(List.of("git", "log", "--format=%H"));
    command.addAll(options);
    command.add("--");
    command.addAll(List.of(paths));
    Finished log = Command.run(folder, command);
    return log.status() == 0 ? log.output().lines().toList() : List.of();
  }
}
