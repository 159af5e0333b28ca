package dev.agwp.compat.conformance.table;

import dev.agwp.compat.Driver;
import dev.agwp.compat.conformance.AttemptsConformanceTest;
import dev.agwp.compat.conformance.BusyServerConformanceTest;
import dev.agwp.compat.conformance.EnqueueConformanceTest;
import dev.agwp.compat.conformance.FailuresConformanceTest;
import dev.agwp.compat.conformance.KeptLeasesConformanceTest;
import dev.agwp.compat.conformance.PayloadsConformanceTest;
import dev.agwp.compat.conformance.PipelineConformanceTest;
import dev.agwp.compat.conformance.QueueFeaturesConformanceTest;
import dev.agwp.compat.conformance.RuntimeConformanceTest;
import dev.agwp.compat.conformance.SharedCallsConformanceTest;
import dev.agwp.compat.conformance.StepsConformanceTest;
import dev.agwp.compat.conformance.TypedJobsConformanceTest;
import dev.agwp.compat.conformance.UpgradeConformanceTest;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The page of {@link ConformanceTable}. It is read too, so that what a run has not tried stays as the last one found it. */
final class ConformancePage {
  /** Between the word of a cell and its note. */
  static final String BECAUSE = ": ";

  private static final String NOT_RUN = "not run";
  private static final Pattern NOTE = Pattern.compile("(?m)^(\\d+)\\. (.*)$");
  private static final Pattern NUMBER = Pattern.compile(" \\((\\d+)\\)$");
  private static final List<Map.Entry<String, Class<?>>> SECTIONS = List.of(
      Map.entry("Claims and reports", RuntimeConformanceTest.class),
      Map.entry("Leases are kept", KeptLeasesConformanceTest.class),
      Map.entry("A server that asks for time", BusyServerConformanceTest.class),
      Map.entry("Many in one call", SharedCallsConformanceTest.class),
      Map.entry("A server that is upgraded", UpgradeConformanceTest.class),
      Map.entry("What queues offer", QueueFeaturesConformanceTest.class),
      Map.entry("Timeouts, logs and postponement", AttemptsConformanceTest.class),
      Map.entry("Typed jobs, middleware, signals and attestations", TypedJobsConformanceTest.class),
      Map.entry("Asynchronous completion and prefetch", PipelineConformanceTest.class),
      Map.entry("Payload round trips", PayloadsConformanceTest.class),
      Map.entry("Failures, warnings and shutdown", FailuresConformanceTest.class),
      Map.entry("Request IDs, outbox rows and sequences", EnqueueConformanceTest.class),
      Map.entry("Steps and children", StepsConformanceTest.class));
  private static final String HEAD = """
      # What each language has

      Each row is a test of [the conformance suite](../compat-tests/drivers.md), with a real worker process and a real server;
      `yes` is a test that passed. The run writes this page, and fails when it says otherwise.
      """;

  private ConformancePage() {}

  /** @param scenario the name of its test */
  record Cell(String scenario, String language) {}

  static Map<Cell, String> read(String page) {
    Map<String, String> notes = NOTE.matcher(page).results().collect(Collectors.toMap(note -> note.group(1), note -> note.group(2)));
    Map<Cell, String> cells = new HashMap<>();
    List<String> languages = List.of();
    for (String line : page.lines().filter(each -> each.startsWith("| ") && !each.startsWith("| ---")).toList()) {
      List<String> row = Stream.of(line.substring(1).split("\\|")).map(String::strip).toList();
      if (row.get(0).equals("promise")) {
        languages = row;
        continue;
      }
      for (int i = 1; i < row.size(); i++) {
        String said = NUMBER.matcher(row.get(i)).replaceAll(number -> Matcher.quoteReplacement(BECAUSE + notes.get(number.group(1))));
        cells.put(new Cell(row.get(0).replace(' ', '_'), languages.get(i)), said);
      }
    }
    return cells;
  }

  /** Without the scenarios and languages that are gone, and those of which no run has found anything yet. */
  static String write(Map<Cell, String> cells) {
    List<String> languages = cells.keySet().stream().map(Cell::language).distinct().sorted()
        .filter(language -> language.equals("java") || Driver.toolchainOf(language).isPresent()).toList();
    Set<String> known = cells.keySet().stream().map(Cell::scenario).collect(Collectors.toSet());
    List<String> notes = new ArrayList<>();
    StringBuilder page = new StringBuilder(HEAD);
    for (Map.Entry<String, Class<?>> section : SECTIONS) {
      page.append("\n## ").append(section.getKey()).append("\n\n");
      page.append(row("promise", languages, language -> language)).append(row("---", languages, language -> "---"));
      scenarios(section.getValue()).filter(known::contains).forEach(scenario -> page.append(
          row(scenario.replace('_', ' '), languages, language -> numbered(cells.getOrDefault(new Cell(scenario, language), NOT_RUN), notes))));
    }
    page.append(notes.isEmpty() ? "" : "\n## Notes\n\n");
    notes.forEach(note -> page.append(notes.indexOf(note) + 1).append(". ").append(note).append('\n'));
    return page.toString();
  }

  private static Stream<String> scenarios(Class<?> tests) {
    return Stream.of(tests.getDeclaredMethods()).filter(method -> method.isAnnotationPresent(Test.class)).map(Method::getName).sorted();
  }

  private static String row(String first, List<String> languages, Function<String, String> cell) {
    return Stream.concat(Stream.of(first), languages.stream().map(cell)).collect(Collectors.joining(" | ", "| ", " |\n"));
  }

  private static String numbered(String said, List<String> notes) {
    String[] wordAndNote = said.split(BECAUSE, 2);
    if (wordAndNote.length == 1) {
      return said;
    }
    if (!notes.contains(wordAndNote[1])) {
      notes.add(wordAndNote[1]);
    }
    return wordAndNote[0] + " (" + (notes.indexOf(wordAndNote[1]) + 1) + ")";
  }
}
