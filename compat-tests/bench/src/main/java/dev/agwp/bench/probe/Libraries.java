package dev.agwp.bench.probe;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** In whose code a JVM was, by the stacks of a {@link Profiler}: that of the deepest library, so a frame of the JDK counts for who called it. */
final class Libraries {
  private static final String JVM = "the JVM: garbage, compiler";
  private static final String ELSEWHERE = "the JDK alone";
  private static final Map.Entry<String, List<String>> JSON = Map.entry("JSON", List.of("com/fasterxml/jackson/"));
  private static final Map.Entry<String, List<String>> OURS = Map.entry("AGWP itself", List.of("dev/agwp/"));

  /** By the beginnings of the names of their classes. */
  private final List<Map.Entry<String, List<String>>> prefixes;
  private final Map<String, Integer> samples = new LinkedHashMap<>();
  private int all;

  private Libraries(List<Map.Entry<String, List<String>>> prefixes) {
    this.prefixes = prefixes;
    prefixes.forEach(library -> samples.put(library.getKey(), 0));
    samples.put(ELSEWHERE, 0);
    samples.put(JVM, 0);
  }

  static Libraries ofServer() {
    return new Libraries(List.of(
        Map.entry("validation", List.of("org/hibernate/validator/", "jakarta/validation/")),
        JSON,
        Map.entry("the database's driver and pool", List.of("org/postgresql/", "org/sqlite/", "com/zaxxer/hikari/")),
        Map.entry("MyBatis", List.of("org/apache/ibatis/")),
        Map.entry("Jersey", List.of("org/glassfish/jersey/", "org/glassfish/hk2/", "org/jvnet/hk2/")),
        Map.entry("Grizzly", List.of("org/glassfish/grizzly/")),
        OURS));
  }

  static Libraries ofWorker() {
    return new Libraries(List.of(JSON, Map.entry("java.net.http", List.of("jdk/internal/net/http/")), OURS));
  }

  /** @param stack frames with semicolons between them, the outermost first; a space and how often it was seen */
  void add(String stack) {
    int space = stack.lastIndexOf(' ');
    int seen = Integer.parseInt(stack.substring(space + 1));
    samples.merge(libraryOf(stack.substring(0, space).split(";")), seen, Integer::sum);
    all += seen;
  }

  int samples() {
    return all;
  }

  /** Of all samples, in percent. */
  Map<String, Double> shares() {
    Map<String, Double> shares = new LinkedHashMap<>();
    samples.forEach((library, seen) -> shares.put(library, 100.0 * seen / all));
    return shares;
  }

  private String libraryOf(String[] frames) {
    boolean java = false;
    for (int i = frames.length - 1; i >= 0; i--) {
      String frame = frames[i];
      for (Map.Entry<String, List<String>> library : prefixes) {
        if (library.getValue().stream().anyMatch(frame::startsWith)) {
          return library.getKey();
        }
      }
      java |= frame.startsWith("java/");
    }
    return java ? ELSEWHERE : JVM;
  }
}
