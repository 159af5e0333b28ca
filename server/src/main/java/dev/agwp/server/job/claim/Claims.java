package dev.agwp.server.job.claim;

import dev.agwp.server.job.store.Claiming;
import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.request.Deadline;
import java.util.List;
import java.util.function.Supplier;

/** How claims that wait try to get jobs. */
@FunctionalInterface
public interface Claims {
  /** For each, in their order, what gives its jobs, none where there were none for it, or throws its refusal. */
  List<Supplier<List<JobRow>>> tryTogether(Deadline deadline, List<Claiming> wanted);
}
