package dev.agwp.server.mutation;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A package that is mutated, with all below it. Names are those below {@code dev.agwp.server}.
 *
 * @param tests that are to notice it: classes, or a package and {@code .*}
 * @param survivors by class
 */
record Slice(List<String> tests, Map<String, List<Reason>> survivors) {
  static final String PACKAGE = "dev.agwp.server.";

  Slice {
    survivors = survivors == null ? Map.of() : survivors;
  }

  /**
   * Why no test notices a change.
   *
   * @param line some of the line
   * @param change some of what PIT says of the change
   * @param times how many survivors it is for; 1 if not given. Where it fits more it is for none: one of them may be a mistake
   */
  record Reason(String line, String change, Integer times, String why) {
    Reason {
      times = times == null ? 1 : times;
    }

    long among(List<Mutant> survivors) {
      return survivors.stream().filter(this::isFor).count();
    }

    boolean isFor(Mutant mutant) {
      return mutant.line().contains(line) && mutant.change().contains(change);
    }
  }

  /** By the names of their packages. */
  static Map<String, Slice> all() throws IOException {
    Map<String, Slice> all = new TreeMap<>();
    try (Stream<Path> files = Files.list(Mutation.FOLDER.resolve("slices"))) {
      for (Path file : files.filter(each -> each.toString().endsWith(".yaml")).toList()) {
        try {
          all.put(file.getFileName().toString().replace(".yaml", ""), new YAMLMapper().readValue(file.toFile(), Slice.class));
        } catch (JacksonException malformed) {
          throw new IOException(file + " is no slice: " + malformed.getOriginalMessage(), malformed);
        }
      }
    }
    return all;
  }

  /** All in a package and below it. */
  static List<String> classes(String name) {
    Path root = folder("main", "");
    try (Stream<Path> files = Files.walk(folder("main", name))) {
      return files.map(file -> root.relativize(file).toString()).filter(file -> file.endsWith(".java") && !file.endsWith("package-info.java"))
          .map(file -> file.replace(".java", "").replace(File.separatorChar, '.')).sorted().toList();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** @param kind main or test */
  static Path source(String kind, String name) {
    return Path.of(folder(kind, name) + ".java");
  }

  /** Whether what PIT would change is the source as it is now. */
  static boolean isBuilt(String name) {
    File built = Path.of("target/classes", (PACKAGE + name).replace('.', '/') + ".class").toFile();
    return built.lastModified() >= source("main", name).toFile().lastModified();
  }

  static Path folder(String kind, String name) {
    return Path.of("src", kind, "java", (PACKAGE + name).replace('.', '/'));
  }

  /** Those survivors of a class that have no reason. */
  List<Mutant> unexplained(String name, List<Mutant> mutants) {
    return mutants.stream().filter(mutant -> reasons(name).noneMatch(reason -> reason.isFor(mutant) && reason.among(mutants) <= reason.times()))
        .toList();
  }

  /** A line for each survivor of a class that has no reason, and for each reason that has no survivor. */
  List<String> faults(String name, List<Mutant> mutants) {
    return Stream.concat(
        unexplained(name, mutants).stream()
            .map(mutant -> "%s:%d %s, %s: %s".formatted(name, mutant.number(), mutant.status(), mutant.change(), mutant.line())),
        reasons(name).filter(reason -> reason.among(mutants) < reason.times())
            .map(reason -> "%s has fewer such survivors; take it out, or set its times: %s: %s".formatted(name, reason.change(), reason.line())))
        .toList();
  }

  private Stream<Reason> reasons(String name) {
    return survivors.getOrDefault(name, List.of()).stream();
  }
}
