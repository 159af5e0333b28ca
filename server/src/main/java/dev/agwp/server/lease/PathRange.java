package dev.agwp.server.lease;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Some of the paths that overlap one of a request: by their bytes, those from {@code fromPath} on and before {@code beforePath}. Together
 * they are the path itself, each folder it is in, and all that is in it where it is a folder; each can be looked up in an index.
 *
 * @param place where the path stands in the request
 */
record PathRange(int place, String fromPath, String beforePath) {
  /** Follows a slash: whatever is in the folder {@code a/} comes before {@code a0}. */
  private static final char AFTER_SLASH = '0';
  /** No path holds a control character, so nothing comes between a path and that path with this behind it. */
  private static final char FIRST = '\u0001';
  private static final int BYTES_BESIDE_TEXT = 64;

  /** About what it takes in memory, in bytes. */
  int bytes() {
    return fromPath.length() + beforePath.length() + BYTES_BESIDE_TEXT;
  }

  /** This path alone. */
  static PathRange only(int place, String path) {
    return new PathRange(place, path, path + FIRST);
  }

  static List<PathRange> overlapping(int place, String path) {
    List<PathRange> ranges = new ArrayList<>();
    for (String name : RepoPath.andFoldersAbove(path)) {
      boolean within = name.equals(path) && RepoPath.isFolder(path);
      ranges.add(within ? new PathRange(place, name, name.substring(0, name.length() - 1) + AFTER_SLASH) : only(place, name));
    }
    return ranges;
  }

  /** Of all paths, {@link #apart}. */
  static List<PathRange> overlapping(List<String> paths) {
    return apart(IntStream.range(0, paths.size()).boxed().flatMap(place -> overlapping(place, paths.get(place)).stream()).toList());
  }

  /**
   * Each without what earlier ones have, so that no row is read twice: the first path that overlaps it is the one to name. Of two ranges that meet,
   * one is within the other.
   */
  static List<PathRange> apart(List<PathRange> ranges) {
    List<PathRange> apart = new ArrayList<>();
    NavigableMap<byte[], PathRange> outermost = new TreeMap<>(Arrays::compareUnsigned);
    for (PathRange range : ranges) {
      byte[] from = range.fromPath.getBytes(UTF_8);
      byte[] before = range.beforePath.getBytes(UTF_8);
      Map.Entry<byte[], PathRange> around = outermost.floorEntry(from);
      if (around == null || Arrays.compareUnsigned(around.getValue().beforePath.getBytes(UTF_8), before) < 0) {
        Collection<PathRange> within = outermost.subMap(from, before).values();
        range.without(within, apart);
        within.clear();
        outermost.put(from, range);
      }
    }
    return apart;
  }

  private void without(Collection<PathRange> inOrder, List<PathRange> left) {
    String from = fromPath;
    for (PathRange gap : inOrder) {
      if (!from.equals(gap.fromPath)) {
        left.add(new PathRange(place, from, gap.fromPath));
      }
      from = gap.beforePath;
    }
    left.add(new PathRange(place, from, beforePath));
  }
}
