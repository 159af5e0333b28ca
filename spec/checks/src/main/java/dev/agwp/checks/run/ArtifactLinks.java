package dev.agwp.checks.run;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Resolves symbolic links among the artifacts of one job, without a file system. A valid link passes only through those artifacts and their
 * directories, so no other file at the destination can redirect it.
 */
public final class ArtifactLinks {
  /** Linux's limit. A receiver downloads no longer target. */
  public static final int MAX_TARGET_BYTES = 4096;
  /** Linux's limit, which also ends a cycle. */
  private static final int MAX_LINKS = 40;

  private final Set<String> files;
  private final Map<String, String> targets;
  private final Set<String> directories = new HashSet<>();

  /**
   * Describes a job's artifacts.
   *
   * @param files the names of the regular files
   * @param targets the target of each link, by the link's name
   */
  public ArtifactLinks(Collection<String> files, Map<String, String> targets) {
    this.files = Set.copyOf(files);
    this.targets = Map.copyOf(targets);
    Stream.concat(files.stream(), targets.keySet().stream()).forEach(name -> {
      for (int slash = name.indexOf('/'); slash >= 0; slash = name.indexOf('/', slash + 1)) {
        directories.add(name.substring(0, slash));
      }
    });
  }

  /** Returns the names of the further links that a link passes, and last the file or directory that it leads to. Empty if the link is invalid. */
  public Optional<List<String>> resolve(String name, String target) {
    List<String> passed = new ArrayList<>();
    Deque<String> remaining = new ArrayDeque<>();
    Optional<String> position = follow(name, target, remaining);
    while (position.isPresent() && !remaining.isEmpty()) {
      String next = (position.get().isEmpty() ? "" : position.get() + "/") + remaining.removeFirst();
      String nextTarget = targets.get(next);
      if (nextTarget != null) {
        passed.add(next);
        position = passed.size() < MAX_LINKS ? follow(next, nextTarget, remaining) : Optional.empty();
      } else {
        position = Optional.of(next).filter(path -> directories.contains(path) || (remaining.isEmpty() && files.contains(path)));
      }
    }
    return position.filter(end -> !end.isEmpty()).map(end -> Stream.concat(passed.stream(), Stream.of(end)).toList());
  }

  /** Returns the directory that the target's leading {@code ..} parts reach, and prepends its other parts to those that remain. */
  private Optional<String> follow(String name, String target, Deque<String> remaining) {
    List<String> parts = Stream.of(target.split("/", -1)).filter(part -> !part.isEmpty() && !part.equals(".")).toList();
    List<String> path = List.of(name.split("/", -1));
    int up = (int) parts.stream().takeWhile(".."::equals).count();
    // After a name, which can be a link, the meaning of ".." would depend on the operating system.
    if (target.isEmpty() || target.startsWith("/") || up >= path.size() || parts.lastIndexOf("..") >= up || directories.contains(name)) {
      return Optional.empty();
    }
    for (int i = parts.size() - 1; i >= up; i--) {
      remaining.addFirst(parts.get(i));
    }
    return Optional.of(String.join("/", path.subList(0, path.size() - 1 - up)));
  }
}
