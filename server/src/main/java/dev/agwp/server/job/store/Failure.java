package dev.agwp.server.job.store;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonUnwrapped;

/**
 * What {@link HolderMapper#fail} writes.
 *
 * @param retryDelayMs null for the backoff of the job's attempts
 * @param jitterPermille 0..1000: how much of what jitter may take off that backoff it does
 * @param next null for nothing
 */
public record Failure(
    @JsonUnwrapped HolderCall call,
    String reason,
    String message,
    Long retryDelayMs,
    int jitterPermille,
    boolean terminal,
    @JsonIgnore Claiming next) implements OfHolder {}
