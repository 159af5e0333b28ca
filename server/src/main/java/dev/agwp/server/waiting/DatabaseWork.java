package dev.agwp.server.waiting;

import dev.agwp.server.problem.ApiException;
import dev.agwp.server.storage.RepeatedFailure;
import org.apache.ibatis.exceptions.PersistenceException;

/** Repeated work that logs a database failure and retries on its next run. */
public abstract class DatabaseWork extends RepeatedWork {
  protected final RepeatedFailure failure;

  /** The task follows "could not" in the log, for example "check blocked jobs". */
  protected DatabaseWork(String threadName, long intervalMs, String task) {
    super(threadName, intervalMs);
    failure = new RepeatedFailure(getClass(), task);
  }

  /** As {@link #runOnce}, but may throw a database failure. */
  protected abstract void work(boolean last);

  @Override
  protected final void runOnce(boolean last) {
    try {
      work(last);
    } catch (ApiException | PersistenceException databaseFailed) {
      failure.log(databaseFailed);
    }
  }
}
