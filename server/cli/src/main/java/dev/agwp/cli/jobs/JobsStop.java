package dev.agwp.cli.jobs;

import dev.agwp.cli.client.RemoteCommand;
import dev.agwp.cli.client.Server;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code agwp jobs stop}. */
@Command(name = "stop", description = "Stops a bulk cancel, retry, release or move. Changes already made are kept.")
@SuppressWarnings("NullAway.Init") // picocli sets the fields.
final class JobsStop extends RemoteCommand {
  @Parameters(paramLabel = "CHANGE", description = "ID printed by the bulk operation, also shown by ${ROOT-COMMAND-NAME} audit list jobs_changed.")
  private String id;

  @Override
  protected int run(Server server) {
    out().println(BulkCommand.summary(server.api().stopJobChange(id)));
    return DONE;
  }
}
