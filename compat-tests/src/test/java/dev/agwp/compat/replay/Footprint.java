package dev.agwp.compat.replay;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.testing.Command;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * What a JVM keeps once its garbage is collected. Threads and sockets are among it, as objects.
 *
 * @param objects how many there are of each class
 */
record Footprint(Map<String, Long> objects) {
  private static final Pattern ROW = Pattern.compile("(?m)^ *\\d+: +(\\d+) +\\d+ +(\\S+)");

  static Footprint of(long pid) {
    String histogram = Command.run(Path.of("."), List.of(Command.ofJdk("jcmd"), String.valueOf(pid), "GC.class_histogram")).orThrow();
    // Of no rows nothing would ever have grown.
    assertThat(histogram).containsPattern(ROW);
    return new Footprint(ROW.matcher(histogram).results().collect(toMap(row -> row.group(2), row -> Long.valueOf(row.group(1)), Long::sum)));
  }

  /** The classes of which there are at least so many objects more than before, with how many. */
  Map<String, Long> grownBy(long count, Footprint before) {
    Map<String, Long> more = new TreeMap<>(objects);
    more.replaceAll((name, now) -> now - before.objects.getOrDefault(name, 0L));
    more.values().removeIf(each -> each < count);
    return more;
  }
}
