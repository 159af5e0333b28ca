package dev.agwp.server.event;

import static dev.agwp.server.problem.ErrorCode.INVALID_ARGUMENT;

import dev.agwp.server.api.EventsApi;
import dev.agwp.server.audit.AuditMapper;
import dev.agwp.server.caller.Caller;
import dev.agwp.server.http.message.Timestamps;
import dev.agwp.server.job.ReadJobs;
import dev.agwp.server.message.Job;
import dev.agwp.server.message.WatchEventsResponse;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.problem.Quoted;
import dev.agwp.server.request.RequestContext;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.Transaction;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.core.HttpHeaders;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Pattern;

/** watchEvents (ADR-0051). */
public final class EventResource implements EventsApi {
  private static final int HEARTBEAT_SECONDS = 15;
  /** That a call looks through which does not wait, or may not. */
  private static final int WINDOWS_MAX = 10;
  private static final Pattern EVENT_ID = Pattern.compile("[0-9]{1,16}");

  private final Database database;
  private final EventWaiters waiters;
  private final ReadJobs jobs;

  public EventResource(Database database, EventWaiters waiters, ReadJobs jobs) {
    this.database = database;
    this.waiters = waiters;
    this.jobs = jobs;
  }

  @Override
  public CompletionStage<WatchEventsResponse> watchEvents(RequestContext context, String queue, String jobId, String kinds, Long after,
      Integer waitSeconds) {
    ContainerRequestContext request = context.http();
    Caller caller = context.caller();
    if (queue != null) {
      caller.checkQueue("queue", queue);
    }
    EventFilter.checkKinds(kinds);
    EventFilter filter = new EventFilter(caller.queues(), queue, jobId, EventFilter.kinds(kinds));
    Long named = resumed(request, after);
    Job job = jobId == null || named != null ? null : jobs.one(context, jobId);
    boolean waits = waitSeconds != null && waitSeconds > 0;
    // The waiters read on without a thread of calls: after an outage all who follow the log come at once, and far behind.
    int windowsMax = (waits || StreamedAnswers.isAsked(request)) && waiters.hasRoom() ? 1 : WINDOWS_MAX;
    WatchEventsResponse first =
        database.browse(context.deadline(), tx -> first(tx, filter, job == null ? EventWindow.start(tx, named) : before(tx, job), windowsMax));

    EventWaiters.Reader reader =
        new EventWaiters.Reader(filter, waits ? waitSeconds : HEARTBEAT_SECONDS, context::isAbandoned, context.client()::hasUnreadData);
    if (StreamedAnswers.isAsked(request)) {
      waiters.checkRoom();
      StreamedAnswers.goOnAs(request, new EventStream(waiters, reader));
    } else if (waits && first.getEvents().isEmpty()) {
      waiters.checkRoom();
      return waiters.next(context.deadline(), reader, first.getLastSeq());
    }
    return CompletableFuture.completedFuture(first);
  }

  /** A browser connects again to the address that it began with. */
  private static Long resumed(ContainerRequestContext request, Long after) {
    String id = request.getHeaderString(HttpHeaders.LAST_EVENT_ID_HEADER);
    if (id == null || id.isEmpty()) {
      return after;
    }
    if (!EVENT_ID.matcher(id).matches()) {
      throw new ApiException(INVALID_ARGUMENT, "Last-Event-ID must be the id of an event, an integer, got " + Quoted.text(id));
    }
    return Long.valueOf(id);
  }

  /** A place in the log before the first event of a job. */
  private static long before(Transaction tx, Job job) {
    return new LogSearch(AuditMapper.of(tx)).before(Timestamps.toMillis(job.getCreatedAt()));
  }

  private static WatchEventsResponse first(Transaction tx, EventFilter filter, long after, int windowsMax) {
    EventWindow window = EventWindow.read(tx, after);
    for (int read = 1; read < windowsMax && window.isFull() && window.wanted(filter).isEmpty(); read++) {
      window = EventWindow.read(tx, window.lastSeq());
    }
    return new WatchEventsResponse().events(window.wanted(filter)).lastSeq(window.lastSeq());
  }
}
