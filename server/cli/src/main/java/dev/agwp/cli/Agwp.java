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
import dev.agwp.sdk.worker.Arguments;
import dev.agwp.spec.text.LocaleCharset;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.IExecutionStrategy;
import picocli.CommandLine.Model.CommandSpec;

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
  /** EX_IOERR of sysexits.h: 1 would say of an audit log that it is forged. */
  private static final int OUTPUT_LOST = 74;

  private Agwp() {}

  public static void main(String[] args) {
    InternalErrors.handleInCurrentThread();
    int status = run(InternalErrors.handleIn(commandLine(args)).setParameterExceptionHandler(Arguments::reportUsageError), args);
    stopHttpClients();
    System.exit(status);
  }

  /** The JVM delays its exit by 0.3 s while a thread waits in native code, and Java 17 has no method that closes an HttpClient. */
  private static void stopHttpClients() {
    Thread.getAllStackTraces().keySet().stream().filter(thread -> thread.getName().matches("HttpClient-\\d+-SelectorManager"))
        .forEach(Thread::interrupt);
  }

  /** Constructs only the command that the first argument names, because reading the options of all commands slows start-up. */
  private static CommandLine commandLine(String[] args) {
    return Stream.of(Agwp.class.getAnnotation(Command.class).subcommands())
        .filter(command -> args.length > 0 && command != CompletionCommand.class && command.getAnnotation(Command.class).name().equals(args[0]))
        .findFirst().map(command -> new CommandLine(CommandSpec.create().name("agwp")).addSubcommand(command))
        .orElseGet(() -> new CommandLine(new Agwp()));
  }

  /** Runs a command, and returns its exit status. */
  public static int run(CommandLine commandLine, String[] args) {
    if (LocaleCharset.hasDamaged(System.getProperty("user.dir") + System.getenv("AGWP_DB"))) {
      // No refusal: much works all the same.
      commandLine.getErr().println("Warning: file names may be wrong, because the working directory or AGWP_DB" + Arguments.IS_UNREADABLE);
    }
    exitIfUnreadable(commandLine, List.of(args));
    IExecutionStrategy strategy = commandLine.getExecutionStrategy();
    int status = commandLine.setExecutionStrategy(parsed -> {
      // Now with those of an @FILE.
      exitIfUnreadable(commandLine, parsed.expandedArgs());
      return strategy.execute(parsed);
    }).execute(args);
    // Only println flushes by itself.
    commandLine.getOut().flush();
    if (status == 0 && System.out.checkError() && writesToAFile()) {
      commandLine.getErr().println("The command succeeded, but its output could not be written. Check whether the disk is full.");
      status = OUTPUT_LOST;
    }
    return status;
  }

  private static void exitIfUnreadable(CommandLine commandLine, List<String> args) {
    if (Arguments.reportUnreadable(commandLine, args)) {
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

  @Command(name = "audit", mixinStandardHelpOptions = true, description = "Reads the audit log.", subcommands = AuditList.class)
  static final class Audit {}
}
