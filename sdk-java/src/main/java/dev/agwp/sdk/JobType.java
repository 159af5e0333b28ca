package dev.agwp.sdk;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.agwp.sdk.internal.RoundTrip;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.nullness.NullMarked;
import dev.agwp.sdk.nullness.Nullable;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * A queue, the type of its payloads and the default fields of its jobs. Producers pass it to {@link AgwpClient#enqueue}, and workers to
 * {@link JobRouter#handle}. Immutable.
 *
 * <p>Jackson converts the payloads. Unknown fields are ignored. A missing field is null, or makes the payload invalid if its type is primitive. An
 * exception from the payload's constructor also makes the payload invalid.
 *
 * @param <P> the payload, usually a record; it must be written as a JSON object
 */
@NullMarked
public final class JobType<P> {
  private final String queue;
  private final Class<P> payloadType;
  private final Consumer<EnqueueJobRequest> defaults;
  private final JobCodec codec;
  private final RoundTrip roundTrip;

  private JobType(String queue, Class<P> payloadType, Consumer<EnqueueJobRequest> defaults, JobCodec codec, RoundTrip roundTrip) {
    this.queue = Objects.requireNonNull(queue, "queue");
    this.payloadType = Objects.requireNonNull(payloadType, "payloadType");
    this.defaults = defaults;
    this.codec = codec;
    this.roundTrip = roundTrip;
  }

  /** Returns a job type without defaults. */
  public static <P> JobType<P> of(String queue, Class<P> payloadType) {
    return new JobType<>(queue, payloadType, request -> {}, JobCodec.DEFAULT, new RoundTrip("payload", queue, false));
  }

  /** Returns a copy that also applies these defaults to each new request, as in {@code withDefaults(job -> job.maxAttempts(3L))}. */
  public JobType<P> withDefaults(Consumer<EnqueueJobRequest> moreDefaults) {
    return new JobType<>(queue, payloadType, defaults.andThen(moreDefaults), codec, roundTrip);
  }

  /** Returns a copy that converts payloads, results and step values with this mapper. Its settings replace the rules of the class comment. */
  public JobType<P> withMapper(ObjectMapper mapper) {
    return new JobType<>(queue, payloadType, defaults, new JobCodec(mapper), roundTrip);
  }

  /**
   * Returns a copy that rejects a payload which a handler would not receive as it was sent, such as a subclass, or a class with an ignored field
   * that its {@code equals} does not ignore too. Without this option, the first such payload causes a warning. A {@link TestJob} that runs the type's
   * handler is {@link TestJob#strict} too.
   */
  public JobType<P> strict() {
    return new JobType<>(queue, payloadType, defaults, codec, new RoundTrip("payload", queue, true));
  }

  /** The queue of this type's jobs. */
  public String queue() {
    return queue;
  }

  /**
   * Returns a new request with the queue, the defaults and the payload. Override fields with its setters, and pass it to {@code enqueueJob},
   * {@code enqueueJobs} or {@link TestJob#of}.
   *
   * @throws IllegalArgumentException if the payload cannot be written as a JSON object, or if the type is {@link #strict} and the payload would not
   *     arrive as sent
   */
  public EnqueueJobRequest request(P payload) {
    Map<String, @Nullable Object> json = codec.payload(payload);
    roundTrip.check(payload, () -> codec.decode(json, payloadType));
    EnqueueJobRequest request = new EnqueueJobRequest();
    defaults.accept(request);
    return request.queue(queue).payload(json);
  }

  /**
   * Returns the JSON for the {@code request} column of an outbox row, which {@code agwp-server relay} enqueues after your transaction commits.
   *
   * @throws IllegalArgumentException as {@link #request} does
   */
  public String outboxJson(P payload) {
    return outboxJson(payload, request -> {});
  }

  /** Like {@link #outboxJson(Object)}, with fields that override the defaults, as in {@code job -> job.sequenceKey("order-42")}. */
  public String outboxJson(P payload, Consumer<EnqueueJobRequest> overrides) {
    EnqueueJobRequest request = request(payload);
    overrides.accept(request);
    return Enqueueing.toJson(request);
  }

  boolean isStrict() {
    return roundTrip.isStrict();
  }

  Class<P> payloadType() {
    return payloadType;
  }

  JobCodec codec() {
    return codec;
  }
}
