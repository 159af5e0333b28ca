package dev.agwp.sdk;

import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.model.Step;
import dev.agwp.sdk.model.WaitInStepRequest;
import dev.agwp.sdk.nullness.NullMarked;
import dev.agwp.sdk.nullness.Nullable;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Where the steps of one job are kept: on the server, or in memory for a {@link TestJob}. */
@NullMarked
interface StepStore {
  /** Returns null if the job has no such step. */
  @Nullable
  Step find(String name);

  /** Returns the stored step. */
  Step save(String name, Map<String, @Nullable Object> value);

  /** Enqueues the children once, and returns them in stored order if all have finished. Returns nothing for another kind of step. */
  Optional<List<Job>> children(String name, List<EnqueueJobRequest> jobs);

  /** Saves a sleep or a wait for a signal once, and returns the step if the wait has ended. The request has no worker or fencing token yet. */
  Step waitIn(WaitInStepRequest request);
}
