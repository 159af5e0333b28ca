package dev.agwp.server.job.log;

import static dev.agwp.server.problem.ErrorCode.RESOURCE_EXHAUSTED;
import static java.util.stream.Collectors.toMap;

import dev.agwp.server.problem.ApiException;
import dev.agwp.server.request.RequestContext;
import dev.agwp.server.storage.Database;
import dev.agwp.server.waiting.Waiter;
import dev.agwp.server.waiting.Waiters;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.ibatis.exceptions.PersistenceException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Long polls for logs. Writes on this server wake them immediately, and one query per second detects the writes of other replicas. */
public final class LogWaiters implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LogWaiters.class);
  private static final int WAITERS_MAX = 10_000;
  private static final int THREADS = 2;

  private final Database database;
  private final Waiters<LogWaiter> waiters;

  private static final class LogWaiter extends Waiter<Boolean> {
    private final AttemptId attempt;
    private final long offset;

    LogWaiter(RequestContext context, AttemptId attempt, long offset) {
      super(List.of(attempt.jobId()), context::isAbandoned);
      this.attempt = attempt;
      this.offset = offset;
    }

    void giveUp() {
      answer().complete(false);
    }
  }

  public LogWaiters(Database database) {
    this.database = database;
    waiters = Waiters.onThreads(THREADS, THREADS, "agwp-log-waiters", this::checkJob, this::checkAll);
  }

  /** Completes with true when the attempt has bytes beyond the offset or has ended, and with false when the wait is over. */
  CompletableFuture<Boolean> untilReadable(RequestContext context, AttemptId attempt, long offset, int waitSeconds) {
    if (waiters.waiting() >= WAITERS_MAX) {
      throw new ApiException(RESOURCE_EXHAUSTED, WAITERS_MAX + " calls are already waiting for logs; retry, or set wait_seconds to 0");
    }
    LogWaiter waiter = new LogWaiter(context, attempt, offset);
    waiters.add(waiter);
    waiters.endAfter(context.deadline(), waitSeconds, waiter, LogWaiter::giveUp);
    // The log may have changed since the caller read it.
    wake(attempt.jobId());
    if (waiters.isClosing()) {
      waiter.giveUp();
    }
    return waiter.answer();
  }

  /** The number of waiting calls. */
  public int waiting() {
    return waiters.waiting();
  }

  /** Signals that the job's log may have grown, or that its attempt may have ended. */
  public void wake(String jobId) {
    waiters.wake(jobId);
  }

  private void checkJob(String jobId) {
    check(waiters.of(jobId));
  }

  private void checkAll() {
    waiters.all().stream().filter(Waiter::callerIsGone).forEach(LogWaiter::giveUp);
    check(waiters.all());
  }

  private void check(List<LogWaiter> waiting) {
    if (waiting.isEmpty()) {
      return;
    }
    List<AttemptId> ids = waiting.stream().map(waiter -> waiter.attempt).distinct().toList();
    Map<AttemptId, Attempt> attempts;
    try {
      attempts = database.read(tx -> LogMapper.of(tx).attempts(ids)).stream().collect(toMap(Attempt::id, attempt -> attempt));
    } catch (ApiException | PersistenceException failed) {
      LOG.debug("could not check the logs that calls are waiting for, retrying: {}", failed.getMessage());
      return;
    }
    for (LogWaiter waiter : waiting) {
      Attempt attempt = attempts.get(waiter.attempt);
      if (attempt == null || attempt.isReadableAt(waiter.offset)) {
        waiter.answer().complete(true);
      }
    }
  }

  /** Ends every wait. Later calls do not wait. */
  @Override
  public void close() {
    waiters.close(LogWaiter::giveUp);
  }
}
