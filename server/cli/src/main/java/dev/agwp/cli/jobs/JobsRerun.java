package dev.agwp.cli.jobs;

import dev.agwp.cli.client.RemoteCommand;
import dev.agwp.cli.client.Server;
import dev.agwp.cli.client.ShortIds;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code agwp jobs rerun}. */
@Command(name = "rerun", description = {
    "Enqueues a copy of a finished job and prints the ID of the copy.",
    "The original does not change. Jobs that were blocked or cancelled because the original did not pass wait for the copy."})
@SuppressWarnings("NullAway.Init") // picocli sets the fields.
final class JobsRerun extends RemoteCommand {
  @Parameters(paramLabel = "JOB", description = ShortIds.JOB_HELP)
  private String id;

  @Override
  protected int run(Server server) {
    out().println(server.api().rerunJob(ShortIds.job(server, id)).getJobId());
    return DONE;
  }
}
