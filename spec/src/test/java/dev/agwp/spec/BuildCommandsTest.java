package dev.agwp.spec;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The Maven commands in pages, scripts and comments resolve their modules in a fresh clone, where no module is installed. */
final class BuildCommandsTest {
  /** Binary files, and files that quote commands of earlier releases or wrong ones. */
  private static final Pattern EXEMPT =
      Pattern.compile(".*\\.(pb|png|gz|bundle)|spec/released/.*|spec/CHANGELOG\\.md|server/docs/upgrading\\.md|.*/BuildCommandsTest\\.java");
  /** A selection that is not a shell variable. */
  private static final Pattern PROJECTS = Pattern.compile("(?:^| )(?:-pl|--projects)[ =]([\\w:./,-]*\\w)");
  private static final Pattern ALSO_MAKE = Pattern.compile(" (-am|--also-make)(?![\\w-])");
  private static final Pattern PROFILES = Pattern.compile(" -P([\\w,-]+)");
  private static final Pattern TEST_CLASSES = Pattern.compile(" -Dtest=([\\w*,]*Test)\\b");
  /** An execution that is named on the command line runs in every module of the build. */
  private static final Pattern EXECUTION = Pattern.compile(" exec:\\w+@");
  private static final List<Path> FILES = Repository.files();

  private final Map<Set<String>, List<MavenModule>> reactors = new HashMap<>();

  @Test
  void every_documented_command_resolves_its_modules() {
    Map<String, List<String>> problems = new HashMap<>();
    for (Path file : FILES.stream().filter(each -> !EXEMPT.matcher(each.toString()).matches()).toList()) {
      commands(Repository.read(file)).forEach(command -> problems.put(file + ": " + command, problems(command)));
    }

    assertThat(problems.keySet()).anyMatch(command -> command.startsWith("README.md: mvn"));
    assertThat(problems.entrySet()).filteredOn(command -> !command.getValue().isEmpty()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
      mvn -pl spec,server,sdk-java,sdk-generated -DskipTests verify | omits sdk-java/spring-boot-starter
      Run `mvn -pl spec test`, not `mvn -am`.                       | omits spec/attestation
      run("mvn", "--projects", "spec/maven-plugin", "--also-make")  | no module is named spec/maven-plugin
      mvn -pl :agwp-kotlin -am install                              | no module is named :agwp-kotlin
      mvn -pl sdk-java -am verify -Dtest='WorkerTest#a*'            | builds no module that has WorkerTest
      mvn -pl spec/contract-diff -am package exec:exec@measure      | runs one module's execution in all modules
      """)
  void wrong_command_is_detected(String text, String problem) {
    assertThat(commands(text)).singleElement().satisfies(command -> assertThat(problems(command)).contains(problem));
  }

  /** Returns the lines and code spans that select modules, without quotes. */
  private static List<String> commands(String text) {
    if (!text.contains("-pl") && !text.contains("--projects")) {
      return List.of();
    }
    String unquoted = text.replace("\\\n", " ").replace("\", \"", " ").replaceAll("[\"']", "");
    return Pattern.compile("[\n`]|&&").splitAsStream(unquoted).map(String::strip).filter(PROJECTS.asPredicate()).toList();
  }

  private List<String> problems(String command) {
    Set<String> profiles = new HashSet<>(values(PROFILES, command));
    if (!command.contains("-Dmaven.test.skip")) {
      profiles.add("tests");
    }
    List<MavenModule> reactor = reactors.computeIfAbsent(profiles, MavenModule::reactor);
    List<String> problems = new ArrayList<>();
    List<MavenModule> selected = new ArrayList<>();
    for (String selector : values(PROJECTS, command)) {
      Optional<MavenModule> named = reactor.stream().filter(module -> module.matches(selector)).findFirst();
      named.ifPresentOrElse(selected::add, () -> problems.add("no module is named " + selector));
    }
    Set<MavenModule> needed = MavenModule.withDependencies(selected, reactor);
    if (!ALSO_MAKE.matcher(command).find()) {
      needed.stream().filter(module -> !selected.contains(module)).forEach(module -> problems.add("omits " + module.directory()));
    }
    if (needed.size() > 1 && EXECUTION.matcher(command).find()) {
      problems.add("runs one module's execution in all modules");
    }
    // Maven succeeds even if it finds no such test.
    values(TEST_CLASSES, command).stream().filter(name -> needed.stream().noneMatch(module -> hasTest(module, name)))
        .forEach(name -> problems.add("builds no module that has " + name));
    return problems;
  }

  private static boolean hasTest(MavenModule module, String name) {
    Pattern source = Pattern.compile(module.directory() + "/src/test/java/.*/" + name.replace("*", "\\w*") + "\\.java");
    return FILES.stream().map(Path::toString).anyMatch(source.asMatchPredicate());
  }

  private static List<String> values(Pattern option, String command) {
    return option.matcher(command).results().flatMap(match -> Pattern.compile(",").splitAsStream(match.group(1))).toList();
  }
}
