package dev.agwp.bench.report;

import dev.agwp.bench.measure.Folders;
import dev.agwp.bench.measure.Row;
import dev.agwp.bench.measure.Spread;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Collects the results of a run, and writes them as two tables and a chart. */
public final class Report {
  public static final String JAVA_WORKER = "worker-java-64";
  /** The prefix of the rows of an earlier release, which the chart leaves out. */
  public static final String BASELINE = "baseline-";
  public static final String JAVA_WORKER_ON_SQLITE = "worker-sqlite-64";

  private final Map<Row, Spread> throughput = new LinkedHashMap<>();
  private final Map<String, Map<String, Double>> figures = new LinkedHashMap<>();
  private final Map<String, String> notMeasured = new LinkedHashMap<>();

  public void add(Row row, double perSecond) {
    throughput.computeIfAbsent(row, first -> new Spread(new ArrayList<>())).rounds().add(perSecond);
  }

  public void add(String probe, Map<String, Double> measured) {
    figures.put(probe, measured);
  }

  public void notMeasured(String name, String why) {
    notMeasured.put(name, why);
  }

  public boolean isOut(String name) {
    return notMeasured.containsKey(name);
  }

  /** Writes target/bench.md and target/bench.svg, and returns the Markdown. */
  public String write(Machine machine, int rounds) throws IOException {
    List<String> lines = new ArrayList<>();
    lines.add("Commit %s. %s, fsync and synchronous_commit on. %s. %s. Rounds: %d."
        .formatted(machine.commit(), machine.database(), machine.java(), machine.hardware(), rounds));
    if (!throughput.isEmpty()) {
      addThroughput(lines);
    }
    if (!figures.isEmpty()) {
      lines.add("\n| Measurement | Result |\n| --- | --- |");
      figures.forEach((probe, values) -> lines.add("| " + probe + " | " + shown(values) + " |"));
    }
    notMeasured.forEach((name, why) -> lines.add("\n" + name + ": " + why));
    String markdown = String.join("\n", lines) + "\n";
    Files.writeString(Folders.TARGET.resolve("bench.md"), markdown);
    Files.writeString(Folders.TARGET.resolve("bench.svg"), Chart.of(throughput));
    return markdown;
  }

  public static String shown(Map<String, Double> figures) {
    return figures.entrySet().stream().map(figure -> figure.getKey() + ": " + Spread.shown(figure.getValue())).collect(Collectors.joining("; "));
  }

  private void addThroughput(List<String> lines) {
    lines.add("\n| Row | System | Version | Concurrency | Jobs/s | Range | Java worker : row |\n| --- | --- | --- | ---: | ---: | --- | ---: |");
    for (Row row : throughput.keySet().stream().sorted(Comparator.comparingDouble(each -> -throughput.get(each).median())).toList()) {
      Spread spread = throughput.get(row);
      String reference = row.id().startsWith("temporal-") ? JAVA_WORKER_ON_SQLITE : JAVA_WORKER;
      String ratio = throughput.keySet().stream().filter(ours -> ours.id().equals(reference)).findFirst()
          .map(ours -> Spread.shown(throughput.get(ours).to(spread))).orElse("");
      lines.add("| %s | %s | %s | %d | %s | %s to %s | %s |".formatted(row.id(), row.contender().name(), row.contender().version(), row.callers(),
          Spread.shown(spread.median()), Spread.shown(spread.min()), Spread.shown(spread.max()), ratio));
    }
    lines.add("\nThe last column divides `" + JAVA_WORKER + "` by the row; for Temporal, it divides `" + JAVA_WORKER_ON_SQLITE + "`.");
  }
}
