package dev.agwp.server.retention;

/**
 * A job that has ended.
 *
 * @param isOld whether it ended long enough ago to be removed
 * @param isYoung whether it was enqueued so late that neither it nor any after it can have
 * @param bytes what it weighs with its attestation and logs; 0 where it ended too late to be removed
 */
public record EndedRow(long seq, boolean isOld, boolean isYoung, long bytes) {}
