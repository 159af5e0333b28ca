package dev.agwp.server.schedule;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.agwp.server.http.message.Json;
import dev.agwp.server.http.message.Timestamps;
import dev.agwp.server.message.EnqueueJobRequest;
import dev.agwp.server.message.Schedule;
import dev.agwp.server.message.ScheduledJob;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A row of the schedule table.
 *
 * @param job an EnqueueJobRequest as JSON
 * @param principal who last changed its job or its times, in whose name jobs are enqueued
 * @param nextAt the first time that no job was enqueued for; null when none comes, and while it is paused
 */
public record ScheduleRow(
    String name, String cron, String timeZone, String queue, String job, String principal, String missedRuns, boolean paused, Long nextAt,
    Long lastRunAt, String lastJobId) {
  private static final int RUNS_TOLD = 5;

  Schedule toMessage() {
    List<Long> next = RunTimes.knows(timeZone) ? RunTimes.of(cron, timeZone).from(nextAt, RUNS_TOLD) : Stream.ofNullable(nextAt).toList();
    return new Schedule()
        .schedule(name)
        .cron(cron)
        .timeZone(timeZone)
        .job(read(job, ScheduledJob.class).orElseGet(() -> new ScheduledJob().queue(queue)))
        .missedRuns(missedRuns)
        .paused(paused)
        .nextRuns(next.isEmpty() ? null : next.stream().map(Timestamps::ofMillis).toList())
        .lastRunAt(Timestamps.ofMillis(lastRunAt))
        .lastJobId(lastJobId);
  }

  /** The job of its next run; empty where it cannot be read, which release 1.7.0 did not ask before it stored one. */
  Optional<EnqueueJobRequest> nextJob() {
    return read(job, EnqueueJobRequest.class).map(request -> request.runAt(Timestamps.ofMillis(nextAt)));
  }

  ScheduleRow ran(long runAt, String jobId) {
    return new ScheduleRow(name, cron, timeZone, queue, job, principal, missedRuns, paused, nextAt, runAt, jobId);
  }

  ScheduleRow goingOnAt(Long next) {
    return new ScheduleRow(name, cron, timeZone, queue, job, principal, missedRuns, paused, next, lastRunAt, lastJobId);
  }

  static <T> Optional<T> read(String job, Class<T> type) {
    try {
      return Optional.ofNullable(Json.MAPPER.readValue(job, type));
    } catch (JsonProcessingException unreadable) {
      return Optional.empty();
    }
  }
}
