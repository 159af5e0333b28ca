package dev.agwp.server.mutation;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectUniqueId;
import static org.junit.platform.launcher.EngineFilter.includeEngines;

import dev.agwp.server.testing.TestDatabase;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.LauncherDiscoveryRequest;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary.Failure;
import org.pitest.classinfo.ClassByteArraySource;
import org.pitest.help.PitHelpError;
import org.pitest.testapi.Configuration;
import org.pitest.testapi.Description;
import org.pitest.testapi.ResultCollector;
import org.pitest.testapi.TestGroupConfig;
import org.pitest.testapi.TestPluginFactory;
import org.pitest.testapi.TestSuiteFinder;
import org.pitest.testapi.TestUnit;
import org.pitest.testapi.TestUnitFinder;

/**
 * Hands PIT each test method of JUnit by itself. Its own plugin for JUnit finds tests by running whole classes, in each JVM that it starts, which
 * takes minutes. And it tries a change with one method, which it has never run alone without one: a class that cannot run twice then notices
 * everything.
 */
public final class EachMethod implements TestPluginFactory, Configuration {
  /** Of the environment: the regular expression of {@code --tests}. */
  static final String TESTS = "MUTATION_TESTS";
  /** Of the environment: the file that tells which tests failed without a change, too. */
  static final String UNCHANGED = "MUTATION_UNCHANGED";

  @Override
  public Configuration createTestFrameworkConfiguration(TestGroupConfig groups, ClassByteArraySource source, Collection<String> runners,
      Collection<String> methods) {
    return this;
  }

  @Override
  public TestUnitFinder testUnitFinder() {
    // The first server of a JVM takes many seconds, which are not to count as those of a test.
    try (TestDatabase first = TestDatabase.sqlite()) {
      first.serve().aClaimedJob("w");
    }
    Launcher launcher = LauncherFactory.create();
    Pattern asked = Pattern.compile(System.getenv().getOrDefault(TESTS, ""));
    return (type, listener) -> {
      TestPlan plan = launcher.discover(request(selectClass(type)));
      return plan.getRoots().stream().flatMap(root -> plan.getDescendants(root).stream())
          .flatMap(test -> test.getSource().filter(MethodSource.class::isInstance).map(method -> ((MethodSource) method).getMethodName()).stream()
              .filter(method -> asked.matcher(type.getSimpleName() + "." + method).find())
              .<TestUnit>map(method -> new Method(launcher, test.getUniqueId(), new Description(method, type))))
          .toList();
    };
  }

  private static LauncherDiscoveryRequest request(DiscoverySelector selector) {
    return LauncherDiscoveryRequestBuilder.request().selectors(selector).filters(includeEngines("junit-jupiter"))
        .configurationParameter("junit.jupiter.execution.parallel.enabled", "false").build();
  }

  private record Method(Launcher launcher, String id, Description description) implements TestUnit {
    /**
     * It has noticed a change when it fails twice with it and passes without: a busy machine, or what an earlier change left, must not pass for that.
     */
    @Override
    public void execute(ResultCollector results) {
      results.notifyStart(description);
      Optional<Throwable> failure = failure().flatMap(first -> failure());
      if (failure.isPresent() && SharedJvms.putBack()) {
        failure().ifPresent(this::giveUpTheJvm);
      }
      failure.ifPresentOrElse(cause -> results.notifyEnd(description, cause), () -> results.notifyEnd(description));
    }

    /** PIT calls that a RUN_ERROR, and goes on in another. It keeps nothing of what this one prints. */
    private void giveUpTheJvm(Throwable failure) {
      try {
        Files.writeString(Path.of(System.getenv(UNCHANGED)), description.getQualifiedName() + ": " + failure + "\n", CREATE, APPEND);
      } catch (IOException failed) {
        throw new UncheckedIOException(failed);
      } finally {
        Runtime.getRuntime().halt(1);
      }
    }

    private Optional<Throwable> failure() {
      SummaryGeneratingListener listener = new SummaryGeneratingListener();
      launcher.execute(request(selectUniqueId(id)), listener);
      return listener.getSummary().getFailures().stream().findFirst().map(Failure::getException);
    }

    @Override
    public Description getDescription() {
      return description;
    }
  }

  @Override
  public TestSuiteFinder testSuiteFinder() {
    return type -> List.of();
  }

  @Override
  public Optional<PitHelpError> verifyEnvironment() {
    return Optional.empty();
  }

  @Override
  public String name() {
    return "each-method";
  }

  @Override
  public String description() {
    return "Each test method of JUnit by itself";
  }
}
