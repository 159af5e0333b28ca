package dev.agwp.cli;

import picocli.CommandLine;

/** Makes {@code agwp} exit with 2 after an internal error. The JVM and picocli would exit with 1, which means that a check failed. */
final class InternalErrors {
  private static final int EXIT_STATUS = 2;

  private InternalErrors() {}

  /** Covers what picocli does not catch, such as an {@link Error}. */
  static void handleInCurrentThread() {
    Thread.currentThread().setUncaughtExceptionHandler((thread, error) -> {
      try {
        System.err.println("Internal error: " + error);
        if (error instanceof OutOfMemoryError) {
          System.err.println("To allow more memory, set JAVA_OPTS, for example to -Xmx2g.");
        } else {
          error.printStackTrace(System.err);
        }
      } finally {
        System.exit(EXIT_STATUS);
      }
    });
  }

  /** Covers the exceptions that picocli catches and prints. */
  static CommandLine handleIn(CommandLine commandLine) {
    return commandLine.setExitCodeExceptionMapper(exception -> EXIT_STATUS);
  }
}
