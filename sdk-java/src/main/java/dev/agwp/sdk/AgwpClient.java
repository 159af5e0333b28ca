package dev.agwp.sdk;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.agwp.sdk.internal.AwaitedResult;
import dev.agwp.sdk.model.ClaimJobRequest;
import dev.agwp.sdk.model.CompleteJobsRequest;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.EnqueueJobsRequest;
import dev.agwp.sdk.model.FailJobsRequest;
import dev.agwp.sdk.model.HeartbeatJobsRequest;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.model.JobCompletion;
import dev.agwp.sdk.model.JobFailure;
import dev.agwp.sdk.model.JobHeartbeat;
import dev.agwp.sdk.model.JobResult;
import dev.agwp.sdk.model.Signal;
import dev.agwp.sdk.nullness.NullMarked;
import dev.agwp.sdk.nullness.Nullable;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * A client of one server, with a method for each operation of the contract. Threads may share it.
 *
 * <p>Every method throws {@link AgwpException} when the server refuses, as {@link AccessRefusedException} when it refuses the caller
 * whatever the call, and {@link NoAnswerException} when no answer came. A call is repeated by itself, with growing random pauses, only where
 * that can do no harm: when the connection was refused, when the server answered 429, and, for operations that are safe to repeat, when it
 * answered 502 to 504 or the answer was lost. Each method says which it is.
 *
 * <p>Where the contract lets the client make a {@code request_id} and the request has none, one is set in the request: use a new request for
 * a new call. An id or name that cannot stand in a path is an {@link IllegalArgumentException}.
 */
@NullMarked
public class AgwpClient extends Operations implements AutoCloseable {
  AgwpClient(Transport transport) {
    super(transport);
  }

  /** @param server where it is reached, for example {@code http://127.0.0.1:8080} */
  public static Builder builder(URI server) {
    return new Builder(server);
  }

  /** What a client is made with. */
  public static final class Builder {
    private static final int TRIES_MAX_DEFAULT = 5;

    private final URI server;
    private Duration connectTimeout = Duration.ofSeconds(10);
    private Duration requestTimeout = Duration.ofSeconds(30);
    private int triesMax = TRIES_MAX_DEFAULT;
    private @Nullable Supplier<String> token;
    private boolean insecureToken;
    private boolean checksVersionBeforeChanges;
    private ObjectMapper json = ExactDecimals.JSON;
    private @Nullable SSLContext sslContext;
    private Consumer<HttpResponse<?>> responseListener = response -> {};

    private Builder(URI server) {
      this.server = ClientOptions.server(server);
    }

    /** How long to wait for a connection. More than 0. Defaults to 10 seconds. */
    public Builder connectTimeout(Duration timeout) {
      connectTimeout = ClientOptions.positive("connectTimeout", timeout);
      return this;
    }

    /** How long to wait for all of an answer, beside what the call asks the server to wait. More than 0. Defaults to 30 seconds. */
    public Builder requestTimeout(Duration timeout) {
      requestTimeout = ClientOptions.positive("requestTimeout", timeout);
      return this;
    }

    /** How often a call is tried in all, where it may be repeated. 1..100; 1 never repeats. Defaults to 5. */
    public Builder triesMax(int tries) {
      triesMax = ClientOptions.tries(tries);
      return this;
    }

    /** The bearer token that says who calls. Defaults to none. */
    public Builder token(String value) {
      String checked = Bearer.checked(value);
      return token(() -> checked);
    }

    /**
     * Where the token comes from, asked before each request, so that a changed token is used from then on; it may be asked by several
     * threads at once. Whatever it throws ends that request as if the server could not be reached. It must answer soon: no timeout ends it,
     * and its time counts against a lease. Where it takes more than a third of one, the claim or the file lease may be given up as lost.
     */
    public Builder token(@Nullable Supplier<String> source) {
      token = source;
      return this;
    }

    /** Sends the token over plain http to hosts other than this machine too, where whoever stands between can read it. Not by default. */
    public Builder allowInsecureToken() {
      insecureToken = true;
      return this;
    }

    /**
     * Rejects a server older than 1.10.0 before it receives a change, whose unknown fields it would ignore. This costs one {@code GET /} unless the
     * previous response showed the version. By default, the client detects such a server from the response to the change.
     */
    public Builder checkVersionBeforeChanges() {
      checksVersionBeforeChanges = true;
      return this;
    }

    /** Whom to trust for https, and which certificate to show. Defaults to what the Java runtime trusts. */
    public Builder sslContext(@Nullable SSLContext context) {
      sslContext = context;
      return this;
    }

