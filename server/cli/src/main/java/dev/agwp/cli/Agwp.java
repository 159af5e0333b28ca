package dev.agwp.cli;

import dev.agwp.cli.audit.AuditList;
import dev.agwp.cli.doctor.DoctorCommand;
import dev.agwp.cli.gate.GateCommand;
import dev.agwp.cli.gate.GatesCommand;
import dev.agwp.cli.init.InitCommand;
import dev.agwp.cli.jobs.JobsCommand;
import dev.agwp.cli.land.LandCommand;
import dev.agwp.cli.leases.LeasesCommand;
import dev.agwp.cli.queues.QueuesCommand;
import dev.agwp.cli.queues.WorkersCommand;
import dev.agwp.cli.schedules.SchedulesCommand;
import dev.agwp.cli.verify.VerifyCommand;
import dev.agwp.cli.webhooks.WebhooksCommand;
import dev.agwp.spec.text.LocaleCharset;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IExecutionStrategy;
import picocli.CommandLine.ParameterException;

/** The command {@code agwp}: of all commands those that need no more than a server to call (ADR-0043). */
@Command(
    name = "agwp",
    mixinStandardHelpOptions = true,
    versionProvider = Version.class,
    description = "Gates commits, and inspects and manages an AGWP server over HTTP.",
    subcommands = {InitCommand.class, GateCommand.class, VerifyCommand.class, LandCommand.class, GatesCommand.class, JobsCommand.class,
        QueuesCommand.class, SchedulesCommand.class, WebhooksCommand.class, LeasesCommand.class, WorkersCommand.class, Agwp.Audit.class,
        DoctorCommand.class, CompletionCommand.class},
    footer = {"", "For direct database access (--db, token, key, audit verify), use agwp-server."})
public final class Agwp {
  /** How a URL begins that may hold a password. */
  private static final Pattern WITH_PASSWORD = Pattern.compile("postgres(ql)?:|jdbc:(?!sqlite)\\w+:|://(?=[^/]*@)");
  /** EX_IOERR of sysexits.h: 1 would say of an audit log that it is forged. */
  private static final int OUTPUT_LOST = 74;
  private static final String IS_UNREADABLE = " contains characters that this locale cannot represent; set LC_ALL=C.UTF-8.";

  private Agwp() {}

  public static void main(String[] args) {
    InternalErrors.handleInCurrentThread();
    runAndExit(InternalErrors.handleIn(new CommandLine(new Agwp())).setParameterExceptionHandler(Agwp::wrongUsage), args);
  }

  public static void runAndExit(CommandLine commandLine, String[] args) {
    if (LocaleCharset.hasDamaged(System.getProperty("user.dir") + System.getenv("AGWP_DB"))) {
      // No refusal: much works all the same.
      commandLine.getErr().println("Warning: file names may be wrong, because the working directory or AGWP_DB" + IS_UNREADABLE);
    }
    exitIfUnreadable(commandLine, List.of(args));
    IExecutionStrategy run = commandLine.getExecutionStrategy();
    int status = commandLine.setExecutionStrategy(parsed -> {
      // Now with those of an @FILE.
      exitIfUnreadable(commandLine, parsed.expandedArgs());
      return run.execute(parsed);
    }).execute(args);
    // Only println flushes by itself.
    commandLine.getOut().flush();
    if (status == 0 && System.out.checkError() && writesToAFile()) {
      commandLine.getErr().println("The command succeeded, but its output could not be written. Check whether the disk is full.");
      status = OUTPUT_LOST;
    }
    System.exit(status);
  }

  private static void exitIfUnreadable(CommandLine commandLine, List<String> args) {
    if (args.stream().anyMatch(LocaleCharset::hasDamaged)) {
      // Not quoted: it may be the URL of a database.
      commandLine.getErr().println("An argument" + IS_UNREADABLE);
      System.exit(CommandLine.ExitCode.USAGE);
    }
  }

  /** Not to a pipe, whose reader may have had enough, as head. */
  private static boolean writesToAFile() {
    try {
      return new FileOutputStream(FileDescriptor.out).getChannel().position() >= 0;
    } catch (IOException hasNoPosition) {
      return false;
    }
  }

  /** The whole help text would push the one line that matters off the screen. */
  public static int wrongUsage(ParameterException wrong, String[] args) {
    // What is not understood is quoted, and a URL may hold a password.
    wrong.getCommandLine().getErr().println(withoutPasswords(wrong.getMessage(), args));
    wrong.getCommandLine().getErr().println("See " + wrong.getCommandLine().getCommandSpec().qualifiedName() + " --help.");
    return CommandLine.ExitCode.USAGE;
  }

  private static String withoutPasswords(String message, String[] args) {
    String shown = message;
    for (String arg : args) {
      Matcher url = WITH_PASSWORD.matcher(arg);
      shown = url.find() ? shown.replace(arg.substring(url.start()), url.group() + "...") : shown;
    }
    return shown;
  }

  @Command(name = "audit", mixinStandardHelpOptions = true, description = "Reads the audit log.", subcommands = AuditList.class)
  static final class Audit {}
}
