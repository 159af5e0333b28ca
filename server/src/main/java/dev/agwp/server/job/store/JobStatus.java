package dev.agwp.server.job.store;

/** What of a {@link JobRow} tells why a call of a holder is refused. None of it is long. */
public record JobStatus(String jobId, String queue, String state, String claimedBy, long attempts, String outcome, String attestationDigest) {}
