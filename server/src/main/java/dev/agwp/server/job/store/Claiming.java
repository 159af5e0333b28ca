package dev.agwp.server.job.store;

import com.fasterxml.jackson.annotation.JsonIgnore;
import dev.agwp.server.caller.Caller;
import dev.agwp.server.message.ClaimNext;
import dev.agwp.server.request.RequestMemory;
import java.util.Arrays;
import java.util.List;

/**
 * What {@link ClaimMapper#claim} gives to one request.
 *
 * @param maxJobs how many jobs the worker can start immediately
 * @param maxJobsAhead how many further jobs may wait in the worker
 * @param requestId null when the request has none
 * @param httpRequestId the X-Request-Id of the call, for the audit log
 * @param memory of the request, whose response will contain the jobs
 */
public record Claiming(
    @JsonIgnore List<String> queues, Holder holder, int leaseSeconds, @JsonIgnore int maxJobs, @JsonIgnore int maxJobsAhead, String requestId,
    @JsonIgnore String httpRequestId, @JsonIgnore RequestMemory memory) implements JobCall {
  public static final int LEASE_SECONDS_DEFAULT = 60;
  private static final int MAX_JOBS_DEFAULT = 1;
  private static final int JOBS_PER_RESPONSE = 1_000;
  private static final long PAYLOAD_BYTES_MAX = 8 * 1024 * 1024;

  public static Claiming of(
      Holder holder, List<String> queues, Integer leaseSeconds, Integer maxJobs, String requestId, String httpRequestId, RequestMemory memory) {
    return new Claiming(
        queues.stream().distinct().toList(),
        holder,
        leaseSeconds == null ? LEASE_SECONDS_DEFAULT : leaseSeconds,
        maxJobs == null ? MAX_JOBS_DEFAULT : maxJobs,
        0,
        requestId,
        httpRequestId,
        memory);
  }

  /** Null for null. */
  public static Claiming next(Caller caller, HolderCall call, ClaimNext request) {
    if (request == null) {
      return null;
    }
    caller.checkQueues("claim_next.queues", request.getQueues());
    return of(call.holder(), request.getQueues(), request.getLeaseSeconds(), MAX_JOBS_DEFAULT, request.getRequestId(), call.requestId(),
        call.memory());
  }

  @Override
  public Object subject() {
    return Arrays.asList(holder, requestId);
  }

  /** Returns this request with up to that many jobs ahead. */
  public Claiming withJobsAhead(int jobs) {
    int ahead = Math.min(jobs, JOBS_PER_RESPONSE - maxJobs);
    return new Claiming(queues, holder, leaseSeconds, maxJobs, ahead, requestId, httpRequestId, memory);
  }

  public int maxJobsInAll() {
    return maxJobs + maxJobsAhead;
  }

  /** Returns {@code maxJobs}, or fewer while the server is low on memory. */
  public int maxJobsNow() {
    return memory.roomForRows(maxJobs);
  }

  /** What the payloads that one statement claims may have together, which are all in memory at once. */
  public long payloadBytesMax() {
    return memory.room(PAYLOAD_BYTES_MAX);
  }

  /** Whether the same request, told before, has claimed the job. */
  public boolean gave(JobRow job) {
    return holder.name().equals(job.claimedBy()) && requestId.equals(job.claimRequestId());
  }
}
