package dev.agwp.server.lease;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A path of a change, and the token of the lease that covers it.
 *
 * @param place where the path stands in the request
 */
public record CoveredPath(int place, String path, long token) {
  /** A range that overlaps the path, as a row for a statement. */
  public record Range(int place, long token, String fromPath, String beforePath) {}

  /** Those that overlap these paths, apart where their token is the same. */
  public static List<Range> ranges(List<CoveredPath> paths) {
    Map<Long, List<PathRange>> byToken = new LinkedHashMap<>();
    paths.forEach(each -> byToken.computeIfAbsent(each.token, any -> new ArrayList<>()).addAll(PathRange.overlapping(each.place, each.path)));
    return byToken.keySet().stream().flatMap(token -> withToken(token, PathRange.apart(byToken.get(token)))).toList();
  }

  /** Those that overlap these paths, all apart, for a statement that asks for no token. */
  public static List<Range> rangesOf(List<String> paths) {
    return withToken(0, PathRange.overlapping(paths)).toList();
  }

  private static Stream<Range> withToken(long token, List<PathRange> ranges) {
    return ranges.stream().map(range -> new Range(range.place(), token, range.fromPath(), range.beforePath()));
  }
}
