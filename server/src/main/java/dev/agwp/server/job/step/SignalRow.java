package dev.agwp.server.job.step;

import dev.agwp.server.http.message.Timestamps;
import dev.agwp.server.message.Signal;
import jakarta.annotation.Nullable;

/**
 * A signal, with what identifies its job.
 *
 * @param value JSON, or null in a list
 */
public record SignalRow(String jobId, String queue, @Nullable String uniqueKey, String name, String principal, long sentAt, @Nullable String value) {
  Signal toMessage() {
    return new Signal().jobId(jobId).name(name).principal(principal).sentAt(Timestamps.ofMillis(sentAt));
  }
}
