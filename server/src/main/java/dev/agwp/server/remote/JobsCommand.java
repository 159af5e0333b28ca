package dev.agwp.server.remote;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.server.cli.Table;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code agwp jobs}. */
@Command(
    name = "jobs",
    mixinStandardHelpOptions = true,
    description = "Lists, counts, shows, enqueues, changes and follows jobs.",
    subcommands = {JobsCommand.Show.class, JobsCommand.One.class, JobsCommand.Enqueue.class, JobsCommand.Count.class, JobsCommand.Wait.class,
        JobsChange.Cancel.class, JobsChange.Retry.class, JobsChange.Release.class, JobsChange.Move.class, JobsChange.Stop.class, JobsTail.class})
public final class JobsCommand implements Runnable {
  @Spec
  private CommandSpec command;

  @Override
  public void run() {
    throw new ParameterException(command.commandLine(), "Specify a command, such as " + command.qualifiedName() + " list, show, cancel or retry");
  }

  @Command(name = "list", description = "Lists jobs, newest first.")
  static final class Show extends Listing {
    @Mixin
    private JobFilter filter;

    @Option(names = "--limit", paramLabel = "N", defaultValue = "100", description = "Maximum number of results (default: ${DEFAULT-VALUE}).")
    private int limit;

    @Override
    protected List<JsonNode> items(Server server) {
      if (limit < 1) {
        throw wrong("--limit must be 1 or more, got " + limit);
      }
      List<JsonNode> jobs = server.list("/v1/jobs?page_size=1000" + filter.query(server), "jobs").limit(limit + 1L).toList();
      if (jobs.size() <= limit) {
        return jobs;
      }
      err().println("There are more than " + limit + ": --limit shows more, other options fewer.");
      return jobs.subList(0, limit);
    }

    @Override
    protected Table table(List<JsonNode> jobs, Server server) {
      Table table = new Table("JOB", "STATE", "QUEUE", "AGE", "TRIES", "HOLDER", "WHAT IS KNOWN");
      jobs.forEach(job -> table.row(job.path("job_id").asText(), job.path("state").asText(), job.path("queue").asText(),
          age(job, "created_at", server), job.path("attempts").asText() + "/" + job.path("max_attempts").asText(), job.path("claimed_by").asText(),
          "%.100s".formatted(known(job, server))));
      return table;
    }

    /** What one would ask next of a job in its state. */
    private static String known(JsonNode job, Server server) {
      return switch (job.path("state").asText()) {
        case "claimed" -> "heard " + age(job, "updated_at", server) + " ago" + (job.has("progress") ? ", " + job.path("progress") + "%" : "")
            + (job.has("status_message") ? ", " + job.path("status_message").asText() : "");
        case "succeeded" -> (job.path("outcome").asText() + " " + job.path("summary").asText()).strip();
        case "queued" -> (Instant.parse(job.path("run_at").asText()).isAfter(server.now()) ? "waits for " + age(job, "run_at", server) + " " : "")
            + JobFilter.error(job);
        default -> JobFilter.error(job);
      };
    }

    private static String age(JsonNode job, String field, Server server) {
      return Table.age(Instant.parse(job.path(field).asText()), server.now());
    }
  }

  @Command(name = "show", description = "Shows all fields of a job. For its history, run ${ROOT-COMMAND-NAME} audit list JOB.")
  static final class One extends Listing {
    @Parameters(paramLabel = "JOB", description = "Job ID, as shown by jobs list.")
    private String id;

    @Override
    protected List<JsonNode> items(Server server) {
      return List.of(server.get("/v1/jobs/" + Server.encoded(id)));
    }

    @Override
    protected Table table(List<JsonNode> job, Server server) {
      return fields(job.get(0));
    }
  }

  @Command(name = "count", description = "Counts jobs by group, largest group first.")
  static final class Count extends Listing {
    @Option(names = "--by", paramLabel = "WHAT", defaultValue = "state",
        description = "Group by state, queue, outcome, error_reason, worker or label (default: ${DEFAULT-VALUE}).")
    private String by;

    @Mixin
    private JobFilter filter;

    @Override
    protected List<JsonNode> items(Server server) {
      Map<String, Long> counts = new TreeMap<>();
      server.list("/v1/job-counts?group_by=" + Server.encoded(by) + filter.query(server), "groups")
          .forEach(group -> counts.merge(group.path("value").asText(), group.path("jobs").asLong(), Long::sum));
      return counts.entrySet().stream().sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
          .<JsonNode>map(count -> Server.JSON.createObjectNode().put("value", count.getKey()).put("jobs", count.getValue())).toList();
    }

    @Override
    protected Table table(List<JsonNode> groups, Server server) {
      Table table = new Table("JOBS", by.toUpperCase(Locale.ROOT));
      groups.forEach(group -> table.row(group.path("jobs").asText(), group.path("value").asText()));
      return table;
    }
  }

  @Command(name = "wait", description = "Waits for a job to finish and prints the result. Exits with 0 only if the outcome is passed.")
  static final class Wait extends RemoteCommand {
    @Parameters(paramLabel = "JOB", description = "Job ID, as printed by jobs enqueue.")
    private String id;

    @Mixin
    private Retries retries;

    @Override
    protected int run(Server server) {
      String path = "/v1/jobs/" + Server.encoded(id);
      // The first call does not wait, so that a server which goes away in the middle of one is known to have been there.
      JsonNode job = retries.get(server, path);
      while (!job.has("finished_at") && Server.pause(1)) {
        job = retries.get(server, path + "?wait_seconds=20");
      }
      out().println(Table.printable((job.has("outcome") ? "" : job.path("state").asText()) + " " + Show.known(job, server)).strip());
      return job.path("outcome").asText().equals("passed") ? DONE : NOT_DONE;
    }
  }

  @Command(name = "enqueue", description = "Enqueues a job and prints its ID.")
  static final class Enqueue extends RemoteCommand {
    @Parameters(index = "0", paramLabel = "QUEUE", description = "Queue name. The first job creates the queue.")
    private String queue;

    @Parameters(index = "1", paramLabel = "REQUEST", defaultValue = "{}",
        description = "Other fields of EnqueueJobRequest as JSON, such as {\"payload\": {\"path\": \"a.txt\"}, \"priority\": 5} (default: none).")
    private String request;

    @Override
    protected int run(Server server) {
      ObjectNode fields = object("REQUEST", request, "EnqueueJobRequest");
      out().println(server.post("/v1/jobs", fields.put("queue", queue)).path("job_id").asText());
      return DONE;
    }
  }
}
