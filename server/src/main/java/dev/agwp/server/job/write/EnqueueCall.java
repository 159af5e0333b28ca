package dev.agwp.server.job.write;

import dev.agwp.server.job.graph.JobGraph;
import dev.agwp.server.job.idempotency.RequestIds;
import dev.agwp.server.job.store.NewJob;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.request.RequestMemory;
import jakarta.annotation.Nullable;
import java.util.List;
import java.util.function.IntFunction;

/**
 * The jobs of one enqueueing.
 *
 * @param graph null if no job has a name or a dependency to resolve
 * @param prefix the path of the job at a place in the request, such as {@code jobs[3].}
 * @param memory for the existing jobs that are returned in place of duplicates; null to omit duplicates instead
 */
public record EnqueueCall(List<NewJob> jobs, @Nullable JobGraph graph, RequestIds requestIds, IntFunction<String> prefix,
    @Nullable RequestMemory memory) {

  /**
   * The jobs of a request, which may depend on each other. A duplicate returns the job with its request ID or unique key.
   *
   * @throws ApiException {@code invalid_argument} if the jobs do not form a valid graph
   */
  public static EnqueueCall ofRequest(List<NewJob> jobs, RequestIds requestIds, IntFunction<String> prefix, RequestMemory memory) {
    return new EnqueueCall(jobs, JobGraph.isAmong(jobs) ? new JobGraph(jobs, prefix) : null, requestIds, prefix, memory);
  }

  /** Unrelated jobs, which get no edges. A job whose unique key is in use is omitted. */
  public static EnqueueCall of(List<NewJob> jobs) {
    return new EnqueueCall(jobs, null, RequestIds.NONE, place -> "", null);
  }
}
