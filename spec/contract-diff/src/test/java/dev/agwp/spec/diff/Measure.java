package dev.agwp.spec.diff;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** The commands behind contract-diff/measurements.md. They take minutes and need public repositories, so no build runs them. */
public final class Measure {
  private static final int RUNS = 11;

  private Measure() {}

  public static void main(String[] args) throws IOException {
    switch (args.length < 2 ? "" : args[0]) {
      case "sixty" -> sixty(DiffTool.named(args[1]));
      case "corpora" -> System.exit(new Corpora().check(Path.of(args[1])) ? 0 : 1);
      case "histories" -> System.exit(new Histories().check(Path.of(args[1])) ? 0 : 1);
      case "seconds" -> seconds(args);
      default -> throw new IllegalArgumentException("give -Dmeasure one of: sixty TOOL, corpora CLONES, histories CLONES, seconds TOOL BEFORE AFTER");
    }
  }

  private static void sixty(DiffTool tool) throws IOException {
    Map<String, List<Integer>> results = new TreeMap<>();
    for (SixtyChanges.Row row : SixtyChanges.ofThePage()) {
      boolean seen = tool.seesABreak(Files.writeString(output("before.json"), row.mutation().before().yaml()),
          Files.writeString(output("after.json"), row.mutation().after().yaml()));
      results.computeIfAbsent(row.breaks() ? seen ? "found" : "missed" : seen ? "false" : "passed", none -> new ArrayList<>()).add(row.number());
    }
    results.forEach((result, rows) -> System.out.println(result + " " + rows.size() + " " + rows));
  }

  private static void seconds(String[] args) {
    if (args.length != 4) {
      throw new IllegalArgumentException("seconds takes a tool and two documents");
    }
    DiffTool tool = DiffTool.named(args[1]);
    double[] seconds = IntStream.range(0, RUNS).mapToDouble(run -> {
      long began = System.nanoTime();
      tool.run(Path.of(args[2]), Path.of(args[3]));
      return (System.nanoTime() - began) / 1e9;
    }).sorted().toArray();
    System.out.printf("median %.2f s, from %.2f to %.2f%n", seconds[RUNS / 2], seconds[0], seconds[RUNS - 1]);
  }

  static Path output(String name) throws IOException {
    return Files.createDirectories(Path.of("target/measured")).resolve(name);
  }

  /** The rows of a table among the test resources, without its comments. */
  static List<String[]> table(String name) {
    return text(Path.of("src/test/resources/dev/agwp/spec/diff", name)).lines().filter(line -> !line.startsWith("#"))
        .map(line -> line.split("\\|")).toList();
  }

  static String text(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException unreadable) {
      throw new IllegalArgumentException(file + " cannot be read", unreadable);
    }
  }

  static Path cloneOf(Path clones, String repository) {
    Path clone = clones.resolve(Path.of(repository).getFileName());
    if (!Files.isDirectory(clone)) {
      throw new IllegalArgumentException("clone " + repository + " from GitHub to " + clone.toAbsolutePath());
    }
    return clone;
  }
}