    /** Trusts the authorities in a PEM file for https, and no others. Defaults to those the Java runtime trusts. */
    public Builder caFile(Path pem) {
      return sslContext(Trust.in(pem));
    }

    /**
     * Passes every HTTP response to the listener, for example to record metrics or to read the server's {@code Date} header. The listener runs on
     * the thread of the call, and must not throw. Defaults to none.
     */
    public Builder onResponse(Consumer<HttpResponse<?>> listener) {
      responseListener = listener;
      return this;
    }

    /** Same as {@code exactDecimals(true)}, which is the default. */
    public Builder exactDecimals() {
      return exactDecimals(true);
    }

    /**
     * Whether a number of an untyped payload or result that a {@code Double} would round, such as 12345678901234567.89, is read as a
     * {@code BigDecimal}. Defaults to true. Every other number with a fraction or an exponent is a {@code Double}.
     */
    public Builder exactDecimals(boolean enabled) {
      json = enabled ? ExactDecimals.JSON : ReceivedObject.JSON;
      return this;
    }

    /**
     * Reads every number of a payload or result that has a fraction or an exponent as a {@code BigDecimal}, which prints as the server returned it:
     * 3.10 stays 3.10. Use this to pass a payload on unchanged. It replaces {@link #exactDecimals}; the later call wins.
     */
    public Builder verbatimDecimals() {
      json = VerbatimDecimals.JSON;
      return this;
    }

    /** @throws IllegalArgumentException when there is a token and the server's URL is plain http to another machine */
    public AgwpClient build() {
      if (token != null && !insecureToken && !Bearer.isSafeAt(server)) {
        throw new IllegalArgumentException("the token would be sent unencrypted to " + server
            + "; use https, or allow it (allowInsecureToken, --allow-insecure-token)");
      }
      boolean staysHere = token != null && !insecureToken && server.getScheme().equals("http");
      Connections connections = ClientOptions.connections(server, connectTimeout, sslContext, staysHere);
      connections.onResponse(responseListener);
      return new AgwpClient(new Transport(server, connections, new Bearer(token), json, requestTimeout, triesMax,
          new ServerVersionCheck(checksVersionBeforeChanges)));
    }
  }

  /**
   * This client with another {@link Builder#requestTimeout}, for one call or for many. The two share their connections, and closing one
   * closes both.
   */
  public AgwpClient withRequestTimeout(Duration timeout) {
    return new AgwpClient(transport.withRequestTimeout(ClientOptions.positive("requestTimeout", timeout)));
  }

  /** This client with another {@link Builder#triesMax}, 1..100, in the way of {@link #withRequestTimeout}. */
  public AgwpClient withTriesMax(int tries) {
    return new AgwpClient(transport.withTriesMax(ClientOptions.tries(tries)));
  }

  /**
   * Returns a client that retries as the policy decides. The policy replaces {@link Builder#triesMax} and the default delays, until a later
   * {@link #withTriesMax}. The two clients share their connections.
   */
  public AgwpClient withRetryPolicy(RetryPolicy policy) {
    return new AgwpClient(transport.withRetryPolicy(policy));
  }

  /** Same as {@code withIdempotentEnqueue(true)}, which is the default. */
  public AgwpClient withIdempotentEnqueue() {
    return withIdempotentEnqueue(true);
  }

  /**
   * Returns a client that does or does not give each enqueued job a random {@code request_id}, unless the job has one. By default a client does, and
   * therefore retries an enqueue after a lost response. The two clients share their connections.
   */
  public AgwpClient withIdempotentEnqueue(boolean enabled) {
    return new AgwpClient(transport.withIdempotentEnqueue(enabled));
  }

  /** The operations as futures. Each call that runs takes a daemon thread, of which there are as many as needed. */
  public AsyncOperations async() {
    return async(RunningCall.THREADS);
  }

  /** The operations as futures. Each call blocks a thread of the executor until it is answered. */
  public AsyncOperations async(Executor threads) {
    return new AsyncOperations(this, threads);
  }

  /**
   * Enqueues a job with the queue and the defaults of its type. To override a default, pass {@link JobType#request} to {@code enqueueJob}.
   *
   * @throws IllegalArgumentException if the payload is not a JSON object, or if the type is strict and the payload would not arrive as sent
   */
  public <P> Job enqueue(JobType<P> type, P payload) {
    return enqueueJob(type.request(payload));
  }

  /** Like {@link #enqueue(JobType, Object)}. */
  public <P> Job enqueue(JobTypeWithResult<P, ?> type, P payload) {
    return enqueue(type.jobType(), payload);
  }

