package dev.agwp.server.job.step;

import static dev.agwp.server.problem.ErrorCode.INVALID_ARGUMENT;
import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import dev.agwp.server.api.StepsApi;
import dev.agwp.server.caller.Scope;
import dev.agwp.server.http.message.Page;
import dev.agwp.server.http.message.PageToken;
import dev.agwp.server.job.EnqueueJob;
import dev.agwp.server.job.LostClaim;
import dev.agwp.server.job.log.LogMapper;
import dev.agwp.server.job.step.StepMapper.ChildSize;
import dev.agwp.server.job.store.FencingToken;
import dev.agwp.server.job.store.Holder;
import dev.agwp.server.job.store.HolderCall;
import dev.agwp.server.job.store.JobMapper;
import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.job.write.JobWrites;
import dev.agwp.server.message.EnqueueJobRequest;
import dev.agwp.server.message.FindStepRequest;
import dev.agwp.server.message.FindStepResponse;
import dev.agwp.server.message.ListJobStepsResponse;
import dev.agwp.server.message.SaveStepRequest;
import dev.agwp.server.message.SaveStepResponse;
import dev.agwp.server.message.Signal;
import dev.agwp.server.message.SignalJobRequest;
import dev.agwp.server.message.WaitInStepRequest;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.problem.ErrorCode;
import dev.agwp.server.problem.Reason;
import dev.agwp.server.request.RequestContext;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.Transaction;
import dev.agwp.server.storage.UniqueViolation;
import jakarta.annotation.Nullable;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;

/** Saves and reads the steps of jobs, and sends signals to jobs. */
public final class StepResource implements StepsApi {
  private static final int PAGE_SIZE = 100;
  private static final String STEP_LIST = "steps:";
  private static final String CHILD_LIST = "children:";

  private final Database database;
  private final JobWrites writes;
  private final EnqueueJob enqueue;

  public StepResource(Database database, JobWrites writes, EnqueueJob enqueue) {
    this.database = database;
    this.writes = writes;
    this.enqueue = enqueue;
  }

  @Override
  public SaveStepResponse saveStep(RequestContext context, String jobId, SaveStepRequest request) {
    List<EnqueueJobRequest> children = requireNonNullElse(request.getJobs(), List.of());
    if (!children.isEmpty()) {
      context.caller().checkScope("jobs", Scope.ENQUEUE);
    }
    NewStep step = NewStep.of(request, children);
    Function<Transaction, List<JobRow>> enqueueChildren = enqueue.children(context, jobId, children);
    HolderCall call = holderCall(context, jobId, request.getWorker(), request.getFencingToken());
    database.checkRoom(context.deadline());
    return database.inTurn(context.deadline(), tx -> {
      boolean held = LogMapper.of(tx).lockHeldJob(List.of(call)) != null;
      JobRow job = visibleJob(tx, context, jobId);
      if (!held) {
        return resentWait(tx, call, job, step.name(), stored -> step.waits() && stored.waits());
      }
      StepWriter writer = new StepWriter(tx, writes, call, job);
      StepRow stored = writer.save(step, enqueueChildren);
      return new SaveStepResponse().step(stored.toMessage(StepMapper.of(tx))).waiting(stored.waits() && writer.awaitChildren(stored));
    });
  }

  @Override
  public SaveStepResponse waitInStep(RequestContext context, String jobId, WaitInStepRequest request) {
    TimedWait wait = new TimedWait(request);
    HolderCall call = holderCall(context, jobId, request.getWorker(), request.getFencingToken());
    database.checkRoom(context.deadline());
    return database.inTransaction(context.deadline(), tx -> {
      boolean held = LogMapper.of(tx).lockHeldJob(List.of(call)) != null;
      JobRow job = visibleJob(tx, context, jobId);
      return held ? wait.apply(tx, writes, call, job) : resentWait(tx, call, job, request.getName(), wait::isKindOf);
    });
  }

  @Override
  public Signal signalJob(RequestContext context, SignalJobRequest request) {
    SignalSender sender = new SignalSender(writes, context.caller(), request);
    database.checkRoom(context.deadline());
    try {
      return database.inTransaction(context.deadline(), sender::send).toMessage();
    } catch (UniqueViolation concurrentUse) {
      throw SignalSender.requestIdInUse();
    }
  }

