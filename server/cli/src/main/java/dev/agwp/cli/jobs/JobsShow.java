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
import dev.agwp.sdk.model.ListJobStepsResponse;
import dev.agwp.sdk.model.Step;
import dev.agwp.sdk.nullness.Nullable;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code agwp jobs show}. */
@Command(name = "show",
    description = "Shows all fields, steps and pending signals of a job. For its history, run ${ROOT-COMMAND-NAME} audit list JOB.")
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
    if (JobText.hasOutdatedError(job)) {
      shown.put("last_error", shown.get("last_error") + " (from an earlier attempt)");
    }
    Table table = fields(shown);
    addStepsAndSignals(table, job, server);
    return table;
  }

  private void addStepsAndSignals(Table table, Job job, Server server) {
    ListJobStepsQuery query = new ListJobStepsQuery().pageSize(1000);
    // Only the first page has the pending signals.
    ListJobStepsResponse first = server.api().listJobSteps(id, query);
    Stream<Step> rest = Stream.ofNullable(first.getNextPageToken())
        .flatMap(token -> server.api().listJobStepsAll(id, query.pageToken(token)).stream());
    Stream.concat(first.getSteps().stream(), rest).forEach(step -> table.row("step " + step.getName(), StepText.describe(step, job, server.now())));
    Stream.ofNullable(first.getPendingSignals()).flatMap(List::stream)
        .forEach(signal -> table.row("signal " + signal.getName(), StepText.describePending(signal, job)));
  }

  private @Nullable String explainWait(Job job, Server server) {
    String waitingFor = job.getWaitingFor();
    return waitingFor == null ? null : waitingFor + switch (waitingFor) {
      case "children" -> " (not all have finished; see " + server.program() + " jobs list --parent " + id + ")";
      case "sleep" -> " (until " + Json.timestamp(job.getRunAt()) + ")";
      case "signal" -> " (" + job.getWaitingStep() + ", which times out at " + Json.timestamp(job.getRunAt()) + "; to send it, run "
          + JobsSignal.commandLine(server, id, String.valueOf(job.getWaitingStep())) + ")";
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
}
