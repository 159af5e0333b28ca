package dev.agwp.server.lease.integration;

import dev.agwp.server.job.write.JobListener;
import dev.agwp.server.storage.Transaction;
import dev.agwp.spec.audit.Event;
import dev.agwp.spec.audit.Event.Field;
import java.util.List;

/** Changes that jobs validate: they move as their jobs do, and what was built since without them keeps them from being validated again. */
public final class ValidatedChanges implements JobListener {
  @Override
  public void changed(Transaction tx, List<Event> events) {
    IntegrationEvents.moved(tx, events);
  }

  @Override
  public void retried(Transaction tx, List<String> jobIds) {
    Revival.require(tx, jobIds);
  }

  @Override
  public void replaced(Transaction tx, String jobId, Event copy) {
    Revival.require(tx, List.of(jobId));
    if (IntegrationMapper.of(tx).replaceJob(jobId, copy.text(Field.JOB_ID)) > 0) {
      IntegrationEvents.movedToCopy(tx, copy);
    }
  }
}
