package dev.agwp.sdk;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.agwp.sdk.internal.RoundTrip;
import dev.agwp.sdk.internal.ValueType;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.SignalJobRequest;
import dev.agwp.sdk.model.UpdateScheduleRequest;
import dev.agwp.sdk.nullness.NullMarked;
import dev.agwp.sdk.nullness.Nullable;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * A queue, an optional name, the type of its payloads and the default fields of its jobs. Producers pass it to {@link AgwpClient#enqueue}, and
 * workers to {@link JobRouter#handle}. Immutable.
 *
 * <p>Jackson converts the payloads, and never one kind of JSON value into another. Unknown fields are ignored. A missing or null field makes the
 * payload invalid, unless it is an {@code Optional}, has a runtime annotation named {@code Nullable}, or has a default other than null, 0 and false.
 * An exception from the payload's constructor also makes the payload invalid.
 *
 * @param <P> the payload, usually a record; it must be written as a JSON object
 */
@NullMarked
public final class JobType<P> {
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._:-]{1,256}");

  private final String queue;
  private final @Nullable String name;
  private final Class<P> payloadType;
  private final Consumer<EnqueueJobRequest> defaults;
  private final JobCodec codec;
  private final RoundTrip roundTrip;

  private JobType(String queue, @Nullable String name, Class<P> payloadType, Consumer<EnqueueJobRequest> defaults, JobCodec codec,
      RoundTrip roundTrip) {
    this.queue = Objects.requireNonNull(queue, "queue");
    this.name = name;
    this.payloadType = Objects.requireNonNull(payloadType, "payloadType");
    this.defaults = defaults;
    this.codec = codec;
    this.roundTrip = roundTrip;
  }

  /** Returns a job type without defaults. */
  public static <P> JobType<P> of(String queue, Class<P> payloadType) {
    return new JobType<>(queue, null, payloadType, request -> {}, JobCodec.DEFAULT, new RoundTrip("payload", queue, true));
  }

  /**
   * Returns a copy whose jobs have this {@code type}, so that it can share its queue with other job types.
   *
   * @param name 1 to 256 characters of {@code A-Z a-z 0-9 . _ : -}
   * @throws IllegalArgumentException if the name is malformed
   */
  public JobType<P> named(String name) {
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException("the name of a job type must be 1 to 256 characters of A-Z a-z 0-9 . _ : -, got \"" + name + "\"");
    }
    return new JobType<>(queue, name, payloadType, defaults, codec, roundTrip);
  }

  /** Returns this job type with a declared result. Call this method last, after the other options. */
  public <R extends @Nullable Object> JobTypeWithResult<P, R> returning(Class<R> resultType) {
    return new JobTypeWithResult<>(this, ValueType.of(Objects.requireNonNull(resultType, "resultType")));
  }

  /** Like {@link #returning(Class)}, for a generic type such as {@code new TypeReference<List<String>>() {}}. */
  public <R extends @Nullable Object> JobTypeWithResult<P, R> returning(TypeReference<R> resultType) {
    return new JobTypeWithResult<>(this, ValueType.of(resultType));
  }

  /** Returns a copy that also applies these defaults to each new request, as in {@code withDefaults(job -> job.maxAttempts(3L))}. */
  public JobType<P> withDefaults(Consumer<EnqueueJobRequest> moreDefaults) {
    return new JobType<>(queue, name, payloadType, defaults.andThen(moreDefaults), codec, roundTrip);
  }

  /** Returns a copy that converts payloads, results, steps and signals with this mapper. Its settings replace the rules of the class comment. */
  public JobType<P> withMapper(ObjectMapper mapper) {
    return new JobType<>(queue, name, payloadType, defaults, new JobCodec(mapper), roundTrip);
  }

  /** Same as {@code strict(true)}, which is the default. */
  public JobType<P> strict() {
    return strict(true);
  }

  /**
   * Returns a copy that does or does not reject a payload which a handler would not receive as it was sent, such as a subclass, or a class with an
   * ignored field that its {@code equals} does not ignore too. With false, the first such payload causes a warning, and a {@link TestJob} that runs
   * the type's handler only warns too. The rules for decoding apply in either case.
   */
  public JobType<P> strict(boolean enabled) {
    return new JobType<>(queue, name, payloadType, defaults, codec, new RoundTrip("payload", queue, enabled));
  }

  /** The queue of this type's jobs. */
  public String queue() {
    return queue;
  }

  /** The {@code type} of this type's jobs, or null if it has no name. */
  public @Nullable String name() {
    return name;
  }

  /**
   * Returns a new request with the queue, the type, the defaults and the payload. Override fields with its setters, and pass it to
   * {@code enqueueJob}, {@code enqueueJobs} or {@link TestJob#of}.
   *
   * @throws IllegalArgumentException if the payload cannot be written as a JSON object, if the type is {@link #strict} and the payload would not
   *     arrive as sent, or if the defaults set {@code type}
   */
  public EnqueueJobRequest request(P payload) {
    Map<String, @Nullable Object> json = codec.payload(payload);
    roundTrip.check(payload, () -> codec.decode(json, payloadType));
    return apply(defaults, new EnqueueJobRequest().type(name)).queue(queue).payload(json);
  }

  /**
   * Returns a request for {@code updateSchedule}, whose job is that of {@link #request}. It omits the defaults that cannot apply to every run:
   * {@code run_at}, {@code delay_seconds}, {@code max_delay_seconds}, {@code start_by}, {@code request_id}, {@code sequence_version}, {@code name}
   * and {@code after}.
   */
  public UpdateScheduleRequest schedule(String cron, P payload) {
    return new UpdateScheduleRequest().cron(cron).job(request(payload).runAt(null).delaySeconds(null).maxDelaySeconds(null).startBy(null)
        .requestId(null).sequenceVersion(null).name(null).after(null));
  }

  /**
   * Returns a request for {@code signalJob} whose value is converted with this type's {@link #withMapper mapper}. Set its {@code jobId}, or its
   * {@code queue} and {@code uniqueKey}. Without a mapper of your own, {@link AgwpClient#signal} is shorter.
   */
  public SignalJobRequest signal(String signalName, @Nullable Object value) {
    return codec.signal(signalName, value);
  }

  /**
   * Returns the JSON for the {@code request} column of an outbox row, which {@code agwp-server relay} enqueues after your transaction commits.
   *
   * @throws IllegalArgumentException as {@link #request} does, and if the server would reject the job, so that your transaction rolls back
   */
  public String outboxJson(P payload) {
    return outboxJson(payload, request -> {});
  }

  /** Like {@link #outboxJson(Object)}, with fields that override the defaults, as in {@code job -> job.sequenceKey("order-42")}. */
  public String outboxJson(P payload, Consumer<EnqueueJobRequest> overrides) {
    EnqueueJobRequest request = apply(overrides, request(payload));
    ServerLimits.requireEnqueueable(request);
    return Enqueueing.toJson(request);
  }

  private EnqueueJobRequest apply(Consumer<EnqueueJobRequest> options, EnqueueJobRequest request) {
    options.accept(request);
    if (!Objects.equals(name, request.getType())) {
      throw new IllegalArgumentException("type cannot be a default or an override; set it with JobType.named");
    }
    return request;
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
