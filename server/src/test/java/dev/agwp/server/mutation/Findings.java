package dev.agwp.server.mutation;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;
import static java.util.stream.Collectors.toMap;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.agwp.attestation.Sha256;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What all runs have found: a file for each slice with a line for each class, and a page. */
final class Findings {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Path folder;

  Findings(Path folder) {
    this.folder = folder;
  }

  /**
   * What came of all changes of one class.
   *
   * @param source the beginning of the SHA-256 of the source that was changed
   * @param timedOut changes that were noticed since a test did not end
   * @param noticedBy the tests that failed with a change, of this source or an earlier one
   */
  record Found(String name, String source, int changes, int timedOut, List<Mutant> survivors, @JsonInclude(NON_EMPTY) List<String> noticedBy) {
    Found {
      noticedBy = noticedBy == null ? List.of() : noticedBy.stream().distinct().sorted().toList();
    }

    /** With its survivors as they fared in a later run. Those that no test of that run came to stay as they were. */
    Found after(List<Mutant> later) {
      Map<String, Mutant> tried = later.stream().filter(mutant -> !mutant.status().equals("NO_COVERAGE"))
          .collect(toMap(Mutant::id, mutant -> mutant, (one, other) -> one.noticed() ? other : one));
      List<Mutant> now = survivors.stream().map(mutant -> tried.getOrDefault(mutant.id(), mutant)).toList();
      return new Found(name, source, changes, timedOut + (int) now.stream().filter(Mutant::timedOut).count(),
          now.stream().filter(mutant -> !mutant.noticed()).toList(),
          Stream.concat(noticedBy.stream(), now.stream().filter(Mutant::killed).map(Mutant::noticedBy)).toList());
    }
  }

  /** Empty where no run has taken the class as its source is now. */
  Optional<Found> of(String name) {
    return Optional.ofNullable(read(name).get(name)).filter(found -> found.source().equals(source(name)));
  }

  /** Whatever has become of its source since. */
  List<String> noticedBy(String name) {
    return Optional.ofNullable(read(name).get(name)).map(Found::noticedBy).orElse(List.of());
  }

  void add(String name, List<Mutant> mutants) throws IOException {
    Map<String, Found> all = read(name);
    all.put(name, of(name).orElse(new Found(name, source(name), mutants.size(), 0, mutants, noticedBy(name))).after(mutants));
    List<String> lines = new ArrayList<>();
    for (Found found : all.values()) {
      if (Files.exists(Slice.source("main", found.name()))) {
        lines.add(JSON.writeValueAsString(found));
      }
    }
    Files.createDirectories(folder);
    Files.write(file(name), lines);
  }

  /** Returns its table. */
  String writePage(Map<String, Slice> slices) throws IOException {
    StringBuilder table = new StringBuilder("""
        | package | classes | not run as they are now | changes | noticed | of those by a time-out | survive with a reason | without |
        | --- | ---: | ---: | ---: | ---: | ---: | ---: | ---: |
        """);
    slices.forEach((name, slice) -> {
      List<String> classes = Slice.classes(name);
      List<Found> all = classes.stream().flatMap(each -> of(each).stream()).toList();
      int changes = all.stream().mapToInt(Found::changes).sum();
      int survive = all.stream().mapToInt(found -> found.survivors().size()).sum();
      int open = all.stream().mapToInt(found -> slice.unexplained(found.name(), found.survivors()).size()).sum();
      table.append("| [`%s`](../slices/%1$s.yaml) | %d | %d | %d | %d | %d | %d | %d |\n".formatted(name, classes.size(), classes.size() - all.size(),
          changes, changes - survive, all.stream().mapToInt(Found::timedOut).sum(), survive - open, open));
    });
    Files.createDirectories(folder);
    Files.writeString(folder.resolve("README.md"), """
        # What the tests noticed

        Written by [`compat-tests/mutation/run`](../README.md), of the lines in the files beside this page.

        """ + table);
    return table.toString();
  }

  private Map<String, Found> read(String name) {
    Map<String, Found> all = new TreeMap<>();
    try {
      for (String line : Files.exists(file(name)) ? Files.readAllLines(file(name)) : List.<String>of()) {
        Found found = JSON.readValue(line, Found.class);
        all.put(found.name(), found);
      }
    } catch (IOException failed) {
      throw new UncheckedIOException(file(name) + " cannot be read; mend it, or delete it to begin anew", failed);
    }
    return all;
  }

  private Path file(String name) {
    return folder.resolve(name.substring(0, name.indexOf('.')) + ".jsonl");
  }

  private static String source(String name) {
    try {
      return Sha256.hex(Files.readAllBytes(Slice.source("main", name))).substring(0, 16);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
