package dev.agwp.sdk;

import dev.agwp.sdk.internal.DecodingRules;
import dev.agwp.sdk.internal.InvalidResultException;
import dev.agwp.sdk.model.JobOutcome;
import dev.agwp.sdk.nullness.NullMarked;
import dev.agwp.sdk.nullness.Nullable;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A handler that passes each job through middleware to the handler of the job's queue and type. Register the handlers, then build the worker:
 * {@code Worker.builder(client, label, router.queues()).handler(router)}. Thread-safe.
 *
 * <p>A job without a type goes to the handler of its queue's unnamed job type. A job whose type has no handler is postponed without using an attempt.
 */
@NullMarked
public final class JobRouter implements JobHandler {
  private static final long POSTPONEMENT_SECONDS_MAX = 300;

  private final Map<Route, JobHandler> handlers = new ConcurrentHashMap<>();
  private final ThrottledWarning unknownType = new ThrottledWarning("queue {} has no handler for the type {}, so this worker postpones such jobs");
  private final List<JobMiddleware> middleware = new CopyOnWriteArrayList<>();

  private record Route(String queue, @Nullable String type) {}

  /** Creates a router without handlers or middleware. */
  public JobRouter() {}

  /** Handles the jobs of one {@link JobType}. */
  @FunctionalInterface
  public interface Handler<P> {
    /**
     * Runs on a thread that is interrupted as for {@link JobHandler#run}.
     *
     * @return an {@link Outcome}, or the result of a job that has passed. A value that is not a JSON object becomes {@code {"value": ...}}, and null
     *     means no result. A returned exception counts as thrown, and a future is an error
     * @throws JobFailedException to complete the job with the outcome {@code failed}
     * @throws Exception to have the job retried, with the reason {@code handler_failed}
     */
    @Nullable
    Object run(P payload, ClaimedJob job) throws Exception;
  }

  /** A {@link Handler} without a return value. The job passes if the handler returns. */
  @FunctionalInterface
  public interface VoidHandler<P> {
    /** Throws as {@link Handler#run} does. */
    void run(P payload, ClaimedJob job) throws Exception;
  }

  /** A {@link Handler} whose return type the compiler checks. */
  @FunctionalInterface
  public interface ResultHandler<P, R extends @Nullable Object> {
    /** Throws as {@link Handler#run} does. */
    R run(P payload, ClaimedJob job) throws Exception;
  }

  /**
   * Registers the handler of a job type. A job whose payload does not decode becomes dead, with the reason {@code invalid_payload}.
   *
   * @throws IllegalArgumentException if the queue already has a handler for the type
   */
  public <P> JobRouter handle(JobType<P> type, Handler<? super P> handler) {
    Objects.requireNonNull(handler, "handler");
    return add(new Route(type.queue(), type.name()), job -> runTyped(type, handler, job));
  }

  /** Like {@link #handle(JobType, Handler)}, for a declared result. If the result would not arrive as sent, the job becomes dead. */
  public <P, R extends @Nullable Object> JobRouter handle(JobTypeWithResult<P, R> type, ResultHandler<? super P, ? extends R> handler) {
    Objects.requireNonNull(handler, "handler");
    return handle(type.jobType(), (payload, job) -> type.passed(handler.run(payload, job)));
  }

  /**
   * Like {@link #handle(JobTypeWithResult, ResultHandler)}, for a handler that signs its result or postpones its job. It passes the job by returning
   * {@link JobTypeWithResult#passed}. If the result of a passed outcome is not of the declared type, the job becomes dead.
   */
  public <P> JobRouter handleOutcome(JobTypeWithResult<P, ?> type, ResultHandler<? super P, Outcome> handler) {
    Objects.requireNonNull(handler, "handler");
    return handle(type.jobType(), (payload, job) -> {
      Outcome outcome = Objects.requireNonNull(handler.run(payload, job), "the handler returned no outcome");
      if (outcome.verdictWord().equals(JobOutcome.PASSED.getValue())) {
        try {
          type.decode(outcome.snapshot().result());
        } catch (IllegalArgumentException invalid) {
          throw new InvalidResultException(String.valueOf(invalid.getMessage()));
        }
      }
      return outcome;
    });
  }

  /**
   * Registers an untyped handler for the queue's jobs that have no type.
   *
   * @throws IllegalArgumentException if the queue already has a handler
   */
  public JobRouter handle(String queue, JobHandler handler) {
    return add(new Route(Objects.requireNonNull(queue, "queue"), null), handler);
  }

