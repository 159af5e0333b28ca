package dev.agwp.sdk.worker;

import dev.agwp.spec.text.LocaleCharset;
import java.io.PrintWriter;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/** How every program reports arguments that it cannot use. */
public final class Arguments {
  /** Follows the name of a value that {@link LocaleCharset#hasDamaged the locale has damaged}. */
  public static final String IS_UNREADABLE = " contains characters that this locale cannot represent; set LC_ALL=C.UTF-8.";
  /** The start of a URL that may contain a password. */
  private static final Pattern WITH_PASSWORD = Pattern.compile("postgres(ql)?:|jdbc:(?!sqlite)\\w+:|://(?=[^/]*@)");

  private Arguments() {}

  /** Prints an error and returns true if an argument is unreadable. The error does not quote the argument, which may contain a password. */
  public static boolean reportUnreadable(CommandLine program, List<String> args) {
    boolean found = args.stream().anyMatch(LocaleCharset::hasDamaged);
    if (found) {
      program.getErr().println("An argument" + IS_UNREADABLE);
    }
    return found;
  }

  /** Prints a usage error without passwords, and without the help text, which would push the error off the screen. Returns the exit status. */
  public static int reportUsageError(ParameterException error, String[] args) {
    String message = String.valueOf(error.getMessage());
    for (String arg : args) {
      Matcher url = WITH_PASSWORD.matcher(arg);
      message = url.find() ? message.replace(arg.substring(url.start()), url.group() + "...") : message;
    }
    PrintWriter err = error.getCommandLine().getErr();
    err.println(message);
    err.println("See " + error.getCommandLine().getCommandSpec().qualifiedName() + " --help.");
    return CommandLine.ExitCode.USAGE;
  }
}
