package dev.agwp.cli.jobs;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.cli.client.JsonListing;
import dev.agwp.cli.client.RemoteCommand;
import dev.agwp.cli.client.Retries;
import dev.agwp.cli.client.Server;
import dev.agwp.cli.client.ShortIds;
import dev.agwp.cli.input.JsonFile;
import dev.agwp.cli.output.Table;
import dev.agwp.spec.text.DisplayText;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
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
    subcommands = {JobsCommand.Show.class, JobsCommand.One.class, JobsLog.class, JobsArtifacts.class, JobsAttestation.class,
        JobsCommand.Enqueue.class, JobsCommand.Rerun.class,
        JobsCommand.Count.class, JobsCommand.Wait.class, JobsChange.Cancel.class, JobsChange.Retry.class, JobsChange.Release.class,
        JobsChange.Move.class, JobsChange.Stop.class, JobsTail.class})
public final class JobsCommand implements Runnable {
  @Spec
  private CommandSpec command;

  @Override
  public void run() {
    throw new ParameterException(command.commandLine(), "Specify a command, such as " + command.qualifiedName() + " list, show, cancel or retry");
  }

  @Command(name = "list", description = "Lists jobs, newest first.")
  static final class Show extends JsonListing {
    private static final int DEFAULT_LIMIT = 100;

    @Mixin
    private JobFilter filter;

    @Mixin
    private IdentifierFilter identifiers;

    @Option(names = "--limit", paramLabel = "N", description = "Maximum number of results (default: " + DEFAULT_LIMIT + ", or all with --json).")
    private Optional<Integer> specifiedLimit = Optional.empty();

    @Override
    protected List<JsonNode> items(Server server) {
      int limit = specifiedLimit.orElse(DEFAULT_LIMIT);
      if (limit < 1) {
        throw wrong("--limit must be 1 or more, got " + limit);
      }
      List<JsonNode> jobs = jobs(server).limit(limit + 1L).toList();
      if (jobs.size() <= limit) {
        return jobs;
      }
      err().println("Showing only the newest " + limit + ". To see other jobs, raise --limit or add a filter.");
      return jobs.subList(0, limit);
    }

    @Override
    protected Optional<Stream<JsonNode>> unlimitedItems(Server server) {
      return specifiedLimit.isPresent() ? Optional.empty() : Optional.of(jobs(server));
    }

    private Stream<JsonNode> jobs(Server server) {
      return server.list("/v1/jobs?page_size=1000" + filter.query(server) + identifiers.query(server), "jobs");
    }

    @Override
    protected String pluralNoun() {
      return "jobs";
    }

    @Override
    protected Table table(List<JsonNode> jobs, Server server) {
      return JobTable.of(jobs, server);
    }
  }

  @Command(name = "show", description = "Shows all fields and steps of a job. For its history, run ${ROOT-COMMAND-NAME} audit list JOB.")
  static final class One extends JsonListing {
    @Parameters(paramLabel = "JOB", description = ShortIds.JOB_HELP)
    private String id;

    @Override
    protected List<JsonNode> items(Server server) {
      id = ShortIds.job(server, id);
      return List.of(server.get("/v1/jobs/" + Server.encoded(id)));
    }

    @Override
    protected Table table(List<JsonNode> jobs, Server server) {
      ObjectNode job = jobs.get(0).<ObjectNode>deepCopy().put("state", JobText.state(jobs.get(0)));
      if (job.has("waiting_for")) {
        job.put("waiting_for", JobText.waitingFor(job, server));
      }
      Table table = fields(job);
      if (job.path("attempts").asLong() > 0) {
        server.list("/v1/jobs/" + Server.encoded(id) + "/steps?page_size=1000", "steps")
            .forEach(step -> table.row("step " + step.path("name").asText(), JobText.step(step)));
      }
      return table;
    }
  }

  @Command(name = "count", description = "Counts jobs by group, largest group first.")
  static final class Count extends JsonListing {
    @Option(names = "--by", paramLabel = "FIELD", defaultValue = "state",
        description = "Group by state, queue, type, outcome, error_reason, worker or label (default: ${DEFAULT-VALUE}).")
    private String by;

    @Mixin
    private JobFilter filter;

    @Mixin
    private IdentifierFilter identifiers;

