package dev.agwp.sdk.worker;

import dev.agwp.sdk.ClaimedJob;
import dev.agwp.sdk.worker.process.RedactingStream;
import dev.agwp.sdk.worker.process.Secrets;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** Where the output of a command goes, and which secrets are masked in it. */
final class OutputOptions {
  private static final List<String> ENVIRONMENT_SECRETS = Secrets.inVariables(System.getenv());

  @Option(names = "--no-log",
      description = "Store no output on the server: no log, no output in the summary or the error message, and no test reports or test messages.")
  private boolean noLog;

  @Option(names = "--print-output", description = "Also print the output of COMMAND, with secrets masked, on standard error.")
  private boolean printOutput;

  @Option(names = "--redact", paramLabel = "VARIABLE", split = ",",
      description = "Also mask the values of these environment variables, at any length. Repeatable. The worker's token is always masked. So are "
          + "passwords in URLs and variables with names such as *_TOKEN, *_KEY or *_PASSWORD, if they have at least 8 characters.")
  private List<String> redacted = new ArrayList<>();

  /** Not {@code System.err}: a full pipe would then block the threads that log, including those that send heartbeats. */
  private PrintStream printed = new PrintStream(new FileOutputStream(FileDescriptor.err));

  /** Sends the output of {@code --print-output} to this stream instead of standard error. */
  void printTo(PrintStream destination) {
    printed = destination;
  }

  /** Throws {@link IllegalArgumentException} if a variable cannot be masked, because a misspelled name would otherwise leak its secret. */
  void validate() {
    for (String name : redacted) {
      String value = System.getenv(name);
      if (value == null && !name.startsWith(PayloadVariables.WHOLE_PAYLOAD)) {
        // The argument is not repeated: it may be the secret itself, expanded by the shell.
        throw new IllegalArgumentException("--redact: variable " + (redacted.indexOf(name) + 1) + " of " + redacted.size()
            + " is not set; specify the name of an exported environment variable, without $");
      }
      if (value != null && value.contains("\uFFFD")) {
        throw new IllegalArgumentException("--redact: the value of " + name + " is not valid in this locale; set LC_ALL=C.UTF-8");
      }
    }
  }

  /** Returns whether the server may receive the output, in the log or anywhere else. */
  boolean isStored() {
    return !noLog;
  }

  /** Returns the strings to mask for one job: the secrets of the environment, those of {@code --redact}, and the current tokens. */
  Supplier<List<String>> maskedValues(Map<String, String> jobVariables, Supplier<List<String>> tokens) {
    List<String> declared = redacted.stream().flatMap(name -> Stream.of(System.getenv(name), jobVariables.get(name))).filter(Objects::nonNull)
        .flatMap(Secrets::declared).toList();
    return () -> Stream.of(ENVIRONMENT_SECRETS, declared, tokens.get()).flatMap(List::stream).toList();
  }

  /** Returns the stream for one job's output, which masks secrets and copies the result to the recorders and the selected destinations. */
  OutputStream open(ClaimedJob job, Map<String, String> jobVariables, Supplier<List<String>> tokens, OutputStream... recorders) {
    List<OutputStream> sinks = new ArrayList<>(List.of(recorders));
    if (!noLog) {
      sinks.add(job.log());
    }
    if (printOutput) {
      sinks.add(printed);
    }
    return new RedactingStream(maskedValues(jobVariables, tokens)::get, sinks);
  }
}
