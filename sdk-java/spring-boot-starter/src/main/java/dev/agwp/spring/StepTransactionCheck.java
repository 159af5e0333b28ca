package dev.agwp.spring;

import dev.agwp.sdk.ClaimedJob;
import dev.agwp.sdk.JobHandler;
import dev.agwp.sdk.JobMiddleware;
import dev.agwp.sdk.JobSteps;
import dev.agwp.sdk.Outcome;
import dev.agwp.sdk.internal.HandlerThread;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.core.PriorityOrdered;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.NoTransactionException;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Rejects steps, children, sleeps and waits inside a transaction, because a rollback would undo the step's work but not the saved step. */
final class StepTransactionCheck implements JobMiddleware, PriorityOrdered {
  @Override
  public Outcome run(ClaimedJob job, JobHandler next) throws Exception {
    if (Thread.currentThread() instanceof HandlerThread || !TransactionSynchronizationManager.isActualTransactionActive()) {
      JobSteps.of(job).beforeEach(StepTransactionCheck::requireNoTransaction);
    } else {
      // The transaction belongs to a test that runs a TestJob. Only a @Transactional method that joins it would fail in a worker.
      TransactionStatus ofTest = innermostTransactionalMethod();
      JobSteps.of(job).beforeEach(() -> {
        if (!Objects.equals(innermostTransactionalMethod(), ofTest)) {
          requireNoTransaction();
        }
      });
    }
    return next.run(job);
  }

  private static void requireNoTransaction() {
    if (TransactionSynchronizationManager.isActualTransactionActive()) {
      throw new IllegalTransactionStateException("step and children cannot run inside a transaction, nor can sleep and waitForSignal, because a "
          + "rollback would not undo the saved step. Remove @Transactional from the handler, and open the transaction inside the step: call a "
          + "@Transactional method of another bean, or use a TransactionTemplate, as in "
          + "job.step(name, () -> transaction.executeWithoutResult(status -> ...))");
    }
  }

  private static @Nullable TransactionStatus innermostTransactionalMethod() {
    try {
      return TransactionAspectSupport.currentTransactionStatus();
    } catch (NoTransactionException none) {
      return null;
    }
  }

  /** Runs before the application's middleware, which may open a transaction or run a step. */
  @Override
  public int getOrder() {
    return HIGHEST_PRECEDENCE;
  }
}