  /** A call that waits ends its own claim, so its retry is recognized by the step. */
  private static SaveStepResponse resentWait(Transaction tx, HolderCall call, JobRow job, String name, Predicate<StepRow> isSameKind) {
    StepRow stored = StepMapper.of(tx).find(job.seq(), name);
    if (stored == null || !isSameKind.test(stored) || !stored.hasReleased(call)) {
      throw LostClaim.rejection(tx, call);
    }
    return new SaveStepResponse().step(stored.toMessage(StepMapper.of(tx))).waiting(true);
  }

  @Override
  public FindStepResponse findStep(RequestContext context, String jobId, FindStepRequest request) {
    HolderCall call = holderCall(context, jobId, request.getWorker(), request.getFencingToken());
    long fromPlace = request.getPageToken() == null ? 0 : PageToken.readNumber(request.getPageToken(), CHILD_LIST);
    return database.read(context.deadline(), tx -> {
      JobRow job = visibleJob(tx, context, jobId);
      ApiException lost = LostClaim.explain(tx, call, job, ErrorCode.NOT_FOUND);
      if (lost != null) {
        throw lost;
      }
      StepRow step = StepMapper.of(tx).find(job.seq(), request.getName());
      return step == null ? new FindStepResponse().children(List.of())
          : children(tx, context, jobId, StepMapper.of(tx).childSizes(step, fromPlace), fromPlace).step(step.toMessage(StepMapper.of(tx)));
    });
  }

  private static FindStepResponse children(Transaction tx, RequestContext context, String parentId, List<ChildSize> remaining, long fromPlace) {
    if (remaining.isEmpty()) {
      return new FindStepResponse().children(List.of());
    }
    int fit = Page.rowsThatFit(context.memory(), remaining.stream().map(child -> requireNonNullElse(child.bytes(), 0L)).toList());
    List<String> ids = remaining.stream().limit(fit).map(ChildSize::childId).toList();
    Map<String, JobRow> jobs = JobRow.byId(JobMapper.of(tx).findByIds(ids.toArray(String[]::new)));
    ids.stream().filter(id -> !jobs.containsKey(id)).findFirst().ifPresent(id -> {
      throw new ApiException(INVALID_ARGUMENT, "retention has deleted the child " + id + "; rerun job " + parentId + " to start again")
          .because(Reason.REMOVED);
    });
    // The existing job that a unique key matched belongs to another producer.
    return new FindStepResponse()
        .children(ids.stream().map(id -> requireNonNull(jobs.get(id))).filter(job -> Objects.equals(job.parentId(), parentId))
            .map(JobRow::toMessage).toList())
        .nextPageToken(fit < remaining.size() ? PageToken.of(CHILD_LIST + (fromPlace + fit)) : null);
  }

  @Override
  public ListJobStepsResponse listJobSteps(RequestContext context, String jobId, @Nullable Integer pageSize, @Nullable String pageToken) {
    int maxRows = requireNonNullElse(pageSize, PAGE_SIZE);
    long afterNumber = pageToken == null ? 0 : PageToken.readNumber(pageToken, STEP_LIST);
    return database.browse(context.deadline(), tx -> {
      StepMapper mapper = StepMapper.of(tx);
      long jobSeq = visibleJob(tx, context, jobId).seq();
      List<StepRow> steps = mapper.list(jobSeq, afterNumber, maxRows + 1);
      List<SignalRow> pending = pageToken == null ? SignalMapper.of(tx).pending(jobSeq) : List.of();
      int fit = Page.rowsThatFit(context.memory(), steps.stream().limit(maxRows).map(StepRow::messageBytes).toList());
      return new ListJobStepsResponse().steps(steps.stream().limit(fit).map(step -> step.toMessage(mapper)).toList())
          .pendingSignals(pending.isEmpty() ? null : pending.stream().map(SignalRow::toMessage).toList())
          .nextPageToken(fit < steps.size() ? PageToken.of(STEP_LIST + steps.get(fit - 1).number()) : null);
    });
  }

  private static HolderCall holderCall(RequestContext context, String jobId, String worker, long fencingToken) {
    return new HolderCall(jobId, Holder.of(context.caller(), worker), FencingToken.of(fencingToken, true), context.caller().requestId(),
        context.memory());
  }

  private static JobRow visibleJob(Transaction tx, RequestContext context, String jobId) {
    JobRow job = JobMapper.of(tx).find(jobId);
    if (job == null || !context.caller().queues().allow(job.queue())) {
      throw LostClaim.unknown(tx, jobId);
    }
    return job;
  }
}
