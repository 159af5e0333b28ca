package dev.agwp.sdk.worker;

import dev.agwp.spec.text.LocaleCharset;
import java.io.PrintWriter;
import java.util.Arrays;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/** How a program that runs another one reads its arguments, most of which are the other one's. */
final class Program {
  /** EX_SOFTWARE of sysexits.h. The usual 1 would pass for the verdict of the other program. */
  private static final int UNFORESEEN = 70;

  private Program() {}

  /** Runs the command and answers its exit status. */
  static int run(Object command, String... args) {
    CommandLine program = new CommandLine(command)
        .setStopAtPositional(true)
        // Of the program that is run: curl has -d @FILE.
        .setExpandAtFiles(false)
        .setExitCodeExceptionMapper(failure -> UNFORESEEN)
        .setParameterExceptionHandler(Program::wrongUsage);
    Optional<String> unreadable = Arrays.stream(args).filter(LocaleCharset::hasDamaged).findFirst();
    if (unreadable.isPresent()) {
      program.getErr().println("'" + unreadable.get() + "' contains characters that this locale does not support; set LC_ALL=C.UTF-8.");
      return CommandLine.ExitCode.USAGE;
    }
    try {
      return program.execute(args);
    } catch (Error failure) {
      failure.printStackTrace(program.getErr());
      return UNFORESEEN;
    }
  }

  // The whole help text would push the one line that matters off the screen.
  private static int wrongUsage(ParameterException wrong, String[] args) {
    PrintWriter err = wrong.getCommandLine().getErr();
    err.println(wrong.getMessage());
    err.println("See " + wrong.getCommandLine().getCommandName() + " --help.");
    return CommandLine.ExitCode.USAGE;
  }
}
