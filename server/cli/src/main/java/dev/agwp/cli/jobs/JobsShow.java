package dev.agwp.cli.jobs;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.cli.client.Json;
import dev.agwp.cli.client.Listing;
import dev.agwp.cli.client.Server;
import dev.agwp.cli.client.ShortIds;
import dev.agwp.cli.output.Table;
import dev.agwp.sdk.JobState;
import dev.agwp.sdk.Queries.ListJobStepsQuery;
import dev.agwp.sdk.Queries.ListJobsQuery;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.model.Step;
import dev.agwp.sdk.nullness.Nullable;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code agwp jobs show}. */
@Command(name = "show", description = "Shows all fields and steps of a job. For its history, run ${ROOT-COMMAND-NAME} audit list JOB.")
@SuppressWarnings("NullAway.Init") // picocli sets the fields.
final class JobsShow extends Listing<Job> {
  @Parameters(paramLabel = "JOB", description = ShortIds.JOB_HELP)
  private String id;

  @Override
  protected List<Job> items(Server server) {
    id = ShortIds.job(server, id);
    return List.of(server.api().getJob(id));
  }

  @Override
  protected Table table(List<Job> jobs, Server server) {
    Job job = jobs.get(0);
    ObjectNode shown = (ObjectNode) Json.tree(job.state(JobText.state(job)).waitingFor(explainWait(job, server)));
    if (Boolean.TRUE.equals(job.getHaltsSequence())) {
      shown.put("halts_sequence", "true (later jobs of its sequence_key wait; " + remedy(job, server) + ")");
    }
    Table table = fields(shown);
    if (job.getAttempts() > 0) {
      server.api().listJobStepsAll(id, new ListJobStepsQuery().pageSize(1000)).forEach(step -> table.row("step " + step.getName(), describe(step)));
    }
    return table;
  }

  private @Nullable String explainWait(Job job, Server server) {
    String waitingFor = job.getWaitingFor();
    return waitingFor == null ? null : waitingFor + switch (waitingFor) {
      case "children" -> " (not all have finished; see " + server.program() + " jobs list --parent " + id + ")";
      case "rate_limit_per_key" -> " (its concurrency_key has reached the queue's rate limit per key)";
      case "halted" -> server.api()
          .listJobsAll(new ListJobsQuery().queue(job.getQueue()).sequenceKey(job.getSequenceKey()).haltsSequence(true).pageSize(1)).stream()
          .findFirst().map(halting -> " (job " + halting.getJobId() + " halts the sequence; " + remedy(halting, server) + ")").orElse("");
      default -> "";
    };
  }

  private static String remedy(Job halting, Server server) {
    String repeat = halting.getState().equals(JobState.DEAD) ? "retry" : "rerun";
    return "run " + server.program() + " jobs " + repeat + " " + halting.getJobId() + ", or jobs skip to continue without that job";
  }

  private static String describe(Step step) {
    int children = step.getChildren() == null ? 0 : step.getChildren().size();
    return "revision " + step.getRevision() + ", saved by " + step.getHolder() + " at " + Json.timestamp(step.getSavedAt())
        + (children == 0 ? "" : ", " + children + (children == 1 ? " child" : " children"))
        + (step.getValue() == null ? "" : ": " + Json.tree(step.getValue()));
  }
}
