package dev.agwp.cli.jobs;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.cli.client.CallFailed;
import dev.agwp.cli.client.RemoteCommand;
import dev.agwp.cli.client.Retries;
import dev.agwp.cli.client.Server;
import dev.agwp.cli.client.ShortIds;
import dev.agwp.cli.input.DurationOption;
import dev.agwp.cli.output.ProgressLine;
import dev.agwp.spec.text.DisplayText;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** What commands have in common that change all jobs which their options find, once one says so. The server does it, and goes on without them. */
abstract class JobsChange extends RemoteCommand {
  private static final String CHANGES = "/v1/job-changes";
  private static final String OPTIONS = "--queue, --type, --state, --label, --commit, --worker, --error, --text, --older, --newer";

  @Mixin
  private JobFilter filter;

  @Option(names = "--yes", description = "Apply the change to all matching jobs (default: a dry run that only counts them).")
  private boolean yes;

  @Mixin
  private Retries retries;

  private final List<String> states;

  /** @param states where the options look, unless they name one */
  JobsChange(String... states) {
    this.states = List.of(states);
  }

  /** With what the command has to say beside which jobs. */
  ObjectNode request(ObjectNode which) {
    return which;
  }

  @Override
  protected int run(Server server) {
    if (!filter.isGiven()) {
      throw wrong("Specify at least one filter: " + OPTIONS);
    }
    if (filter.hasBlankText()) {
      throw wrong("--text is blank and would match nearly every summary and error; specify a search term");
    }
    ObjectNode request = request(filter.fields(server).put("change", command().name()));
    if (request.has("outcome")) {
      throw wrong("A passed or failed job cannot be changed; use jobs rerun JOB. To select dead jobs, use --state dead");
    }
    if (states.size() == 1 && !request.has("state")) {
      request.put("state", states.get(0));
    }
    return apply(server, request);
  }

  final int reportDryRun(ObjectNode request, long found) {
    String state = request.path("state").asText(String.join(" or ", states));
    out().println("Would " + command().name() + " " + found + " " + state + (found == 1 ? " job." : " jobs.")
        + (found == 0 ? "" : " Add --yes to apply the change."));
    explainIfEmpty(request, found);
    return found == 0 ? DONE : NOT_DONE;
  }

  final void explainIfEmpty(ObjectNode request, long found) {
    if (found == 0) {
      err().println(SearchTerms.noneFound(request.path("state").asText(String.join(" or ", states)) + " jobs", command()));
    }
  }

  /** Counts the jobs that match the request, and changes them if --yes is set. */
  int apply(Server server, ObjectNode request) {
    long found = untilEnded(server, server.ask(CHANGES, request.put("dry_run", true)), 0).path("found").asLong();
    if (!yes) {
      return reportDryRun(request, found);
    }
    JsonNode begun = retries.post(server, CHANGES, request.put("dry_run", false));
    String id = begun.path("job_change_id").asText();
    if (hasOwnServer()) {
      stopOnCtrlC(id);
      err().println("Ctrl-C stops the operation and keeps the changes made so far. Operation ID: " + id);
    } else {
      err().println("The operation continues on the server after Ctrl-C. To stop it, run: " + server.program() + " jobs stop " + id);
    }
    JsonNode change = untilEnded(server, begun, found);
    out().println(told(change));
    explainIfEmpty(request, change.path("found").asLong());
    return change.path("state").asText().equals("done") && change.path("refused").asLong() == 0 ? DONE : NOT_DONE;
  }

  private JsonNode untilEnded(Server server, JsonNode begun, long expected) {
    carryOut(begun.path("job_change_id").asText());
    JsonNode change = begun;
    try (ProgressLine progress = ProgressLine.on(err(), "jobs")) {
      while (!change.has("finished_at") && Server.pause(1)) {
        change = retries.get(server, CHANGES + "/" + change.path("job_change_id").asText());
        progress.at(change.path("found").asLong(), Math.max(expected, change.path("found").asLong()));
      }
    }
    return change;
  }

  private static String told(JsonNode change) {
    return (change.path("state").asText().equals("done") ? "" : "The operation was stopped. ")
        + changed(change.path("changed").asLong(), change.path("found").asLong());
  }

  private static String changed(long changed, long found) {
    return "Changed " + changed + " of " + found + (found == 1 ? " job." : " jobs.");
  }

  /** What can be done to jobs by their ids too. */
  private abstract static class OrByIds extends JobsChange {
    @Parameters(paramLabel = "JOB", arity = "0..*", description = ShortIds.JOB_HELP + " Omit to select jobs with filters.")
    private List<String> ids = List.of();

    OrByIds(String... states) {
      super(states);
    }

