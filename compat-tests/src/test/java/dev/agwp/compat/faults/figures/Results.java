package dev.agwp.compat.faults.figures;

import com.fasterxml.jackson.databind.JavaType;
import dev.agwp.compat.faults.RunCounts;
import dev.agwp.compat.faults.SeededFault;
import dev.agwp.compat.faults.figures.Goal.Measured;
import dev.agwp.compat.faults.history.History;
import dev.agwp.testing.Command;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;

/** A folder with all that was found so far, a line for each, and the page that is made of it. Lines are added as they come, and none is changed. */
public final class Results {
  private static final String RUNS = "runs.jsonl";
  private static final String FIGURES = "figures.jsonl";
  private static final String SEEDED = "seeded.jsonl";

  private final Path folder;
  private final String note;
  private final String commit = commit();

  /** @param note what the reader of what is added should know of the machine; null for nothing */
  public Results(Path folder, String note) {
    this.folder = folder;
    this.note = note;
  }

  /**
   * Something that was found, and where.
   *
   * @param commit ends with + where code had changed since
   * @param load of the machine in the minute before, this command included
   */
  record Line<T>(String commit, String day, int cores, long load, String note, T found) {}

  /**
   * @param told by the checker
   * @param words in which it was; null where it was not
   */
  public record Hunted(String fault, boolean told, long seconds, String words) {}

  private static String commit() {
    Command.Finished head = Command.run(Path.of("."), List.of("git", "rev-parse", "--short", "HEAD"));
    String changed = Command.run(Path.of("."), List.of("git", "status", "--porcelain", "src", "../server/src/main")).output();
    return head.status() != 0 ? "unknown" : head.output().strip() + (changed.isEmpty() ? "" : "+");
  }

  public void add(RunCounts run) throws IOException {
    add(RUNS, run);
  }

  public void add(Measured measured) throws IOException {
    add(FIGURES, measured);
  }

  public void add(Hunted hunted) throws IOException {
    add(SEEDED, hunted);
  }

  private void add(String file, Object found) throws IOException {
    Line<Object> line = new Line<>(commit, LocalDate.now(ZoneOffset.UTC).toString(), Runtime.getRuntime().availableProcessors(),
        Math.round(ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage()), note, found);
    Files.writeString(Files.createDirectories(folder).resolve(file), History.JSON.writeValueAsString(line) + "\n", StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
  }

  /** The one after the last that has a line. */
  public long nextSeed() throws IOException {
    return read(RUNS, RunCounts.class).stream().mapToLong(line -> line.found().seed()).max().orElse(0) + 1;
  }

  public Figures figures() throws IOException {
    return new Figures(read(RUNS, RunCounts.class), read(FIGURES, Measured.class), read(SEEDED, Hunted.class),
        SeededFault.all().stream().map(SeededFault::name).toList());
  }

  private <T> List<Line<T>> read(String file, Class<T> type) throws IOException {
    JavaType line = History.JSON.getTypeFactory().constructParametricType(Line.class, type);
    List<Line<T>> lines = new ArrayList<>();
    for (String text : Files.exists(folder.resolve(file)) ? Files.readAllLines(folder.resolve(file)) : List.<String>of()) {
      lines.add(History.JSON.readValue(text, line));
    }
    return lines;
  }

  /** @return what it wrote */
  public String writePage() throws IOException {
    String page = figures().page();
    Files.writeString(Files.createDirectories(folder).resolve("README.md"), page);
    return page;
  }
}
