package dev.agwp.cli.schedules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.cli.client.CallFailed;
import dev.agwp.cli.client.JsonListing;
import dev.agwp.cli.client.RemoteCommand;
import dev.agwp.cli.client.Server;
import dev.agwp.cli.output.Table;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code agwp schedules}. */
@Command(
    name = "schedules",
    description = "Lists cron schedules with their next run, last run and last job.",
    subcommands = {SchedulesCommand.Show.class, SchedulesCommand.SetOne.class, SchedulesCommand.Run.class, SchedulesCommand.Pause.class,
        SchedulesCommand.Resume.class, SchedulesCommand.Remove.class})
public final class SchedulesCommand extends JsonListing {
  @Override
  protected List<JsonNode> items(Server server) {
    return server.list("/v1/schedules?page_size=1000", "schedules").toList();
  }

  @Override
  protected String pluralNoun() {
    return "schedules";
  }

  @Override
  protected Table table(List<JsonNode> schedules, Server server) {
    Table table = new Table("SCHEDULE", "QUEUE", "CRON", "TIME ZONE", "NEXT RUN", "LAST RUN", "LAST JOB").shortenIds("LAST JOB")
        .hide("LAST RUN").hide("TIME ZONE").hide("LAST JOB").hide("QUEUE").truncate("CRON", 12);
    schedules.forEach(schedule -> table.row(schedule.path("schedule").asText(), schedule.at("/job/queue").asText(), schedule.path("cron").asText(),
        schedule.path("time_zone").asText(), next(schedule), schedule.path("last_run_at").asText(), schedule.path("last_job_id").asText()));
    return table;
  }

  private static String next(JsonNode schedule) {
    return schedule.path("paused").asBoolean() ? "paused" : schedule.at("/next_runs/0").asText();
  }

  @Command(name = "show", description = "Shows all fields of a schedule and of its job.")
  static final class Show extends JsonListing {
    @Parameters(paramLabel = "SCHEDULE", description = "Schedule name.")
    private String name;

    @Override
    protected List<JsonNode> items(Server server) {
      return List.of(server.get("/v1/schedules/" + Server.encoded(name)));
    }

    @Override
    protected Table table(List<JsonNode> schedules, Server server) {
      ObjectNode schedule = schedules.get(0).deepCopy();
      schedule.put("next_runs", Server.items(schedule, "next_runs").map(JsonNode::asText).collect(Collectors.joining(", ")));
      schedule.remove("job").properties().forEach(field -> schedule.set("job." + field.getKey(), field.getValue()));
      return fields(schedule);
    }
  }

  /** What is done to one schedule. */
  private abstract static class Change extends RemoteCommand {
    @Parameters(index = "0", paramLabel = "SCHEDULE", description = "Schedule name.")
    private String name;

    final String path() {
      return "/v1/schedules/" + Server.encoded(name);
    }

    final int patch(Server server, ObjectNode change) {
      JsonNode schedule = server.patch(path(), change);
      out().println(name + ": " + (schedule.path("paused").asBoolean() ? "" : "next run at ") + next(schedule));
      return DONE;
    }
  }

  @Command(name = "set", description = {"Creates or updates a schedule and prints its next run time.",
      "A new schedule needs CRON and a job. For an existing schedule, specify only what changes."})
  static final class SetOne extends Change {
    @Parameters(index = "1", arity = "0..1", paramLabel = "CRON",
        description = "Cron expression (minute, hour, day of month, month, day of week), such as \"30 2 * * 1-5\" or @daily (default: unchanged).")
    private String cron;

    @Parameters(index = "2", arity = "0..1", paramLabel = "JOB",
        description = "Fields of EnqueueJobRequest as JSON, such as {\"queue\": \"validate\", \"payload\": {\"path\": \"a.txt\"}}. "
            + "Replaces the whole job (default: unchanged).")
    private String job;

    @Option(names = "--time-zone", paramLabel = "NAME",
        description = "Time zone of CRON, such as Europe/Berlin (default: UTC for a new schedule).")
    private String timeZone;

    @Option(names = "--missed-runs", paramLabel = "WHICH",
        description = "How to catch up on runs missed while no server was running: skip, one or all (default: one for a new schedule).")
    private String missedRuns;

    @Mixin
    private ScheduledJobOptions jobOptions;

    @Override
    protected int run(Server server) {
      ObjectNode change = Server.JSON.createObjectNode().put("cron", cron).put("time_zone", timeZone).put("missed_runs", missedRuns);
      ObjectNode jobChanges = jobOptions.changes(this);
      if (job != null || !jobChanges.isEmpty()) {
        ObjectNode template = job == null ? currentJob(server) : object("JOB", job, "EnqueueJobRequest");
        change.set("job", template.<ObjectNode>setAll(jobChanges).removeNulls());
      }
      if (change.removeNulls().isEmpty()) {
        throw wrong("Specify what to change: CRON, JOB, or an option such as --payload");
      }
      return patch(server, change);
    }

    /** The API replaces the whole job, so the unchanged fields must be sent again. */
    private ObjectNode currentJob(Server server) {
      try {
        return server.get(path()).withObjectProperty("job");
      } catch (CallFailed failed) {
        if (failed.isNotFound() && cron != null) {
          return Server.JSON.createObjectNode();
        }
        throw failed;
      }
    }
  }

  @Command(name = "run", description = "Enqueues a schedule's job now, even if the schedule is paused, and prints the job's ID. The next run time "
      + "does not change.")
  static final class Run extends Change {
    @Override
    protected int run(Server server) {
      out().println(server.post(path() + "/run", null).path("job_id").asText());
      return DONE;
    }
  }

  @Command(name = "pause", description = "Pauses a schedule, so that it enqueues no jobs.")
  static final class Pause extends Change {
    @Override
    protected int run(Server server) {
      server.get(path());
      return patch(server, Server.JSON.createObjectNode().put("paused", true));
    }
  }

  @Command(name = "resume", description = "Resumes a schedule at its next run time.")
  static final class Resume extends Change {
    @Override
    protected int run(Server server) {
      server.get(path());
      return patch(server, Server.JSON.createObjectNode().put("paused", false));
    }
  }

  @Command(name = "remove", description = "Removes a schedule. Jobs that it has enqueued are kept.")
  static final class Remove extends Change {
    @Override
    protected int run(Server server) {
      out().println("Removed: " + Server.text(server.post(path() + "/remove", null)));
      return DONE;
    }
  }
}
