package dev.agwp.server.schedule;

import static dev.agwp.server.problem.ErrorCode.FAILED_PRECONDITION;
import static dev.agwp.server.problem.ErrorCode.INVALID_ARGUMENT;
import static dev.agwp.server.problem.ErrorCode.NOT_FOUND;
import static dev.agwp.server.problem.ErrorCode.PERMISSION_DENIED;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.audit.AuditLog;
import dev.agwp.server.audit.AuditMapper;
import dev.agwp.server.caller.Caller;
import dev.agwp.server.caller.NamePatterns;
import dev.agwp.server.http.message.Json;
import dev.agwp.server.http.message.Page;
import dev.agwp.server.http.message.PageToken;
import dev.agwp.server.http.message.Timestamps;
import dev.agwp.server.job.EnqueueJob;
import dev.agwp.server.job.EnqueueJob.Enqueued;
import dev.agwp.server.job.graph.JobGraph;
import dev.agwp.server.job.store.NewJob;
import dev.agwp.server.message.EnqueueJobRequest;
import dev.agwp.server.message.ListSchedulesResponse;
import dev.agwp.server.message.Schedule;
import dev.agwp.server.message.UpdateScheduleRequest;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.problem.Quoted;
import dev.agwp.server.request.RequestContext;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.Transaction;
import dev.agwp.spec.audit.Event;
import dev.agwp.spec.audit.Event.Field;
import dev.agwp.spec.audit.EventKind;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

/** The operations on schedules. */
final class Schedules {
  private static final int PAGE_SIZE_DEFAULT = 100;
  private static final String LIST = "schedules:";
  private static final String TIME_ZONE_DEFAULT = "UTC";
  private static final String MISSED_RUNS_DEFAULT = "one";

  private final Database database;
  private final EnqueueJob enqueue;

  Schedules(Database database, EnqueueJob enqueue) {
    this.database = database;
    this.enqueue = enqueue;
  }

  Schedule one(RequestContext context, String name) {
    Caller caller = context.caller();
    ScheduleRow schedule = database.read(context.deadline(), tx -> known(caller, name, ScheduleMapper.of(tx).find(name)));
    context.memory().requireRecord(schedule.job().getBytes(StandardCharsets.UTF_8).length);
    return schedule.toMessage();
  }

  private static ScheduleRow known(Caller caller, String name, ScheduleRow row) {
    if (row == null || !caller.queues().allow(row.queue())) {
      throw new ApiException(NOT_FOUND, "there is no schedule named " + name);
    }
    return row;
  }

  ListSchedulesResponse page(RequestContext context, Integer pageSize, String pageToken) {
    NamePatterns queues = context.caller().queues();
    int asked = pageSize == null ? PAGE_SIZE_DEFAULT : pageSize;
    String afterName = pageToken == null ? "" : PageToken.read(pageToken, LIST);
    List<String> patterns = queues.areAll() ? null : queues.patterns();
    int schedulesMax = Page.rowsThatFit(context.memory(),
        database.browse(context.deadline(), tx -> ScheduleMapper.of(tx).sizes(patterns, afterName, asked)));
    // One more than asked for tells whether there is a next page.
    List<ScheduleRow> rows = database.browse(context.deadline(), tx -> ScheduleMapper.of(tx).list(patterns, afterName, schedulesMax + 1));
    boolean last = rows.size() <= schedulesMax;
    List<ScheduleRow> page = last ? rows : rows.subList(0, schedulesMax);
    return new ListSchedulesResponse()
        .schedules(page.stream().map(ScheduleRow::toMessage).toList())
        .nextPageToken(last ? null : PageToken.of(LIST + page.get(schedulesMax - 1).name()));
  }

