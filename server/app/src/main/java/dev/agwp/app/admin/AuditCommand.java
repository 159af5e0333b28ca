package dev.agwp.app.admin;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code agwp-server audit}; its {@code list} calls a server, and is added where all commands are. */
@Command(
    name = "audit",
    mixinStandardHelpOptions = true,
    description = "Verifies, checkpoints and lists the audit log.",
    subcommands = {AuditVerify.class, AuditCheckpoint.class})
public final class AuditCommand implements Runnable {
  @Spec
  private CommandSpec command;

  @Override
  public void run() {
    throw new ParameterException(command.commandLine(), "Specify a command: agwp-server audit verify, audit checkpoint or audit list");
  }
}
