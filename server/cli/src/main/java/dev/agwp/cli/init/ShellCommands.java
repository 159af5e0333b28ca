package dev.agwp.cli.init;

import java.util.regex.Pattern;

/** Judges the commands that a project defines itself, in package.json or a Makefile. */
final class ShellCommands {
  private static final Pattern QUOTED = Pattern.compile("\"[^\"$`]*\"|'[^']*'");
  private static final String CONSTANT = "\\s*(?:(?:echo|printf|exit|true|false|:)(?:\\s[^;&|]*)?)?";
  private static final Pattern ONLY_CONSTANTS = Pattern.compile(CONSTANT + "(?:(?:;|&&|\\|\\|)" + CONSTANT + ")*");
  /** A command that contains another {@code exit} can fail before it reaches its end. */
  private static final Pattern IGNORED_FAILURE =
      Pattern.compile("(?!.*\\bexit [^0]).*(?:\\|\\||;)\\s*(?:true|:|exit 0|echo\\b[^;&|]*)\\s*", Pattern.DOTALL);

  private ShellCommands() {}

  /** Returns whether a command's exit status can depend on the code. That excludes placeholders, such as {@code echo "no tests" && exit 1}. */
  static boolean checksSomething(String command) {
    String unquoted = QUOTED.matcher(command).replaceAll("text");
    return !ONLY_CONSTANTS.matcher(unquoted).matches() && !IGNORED_FAILURE.matcher(unquoted).matches();
  }
}
