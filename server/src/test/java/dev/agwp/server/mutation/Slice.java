package dev.agwp.server.mutation;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Classes that are mutated in one run, with the tests that are to notice it; names are those below {@code dev.agwp.server}.
 *
 * @param methods of those tests; none for all
 */
record Slice(List<String> classes, List<String> tests, List<String> methods, List<Equivalent> equivalent) {
  static final String PACKAGE = "dev.agwp.server.";
  private static final Path FILE = Path.of("../compat-tests/mutation/slices.yaml");

  Slice {
    methods = methods == null ? List.of() : methods;
    equivalent = equivalent == null ? List.of() : equivalent;
  }

  /**
   * A change that no test can notice.
   *
   * @param line some of the line
   * @param change some of what PIT says of the change
   */
  record Equivalent(String in, String line, String change, String why) {
    boolean is(Mutant mutant) {
      return mutant.line().contains(line) && mutant.change().contains(change);
    }
  }

  /** By their names, in the order of the file. */
  static Map<String, Slice> all() throws IOException {
    return new YAMLMapper().readValue(FILE.toFile(), new TypeReference<>() {});
  }

  static Path source(String folder, String name) {
    return Path.of("src", folder, "java", (PACKAGE + name).replace('.', '/') + ".java");
  }

  /** A line for each survivor that is not said to be equivalent, and for each that is said to be and is no survivor. */
  List<String> faults(String name, List<Mutant> mutants) {
    List<Equivalent> excuses = equivalent.stream().filter(each -> each.in().equals(name)).toList();
    List<Mutant> survivors = mutants.stream().filter(mutant -> !mutant.isNoticed()).toList();
    return Stream.concat(
        survivors.stream().filter(mutant -> excuses.stream().noneMatch(each -> each.is(mutant)))
            .map(mutant -> "%s:%d %s, %s: %s".formatted(name, mutant.number(), mutant.status(), mutant.change(), mutant.line())),
        excuses.stream().filter(each -> survivors.stream().noneMatch(each::is))
            .map(each -> "%s has no such survivor; take it out of slices.yaml: %s: %s".formatted(name, each.change(), each.line())))
        .toList();
  }
}
