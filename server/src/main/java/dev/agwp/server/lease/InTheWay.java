package dev.agwp.server.lease;

/** A path that keeps the acquire with this ticket waiting. */
public record InTheWay(long ticket, String path) {}