  /**
   * Sends a signal for {@link ClaimedJob#waitForSignal} to an unfinished job. A signal that arrives before the job waits is kept.
   *
   * @param value converted like a result, with up to 64 KiB of JSON; null for a signal without a value
   * @throws IllegalArgumentException if the value cannot be written as JSON
   * @throws AgwpException if the job has finished, its wait has timed out, or it has a signal of this name with another value
   */
  public Signal signal(String jobId, String name, @Nullable Object value) {
    return signalJob(JobCodec.DEFAULT.signal(name, value).jobId(jobId));
  }

  /** Like {@link #signal}, for the queue's unfinished job that has this unique key. */
  public Signal signalByKey(String queue, String uniqueKey, String name, @Nullable Object value) {
    return signalJob(JobCodec.DEFAULT.signal(name, value).queue(queue).uniqueKey(uniqueKey));
  }

  /**
   * Waits as {@link #awaitJob} does, and returns the job's result as the declared type. Returns null if the job has passed without a result. If a
   * later job has replaced the job ({@code sequence_mode} {@code replace}), waits for that job instead, within the same timeout.
   *
   * @throws JobResultException if the timeout has passed, the job has not passed, or the job has another type or a result that does not decode
   * @throws AgwpException as {@link #awaitJob} does
   */
  public <R extends @Nullable Object> R awaitResult(JobTypeWithResult<?, R> type, String jobId, Duration timeout) {
    return type.resultOf(AwaitedResult.awaitLatest(jobId, type.jobType().name(), timeout, this::awaitJob));
  }

  /**
   * Waits until a job has ended, for {@code most} whole seconds at most; the {@code finishedAt} of one that has not is null.
   *
   * @throws AgwpException if the server rejects the request, or is still unreachable when the time has passed
   */
  public Job awaitJob(String jobId, Duration most) {
    return AwaitedJob.await(this, jobId, most);
  }

  /** Makes a call that no method here makes, with the same repeats and errors as those. */
  public <T> T call(Call<T> call) {
    return transport.carry(call);
  }

  /** {@link #enqueueJobs(EnqueueJobsRequest)} for a bare list of 1..1000 jobs; answers them in the same order. */
  public List<Job> enqueueJobs(List<EnqueueJobRequest> requests) {
    return enqueueJobs(new EnqueueJobsRequest().jobs(requests)).getJobs();
  }

  /** The jobs of {@link #claimJobWith} in claim order; empty when none came within {@code wait_seconds}. */
  public List<Job> claimJob(ClaimJobRequest request) {
    return claimJobWith(request).getJobs();
  }

  /** {@link #heartbeatJobs(HeartbeatJobsRequest)} for a bare list of 1..100 heartbeats; answers a result for each in the same order. */
  public List<JobResult> heartbeatJobs(List<JobHeartbeat> heartbeats) {
    return heartbeatJobs(new HeartbeatJobsRequest().heartbeats(heartbeats)).getResults();
  }

  /** {@link #completeJobs(CompleteJobsRequest)} for a bare list of 1..1000 completions; answers a result for each in the same order. */
  public List<JobResult> completeJobs(List<JobCompletion> completions) {
    return completeJobs(new CompleteJobsRequest().completions(completions)).getResults();
  }

  /** {@link #failJobs(FailJobsRequest)} for a bare list of 1..1000 failures; answers a result for each in the same order. */
  public List<JobResult> failJobs(List<JobFailure> failures) {
    return failJobs(new FailJobsRequest().failures(failures)).getResults();
  }

  /** Returns a client that logs ignored fields instead of throwing, because a worker or a file lease must act on every applied request. */
  AgwpClient lenient() {
    return new AgwpClient(transport.withIgnoredFieldsWarning(new ThrottledWarning("{}")));
  }

  /** Reverses {@link #lenient}, for the calls that a handler makes. */
  AgwpClient strict() {
    return new AgwpClient(transport.withIgnoredFieldsWarning(null));
  }

  /** One try of each call, within the time given: for a caller that has its own plan for what comes next. */
  AgwpClient once(Duration timeout) {
    return within(timeout).withTriesMax(1);
  }

  /** All tries of a call in no more time than is given: a server may accept a connection and not answer. */
  AgwpClient within(Duration most) {
    return new AgwpClient(transport.within(most));
  }

  /** All tries of a call in the time that one has. */
  AgwpClient withinOneTimeout() {
    return within(transport.requestTimeout());
  }

  /** Ends the pauses between tries; calls that run then end with {@link NoAnswerException}. */
  @Override
  public void close() {
    transport.close();
  }
}
