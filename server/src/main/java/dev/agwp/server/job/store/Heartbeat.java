package dev.agwp.server.job.store;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonUnwrapped;

/** What {@link HolderMapper#heartbeat} writes. A null {@code leaseSeconds} keeps the length of the lease. */
public record Heartbeat(@JsonUnwrapped HolderCall call, Integer leaseSeconds, Integer progress, String statusMessage, @JsonIgnore boolean withPayload)
    implements OfHolder {}
