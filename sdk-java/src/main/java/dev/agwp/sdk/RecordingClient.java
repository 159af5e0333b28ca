package dev.agwp.sdk;

import dev.agwp.sdk.internal.DecodingRules;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.nullness.NullMarked;
import java.util.List;
import java.util.Objects;

/**
 * A client for unit tests of producers, which needs no server. It records the jobs of {@code enqueue}, {@code enqueueJob} and {@code enqueueJobs},
 * and returns them as queued. It does not deduplicate or run jobs. Every other operation throws an {@link UnsupportedOperationException}.
 * Thread-safe.
 */
@NullMarked
public final class RecordingClient extends AgwpClient {
  private final Recorder recorder;

  /** Creates a client without jobs. Clients that derive from it, such as {@link #withIdempotentEnqueue}, record into the same list. */
  public RecordingClient() {
    this(new Recorder());
  }

  private RecordingClient(Recorder recorder) {
    super(new Transport(recorder));
    this.recorder = recorder;
  }

  /** Returns copies of the enqueued requests in order, with the decimals of payloads as BigDecimals. Each job of a batch is one request. */
  public List<EnqueueJobRequest> requests() {
    return recorder.requests();
  }

  /**
   * Returns the payloads of the jobs with the queue and the name of this type, in order, as a handler would receive them.
   *
   * @throws IllegalStateException if a payload does not decode
   */
  public <P> List<P> payloads(JobType<P> type) {
    return requests().stream().filter(request -> type.queue().equals(request.getQueue()) && Objects.equals(type.name(), request.getType()))
        .map(request -> decode(type, request)).toList();
  }

  /** Like {@link #payloads(JobType)}. */
  public <P> List<P> payloads(JobTypeWithResult<P, ?> type) {
    return payloads(type.jobType());
  }

  /** Forgets the recorded jobs. */
  public void clear() {
    recorder.clear();
  }

  private static <P> P decode(JobType<P> type, EnqueueJobRequest request) {
    try {
      return type.codec().decode(TestJob.of(request).claimed().payload(), type.payloadType());
    } catch (DecodingRules.Mismatch invalid) {
      throw new IllegalStateException("a recorded job of queue " + type.queue() + " does not decode: " + invalid.getMessage(), invalid);
    }
  }
}
