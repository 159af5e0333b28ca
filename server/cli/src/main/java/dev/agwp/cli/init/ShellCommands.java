package dev.agwp.cli.init;

import static java.util.stream.Collectors.joining;

import dev.agwp.spec.text.ShellWords;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Judges the commands that a project defines itself, in package.json or a Makefile, and quotes words for new ones. */
final class ShellCommands {
  private static final Pattern QUOTED = Pattern.compile("\"[^\"$`]*\"|'[^']*'");
  private static final String CONSTANT = "\\s*(?:(?:echo|printf|exit|true|false|:)(?:\\s[^;&|]*)?)?";
  private static final Pattern ONLY_CONSTANTS = Pattern.compile(CONSTANT + "(?:(?:;|&&|\\|\\|)" + CONSTANT + ")*");
  /** A command that contains another {@code exit} can fail before it reaches its end. */
  private static final Pattern IGNORED_FAILURE =
      Pattern.compile("(?!.*\\bexit [^0]).*(?:\\|\\||;)\\s*(?:true|:|exit 0|echo\\b[^;&|]*)\\s*", Pattern.DOTALL);
  private static final Pattern SIMPLE_COMMAND = Pattern.compile("(?:\"[^\"]*+\"|'[^']*+'|[<>]&|[^;&|\\n])++");

  private ShellCommands() {}

  /** Returns whether a command's exit status can depend on the code. That excludes placeholders, such as {@code echo "no tests" && exit 1}. */
  static boolean checksSomething(String command) {
    String unquoted = QUOTED.matcher(command).replaceAll("text");
    return !ONLY_CONSTANTS.matcher(unquoted).matches() && !IGNORED_FAILURE.matcher(unquoted).matches();
  }

  /** Splits a script at its operators and line breaks. */
  static List<String> split(String script) {
    return SIMPLE_COMMAND.matcher(script).results().map(command -> command.group().strip()).filter(command -> !command.isEmpty()).toList();
  }

  /** Quotes a path from the root so that no program reads it as an option or as a file of arguments. */
  static String path(String path) {
    return ShellWords.quote(path.isEmpty() ? "." : path.matches("(?s)[-@].*") ? "./" + path : path);
  }

  /** Returns the command that changes from the root to a directory, if one is needed. */
  static Stream<String> enter(String directory) {
    return directory.isEmpty() ? Stream.empty() : Stream.of("cd " + path(directory));
  }

  /** Repeats an option for each value, with a space before it. */
  static String options(String option, List<String> values) {
    return values.stream().map(value -> " " + option + " " + ShellWords.quote(value)).collect(joining());
  }
}
