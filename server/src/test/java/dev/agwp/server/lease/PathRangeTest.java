package dev.agwp.server.lease;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What a request's paths cost under the lock of their repo is the rows that overlap them, each once. */
final class PathRangeTest {
  /** Around the slash, and two whose order in UTF-16 is not that of their bytes. */
  private static final List<String> NAMES = List.of("a", "a.", "a0", "b", "\uffee", "😀");

  private final Random random = new Random(1);

  @Test
  void a_path_that_overlaps_a_request_is_in_one_of_its_ranges_and_that_names_the_first_path_that_it_overlaps() {
    for (int request = 0; request < 500; request++) {
      List<String> paths = Stream.generate(this::aPath).limit(1 + random.nextInt(30)).toList();
      List<PathRange> ranges = PathRange.overlapping(paths);

      for (String other : Stream.concat(paths.stream(), Stream.generate(this::aPath).limit(30)).toList()) {
        List<Integer> first = IntStream.range(0, paths.size()).filter(place -> overlap(paths.get(place), other)).limit(1).boxed().toList();
        assertThat(ranges.stream().filter(range -> holds(range, other)).map(PathRange::place)).as("%s in %s", other, paths).isEqualTo(first);
      }
    }
  }

  @Test
  void the_folders_above_the_files_of_a_change_are_looked_up_once_for_each_token() {
    List<CoveredPath> files = IntStream.range(0, 100).mapToObj(place -> new CoveredPath(place, "a/b/" + place, 1 + place % 2)).toList();

    assertThat(CoveredPath.ranges(files)).filteredOn(range -> range.fromPath().equals("a/"))
        .extracting(range -> range.place() + " by " + range.token()).containsExactly("0 by 1", "1 by 2");
  }

  @Test
  void paths_within_a_folder_of_the_same_request_count_for_the_memory_of_who_waits() {
    List<String> paths = Stream.concat(Stream.of("a/"), IntStream.range(0, 100).mapToObj(i -> "a/" + "f".repeat(1_000) + i)).toList();

    assertThat(new Acquiring("r", paths, PathRange.overlapping(paths), "local|w", 60, null, "call").bytes()).isGreaterThan(200_000);
  }

  private String aPath() {
    return random.ints(1 + random.nextInt(3), 0, NAMES.size()).mapToObj(NAMES::get).collect(Collectors.joining("/"))
        + (random.nextBoolean() ? "/" : "");
  }

  private static boolean overlap(String one, String other) {
    return one.equals(other) || one.endsWith("/") && other.startsWith(one) || other.endsWith("/") && one.startsWith(other);
  }

  private static boolean holds(PathRange range, String path) {
    byte[] bytes = path.getBytes(UTF_8);
    return Arrays.compareUnsigned(range.fromPath().getBytes(UTF_8), bytes) <= 0
        && Arrays.compareUnsigned(bytes, range.beforePath().getBytes(UTF_8)) < 0;
  }
}
