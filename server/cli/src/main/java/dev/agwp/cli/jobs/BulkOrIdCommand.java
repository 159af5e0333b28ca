package dev.agwp.cli.jobs;

import dev.agwp.cli.client.CallFailed;
import dev.agwp.cli.client.Server;
import dev.agwp.cli.client.ShortIds;
import dev.agwp.cli.output.ProgressLine;
import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.AgwpException;
import dev.agwp.sdk.model.JobChangeKind;
import java.util.List;
import picocli.CommandLine.Parameters;

/** A bulk command that accepts job IDs in place of filters. */
abstract class BulkOrIdCommand extends BulkCommand {
  @Parameters(paramLabel = "JOB", arity = "0..*", description = ShortIds.JOB_HELP + " Omit to select jobs with filters.")
  private List<String> ids = List.of();

  BulkOrIdCommand(JobChangeKind kind, String... defaultStates) {
    super(kind, defaultStates);
  }

  abstract void change(AgwpClient api, String jobId);

  @Override
  protected final int run(Server server) {
    if (ids.isEmpty() != filter.isSpecified()) {
      throw wrong("Specify either job IDs or filters: " + FILTERS);
    }
    // All IDs are resolved first, so an ambiguous ID changes nothing.
    return ids.isEmpty() ? super.run(server) : changeEach(server, ids.stream().map(id -> ShortIds.job(server, id)).toList());
  }

  private int changeEach(Server server, List<String> jobIds) {
    int changed = 0;
    try (ProgressLine progress = ProgressLine.on(err(), "jobs")) {
      for (String jobId : jobIds) {
        try {
          change(server.api(), jobId);
          changed++;
          progress.at(changed, jobIds.size());
        } catch (AgwpException | CallFailed failure) {
          CallFailed explained = server.explain(failure);
          if (explained.isForAll()) {
            err().println(summary(changed, jobIds.size()) + " Run the command again for the remaining jobs.");
            throw failure;
          }
          err().println(jobId + ": " + explained.getMessage());
        }
      }
    }
    out().println(summary(changed, jobIds.size()));
    return changed == jobIds.size() ? DONE : NOT_DONE;
  }
}
