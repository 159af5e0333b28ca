package dev.agwp.compat.conformance.table;

import dev.agwp.compat.Driver;
import dev.agwp.compat.conformance.AdaptiveBatchingConformanceTest;
import dev.agwp.compat.conformance.AttemptsConformanceTest;
import dev.agwp.compat.conformance.BusyServerConformanceTest;
import dev.agwp.compat.conformance.EnqueueConformanceTest;
import dev.agwp.compat.conformance.FailuresConformanceTest;
import dev.agwp.compat.conformance.KeptLeasesConformanceTest;
import dev.agwp.compat.conformance.OldServerConformanceTest;
import dev.agwp.compat.conformance.PayloadsConformanceTest;
import dev.agwp.compat.conformance.PipelineConformanceTest;
import dev.agwp.compat.conformance.QueueFeaturesConformanceTest;
import dev.agwp.compat.conformance.RuntimeConformanceTest;
import dev.agwp.compat.conformance.SharedCallsConformanceTest;
import dev.agwp.compat.conformance.SignalsConformanceTest;
import dev.agwp.compat.conformance.StepsConformanceTest;
import dev.agwp.compat.conformance.TypedJobsConformanceTest;
import dev.agwp.compat.conformance.ValuesConformanceTest;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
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
      Map.entry("Heartbeats and leases", KeptLeasesConformanceTest.class),
      Map.entry("Rate limiting and overload", BusyServerConformanceTest.class),
      Map.entry("Batching", SharedCallsConformanceTest.class),
      Map.entry("Adaptive batching", AdaptiveBatchingConformanceTest.class),
      Map.entry("Old servers", OldServerConformanceTest.class),
      Map.entry("Queue features", QueueFeaturesConformanceTest.class),
      Map.entry("Timeouts, logs and postponement", AttemptsConformanceTest.class),
      Map.entry("Typed jobs, middleware, signals and attestations", TypedJobsConformanceTest.class),
      Map.entry("Fixed sizes of prefetch and pending reports", PipelineConformanceTest.class),
      Map.entry("Payload round trips", PayloadsConformanceTest.class),
      Map.entry("Values and results", ValuesConformanceTest.class),
      Map.entry("Failures, warnings and shutdown", FailuresConformanceTest.class),
      Map.entry("Request IDs, outbox rows and sequences", EnqueueConformanceTest.class),
      Map.entry("Steps and children", StepsConformanceTest.class),
      Map.entry("Sleeps, signals and schedules", SignalsConformanceTest.class));
  private static final String HEAD = """
      # SDK conformance

      These tables show the behaviour that is tested in every SDK. Each row is a scenario that runs an SDK's client or worker in its own process
      against a real server, and `yes` means that the scenario passed. A report is the request in which a worker completes or fails a job.

      The [conformance suite](../compat-tests/drivers.md) generates this page, and fails if the page is out of date.
      """;
  private static final Map<String, String> SCENARIOS_BY_TITLE = SECTIONS.stream().flatMap(section -> scenarios(section.getValue()))
      .collect(Collectors.toMap(ConformancePage::title, Method::getName));

  private ConformancePage() {}

  /** @param scenario the name of its test */
  record Cell(String scenario, String language) {}

  static Map<Cell, String> read(String page) {
    Map<String, String> notes = NOTE.matcher(page).results().collect(Collectors.toMap(note -> note.group(1), note -> note.group(2)));
    Map<Cell, String> cells = new HashMap<>();
    List<String> languages = List.of();
    for (String line : page.lines().filter(each -> !each.startsWith("| ---")).toList()) {
      if (!line.startsWith("| ")) {
        languages = List.of();
        continue;
      }
      List<String> row = Stream.of(line.substring(1).split("\\|")).map(String::strip).toList();
      if (languages.isEmpty()) {
        languages = row.stream().map(heading -> heading.toLowerCase(Locale.ROOT)).toList();
        continue;
      }
      for (int i = 1; i < row.size(); i++) {
        String said = NUMBER.matcher(row.get(i)).replaceAll(number -> Matcher.quoteReplacement(BECAUSE + notes.get(number.group(1))));
        cells.put(new Cell(scenarioOf(row.get(0)), languages.get(i)), said);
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
      page.append(row("Scenario", languages, ConformancePage::heading)).append(row("---", languages, language -> "---"));
      scenarios(section.getValue()).filter(test -> known.contains(test.getName())).forEach(test -> page.append(
          row(title(test), languages, language -> numbered(cells.getOrDefault(new Cell(test.getName(), language), NOT_RUN), notes))));
    }
    page.append(notes.isEmpty() ? "" : "\n## Notes\n\n");
    notes.forEach(note -> page.append(notes.indexOf(note) + 1).append(". ").append(note).append('\n'));
    return page.toString();
  }

  private static Stream<Method> scenarios(Class<?> tests) {
    return Stream.of(tests.getDeclaredMethods()).filter(method -> method.isAnnotationPresent(Test.class))
        .sorted(Comparator.comparing(ConformancePage::title));
  }

  /** Returns the test's display name, or else its method name as a sentence. */
  private static String title(Method test) {
    DisplayName displayName = test.getAnnotation(DisplayName.class);
    return displayName == null ? capitalized(test.getName().replace('_', ' ')) : displayName.value();
  }

  /** An unknown title is read as a method name, so that a scenario keeps its results when it gains a display name. */
  private static String scenarioOf(String title) {
    return SCENARIOS_BY_TITLE.getOrDefault(title, title.toLowerCase(Locale.ROOT).replace(' ', '_'));
  }

  private static String heading(String language) {
    return language.equals("typescript") ? "TypeScript" : capitalized(language);
  }

  private static String capitalized(String text) {
    return Character.toUpperCase(text.charAt(0)) + text.substring(1);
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
