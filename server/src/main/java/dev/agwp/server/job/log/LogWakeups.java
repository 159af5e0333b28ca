package dev.agwp.server.job.log;

import dev.agwp.server.job.write.JobListener;
import dev.agwp.server.queue.AfterCommit;
import dev.agwp.server.storage.Transaction;
import dev.agwp.spec.audit.Event;
import dev.agwp.spec.audit.Event.Field;
import java.util.List;

/** Wakes the readers of a job's log when the job changes, because the change may have ended an attempt. Forwards every call to another listener. */
public final class LogWakeups implements JobListener {
  private final LogWaiters waiters;
  private final JobListener next;

  public LogWakeups(LogWaiters waiters, JobListener next) {
    this.waiters = waiters;
    this.next = next;
  }

  @Override
  public void changed(Transaction tx, List<Event> events) {
    next.changed(tx, events);
    if (waiters.waiting() > 0 && !events.isEmpty()) {
      tx.participant(AfterCommit.class).tell(() -> events.forEach(event -> waiters.wake(event.text(Field.JOB_ID))));
    }
  }

  @Override
  public void retried(Transaction tx, List<String> jobIds) {
    next.retried(tx, jobIds);
  }

  @Override
  public void replaced(Transaction tx, String jobId, Event copy) {
    next.replaced(tx, jobId, copy);
  }
}
