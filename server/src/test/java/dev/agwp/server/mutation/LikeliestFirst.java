package dev.agwp.server.mutation;

import static java.util.Comparator.comparingDouble;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Stream;
import org.pitest.bytecode.analysis.ClassTree;
import org.pitest.bytecode.analysis.MethodTree;
import org.pitest.classinfo.ClassName;
import org.pitest.classpath.CodeSource;
import org.pitest.coverage.BlockLocation;
import org.pitest.coverage.CoverageDatabase;
import org.pitest.coverage.TestInfo;
import org.pitest.mutationtest.build.DefaultTestPrioritiser;
import org.pitest.mutationtest.build.TestPrioritiser;
import org.pitest.mutationtest.build.TestPrioritiserFactory;
import org.pitest.mutationtest.engine.MutationDetails;

/**
 * Tells PIT which tests to try against a change. Nearly all tests come to the lines that claim a job, so those go first that have noticed a change
 * of the class before, and then those that come to lines of it which few others do, for the time that they take.
 * A change that is not wanted gets none.
 */
public final class LikeliestFirst implements TestPrioritiserFactory {
  /**
   * A system property: the file with a line for each class that is wanted whole; for each single change its class and its id; and for each test that
   * has noticed a change the class and its own name.
   */
  static final String WANTED = "mutation.wanted";
  /** A system property: {@code --seconds}. */
  static final String SECONDS = "mutation.seconds";
  /** What a test costs that takes no time. */
  private static final int TEST_MS_MIN = 100;

  @Override
  public TestPrioritiser makeTestPrioritiser(Properties properties, CodeSource code, CoverageDatabase coverage) {
    Set<String> wanted = wanted();
    TestPrioritiser covering = new DefaultTestPrioritiser(coverage);
    Map<ClassName, Map<TestInfo, Double>> shares = new HashMap<>();
    return change -> {
      if (!isWanted(change, wanted)) {
        return List.of();
      }
      Map<TestInfo, Double> share = shares.computeIfAbsent(change.getClassName(), first -> shares(first, code, coverage));
      String name = Pit.nameOf(change.getClassName().asJavaName());
      List<TestInfo> likeliest = covering.assignTests(change).stream()
          .sorted(comparingDouble(test -> -share.getOrDefault(test, 0.0) / (test.getTime() + TEST_MS_MIN))).toList();
      return Stream.concat(likeliest.stream().filter(test -> wanted.contains(name + " " + test.getName())),
          within(Long.getLong(SECONDS) * 1000, likeliest).stream()).distinct().toList();
    };
  }

  private static boolean isWanted(MutationDetails change, Set<String> wanted) {
    String name = Pit.nameOf(change.getClassName().asJavaName());
    return wanted.contains(name)
        || wanted.contains(name + " " + Mutant.id(change.getLineNumber(), change.getMethod(), change.getFirstIndex(), change.getMutator()));
  }

  /** Each block of the class is shared out among the tests that come to it. */
  private static Map<TestInfo, Double> shares(ClassName name, CodeSource code, CoverageDatabase coverage) {
    Map<TestInfo, Double> shares = new HashMap<>();
    for (MethodTree method : ClassTree.fromBytes(code.fetchClassBytes(name).orElseThrow()).methods()) {
      for (int block = 0; block < method.instructions().size(); block++) {
        Collection<TestInfo> tests = coverage.getTestsForBlockLocation(new BlockLocation(method.asLocation(), block));
        tests.forEach(test -> shares.merge(test, 1.0 / tests.size(), Double::sum));
      }
    }
    return shares;
  }

  /** The first in any case, and of the others those that fit. */
  private static List<TestInfo> within(long ms, List<TestInfo> tests) {
    List<TestInfo> taken = new ArrayList<>();
    long left = ms;
    for (TestInfo test : tests) {
      if (taken.isEmpty() || test.getTime() <= left) {
        taken.add(test);
        left -= test.getTime();
      }
    }
    return taken;
  }

  private static Set<String> wanted() {
    try {
      return Set.copyOf(Files.readAllLines(Path.of(System.getProperty(WANTED))));
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  @Override
  public String description() {
    return "The likeliest tests first";
  }
}
