package dev.agwp.server.job.claim;

import dev.agwp.server.job.store.Claiming;
import dev.agwp.server.job.write.WriteResult;
import dev.agwp.server.request.Deadline;
import java.util.List;

/** Makes one attempt for waiting claims that name the same queues. */
@FunctionalInterface
public interface Claims {
  /** Returns the result of each request, in order: its jobs, which may be none, or its rejection. */
  List<WriteResult> attempt(Deadline deadline, List<Claiming> requests);
}