    @Override
    protected final int run(Server server) {
      if (ids.isEmpty() != super.filter.isGiven()) {
        throw wrong("Specify either job IDs or filters: " + OPTIONS);
      }
      // All IDs are resolved first, so an ambiguous ID changes nothing.
      return ids.isEmpty() ? super.run(server) : each(server, ids.stream().map(id -> ShortIds.job(server, id)).toList());
    }

    private int each(Server server, List<String> jobs) {
      int done = 0;
      try (ProgressLine progress = ProgressLine.on(err(), "jobs")) {
        for (String job : jobs) {
          try {
            server.post("/v1/jobs/" + Server.encoded(job) + "/" + command().name(), null);
            done++;
            progress.at(done, jobs.size());
          } catch (CallFailed refused) {
            if (refused.isForAll()) {
              err().println(changed(done, jobs.size()) + " Run the command again for the remaining jobs.");
              throw refused;
            }
            err().println(job + ": " + refused.getMessage());
          }
        }
      }
      out().println(changed(done, jobs.size()));
      return done == jobs.size() ? DONE : NOT_DONE;
    }
  }

  @Command(name = "cancel", description = "Cancels queued and claimed jobs. A worker that holds one is notified at its next heartbeat.")
  static final class Cancel extends OrByIds {
    Cancel() {
      super("queued", "claimed");
    }
  }

  @Command(name = "retry", description = "Requeues dead or cancelled jobs. Without --state, filters match dead jobs.")
  static final class Retry extends OrByIds {
    Retry() {
      super("dead");
    }
  }

  @Command(name = "release", description = "Releases claimed jobs back to their queues without counting the attempt.")
  static final class Release extends JobsChange {
    @Option(names = "--delay", paramLabel = "DURATION", converter = DurationOption.class,
        description = "Postpone the jobs by this long, for example 10m. Releases each job as its holder, so the token needs the holder's principal "
            + "and the scopes read and work (default: no delay).")
    private Duration delay;

    Release() {
      super("claimed");
    }

    @Override
    int apply(Server server, ObjectNode request) {
      if (delay == null) {
        return super.apply(server, request);
      }
      if (!request.path("state").asText().equals("claimed")) {
        throw wrong("--state must be claimed, got " + request.path("state").asText());
      }
      String state = super.filter.fields(server).has("state") ? "" : "&state=claimed";
      List<JsonNode> jobs = server.list("/v1/jobs?page_size=1000" + state + super.filter.query(server), "jobs").toList();
      if (!super.yes) {
        return reportDryRun(request, jobs.size());
      }
      long done = jobs.stream().filter(job -> postpone(server, job)).count();
      out().println(changed(done, jobs.size()));
      explainIfEmpty(request, jobs.size());
      return done == jobs.size() ? DONE : NOT_DONE;
    }

    /** Bulk operations have no delay, so this uses releaseJob. The fencing token protects a claim that began after the listing. */
    private boolean postpone(Server server, JsonNode job) {
      String id = job.path("job_id").asText();
      String holder = job.path("claimed_by").asText();
      ObjectNode release = Server.JSON.createObjectNode().put("worker", holder.substring(holder.lastIndexOf('|') + 1))
          .put("fencing_token", job.path("attempts").asLong()).put("delay_seconds", delay.toSeconds());
      try {
        server.post("/v1/jobs/" + id + "/release", release);
        return true;
      } catch (CallFailed failed) {
        if (!failed.isNotFound()) {
          throw failed;
        }
        err().println(id + ": the claim has ended, or the token is not for the principal of " + DisplayText.printable(holder) + ".");
        return false;
      }
    }
  }

  @Command(name = "move", description = "Changes the priority or the earliest run time of queued jobs.")
  static final class Move extends JobsChange {
    @Option(names = "--priority", paramLabel = "N", description = "New priority; higher priorities are claimed first (default: unchanged).")
    private Integer priority;

    @Option(names = "--run-at", paramLabel = "TIME",
        description = "New earliest run time, such as 2027-01-31T06:00:00Z or \"2027-01-31 08:00:00+0200\" (default: unchanged).")
    private String runAt;

    Move() {
      super("queued");
    }

    @Override
    ObjectNode request(ObjectNode which) {
      if (priority == null && runAt == null) {
        throw wrong("Specify --priority, --run-at or both");
      }
      return which.put("priority", priority).put("run_at", runAt);
    }
  }

  @Command(name = "stop", description = "Stops a bulk cancel, retry, release or move. Changes already made are kept.")
  static final class Stop extends RemoteCommand {
    @Parameters(paramLabel = "CHANGE", description = "ID printed by the bulk operation, also shown by ${ROOT-COMMAND-NAME} audit list jobs_changed.")
    private String id;

    @Override
    protected int run(Server server) {
      out().println(told(server.post(CHANGES + "/" + Server.encoded(id) + "/stop", null)));
      return DONE;
    }
  }
}
