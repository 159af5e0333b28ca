package dev.agwp.app;

import dev.agwp.app.admin.ArchiveCommand;
import dev.agwp.app.admin.AttestationCommand;
import dev.agwp.app.admin.AuditCommand;
import dev.agwp.app.admin.IndexCommand;
import dev.agwp.app.admin.KeyCommand;
import dev.agwp.app.admin.MigrateCommand;
import dev.agwp.app.admin.RestoredCommand;
import dev.agwp.app.admin.TokenCommand;
import dev.agwp.app.configuration.Configuration;
import dev.agwp.app.direct.DatabaseDoctor;
import dev.agwp.app.direct.DirectOption;
import dev.agwp.app.gatesetup.GateSetupCommand;
import dev.agwp.app.relay.RelayCommand;
import dev.agwp.app.serve.ServeCommand;
import dev.agwp.app.serve.TrainCommand;
import dev.agwp.cli.Agwp;
import dev.agwp.cli.CompletionCommand;
import dev.agwp.cli.Version;
import dev.agwp.cli.audit.AuditList;
import dev.agwp.cli.jobs.JobsCommand;
import dev.agwp.cli.leases.LeasesCommand;
import dev.agwp.cli.queues.QueuesCommand;
import dev.agwp.cli.queues.WorkersCommand;
import dev.agwp.cli.schedules.SchedulesCommand;
import dev.agwp.cli.webhooks.WebhooksCommand;
import dev.agwp.sdk.worker.Arguments;
import dev.agwp.server.http.RsaKeys;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The command {@code agwp-server}. */
@Command(
    name = "agwp-server",
    mixinStandardHelpOptions = true,
    versionProvider = Version.class,
    description = "Runs and administers an AGWP job server on SQLite or PostgreSQL.")
public final class Main implements Runnable {
  private static final List<Class<?>> COMMANDS = List.of(ServeCommand.class, TokenCommand.class, KeyCommand.class, GateSetupCommand.class,
      AttestationCommand.class, AuditCommand.class, MigrateCommand.class, RestoredCommand.class, ArchiveCommand.class, IndexCommand.class,
      JobsCommand.class, QueuesCommand.class, SchedulesCommand.class, WebhooksCommand.class, LeasesCommand.class, WorkersCommand.class,
      DatabaseDoctor.class, TrainCommand.class, RelayCommand.class, CompletionCommand.class);

  @Spec
  private CommandSpec command;

  public static void main(String[] args) {
    // The launcher of agwp runs a local gate from this jar, which contains the server.
    if (args.length > 0 && args[0].equals("gate")) {
      Agwp.main(args);
    }
    // In seconds. Java's 30 would be as long an outage when the name of the database moves to its standby.
    System.getProperties().putIfAbsent("sun.net.inetaddr.ttl", "5");
    RsaKeys.enforceForPeers();
    System.exit(Agwp.run(commandLine(args), args));
  }

  /** @param args the arguments to run. Only the command that they name is constructed, because reading all options slows start-up. */
  public static CommandLine commandLine(String... args) {
    CommandLine all = new CommandLine(new Main());
    List<Class<?>> named = COMMANDS.stream().filter(command -> args.length > 0 && name(command).equals(args[0])).toList();
    boolean isOne = !named.isEmpty() && !named.contains(CompletionCommand.class);
    (isOne ? named : COMMANDS).forEach(command -> all.addSubcommand(new CommandLine(command)));
    CommandLine audit = all.getSubcommands().get("audit");
    if (audit != null) {
      audit.addSubcommand(AuditList.class);
    }
    // Before DirectOption, whose --db must come from the command line.
    Configuration.addTo(all, () -> CommandSpec.forAnnotatedObject(ServeCommand.class));
    DirectOption.addTo(all);
    return all.setParameterExceptionHandler((error, arguments) -> Arguments.reportUsageError(Configuration.withSources(error), arguments));
  }

  private static String name(Class<?> command) {
    return command.getAnnotation(Command.class).name();
  }

  @Override
  public void run() {
    throw new CommandLine.ParameterException(command.commandLine(), "Specify a command, for example: agwp-server serve");
  }
}
