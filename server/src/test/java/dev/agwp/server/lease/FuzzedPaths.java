package dev.agwp.server.lease;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.server.problem.ApiException;
import dev.agwp.server.problem.ErrorCode;
import dev.agwp.server.testing.Fuzzed;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;

/** Paths, one a line: they are refused, or the ranges that the database is asked for hold just those that overlap. */
public final class FuzzedPaths implements Fuzzed {
  @Override
  public List<byte[]> seeds() {
    return Fuzzed.texts("a/\na/b/c\na0\na", "src/é/\nsrc/é/😀.c\nsrc/é.c");
  }

  @Override
  public boolean takes(byte[] input) {
    List<String> paths = List.of(new String(input, StandardCharsets.UTF_8).split("\n"));
    try {
      RepoPath.checked(paths);
    } catch (ApiException refused) {
      assertThat(refused.code()).isEqualTo(ErrorCode.INVALID_ARGUMENT);
      return false;
    }
    for (String one : paths) {
      List<PathRange> ranges = PathRange.overlapping(0, one);
      for (String other : paths) {
        boolean isFound = ranges.stream().anyMatch(range -> !isBefore(other, range.fromPath()) && isBefore(other, range.beforePath()));
        assertThat(isFound).as("%s overlaps %s", one, other).isEqualTo(covers(one, other) || covers(other, one));
      }
    }
    return true;
  }

  private static boolean covers(String leased, String path) {
    return leased.endsWith("/") ? path.startsWith(leased) : path.equals(leased);
  }

  /** As both databases order them. */
  private static boolean isBefore(String one, String other) {
    return Arrays.compareUnsigned(one.getBytes(StandardCharsets.UTF_8), other.getBytes(StandardCharsets.UTF_8)) < 0;
  }
}
