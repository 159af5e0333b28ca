package dev.agwp.server.schedule;

import dev.agwp.server.api.SchedulesApi;
import dev.agwp.server.http.message.Answer;
import dev.agwp.server.job.EnqueueJob;
import dev.agwp.server.message.Job;
import dev.agwp.server.message.ListSchedulesResponse;
import dev.agwp.server.message.Schedule;
import dev.agwp.server.message.UpdateScheduleRequest;
import dev.agwp.server.request.RequestContext;
import dev.agwp.server.storage.Database;

/** The operations on schedules over HTTP. */
public final class ScheduleResource implements SchedulesApi {
  private static final int CREATED = 201;

  private final Schedules schedules;

  public ScheduleResource(Database database, EnqueueJob enqueue) {
    schedules = new Schedules(database, enqueue);
  }

  @Override
  public ListSchedulesResponse listSchedules(RequestContext context, Integer pageSize, String pageToken) {
    return schedules.page(context, pageSize, pageToken);
  }

  @Override
  public Schedule getSchedule(RequestContext context, String schedule) {
    return schedules.one(context, schedule);
  }

  @Override
  public Schedule updateSchedule(RequestContext context, String schedule, UpdateScheduleRequest request) {
    return schedules.update(context, schedule, request);
  }

  @Override
  public Job runSchedule(RequestContext context, String schedule) {
    EnqueueJob.Enqueued enqueued = schedules.run(context, schedule);
    if (enqueued.stored()) {
      Answer.status(context, CREATED);
    }
    return enqueued.job();
  }

  @Override
  public Schedule removeSchedule(RequestContext context, String schedule) {
    return schedules.remove(context, schedule);
  }
}
