package dev.agwp.server.job.store;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonUnwrapped;

/** What {@link HolderMapper#heartbeat} writes. */
public record Heartbeat(@JsonUnwrapped HolderCall call, int leaseSeconds, Integer progress, String statusMessage, @JsonIgnore boolean withPayload)
    implements OfHolder {}
