package dev.agwp.server.mutation;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** What {@code compat-tests/mutation/run} does. Results add up: of a class whose source is the same only the survivors are tried again. */
@Command(name = "run", sortOptions = false,
    description = "Has PIT make one small change after another in the packages that decide, and sees whether a test notices.",
    footer = {"", "--built, as the first option, builds nothing anew.", "Exit code 1: a change survives, and its slice does not say why."})
public final class Mutation implements Callable<Integer> {
  static final Path FOLDER = Path.of("../compat-tests/mutation");

  @Spec
  private CommandSpec spec;

  @Parameters(paramLabel = "NAME", description = "Packages or classes, as lease or job.CancelJob (default: all).")
  private List<String> names = List.of();

  @Option(names = "--tests", paramLabel = "REGEX", defaultValue = "",
      description = "Of the tests of a slice only those in whose Class.method this is found (default: all).")
  private Pattern tests;

  @Option(names = "--seconds", paramLabel = "N", defaultValue = "3600",
      description = "Against each change only so many seconds of tests, beside those that noticed one before (default: ${DEFAULT-VALUE}).")
  private int seconds;

  @Option(names = "--database", paramLabel = "NAME", split = ",", defaultValue = "sqlite,postgresql",
      description = "What survives on one is tried on the next (default: ${DEFAULT-VALUE}).")
  private List<String> databases;

  @Option(names = "--list", description = "Run nothing: list what is open, and write the page.")
  private boolean isList;

  @Option(names = {"-h", "--help"}, usageHelp = true, description = "Show this.")
  private boolean isHelp;

  public static void main(String[] args) {
    System.exit(new CommandLine(new Mutation()).execute(args));
  }

  @Override
  public Integer call() throws IOException {
    Map<String, Slice> slices = Slice.all();
    check(slices);
    Findings findings = new Findings(FOLDER.resolve("results"));
    boolean isWell = true;
    for (Map.Entry<String, Slice> slice : slices.entrySet()) {
      List<String> classes = Slice.classes(slice.getKey()).stream().filter(this::isAsked).toList();
      for (String database : isList ? List.<String>of() : databases) {
        mutate(classes, slice.getValue(), database, findings);
      }
      for (String name : classes) {
        List<String> faults = findings.of(name).map(found -> slice.getValue().faults(name, found.survivors())).orElse(List.of(name + " NOT RUN"));
        faults.forEach(System.out::println);
        isWell &= faults.isEmpty();
      }
    }
    System.out.println("\n" + findings.writePage(slices));
    return isWell ? 0 : 1;
  }

  private void check(Map<String, Slice> slices) {
    for (String name : names) {
      if (slices.keySet().stream().flatMap(each -> Slice.classes(each).stream()).noneMatch(each -> isIn(each, name))) {
        throw new ParameterException(spec.commandLine(), "NAME is one of " + slices.keySet() + ", or a package or class in it, got " + name);
      }
    }
    if (databases.isEmpty() || !List.of("sqlite", "postgresql").containsAll(databases) || seconds < 1) {
      throw new ParameterException(spec.commandLine(), "--database is sqlite or postgresql, and --seconds at least 1");
    }
  }

  private boolean isAsked(String name) {
    return names.isEmpty() || names.stream().anyMatch(asked -> isIn(name, asked));
  }

  private static boolean isIn(String name, String asked) {
    return name.equals(asked) || name.startsWith(asked + ".");
  }

  private void mutate(List<String> classes, Slice slice, String database, Findings findings) throws IOException {
    List<String> open = classes.stream()
        .filter(name -> findings.of(name).map(found -> !slice.unexplained(name, found.survivors()).isEmpty()).orElse(true)).toList();
    if (open.isEmpty()) {
      return;
    }
    List<String> wanted = open.stream().flatMap(name -> wanted(name, slice, findings)).toList();
    List<String> notBuilt = open.stream().filter(name -> !Slice.isBuilt(name)).toList();
    if (!notBuilt.isEmpty()) {
      throw new ParameterException(spec.commandLine(), notBuilt + " have changed since they were built: run this without --built");
    }
    Map<String, List<Mutant>> mutants = new Pit(database, tests, seconds).run(open, wanted, slice.tests());
    // One that was edited meanwhile is not what was changed.
    for (String name : open.stream().filter(Slice::isBuilt).toList()) {
      findings.add(name, mutants.getOrDefault(name, List.of()));
    }
  }

  /** Its lines of {@link LikeliestFirst#WANTED}. */
  private static Stream<String> wanted(String name, Slice slice, Findings findings) {
    Stream<String> changes = findings.of(name)
        .map(found -> slice.unexplained(name, found.survivors()).stream().map(mutant -> name + " " + mutant.id())).orElse(Stream.of(name));
    return Stream.concat(changes, findings.noticedBy(name).stream().map(test -> name + " " + Slice.PACKAGE + test));
  }
}
