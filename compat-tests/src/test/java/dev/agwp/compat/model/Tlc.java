package dev.agwp.compat.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.testing.Command;
import dev.agwp.testing.Command.Finished;
import dev.agwp.testing.Scratch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The checker of the models in {@code spec/model}. It is a process of its own, since it can run once in a JVM. */
public final class Tlc {
  static final Path MODELS = Path.of("../spec/model").toAbsolutePath().normalize();

  private static final String HOLDS = "No error has been found";
  private static final Pattern BROKEN = Pattern.compile("Error: (?:Invariant|Action property) (\\w+) is violated");
  private static final Pattern STATES = Pattern.compile("(\\d+) distinct states found, ");
  private static final String SEED = "1";
  /** With two it finds now this, now that one of the shortest ways to break a promise. */
  private static final String ONE = "1";

  private Tlc() {}

  /**
   * What came of a check.
   *
   * @param broken the promise that does not hold; null when all do
   * @param said all that TLC printed, with the shortest way to break it
   */
  record Checked(String broken, int states, String said) {
    /** @param statesMin so that a model in which little can happen does not pass */
    void holds(int statesMin) {
      assertThat(broken).as(said).isNull();
      assertThat(states).isGreaterThan(statesMin);
    }

    void breaks(String promise) {
      assertThat(broken).as(said).isEqualTo(promise);
    }

    /** The way to break it, a line for each step, of a model that tells what happened last. */
    String story() {
      return Step.all(said).stream().map(Step::toString).collect(Collectors.joining("\n"));
    }
  }

  /**
   * Looks at all states that a module can come to.
   *
   * @param config the .cfg file beside it, by its name
   * @param constants those that are set otherwise than in that file, as {@code ClaimsMax = 4}
   */
  static Checked check(String module, String config, String... constants) {
    String said = run(module, config, constants, List.of()).output();
    Matcher broken = BROKEN.matcher(said);
    Matcher states = STATES.matcher(said);
    boolean isBroken = broken.find();
    if (!isBroken && !said.contains(HOLDS) || !states.find()) {
      throw new AssertionError(said);
    }
    return new Checked(isBroken ? broken.group(1) : null, Integer.parseInt(states.group(1)), said);
  }

  /** Random behaviours of a module; the same ones each time. */
  public static List<List<Step>> behaviours(String module, String config, int count, int stepsMax, String... constants) {
    Path folder = Scratch.folder("agwp-behaviours");
    try {
      run(module, config, constants, List.of("-simulate", "num=" + count + ",file=" + folder.resolve("behaviour"),
          "-depth", String.valueOf(stepsMax), "-seed", SEED)).orThrow();
      try (Stream<Path> files = Files.list(folder)) {
        return files.sorted().map(Tlc::read).map(Step::all).toList();
      }
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    } finally {
      Scratch.delete(folder);
    }
  }

  private static Finished run(String module, String config, String[] constants, List<String> options) {
    Path folder = Scratch.folder("agwp-model");
    try {
      Path changed = Files.writeString(folder.resolve("model.cfg"), with(constants, read(MODELS.resolve(config + ".cfg"))));
      List<String> java = Command.java("-cp", System.getProperty("java.class.path"), "-Djava.io.tmpdir=" + folder, "tlc2.TLC", "-nowarning",
          "-workers", ONE, "-metadir", folder.toString(), "-config", changed.toString());
      return Command.run(MODELS, Stream.of(java, options, List.of(module)).flatMap(List::stream).toList());
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    } finally {
      Scratch.delete(folder);
    }
  }

  private static String with(String[] constants, String config) {
    String changed = config;
    for (String constant : constants) {
      Pattern line = Pattern.compile("(?m)^  " + constant.split(" ")[0] + " = .*$");
      assertThat(config).containsPattern(line);
      changed = line.matcher(changed).replaceAll("  " + constant);
    }
    return changed;
  }

  static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