    @Override
    protected List<JsonNode> items(Server server) {
      Map<String, Long> counts = count(server, by);
      if (by.equals("state") && !isJson() && counts.containsKey("succeeded")) {
        Map<String, Long> outcomes = count(server, "outcome");
        outcomes.remove("");
        counts.remove("succeeded");
        counts.putAll(outcomes);
      }
      return counts.entrySet().stream().sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
          .<JsonNode>map(count -> Server.JSON.createObjectNode().put("value", count.getKey()).put("jobs", count.getValue())).toList();
    }

    private Map<String, Long> count(Server server, String groupBy) {
      Map<String, Long> counts = new TreeMap<>();
      server.list("/v1/job-counts?group_by=" + Server.encoded(groupBy) + filter.query(server) + identifiers.query(server), "groups")
          .forEach(group -> counts.merge(group.path("value").asText(), group.path("jobs").asLong(), Long::sum));
      return counts;
    }

    @Override
    protected String pluralNoun() {
      return "jobs";
    }

    @Override
    protected Table table(List<JsonNode> groups, Server server) {
      Table table = new Table("JOBS", by.toUpperCase(Locale.ROOT)).wrapLastColumn();
      groups.forEach(group -> table.row(group.path("jobs").asText(), group.path("value").asText()));
      return table;
    }
  }

  @Command(name = "wait", description = {"Waits for a job to finish, and prints its outcome and summary, or its state and error.",
      "Exits with 0 only if the outcome is passed."})
  static final class Wait extends RemoteCommand {
    @Parameters(paramLabel = "JOB", description = ShortIds.JOB_HELP)
    private String id;

    @Option(names = "--json", description = "Print the finished job as one JSON object, including its result.")
    private boolean json;

    @Mixin
    private Retries retries;

    @Override
    protected int run(Server server) {
      String path = "/v1/jobs/" + Server.encoded(ShortIds.job(server, id));
      // The first call does not wait, so that a server which goes away in the middle of one is known to have been there.
      JsonNode job = retries.get(server, path);
      while (!job.has("finished_at") && Server.pause(1)) {
        job = retries.get(server, path + "?wait_seconds=20");
      }
      out().println(json ? Server.text(job) : DisplayText.printable(JobText.state(job) + " " + JobText.details(job, server)).strip());
      return job.path("outcome").asText().equals("passed") ? DONE : NOT_DONE;
    }
  }

  @Command(name = "enqueue", description = "Enqueues a job and prints its ID.")
  static final class Enqueue extends RemoteCommand {
    @Parameters(index = "0", arity = "0..1", paramLabel = "QUEUE",
        description = "Queue name. The first job creates the queue. Required unless --file names a queue, which QUEUE overrides.")
    private String queue;

    @Parameters(index = "1", arity = "0..1", paramLabel = "REQUEST",
        description = "Other fields of EnqueueJobRequest as JSON, such as {\"payload\": {\"path\": \"a.txt\"}, \"timeout_seconds\": 600} "
            + "(default: none).")
    private String request;

    @Option(names = "--file", paramLabel = "FILE", description = "Read the request from this JSON file, or from standard input if FILE is -.")
    private String file;

    @Override
    protected int run(Server server) {
      ObjectNode fields = file == null ? object("REQUEST", request == null ? "{}" : request, "EnqueueJobRequest") : fromFile();
      if (queue != null) {
        fields.put("queue", queue);
      } else if (file == null) {
        throw wrong("Specify QUEUE or --file");
      } else if (!fields.hasNonNull("queue")) {
        throw wrong(JsonFile.label(file) + " names no queue; add the field queue, or specify QUEUE");
      }
      out().println(server.post("/v1/jobs", fields).path("job_id").asText());
      return DONE;
    }

    private ObjectNode fromFile() {
      if (request != null) {
        throw wrong("Specify either REQUEST or --file");
      }
      if (file.isEmpty()) {
        throw wrong("--file is empty");
      }
      try {
        return object(JsonFile.label(file), JsonFile.read(file), "EnqueueJobRequest");
      } catch (IOException unusable) {
        throw wrong(unusable.getMessage());
      }
    }
  }

  @Command(name = "rerun", description = {
      "Enqueues a copy of a finished job and prints the ID of the copy.",
      "The original does not change. Jobs that were blocked or cancelled because the original did not pass wait for the copy."})
  static final class Rerun extends RemoteCommand {
    @Parameters(paramLabel = "JOB", description = ShortIds.JOB_HELP)
    private String id;

    @Override
    protected int run(Server server) {
      out().println(server.post("/v1/jobs/" + Server.encoded(ShortIds.job(server, id)) + "/rerun", null).path("job_id").asText());
      return DONE;
    }
  }
}
