package dev.agwp.server.job.log;

import dev.agwp.server.http.message.Timestamps;
import dev.agwp.server.message.JobError;
import jakarta.annotation.Nullable;

/** The error that ended an attempt. */
public record AttemptError(String reason, @Nullable String message, long atMs) {
  JobError toMessage() {
    return new JobError().reason(reason).message(message).at(Timestamps.ofMillis(atMs));
  }
}
