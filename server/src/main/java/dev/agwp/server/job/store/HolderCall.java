package dev.agwp.server.job.store;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.agwp.server.request.RequestMemory;

/**
 * Who calls for which job, by which claim: what the guard of every call of a holder compares.
 *
 * @param requestId the X-Request-Id of the call, for the audit log
 * @param memory of the request, whose response will contain the job
 */
public record HolderCall(
    String jobId, Holder holder, @JsonUnwrapped FencingToken token, @JsonIgnore String requestId, @JsonIgnore RequestMemory memory) {}
