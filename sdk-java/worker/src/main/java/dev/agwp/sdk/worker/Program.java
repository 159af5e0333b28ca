package dev.agwp.sdk.worker;

import java.util.List;
import picocli.CommandLine;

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
        .setParameterExceptionHandler(Arguments::reportUsageError);
    if (Arguments.reportUnreadable(program, List.of(args))) {
      return CommandLine.ExitCode.USAGE;
    }
    try {
      return program.execute(args);
    } catch (Error failure) {
      failure.printStackTrace(program.getErr());
      return UNFORESEEN;
    }
  }
}
