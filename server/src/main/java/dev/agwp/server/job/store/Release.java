package dev.agwp.server.job.store;

import com.fasterxml.jackson.annotation.JsonUnwrapped;

/** What {@link HolderMapper#release} hands back. */
public record Release(@JsonUnwrapped HolderCall call, int delaySeconds) implements OfHolder {}
