package dev.agwp.server.remote;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.server.cli.ProgressLine;
import dev.agwp.server.remote.call.CallFailed;
import dev.agwp.server.remote.call.RemoteCommand;
import dev.agwp.server.remote.call.Retries;
import dev.agwp.server.remote.call.Server;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** What commands have in common that change all jobs which their options find, once one says so. The server does it, and goes on without them. */
abstract class JobsChange extends RemoteCommand {
  private static final String CHANGES = "/v1/job-changes";
  private static final String OPTIONS = "--queue, --state, --label, --worker, --error, --text, --older, --newer";

  @Mixin
  private JobFilter filter;

  @Option(names = "--yes", description = "Do it to all jobs that the options find (default: only say how many).")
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
      throw wrong("Say which jobs: " + OPTIONS);
    }
    if (filter.hasBlankText()) {
      throw wrong("--text is blank, and would find nearly every summary and error; give a word of it");
    }
    ObjectNode request = request(filter.fields(server).put("change", command().name()));
    if (request.has("outcome")) {
      throw wrong("A job with an --outcome was completed, and stays as it is: enqueue a new one. For jobs that died say --state dead");
    }
    if (states.size() == 1 && !request.has("state")) {
      request.put("state", states.get(0));
    }
    long found = untilEnded(server, server.ask(CHANGES, request.put("dry_run", true)), 0).path("found").asLong();
    if (!yes) {
      out().println("Would " + command().name() + " " + found + " that are " + request.path("state").asText(String.join(" or ", states))
          + ". With --yes it does.");
      return found == 0 ? DONE : NOT_DONE;
    }
    JsonNode begun = retries.post(server, CHANGES, request.put("dry_run", false));
    String id = begun.path("job_change_id").asText();
    if (hasOwnServer()) {
      stopOnCtrlC(id);
      err().println("Ctrl-C ends it, and jobs that were changed stay so. Its id is " + id);
    } else {
      err().println("The server goes on by itself; to end it: " + server.program() + " jobs stop " + id);
    }
    JsonNode change = untilEnded(server, begun, found);
    out().println(told(change));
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
    return (change.path("state").asText().equals("done") ? "Done: " : "Stopped: ") + change.path("changed") + " of " + change.path("found") + ".";
  }

  /** What can be done to jobs by their ids too. */
  private abstract static class OrByIds extends JobsChange {
    @Parameters(paramLabel = "JOB", arity = "0..*", description = "The ids of jobs, as jobs list shows them. Without one the options say which.")
    private List<String> ids = List.of();

    OrByIds(String... states) {
      super(states);
    }

    @Override
    protected final int run(Server server) {
      if (ids.isEmpty() != super.filter.isGiven()) {
        throw wrong("Give either ids of jobs, or options that say which: " + OPTIONS);
      }
      return ids.isEmpty() ? super.run(server) : each(server, ids);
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
              err().println("Done: " + done + " of " + jobs.size() + ". Run it again for the others.");
              throw refused;
            }
            err().println(job + ": " + refused.getMessage());
          }
        }
      }
      out().println("Done: " + done + " of " + jobs.size() + ".");
      return done == jobs.size() ? DONE : NOT_DONE;
    }
  }

  @Command(name = "cancel", description = "Ends queued and claimed jobs. The worker that holds one is told at its next heartbeat.")
  static final class Cancel extends OrByIds {
    Cancel() {
      super("queued", "claimed");
    }
  }

  @Command(name = "retry", description = "Puts dead or cancelled jobs back on their queues. Without --state the options find dead ones.")
  static final class Retry extends OrByIds {
    Retry() {
      super("dead");
    }
  }

  @Command(name = "release", description = "Takes claimed jobs from their workers and puts them back, the attempt not counted.")
  static final class Release extends JobsChange {
    Release() {
      super("claimed");
    }
  }

  @Command(name = "move", description = "Gives queued jobs another priority, or another time from which they may be claimed.")
  static final class Move extends JobsChange {
    @Option(names = "--priority", paramLabel = "N", description = "Higher ones are claimed first (default: as it is).")
    private Integer priority;

    @Option(names = "--run-at", paramLabel = "TIME", description = "Such as 2027-01-31T06:00:00Z (default: as it is).")
    private String runAt;

    Move() {
      super("queued");
    }

    @Override
    ObjectNode request(ObjectNode which) {
      if (priority == null && runAt == null) {
        throw wrong("Say where to: --priority, --run-at");
      }
      return which.put("priority", priority).put("run_at", runAt);
    }
  }

  @Command(name = "stop", description = "Ends a cancel, retry, release or move of many jobs. Those that were changed stay so.")
  static final class Stop extends RemoteCommand {
    @Parameters(paramLabel = "CHANGE", description = "The id that it printed; ${ROOT-COMMAND-NAME} audit list jobs_changed has it too.")
    private String id;

    @Override
    protected int run(Server server) {
      out().println(told(server.post(CHANGES + "/" + Server.encoded(id) + "/stop", null)));
      return DONE;
    }
  }
}
