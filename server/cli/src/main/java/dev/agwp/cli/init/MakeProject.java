package dev.agwp.cli.init;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A project with a Makefile. The file is read as text, because even {@code make --dry-run} runs commands. */
final class MakeProject implements ProjectType {
  /** In the order in which make looks for them. */
  private static final List<String> FILES = List.of("GNUmakefile", "makefile", "Makefile");
  /** The first of these that exists is the main check. */
  private static final List<String> MAIN_TARGETS = List.of("test", "tests", "check", "build", "all");
  /** Groups: targets, prerequisites, a command after a semicolon, and the lines of the recipe. A line with {@code =} sets a variable. */
  private static final Pattern RULE =
      Pattern.compile("(?m)^([^\\s#:=][^#:=\\n]*)::?+([^#;=\\n]*)(?:;(.*)|#.*)?$((?:\\n(?:\\t.*|#.*|(?:ifn?(?:eq|def)|else|endif)\\b.*|$))*+)");

  @Override
  public String name() {
    return "Make";
  }

  @Override
  public boolean matches(Project project) {
    return FILES.stream().anyMatch(project::has);
  }

  @Override
  public List<SuggestedCheck> checks(Project project) {
    String text = project.text(FILES.stream().filter(project::has).findFirst().orElseThrow()).replace("\r\n", "\n").replace("\\\n", " ");
    List<MatchResult> rules = RULE.matcher(text).results().toList();
    return Stream.of(List.of("lint"), MAIN_TARGETS)
        .flatMap(targets -> targets.stream().filter(target -> rulesOf(target, rules).anyMatch(MakeProject::checksSomething)).limit(1))
        .map(target -> SuggestedCheck.of(target, "make " + (looksUpToDate(target, project, rules) ? "--always-make " : "") + target)).toList();
  }

  private static Stream<MatchResult> rulesOf(String target, List<MatchResult> rules) {
    return rules.stream().filter(rule -> hasWord(rule.group(1), target));
  }

  private static boolean checksSomething(MatchResult rule) {
    Stream<String> recipe = Stream.concat(Stream.ofNullable(rule.group(3)), rule.group(4).lines().filter(line -> line.startsWith("\t")));
    // Make ignores the failure of a command that starts with a hyphen.
    return !rule.group(2).isBlank() || recipe.map(line -> line.replaceFirst("^[\\s@+]*", ""))
        .anyMatch(command -> !command.startsWith("-") && !command.startsWith("#") && ShellCommands.checksSomething(command));
  }

  /** With a directory named test, {@code make test} succeeds without running anything, unless the target is phony. */
  private static boolean looksUpToDate(String target, Project project, List<MatchResult> rules) {
    return project.hasFileOrDirectory(target) && rulesOf(".PHONY", rules).noneMatch(rule -> hasWord(rule.group(2), target));
  }

  private static boolean hasWord(String words, String word) {
    return List.of(words.split("\\s+")).contains(word);
  }
}
