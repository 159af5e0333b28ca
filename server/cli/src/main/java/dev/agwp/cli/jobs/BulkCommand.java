package dev.agwp.cli.jobs;

import dev.agwp.cli.client.RemoteCommand;
import dev.agwp.cli.client.Retries;
import dev.agwp.cli.client.Server;
import dev.agwp.cli.output.ProgressLine;
import dev.agwp.sdk.model.ChangeJobsRequest;
import dev.agwp.sdk.model.JobChange;
import dev.agwp.sdk.model.JobChangeKind;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** A command that changes all jobs that match its filters. Without {@code --yes}, it only counts them. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields.
abstract class BulkCommand extends RemoteCommand {
  private static final long FIRST_POLL_MS = 50;
  private static final long MAX_POLL_MS = 1_000;

  static final String FILTERS = "--queue, --type, --state, --label, --commit, --worker, --error, --text, --older, --newer";

  @Mixin
  JobFilter filter;

  @Option(names = "--yes", description = "Apply the change to all matching jobs (default: a dry run that only counts them).")
  boolean yes;

  @Mixin
  private Retries retries;

  private final JobChangeKind kind;
  private final List<String> defaultStates;

  BulkCommand(JobChangeKind kind, String... defaultStates) {
    this.kind = kind;
    this.defaultStates = List.of(defaultStates);
  }

  @Override
  protected int run(Server server) {
    if (!filter.isSpecified()) {
      throw wrong("Specify at least one filter: " + FILTERS);
    }
    if (filter.hasBlankText()) {
      throw wrong("--text is blank and would match nearly every summary and error; specify a search term");
    }
    if (filter.outcome() != null) {
      throw wrong("A passed or failed job cannot be changed; use jobs rerun JOB. To select dead jobs, use --state dead");
    }
    ChangeJobsRequest request = filter.request(server).change(kind);
    return apply(server, defaultStates.size() == 1 ? request.state(states(request)) : request);
  }

  /** Counts the jobs that match the request, and changes them if --yes is set. */
  int apply(Server server, ChangeJobsRequest request) {
    long found = await(server, server.readOnly(() -> server.api().changeJobs(request.dryRun(true))), 0).getFound();
    if (!yes) {
      return reportDryRun(request, found);
    }
    // The SDK has stored the dry run's request ID in the request.
    JobChange started = retries.api(server).changeJobs(request.dryRun(false).requestId(null));
    String id = started.getJobChangeId();
    if (hasOwnServer()) {
      stopOnCtrlC(id);
      err().println("Ctrl-C stops the operation and keeps the changes made so far. Operation ID: " + id);
    } else {
      err().println("The operation continues on the server after Ctrl-C. To stop it, run: " + server.program() + " jobs stop " + id);
    }
    JobChange change = await(server, started, found);
    out().println(summary(change));
    explainIfEmpty(request, change.getFound());
    return change.getState().equals("done") && change.getRefused() == 0 ? DONE : NOT_DONE;
  }

  private JobChange await(Server server, JobChange started, long expected) {
    carryOut(started.getJobChangeId());
    JobChange change = started;
    try (ProgressLine progress = ProgressLine.on(err(), "jobs")) {
      for (long ms = FIRST_POLL_MS; change.getFinishedAt() == null && Server.pauseMillis(ms); ms = Math.min(2 * ms, MAX_POLL_MS)) {
        change = retries.api(server).getJobChange(change.getJobChangeId());
        progress.at(change.getFound(), Math.max(expected, change.getFound()));
      }
    }
    return change;
  }

  final int reportDryRun(ChangeJobsRequest request, long found) {
    out().println("Would " + kind + " " + found + " " + states(request) + (found == 1 ? " job." : " jobs.")
        + (found == 0 ? "" : " Add --yes to apply the change."));
    explainIfEmpty(request, found);
    return found == 0 ? DONE : NOT_DONE;
  }

  final void explainIfEmpty(ChangeJobsRequest request, long found) {
    if (found == 0) {
      err().println(SearchTerms.noneFound(states(request) + " jobs", command()));
    }
  }

  private String states(ChangeJobsRequest request) {
    return Objects.requireNonNullElse(request.getState(), String.join(" or ", defaultStates));
  }

  static String summary(JobChange change) {
    return (change.getState().equals("done") ? "" : "The operation was stopped. ") + summary(change.getChanged(), change.getFound());
  }

  static String summary(long changed, long found) {
    return "Changed " + changed + " of " + found + (found == 1 ? " job." : " jobs.");
  }
}
