package dev.agwp.compat.api;

import dev.agwp.compat.api.GeneratorResult.Outcome;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Writes the results of {@code spec/contract-diff/generators.md} as Markdown. */
final class GeneratorTable {
  private GeneratorTable() {}

  static String of(List<GeneratorResult> results) {
    Map<String, List<GeneratorResult>> languages = group(results, GeneratorResult::language);
    StringBuilder page = new StringBuilder("""
        The clients are from OpenAPI Generator %s.

        | Client | Pairs | Pairs that break it | Agreements | Misses | Extra alarms |
        | --- | ---: | ---: | ---: | ---: | ---: |
        """.formatted(StockGenerator.version()));
    languages.forEach((language, rows) -> page.append("| %s | %s | %s | %s | %s | %s |\n".formatted(language, rows.size(),
        rows.stream().filter(row -> !row.findings().isEmpty()).count(), count(rows, Outcome.AGREEMENT), count(rows, Outcome.MISS),
        count(rows, Outcome.EXTRA_ALARM))));
    page.append("\n| Pair | contract-diff | ").append(String.join(" | ", languages.keySet())).append(" |\n");
    page.append("| --- ".repeat(languages.size() + 2)).append("|\n");
    group(results, result -> result.pair().name()).forEach((pair, row) -> {
      page.append("| ").append(pair).append(" | ").append(row.get(0).verdict());
      for (String language : languages.keySet()) {
        page.append(" |");
        row.stream().filter(result -> result.language().equals(language)).forEach(result -> page.append(' ').append(cell(result)));
      }
      page.append(" |\n");
    });
    return page.toString();
  }

  private static Map<String, List<GeneratorResult>> group(List<GeneratorResult> results, Function<GeneratorResult, String> key) {
    return results.stream().collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()));
  }

  private static long count(List<GeneratorResult> results, Outcome outcome) {
    return results.stream().filter(result -> result.outcome() == outcome).count();
  }

  private static String cell(GeneratorResult result) {
    String finding = result.findings().stream().sorted().findFirst().map(first -> "`" + first.replace("|", "\\|") + "`").orElse("compatible");
    return switch (result.outcome()) {
      case AGREEMENT -> finding;
      case MISS -> "**miss:** " + finding;
      case EXTRA_ALARM -> "**extra alarm**";
    };
  }
}
