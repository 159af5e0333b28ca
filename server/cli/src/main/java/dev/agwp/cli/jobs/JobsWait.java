package dev.agwp.cli.jobs;

import dev.agwp.cli.client.Json;
import dev.agwp.cli.client.RemoteCommand;
import dev.agwp.cli.client.Retries;
import dev.agwp.cli.client.Server;
import dev.agwp.cli.client.ShortIds;
import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.Queries.GetJobQuery;
import dev.agwp.sdk.model.Job;
import dev.agwp.spec.text.DisplayText;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code agwp jobs wait}. */
@Command(name = "wait", description = {"Waits for a job to finish, and prints its outcome and summary, or its state and error.",
    "Exits with 0 only if the outcome is passed."})
@SuppressWarnings("NullAway.Init") // picocli sets the fields.
final class JobsWait extends RemoteCommand {
  @Parameters(paramLabel = "JOB", description = ShortIds.JOB_HELP)
  private String id;

  @Option(names = "--json", description = "Print the finished job as one JSON object, including its result.")
  private boolean json;

  @Mixin
  private Retries retries;

  @Override
  protected int run(Server server) {
    AgwpClient api = retries.api(server);
    // The first call returns immediately, because only a server that has responded once is retried.
    Job job = api.getJob(ShortIds.job(server, id));
    while (job.getFinishedAt() == null && Server.pause(1)) {
      job = api.getJob(job.getJobId(), new GetJobQuery().waitSeconds(20));
    }
    out().println(json ? Json.line(job) : DisplayText.printable(JobText.state(job) + " " + JobText.details(job, server.now(), text -> text)).strip());
    return "passed".equals(job.getOutcome()) ? DONE : NOT_DONE;
  }
}
