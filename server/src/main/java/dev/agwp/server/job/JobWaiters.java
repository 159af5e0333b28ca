package dev.agwp.server.job;

import static dev.agwp.server.problem.ErrorCode.RESOURCE_EXHAUSTED;

import dev.agwp.server.job.store.JobMapper;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.request.RequestContext;
import dev.agwp.server.storage.Database;
import dev.agwp.server.waiting.Waiter;
import dev.agwp.server.waiting.Waiters;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.ibatis.exceptions.PersistenceException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls that wait for the end of a job. They are told of one that ended by this server at once; for those that others have ended the database is
 * asked once a second, one time for all.
 */
public final class JobWaiters implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(JobWaiters.class);
  private static final int WAITERS_MAX = 10_000;
  private static final int THREADS = 2;

  private final Database database;
  private final Waiters<Waiter<Boolean>> waiters =
      Waiters.onThreads(THREADS, THREADS, "agwp-job-waiters", jobId -> answerEnded(List.of(jobId)), () -> answerEnded(waited()));

  public JobWaiters(Database database) {
    this.database = database;
  }

  /** Answered when the job has ended, or after so many seconds. */
  CompletionStage<Boolean> untilEnded(RequestContext context, String jobId, int waitSeconds) {
    if (waiters.waiting() >= WAITERS_MAX) {
      throw new ApiException(RESOURCE_EXHAUSTED, WAITERS_MAX + " calls are already waiting for jobs; retry, or set wait_seconds to 0");
    }
    Waiter<Boolean> waiter = new Waiter<>(List.of(jobId), context::isAbandoned);
    waiters.add(waiter);
    waiters.endAfter(context.deadline(), waitSeconds, waiter, JobWaiters::waitIsOver);
    // It may have ended before anybody would have told this one.
    wake(jobId);
    if (waiters.isClosing()) {
      waitIsOver(waiter);
    }
    return waiter.answer();
  }

  /** How many calls wait now. */
  public int waiting() {
    return waiters.waiting();
  }

  /** The job may have ended. */
  public void wake(String jobId) {
    waiters.wake(jobId);
  }

  private Collection<String> waited() {
    waiters.all().stream().filter(Waiter::callerIsGone).forEach(JobWaiters::waitIsOver);
    return waiters.names();
  }

  private void answerEnded(Collection<String> jobIds) {
    if (jobIds.isEmpty()) {
      return;
    }
    try {
      database.read(tx -> JobMapper.of(tx).endedAmong(jobIds.toArray(String[]::new)))
          .forEach(ended -> waiters.of(ended).forEach(waiter -> waiter.answer().complete(true)));
    } catch (ApiException | PersistenceException databaseFailed) {
      LOG.debug("could not poll for finished jobs, trying again: {}", databaseFailed.getMessage());
    }
  }

  private static void waitIsOver(Waiter<Boolean> waiter) {
    waiter.answer().complete(false);
  }

  /** Answers every call that waits; later ones do not wait. */
  @Override
  public void close() {
    waiters.close(JobWaiters::waitIsOver);
  }
}
