package dev.agwp.cli.jobs;

import dev.agwp.cli.client.RemoteCommand;
import dev.agwp.cli.client.Server;
import dev.agwp.cli.client.ShortIds;
import dev.agwp.sdk.model.Job;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code agwp jobs skip}. */
@Command(name = "skip", description = "Lets a halted sequence continue without the dead or failed job that halts it. The job does not change.")
@SuppressWarnings("NullAway.Init") // picocli sets the fields.
final class JobsSkip extends RemoteCommand {
  @Parameters(paramLabel = "JOB", description = ShortIds.JOB_HELP)
  private String id;

  @Override
  protected int run(Server server) {
    Job job = server.api().skipJob(ShortIds.job(server, id));
    out().println("Skipped. The job no longer halts its sequence in the queue " + job.getQueue() + ".");
    return DONE;
  }
}
