package dev.agwp.server.job.log;

import jakarta.annotation.Nullable;

/**
 * Identifies an attempt of a job.
 *
 * @param attempt the fencing token, or null for the latest attempt
 */
public record AttemptId(String jobId, @Nullable Long attempt) {}