  Schedule update(RequestContext context, String name, UpdateScheduleRequest request) {
    Caller caller = context.caller();
    if (request.getTimeZone() != null) {
      request.setTimeZone(RunTimes.findZone(request.getTimeZone()).orElseThrow(() -> new ApiException(INVALID_ARGUMENT,
          "time_zone must be an IANA time zone known to this server, such as Europe/Berlin or UTC, got " + Quoted.text(request.getTimeZone()))
          .at("time_zone")));
    }
    if (request.getCron() != null) {
      request.setCron(CronSyntax.normalize(request.getCron()));
    }
    String job = request.getJob() == null ? null : checked(context, request.getJob());
    return database.inTransaction(context.deadline(), tx -> {
      if (job != null) {
        enqueue.checkRun(tx, name, enqueue.newJob(caller, request.getJob(), "job."), INVALID_ARGUMENT);
      }
      return store(tx, caller, name, request, job);
    }).toMessage();
  }

  private static ScheduleRow store(Transaction tx, Caller caller, String name, UpdateScheduleRequest request, String job) {
    ScheduleRow before = ScheduleMapper.of(tx).lock(name);
    if (before != null && !caller.queues().allow(before.queue())) {
      throw new ApiException(PERMISSION_DENIED, "the schedule " + name + " is for another queue; this credential is for " + caller.queues());
    }
    ScheduleRow after = changed(tx, caller, name, request, job, before);
    if (before != null) {
      ScheduleMapper.of(tx).change(after);
    } else if (ScheduleMapper.of(tx).add(after) == 0) {
      // There was no row to lock, and another has made one since.
      return store(tx, caller, name, request, job);
    }
    tell(tx, caller, EventKind.SCHEDULE_UPDATED, after);
    return after;
  }

  private static ScheduleRow changed(Transaction tx, Caller caller, String name, UpdateScheduleRequest request, String job, ScheduleRow before) {
    if (before == null && (request.getCron() == null || job == null)) {
      String field = job == null ? "job" : "cron";
      throw new ApiException(INVALID_ARGUMENT, field + " is required: there is no schedule named " + name + " yet").at(field);
    }
    String cron = orElse(request.getCron(), before == null ? null : before.cron());
    String timeZone = orElse(request.getTimeZone(), before == null ? TIME_ZONE_DEFAULT : before.timeZone());
    boolean paused = orElse(request.getPaused(), before != null && before.paused());
    String missedRuns = orElse(Objects.toString(request.getMissedRuns(), null), before == null ? MISSED_RUNS_DEFAULT : before.missedRuns());
    boolean sameTimes = before != null && before.cron().equals(cron) && before.timeZone().equals(timeZone);
    long now = AuditMapper.of(tx).now();
    // To pause one takes no zone, which this server may not know.
    boolean keepsNext = sameTimes && (paused || !before.paused());
    Long next = keepsNext ? before.nextAt() : RunTimes.of(cron, timeZone).after(now);
    if (next == null && !keepsNext) {
      throw new ApiException(INVALID_ARGUMENT, "cron must match a date that exists, got " + cron).at("cron");
    }
    boolean isDue = before != null && before.nextAt() != null && before.nextAt() <= now;
    if (isDue && (sameTimes || isSameJob(job, before) || RunTimes.of(cron, timeZone).has(before.nextAt()))) {
      // No server has looked yet, and the run stays, but not for another job that is not for then. New times must not be made up for from then on.
      next = sameTimes ? before.nextAt() : missedRuns.equals("all") ? now : RunTimes.apart(before.nextAt(), next);
    }
    // Whoever only pauses or resumes a schedule is not the author of its jobs.
    String principal = sameTimes && isSameJob(job, before) ? before.principal() : caller.principal();
    return new ScheduleRow(name, cron, timeZone, job == null ? before.queue() : request.getJob().getQueue(), orElse(job, before == null ? null
        : before.job()), principal, missedRuns, paused, paused ? null : next, before == null ? null : before.lastRunAt(),
        before == null ? null : before.lastJobId());
  }

  private static boolean isSameJob(String job, ScheduleRow before) {
    return job == null || ScheduleRow.read(job, JsonNode.class).equals(ScheduleRow.read(before.job(), JsonNode.class));
  }

