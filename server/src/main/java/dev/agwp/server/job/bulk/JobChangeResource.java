package dev.agwp.server.job.bulk;

import static dev.agwp.server.problem.ErrorCode.ALREADY_EXISTS;
import static dev.agwp.server.problem.ErrorCode.INVALID_ARGUMENT;
import static dev.agwp.server.problem.ErrorCode.NOT_FOUND;

import com.fasterxml.uuid.Generators;
import com.fasterxml.uuid.impl.TimeBasedEpochGenerator;
import dev.agwp.server.api.JobChangesApi;
import dev.agwp.server.audit.AuditLog;
import dev.agwp.server.audit.AuditMapper;
import dev.agwp.server.caller.Caller;
import dev.agwp.server.http.message.Json;
import dev.agwp.server.job.SearchJobs;
import dev.agwp.server.job.store.SearchMapper;
import dev.agwp.server.message.ChangeJobsRequest;
import dev.agwp.server.message.JobChange;
import dev.agwp.server.message.JobChangeKind;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.request.RequestContext;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.Transaction;
import dev.agwp.spec.audit.Event;
import dev.agwp.spec.audit.Event.Field;
import dev.agwp.spec.audit.EventKind;
import java.time.Duration;
import java.util.Objects;
import java.util.stream.Stream;

/** The operations on changes of many jobs over HTTP. {@link JobChanges} makes them. */
public final class JobChangeResource implements JobChangesApi {
  private static final long KEPT_MS = Duration.ofDays(30).toMillis();

  private final Database database;
  private final TimeBasedEpochGenerator ids = Generators.timeBasedEpochGenerator();

  public JobChangeResource(Database database) {
    this.database = database;
  }

  @Override
  public JobChange changeJobs(RequestContext context, ChangeJobsRequest request) {
    Caller caller = context.caller();
    check(caller, request);
    return database.inTransaction(context.deadline(), tx -> begin(tx, caller, request)).toMessage();
  }

  private static void check(Caller caller, ChangeJobsRequest request) {
    boolean labels = request.getLabels() != null && !request.getLabels().isEmpty();
    if (!labels && Stream.of(request.getQueue(), request.getWorker(), request.getErrorReason(), request.getText(), request.getCreatedAfter(),
        request.getCreatedBefore(), request.getState(), request.getType()).allMatch(Objects::isNull)) {
      throw new ApiException(INVALID_ARGUMENT,
          "at least one filter is required: queue, type, state, labels, worker, error_reason, text, created_after or created_before").at("queue");
    }
    boolean moves = request.getPriority() != null || request.getRunAt() != null;
    if (moves != (request.getChange() == JobChangeKind.MOVE)) {
      throw new ApiException(INVALID_ARGUMENT, "the change move requires priority or run_at, and other changes accept neither").at("change");
    }
    SearchJobs.checkKnown("state", JobChanges.states(request.getChange()), request.getState());
    caller.checkQueueOrAll("queue", request.getQueue());
  }

  private JobChangeRow begin(Transaction tx, Caller caller, ChangeJobsRequest request) {
    long now = AuditMapper.of(tx).now();
    Long last = SearchMapper.of(tx).lastSeq();
    JobChangeRow row = new JobChangeRow(ids.generate().toString(), JobChangeRow.RUNNING, Json.write(request), caller.principal(),
        request.getRequestId(), last == null ? 0 : last + 1, 0, 0, 0, now, null);
    if (JobChangeMapper.of(tx).add(row) == 0) {
      JobChangeRow before = JobChangeMapper.of(tx).findByRequest(caller.principal(), request.getRequestId());
      if (!before.request().equals(row.request())) {
        throw new ApiException(ALREADY_EXISTS, "request_id was used for another request; send a new one, even after a dry run").at("request_id");
      }
      return before;
    }
    JobChangeMapper.of(tx).forgetEndedBefore(now - KEPT_MS);
    if (!row.isDryRun()) {
      tell(tx, caller, row);
    }
    return row;
  }

  private static void tell(Transaction tx, Caller caller, JobChangeRow row) {
    AuditLog.add(tx, Event.of(EventKind.JOBS_CHANGED, AuditMapper.of(tx).now())
        .with(Field.PRINCIPAL, caller.principal())
        .with(Field.QUEUE, row.asked().getQueue())
        .with(Field.OUTCOME, row.state())
        .with(Field.SUBJECT, row.jobChangeId())
        .with(Field.DETAIL, row.request())
        .with(Field.REQUEST_ID, caller.requestId()));
  }

  @Override
  public JobChange getJobChange(RequestContext context, String jobChangeId) {
    Caller caller = context.caller();
    return database.read(context.deadline(), tx -> known(tx, caller, jobChangeId)).toMessage();
  }

  private static JobChangeRow known(Transaction tx, Caller caller, String jobChangeId) {
    JobChangeRow row = JobChangeMapper.of(tx).find(jobChangeId);
    if (row == null || !caller.queues().areAll() && !caller.queues().allow(Objects.toString(row.asked().getQueue(), ""))) {
      throw new ApiException(NOT_FOUND, "no bulk operation has the id " + jobChangeId);
    }
    return row;
  }

  @Override
  public JobChange stopJobChange(RequestContext context, String jobChangeId) {
    Caller caller = context.caller();
    return database.inTransaction(context.deadline(), tx -> {
      known(tx, caller, jobChangeId);
      boolean stopped = JobChangeMapper.of(tx).stop(jobChangeId) == 1;
      JobChangeRow row = JobChangeMapper.of(tx).find(jobChangeId);
      if (stopped && !row.isDryRun()) {
        tell(tx, caller, row);
      }
      return row;
    }).toMessage();
  }
}
