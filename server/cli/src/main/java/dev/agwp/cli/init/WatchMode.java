package dev.agwp.cli.init;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Recognizes JavaScript commands that wait for changes or for a user although {@code CI} is set. */
final class WatchMode {
  private static final String WATCH = " --watch(All|-all|-path)?(?![= ]false)(?![\\w-])";
  private static final String WATCH_OR_W = "(" + WATCH + "| -w(?! false)(?!\\S))";
  private static final Pattern KARMA = command("karma", " start(?!.* --single-?[rR]un(?![= ]false))");
  private static final Pattern NODE_OPTION = Pattern.compile(" --watch(-path[= ]\\S+|-preserve-output)?(?!\\S)");

  /** @param override the arguments that make the command end, or empty if there are none */
  private record Rule(Pattern command, String override) {}

  private static final List<Rule> RULES = List.of(
      new Rule(command("jest|react-scripts|react-app-rewired|craco|vue-cli-service test:unit", WATCH), "--watch=false --watchAll=false"),
      new Rule(command("vitest(?! run)(?!.* --run)", "(" + WATCH_OR_W + "|(?<=vitest) (watch|dev)(?!\\S))"), "--run"),
      new Rule(command("_?mocha", WATCH_OR_W), "--watch=false"),
      new Rule(command("(vue-)?tsc(?!.* (-b|--build)(?!\\S))", WATCH_OR_W), "--watch false"),
      new Rule(command("ng test(?!.* --(no-watch|watch[= ]false))", ""), "--watch=false"), new Rule(KARMA, "--single-run"),
      new Rule(command("(vue-)?tsc|ava|tap|rollup|webpack|babel|swc|sass|tsup", WATCH_OR_W), ""),
      new Rule(command("nodemon|chokidar|onchange|tsc-watch|npm-watch|tsx watch|cypress open|playwright test.* --ui", ""), ""),
      new Rule(Pattern.compile("^(?!.*vitest( run|.* --run)).*" + WATCH), ""));

  private WatchMode() {}

  /** Returns nothing if a simple command ends by itself. Otherwise, returns the arguments that make it end, which are empty if there are none. */
  static Optional<String> override(String command, boolean karmaRunsOnce) {
    return RULES.stream().filter(rule -> rule.command().matcher(command).find())
        .filter(rule -> !(rule.command().equals(KARMA) && karmaRunsOnce && !command.matches(".* --(no-single-run|single-run[= ]false).*")))
        .map(Rule::override).findFirst();
  }

  /** Returns a command of Node.js itself without its watch options, which no later argument can override. */
  static Optional<String> withoutNodeOptions(String command) {
    return Optional.of(command).filter(text -> text.matches("node [ -~]*")).map(text -> NODE_OPTION.matcher(text).replaceAll(""));
  }

  private static Pattern command(String program, String later) {
    return Pattern.compile("(?:^|[\\s/\"'])(?:" + program + ")(?:\\.m?js)?(?![^\\s\"']).*?" + later);
  }
}