  private static <T> T orElse(T said, T before) {
    return said == null ? before : said;
  }

  /** As it is stored, if it could be enqueued now. */
  private String checked(RequestContext context, EnqueueJobRequest job) {
    Caller caller = context.caller();
    caller.checkQueue("job.queue", job.getQueue());
    if (job.getRunAt() != null) {
      throw new ApiException(INVALID_ARGUMENT, "job.run_at must be omitted: cron sets the run time").at("job.run_at");
    }
    checkOmitted("request_id", job.getRequestId());
    checkOmitted("sequence_version", job.getSequenceVersion());
    checkOmitted("max_delay_seconds", job.getMaxDelaySeconds());
    checkOmitted("start_by", job.getStartBy());
    checkOmitted("delay_seconds", job.getDelaySeconds());
    if (JobGraph.isAmong(List.of(enqueue.newJob(caller, job, "job.")))) {
      throw new ApiException(INVALID_ARGUMENT, "job must not set name or after: have its worker enqueue the dependent jobs").at("job");
    }
    database.checkRoom(context.deadline());
    String text = Json.write(job);
    if (ScheduleRow.read(text, EnqueueJobRequest.class).isEmpty()) {
      // As 10e2147483647, which is written with an exponent that is one greater.
      throw new ApiException(INVALID_ARGUMENT, "job.payload contains a number with too many digits or too large an exponent; send it as a string")
          .at("job.payload");
    }
    return text;
  }

  private static void checkOmitted(String field, Object value) {
    if (value != null) {
      throw new ApiException(INVALID_ARGUMENT, "job." + field + " must be omitted: it cannot apply to every run of a schedule").at("job." + field);
    }
  }

  /** Enqueues the schedule's job in the name of the caller. The next scheduled time does not change. */
  Enqueued run(RequestContext context, String name) {
    Caller caller = context.caller();
    database.checkRoom(context.deadline());
    return database.inTransaction(context.deadline(), tx -> {
      ScheduleRow schedule = known(caller, name, ScheduleMapper.of(tx).lock(name));
      context.memory().requireRecord(schedule.job().getBytes(StandardCharsets.UTF_8).length);
      EnqueueJobRequest template = ScheduleRow.read(schedule.job(), EnqueueJobRequest.class)
          .orElseThrow(() -> new ApiException(FAILED_PRECONDITION, "the job of schedule " + name + " cannot be read; set its job again"));
      NewJob job = enqueue.newRun(caller, template, AuditMapper.of(tx).now());
      enqueue.checkRun(tx, name, job, FAILED_PRECONDITION);
      Enqueued enqueued = enqueue.storeOrGet(tx, context.memory(), job);
      if (enqueued.stored()) {
        ScheduleMapper.of(tx).moveOn(schedule.ran(Timestamps.toMillis(enqueued.job().getRunAt()), enqueued.job().getJobId()));
      }
      return enqueued;
    });
  }

  Schedule remove(RequestContext context, String name) {
    Caller caller = context.caller();
    return database.inTransaction(context.deadline(), tx -> {
      ScheduleRow removed = known(caller, name, ScheduleMapper.of(tx).lock(name));
      ScheduleMapper.of(tx).remove(name);
      tell(tx, caller, EventKind.SCHEDULE_REMOVED, removed);
      return removed;
    }).toMessage();
  }

  private static void tell(Transaction tx, Caller caller, EventKind kind, ScheduleRow row) {
    AuditLog.add(tx, Event.of(kind, AuditMapper.of(tx).now())
        .with(Field.PRINCIPAL, caller.principal())
        .with(Field.QUEUE, row.queue())
        .with(Field.SUBJECT, row.name())
        .with(Field.DETAIL, "cron=" + row.cron() + " time_zone=" + row.timeZone() + " missed_runs=" + row.missedRuns() + " paused=" + row.paused())
        .with(Field.REQUEST_ID, caller.requestId()));
  }
}
