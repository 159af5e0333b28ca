package dev.agwp.server.remote;

import dev.agwp.server.cli.Version;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParameterException;

/** The command {@code agwp}: of all commands those that need no more than a server to call (ADR-0043). */
@Command(
    name = "agwp",
    mixinStandardHelpOptions = true,
    versionProvider = Version.class,
    description = "Shows what an AGWP server does, and steers it.",
    subcommands = {JobsCommand.class, QueuesCommand.class, SchedulesCommand.class, WebhooksCommand.class, LeasesCommand.class, WorkersCommand.class,
        Agwp.Audit.class, DoctorCommand.class, CompletionCommand.class},
    footer = {"", "What needs the database is in agwp-server: --db, token, key, audit verify."})
public final class Agwp {
  private static final Pattern DATABASE = Pattern.compile("postgres(ql)?:");

  private Agwp() {}

  public static void main(String[] args) {
    runAndExit(new CommandLine(new Agwp()).setParameterExceptionHandler(Agwp::wrongUsage), args);
  }

  public static void runAndExit(CommandLine commandLine, String[] args) {
    int status = commandLine.execute(args);
    // Only println flushes by itself.
    commandLine.getOut().flush();
    System.exit(status);
  }

  /** The whole help text would push the one line that matters off the screen. */
  public static int wrongUsage(ParameterException wrong, String[] args) {
    // What is not understood is quoted, and the URL of a database may hold its password.
    wrong.getCommandLine().getErr().println(withoutDatabases(wrong.getMessage(), args));
    wrong.getCommandLine().getErr().println("See " + wrong.getCommandLine().getCommandSpec().qualifiedName() + " --help.");
    return CommandLine.ExitCode.USAGE;
  }

  private static String withoutDatabases(String message, String[] args) {
    String shown = message;
    for (String arg : args) {
      Matcher url = DATABASE.matcher(arg);
      shown = url.find() ? shown.replace(arg.substring(url.start()), url.group() + "...") : shown;
    }
    return shown;
  }

  @Command(name = "audit", mixinStandardHelpOptions = true, description = "Reads the audit log.", subcommands = AuditList.class)
  static final class Audit {}
}
