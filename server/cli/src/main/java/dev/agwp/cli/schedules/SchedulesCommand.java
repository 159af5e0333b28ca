package dev.agwp.cli.schedules;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.cli.client.Json;
import dev.agwp.cli.client.Listing;
import dev.agwp.cli.client.RemoteCommand;
import dev.agwp.cli.client.Server;
import dev.agwp.cli.output.Table;
import dev.agwp.sdk.AgwpException;
import dev.agwp.sdk.Queries.ListSchedulesQuery;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.MissedRuns;
import dev.agwp.sdk.model.Schedule;
import dev.agwp.sdk.model.UpdateScheduleRequest;
import dev.agwp.sdk.nullness.Nullable;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
@SuppressWarnings("NullAway.Init") // picocli sets the fields.
public final class SchedulesCommand extends Listing<Schedule> {
  @Override
  protected List<Schedule> items(Server server) {
    return server.api().listSchedulesAll(new ListSchedulesQuery().pageSize(1000)).stream().toList();
  }

  @Override
  protected String pluralNoun() {
    return "schedules";
  }

  @Override
  protected Table table(List<Schedule> schedules, Server server) {
    Table table = new Table("SCHEDULE", "QUEUE", "CRON", "TIME ZONE", "NEXT RUN", "LAST RUN", "LAST JOB").shortenIds("LAST JOB")
        .hide("LAST RUN").hide("TIME ZONE").hide("LAST JOB").hide("QUEUE").truncate("CRON", 12);
    schedules.forEach(schedule -> table.row(schedule.getSchedule(), schedule.getJob().getQueue(), schedule.getCron(), schedule.getTimeZone(),
        next(schedule), schedule.getLastRunAt() == null ? null : Json.timestamp(schedule.getLastRunAt()), schedule.getLastJobId()));
    return table;
  }

  private static String next(Schedule schedule) {
    return schedule.getPaused() ? "paused" : nextRuns(schedule).findFirst().orElse("");
  }

  private static Stream<String> nextRuns(Schedule schedule) {
    return Stream.ofNullable(schedule.getNextRuns()).flatMap(List::stream).map(Json::timestamp);
  }

  @Command(name = "show", description = "Shows all fields of a schedule and of its job.")
  static final class Show extends Listing<Schedule> {
    @Parameters(paramLabel = "SCHEDULE", description = "Schedule name.")
    private String name;

    @Override
    protected List<Schedule> items(Server server) {
      return List.of(server.api().getSchedule(name));
    }

    @Override
    protected Table table(List<Schedule> schedules, Server server) {
      ObjectNode schedule = (ObjectNode) Json.tree(schedules.get(0));
      schedule.put("next_runs", nextRuns(schedules.get(0)).collect(Collectors.joining(", ")));
      schedule.remove("job").properties().forEach(field -> schedule.set("job." + field.getKey(), field.getValue()));
      return fields(schedule);
    }
  }

  /** A command that changes one schedule. */
  private abstract static class Change extends RemoteCommand {
    @Parameters(index = "0", paramLabel = "SCHEDULE", description = "Schedule name.")
    String name;

    final int update(Server server, UpdateScheduleRequest change) {
      Schedule schedule = server.api().updateSchedule(name, change);
      out().println(name + ": " + (schedule.getPaused() ? "" : "next run at ") + next(schedule));
      return DONE;
    }

    final int setPaused(Server server, boolean paused) {
      // Reports an unknown name as such, where an update would report the missing fields of a new schedule.
      server.api().getSchedule(name);
      return update(server, new UpdateScheduleRequest().paused(paused));
    }
  }

  /** Keeps the fields of a stored job that only a newer server knows. */
  static final class EditedJob extends EnqueueJobRequest {
    @JsonAnyGetter
    @JsonAnySetter
    final Map<String, Object> newerFields = new LinkedHashMap<>();
  }

  @Command(name = "set", description = {"Creates or updates a schedule and prints its next run time.",
      "A new schedule needs CRON and a job. For an existing schedule, specify only what changes."})
  static final class SetOne extends Change {
    @Parameters(index = "1", arity = "0..1", paramLabel = "CRON",
        description = "Cron expression (minute, hour, day of month, month, day of week), such as \"30 2 * * 1-5\" or @daily (default: unchanged).")
    private @Nullable String cron;

    @Parameters(index = "2", arity = "0..1", paramLabel = "JOB",
        description = "Fields of EnqueueJobRequest as JSON, such as {\"queue\": \"validate\", \"payload\": {\"path\": \"a.txt\"}}. "
            + "Replaces the whole job (default: unchanged).")
    private @Nullable String job;

    @Option(names = "--time-zone", paramLabel = "NAME",
        description = "Time zone of CRON, such as Europe/Berlin (default: UTC for a new schedule).")
    private @Nullable String timeZone;

    @Option(names = "--missed-runs", paramLabel = "WHICH",
        description = "How to catch up on runs missed while no server was running: skip, one or all (default: one for a new schedule).")
    private @Nullable String missedRuns;

    @Mixin
    private ScheduledJobOptions jobOptions;

    @Override
    protected int run(Server server) {
      UpdateScheduleRequest change = new UpdateScheduleRequest().cron(cron).timeZone(timeZone);
      if (missedRuns != null && change.missedRuns(MissedRuns.fromValue(missedRuns)).getMissedRuns() == MissedRuns.UNKNOWN_DEFAULT_OPEN_API) {
        throw wrong("--missed-runs must be skip, one or all, got " + missedRuns);
      }
      ObjectNode jobChanges = jobOptions.changes(this);
      if (job != null || !jobChanges.isEmpty()) {
        ObjectNode template = job == null ? currentJob(server) : object("JOB", job, "EnqueueJobRequest");
        change.job(request("JOB", template.<ObjectNode>setAll(jobChanges).removeNulls(), EditedJob.class));
      }
      if (change.equals(new UpdateScheduleRequest())) {
        throw wrong("Specify what to change: CRON, JOB, or an option such as --payload");
      }
      return update(server, change);
    }

    /** The API replaces the whole job, so the unchanged fields must be sent again. */
    private ObjectNode currentJob(Server server) {
      try {
        return (ObjectNode) Json.tree(server.api().getSchedule(name).getJob());
      } catch (AgwpException failed) {
        if (server.explain(failed).isNotFound() && cron != null) {
          return Json.MAPPER.createObjectNode();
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
      out().println(server.api().runSchedule(name).getJobId());
      return DONE;
    }
  }

  @Command(name = "pause", description = "Pauses a schedule, so that it enqueues no jobs.")
  static final class Pause extends Change {
    @Override
    protected int run(Server server) {
      return setPaused(server, true);
    }
  }

  @Command(name = "resume", description = "Resumes a schedule at its next run time.")
  static final class Resume extends Change {
    @Override
    protected int run(Server server) {
      return setPaused(server, false);
    }
  }

  @Command(name = "remove", description = "Removes a schedule. Jobs that it has enqueued are kept.")
  static final class Remove extends Change {
    @Override
    protected int run(Server server) {
      out().println("Removed: " + Json.line(server.api().removeSchedule(name)));
      return DONE;
    }
  }
}