  private JobRouter add(Route route, JobHandler handler) {
    if (handlers.putIfAbsent(route, handler) != null) {
      String forType = route.type() == null ? "" : " for the type " + route.type();
      throw new IllegalArgumentException("queue " + route.queue() + " already has a handler" + forType);
    }
    return this;
  }

  /** Like {@link #handle(JobType, Handler)}, for a handler without a return value. */
  public <P> JobRouter handleVoid(JobType<P> type, VoidHandler<? super P> handler) {
    Objects.requireNonNull(handler, "handler");
    return handle(type, (payload, job) -> {
      handler.run(payload, job);
      return null;
    });
  }

  /** Adds middleware around every handler, whenever that handler is registered. The first middleware is the outermost. */
  public JobRouter use(JobMiddleware next) {
    middleware.add(Objects.requireNonNull(next, "middleware"));
    return this;
  }

  /** The queues that have a handler, sorted by name. */
  public List<String> queues() {
    return handlers.keySet().stream().map(Route::queue).distinct().sorted().toList();
  }

  /**
   * Runs the middleware and the handler of the job's queue and type.
   *
   * @throws IllegalStateException if the job has no type, and its queue has no handler for such jobs
   */
  @Override
  public Outcome run(ClaimedJob job) throws Exception {
    return runFrom(0, job);
  }

  private Outcome runFrom(int index, ClaimedJob job) throws Exception {
    try {
      if (index < middleware.size()) {
        return runMiddleware(index, job);
      }
      String type = job.job().getType();
      JobHandler handler = handlers.get(new Route(job.job().getQueue(), type));
      if (handler == null && type != null) {
        return postpone(job, type);
      }
      if (handler == null) {
        String which = queues().contains(job.job().getQueue()) ? " for jobs without a type" : "";
        throw new IllegalStateException("queue " + job.job().getQueue() + " has no handler" + which + "; the router has " + queues());
      }
      return handler.run(job);
    } catch (JobFailedException failed) {
      return Outcome.failed(failed.getMessage() == null ? null : Outcome.cut(failed.getMessage()));
    }
  }

  private Outcome postpone(ClaimedJob job, String type) {
    long seconds = Math.min(job.attempts(), POSTPONEMENT_SECONDS_MAX);
    job.log().print("This worker has no handler for the type " + type + ", so it postponed the job by " + seconds + " s.\n");
    unknownType.log(job.job().getQueue(), type);
    return Outcome.postpone(Duration.ofSeconds(seconds));
  }

  private Outcome runMiddleware(int index, ClaimedJob job) throws Exception {
    AtomicBoolean receivedNull = new AtomicBoolean();
    Outcome outcome = middleware.get(index).run(job, inner -> {
      Outcome next = runFrom(index + 1, inner);
      receivedNull.set(next == null);
      return next;
    });
    // A null that comes from an untyped handler is not the middleware's mistake.
    if (outcome != null || receivedNull.get()) {
      return outcome;
    }
    String name = middleware.get(index).getClass().getName().replaceFirst("\\$\\$Lambda.*", " lambda");
    return Outcome.retry("no_outcome", "middleware " + (index + 1) + " (" + name + ") returned no outcome; return the next handler's outcome", null);
  }

  private static <P> Outcome runTyped(JobType<P> type, Handler<? super P> handler, ClaimedJob job) throws Exception {
    job.setTypeStrict(type.isStrict());
    job.setCodec(type.codec());
    P payload;
    try {
      payload = type.codec().decode(job.payload(), type.payloadType());
    } catch (DecodingRules.Mismatch invalid) {
      return Outcome.giveUp("invalid_payload", Outcome.cut(String.valueOf(invalid.getMessage())));
    }
    Object returned = handler.run(payload, job);
    if (returned instanceof Outcome outcome) {
      return outcome;
    }
    // Jackson would write these as beans, and the job would pass.
    if (returned instanceof Exception error) {
      throw error;
    }
    if (returned instanceof Future || returned instanceof CompletionStage || returned instanceof Throwable) {
      throw new IllegalStateException("the handler returned a " + returned.getClass().getName() + "; it must finish its work and return the result");
    }
    return Outcome.passedWith(() -> type.codec().result(returned));
  }
}
