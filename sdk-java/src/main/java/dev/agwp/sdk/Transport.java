package dev.agwp.sdk;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import dev.agwp.sdk.AgwpException.FieldError;
import dev.agwp.sdk.AgwpException.Refusal;
import dev.agwp.sdk.internal.ApiClient;
import dev.agwp.sdk.internal.ApiException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLHandshakeException;

/** Carries calls: typed errors, and repeats where they are safe. */
final class Transport {
  private static final long FIRST_PAUSE_MS = 100;
  private static final long PAUSE_MS_MAX = 10_000;
  private static final int TOO_MANY_REQUESTS = 429;
  private static final int BAD_GATEWAY = 502;
  private static final int GATEWAY_TIMEOUT = 504;
  private static final int NOT_FOUND = 404;
  private static final int CONFLICT = 409;
  private static final int REDIRECT = 300;
  private static final int ERROR = 400;
  private static final int SERVER_ERROR = 500;
  private static final String NO_CODE = "internal";
  private static final String NOT_TRUSTED =
      "its certificate is not trusted, or is for another host; check the URL, or configure the client with the CA file";
  private static final String BROKE =
      "the connection failed; if this persists, check whether the URL needs http or https, and check any proxy in front of the server";
  private static final String CHECK_THE_URL = "; check that the URL points to an AGWP server, and check any proxy in front of it";

  // A null inside of a payload or result is the caller's and stays.
  static final ObjectMapper JSON = ApiClient.createDefaultObjectMapper()
      .registerModule(new SimpleModule("timestamps").addDeserializer(OffsetDateTime.class, new TimestampReader()))
      .setDefaultPropertyInclusion(JsonInclude.Value.construct(JsonInclude.Include.NON_NULL, JsonInclude.Include.ALWAYS));

  private final URI server;
  /** Null with a recorder. */
  private final Connections connections;
  /** Null unless this is the transport of a {@link RecordingClient}. */
  private final Recorder recorder;
  private final Bearer bearer;
  private final ObjectMapper reader;
  private final CountDownLatch closed;
  private final Duration requestTimeout;
  private final int triesMax;
  /** Replaces {@link #triesMax} and the default delays; null for those. */
  private final RetryPolicy retryPolicy;
  /** The time for all tries of a call together, in place of the request timeout; null for no such limit. */
  private final Duration inAll;
  private final boolean generatesRequestIds;
  private final ServerVersionCheck versionCheck;
  /** If not null, ignored fields cause this warning instead of an exception. */
  private final ThrottledWarning ignoredFieldsWarning;

  Transport(URI server, Connections connections, Bearer bearer, ObjectMapper reader, Duration requestTimeout, int triesMax,
      ServerVersionCheck versionCheck) {
    this(server, connections, null, bearer, reader, requestTimeout, triesMax, versionCheck);
  }

  /** Creates a transport that opens no connection. Its URL and timeout are never used. */
  Transport(Recorder recorder) {
    this(URI.create("http://recording.invalid"), null, recorder, new Bearer(null), ExactDecimals.JSON, Duration.ofSeconds(1), 1,
        new ServerVersionCheck(false));
  }

  private Transport(URI server, Connections connections, Recorder recorder, Bearer bearer, ObjectMapper reader, Duration requestTimeout,
      int triesMax, ServerVersionCheck versionCheck) {
    this.server = server;
    this.connections = connections;
    this.recorder = recorder;
    this.bearer = bearer;
    this.reader = reader;
    this.closed = new CountDownLatch(1);
    this.requestTimeout = requestTimeout;
    this.triesMax = triesMax;
    this.retryPolicy = null;
    this.inAll = null;
    // A random ID would make recorded requests differ from the expected ones.
    this.generatesRequestIds = recorder == null;
    this.versionCheck = versionCheck;
    this.ignoredFieldsWarning = null;
  }

  private Transport(Transport shared, Duration requestTimeout, int triesMax, RetryPolicy retryPolicy, Duration inAll, boolean generatesRequestIds,
      ThrottledWarning ignoredFieldsWarning) {
    this.server = shared.server;
    this.connections = shared.connections;
    this.recorder = shared.recorder;
    this.bearer = shared.bearer;
    this.reader = shared.reader;
    this.closed = shared.closed;
    this.requestTimeout = requestTimeout;
    this.triesMax = triesMax;
    this.retryPolicy = retryPolicy;
    this.inAll = inAll;
    this.generatesRequestIds = generatesRequestIds;
    this.versionCheck = shared.versionCheck;
    this.ignoredFieldsWarning = ignoredFieldsWarning;
  }

  Transport withRequestTimeout(Duration timeout) {
    return new Transport(this, timeout, triesMax, retryPolicy, inAll, generatesRequestIds, ignoredFieldsWarning);
  }

  Transport withTriesMax(int tries) {
    return new Transport(this, requestTimeout, tries, null, inAll, generatesRequestIds, ignoredFieldsWarning);
  }

  Transport withRetryPolicy(RetryPolicy policy) {
    return new Transport(this, requestTimeout, triesMax, policy, inAll, generatesRequestIds, ignoredFieldsWarning);
  }

  Transport withIdempotentEnqueue(boolean enabled) {
    return new Transport(this, requestTimeout, triesMax, retryPolicy, inAll, enabled, ignoredFieldsWarning);
  }

  Transport withIgnoredFieldsWarning(ThrottledWarning warning) {
    return new Transport(this, requestTimeout, triesMax, retryPolicy, inAll, generatesRequestIds, warning);
  }

  String mask(String text) {
    return bearer.mask(text);
  }

  Duration requestTimeout() {
    return requestTimeout;
  }

  Transport within(Duration most) {
    return new Transport(this, requestTimeout, triesMax, retryPolicy, most, generatesRequestIds, ignoredFieldsWarning);
  }

  <T> T carry(Call<T> call) {
    if (generatesRequestIds && call.enqueues()) {
      // A copy, because a caller who reuses a request means another job.
      Map<String, Object> request = Enqueueing.throughJson(call.requestBody());
      boolean allGenerated = Enqueueing.addRequestIds(request);
      return tries(call.withBody(request), allGenerated);
    }
    return call.isOfHolder() ? lostClaimTold(() -> tries(call, true)) : tries(call, !call.enqueues());
  }

  void close() {
    closed.countDown();
  }

  /** If the SDK has generated the request IDs, it is no error that a server ignores them. */
  private <T> T tries(Call<T> call, boolean hasGeneratedIds) {
    long untilNanos = System.nanoTime() + (inAll == null ? Long.MAX_VALUE : inAll.toNanos());
    ServerVersionCheck.Probe probe = () -> getRoot(timeout(Duration.ZERO, untilNanos));
    versionCheck.checkBeforeSending(call, probe);
    long firstFailureNanos = 0;
    boolean mayHaveBeenApplied = false;
    for (int tries = 1;; tries++) {
      boolean isSent = false;
      try {
        if (versionCheck.mustProbeBefore(call)) {
          probeBeforeChange(call, timeout(Duration.ZERO, untilNanos));
        }
        isSent = true;
        return once(call, timeout(call.waitOfServer(), untilNanos), probe, hasGeneratedIds);
      } catch (JsonProcessingException unwritable) {
        throw new NoAnswerException(Refusal.unavailable("not sent to " + server + ": " + unwritable.getMessage()), unwritable);
      } catch (UncheckedIOException noToken) {
        throw new NoAnswerException(Refusal.unavailable("not sent to " + server + ": " + noToken.getCause().getMessage()), noToken);
      } catch (ApiException failed) {
        AgwpException problem = problem(failed);
        mayHaveBeenApplied |= isSent && !call.isRead() && mayHaveArrived(failed);
        problem.setMayHaveBeenApplied(mayHaveBeenApplied);
        firstFailureNanos = tries == 1 ? System.nanoTime() : firstFailureNanos;
        if (!mayRepeat(call, failed) || !awaitRetry(problem, tries, firstFailureNanos, untilNanos - System.nanoTime())) {
          throw problem;
        }
      }
    }
  }

  /** Returns false if there is to be no further try. */
  private boolean awaitRetry(AgwpException problem, int tries, long firstFailureNanos, long leftNanos) {
    if (retryPolicy == null) {
      return tries < triesMax && pause(tries, retryAfterMs(problem), leftNanos);
    }
    return retryPolicy.delay(problem, tries, Duration.ofNanos(System.nanoTime() - firstFailureNanos)).map(TimeUnit.NANOSECONDS::convert)
        .filter(nanos -> nanos < leftNanos).map(this::rest).orElse(false);
  }

  private static boolean mayHaveArrived(ApiException failed) {
    return failed.getCode() >= SERVER_ERROR || (failed.getCode() == 0 && !causedBy(failed, ConnectException.class)
        && !causedBy(failed, HttpConnectTimeoutException.class) && !causedBy(failed, SSLHandshakeException.class));
  }

  private Duration timeout(Duration serverWait, long untilNanos) {
    return inAll == null ? requestTimeout.plus(serverWait) : Duration.ofNanos(Math.max(1, untilNanos - System.nanoTime()));
  }

  private Optional<HttpResponse<byte[]>> getRoot(Duration timeout) {
    try {
      return Optional.of(sendToRoot(timeout));
    } catch (ApiException | UncheckedIOException noResponse) {
      return Optional.empty();
    }
  }

  private void probeBeforeChange(Call<?> call, Duration timeout) throws ApiException {
    HttpResponse<byte[]> root = sendToRoot(timeout);
    versionCheck.checkRoot(call, root);
    // An overloaded server has not shown its version. A proxy's page at / is no reason to stop.
    if ((root.statusCode() == TOO_MANY_REQUESTS || root.statusCode() >= SERVER_ERROR) && problem(rejection(root)).isFromServer()) {
      throw rejection(root);
    }
  }

  private HttpResponse<byte[]> sendToRoot(Duration timeout) throws ApiException {
    return send(prepare(HttpRequest.newBuilder(URI.create(base() + "/")).header("Accept", "application/json"), timeout), timeout);
  }

  private HttpRequest prepare(HttpRequest.Builder request, Duration timeout) {
    bearer.authorize(request);
    return request.header(IgnoredFields.CONTRACT_HEADER, IgnoredFields.CONTRACT_VERSION).timeout(timeout).build();
  }

  private HttpResponse<byte[]> send(HttpRequest request, Duration timeout) throws ApiException {
    try {
      HttpResponse<byte[]> response = connections.send(request, System.nanoTime() + TimeUnit.NANOSECONDS.convert(timeout));
      versionCheck.observe(response);
      return response;
    } catch (IOException noResponse) {
      versionCheck.observe(null);
      throw new ApiException(noResponse);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new ApiException(interrupted);
    }
  }

  private static ApiException rejection(HttpResponse<byte[]> response) {
    int status = response.statusCode();
    return new ApiException(status, "status " + status, response.headers(), new String(response.body(), StandardCharsets.UTF_8));
  }

  private <T> T once(Call<T> call, Duration timeout, ServerVersionCheck.Probe probe, boolean hasGeneratedIds)
      throws ApiException, JsonProcessingException {
    HttpRequest request = prepare(call.request(base()), timeout);
    try {
      if (recorder != null) {
        return call.read(reader, recorder.respond(call, request));
      }
      HttpResponse<byte[]> answer = send(request, timeout);
      versionCheck.checkResponse(call, answer, probe);
      if (answer.statusCode() >= REDIRECT) {
        throw rejection(answer);
      }
      T result = call.read(reader, answer.body());
      IgnoredFields.in(answer, call.name(), result, hasGeneratedIds).ifPresent(this::throwOrWarn);
      return result;
    } catch (IOException noAnswer) {
      throw new ApiException(noAnswer);
    }
  }

  private void throwOrWarn(IgnoredFieldsException ignored) {
    if (ignoredFieldsWarning == null) {
      throw ignored;
    }
    ignoredFieldsWarning.log(ignored.getMessage());
  }

  private static boolean mayRepeat(Call<?> call, ApiException failed) {
    if (failed.getCode() == TOO_MANY_REQUESTS) {
      // The server says that it did nothing.
      return true;
    }
    if (failed.getCode() >= BAD_GATEWAY && failed.getCode() <= GATEWAY_TIMEOUT) {
      // The database may have committed before its answer was lost, on the way to the server or to a proxy.
      return call.isSafeToRepeat();
    }
    if (failed.getCode() != 0 || causedBy(failed, InterruptedException.class)) {
      return false;
    }
    return call.isSafeToRepeat() || causedBy(failed, ConnectException.class);
  }

  /** Before a call is made again that is repeated here no more. False when interrupted or closed, or no time is left after it. */
  boolean pause(long leftNanos) {
    return pause(triesMax, 0, leftNanos);
  }

  /**
   * Full jitter: anything up to a bound that doubles, so that many clients do not come back at once. False when interrupted or closed, or
   * no time is left after it.
   */
  private boolean pause(int tries, long askedMs, long leftNanos) {
    long mostMs = Math.min(PAUSE_MS_MAX, FIRST_PAUSE_MS << Math.min(tries - 1, 16));
    long pauseMs = askedMs + ThreadLocalRandom.current().nextLong(mostMs + 1);
    long pauseNanos = TimeUnit.MILLISECONDS.toNanos(pauseMs);
    return pauseNanos < leftNanos && rest(pauseNanos);
  }

  /** False when interrupted or closed. */
  boolean rest(long nanos) {
    try {
      return !closed.await(nanos, TimeUnit.NANOSECONDS);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** The time that the server asked for with a refusal, 10 seconds at most; 0 where it named no seconds. */
  static long retryAfterMs(AgwpException problem) {
    return problem.retryAfter().map(delay -> Math.min(PAUSE_MS_MAX, TimeUnit.MILLISECONDS.convert(delay))).orElse(0L);
  }

  private static <T> T lostClaimTold(java.util.function.Supplier<T> call) {
    try {
      return call.get();
    } catch (AgwpException refused) {
      if (LostClaimException.isReason(refused.reason()) && (refused.status() == NOT_FOUND || refused.status() == CONFLICT)
          && !isPageOfProxy(refused)) {
        throw new LostClaimException(new Refusal(refused.status(), refused.code(), refused.reason(), refused.getMessage(),
            refused.fieldErrors(), refused.requestId()), refused);
      }
      throw refused;
    }
  }

  /** Whether it is a 404 or 409 without a code, or with one that is not spelled as those of the contract: the page of a proxy. */
  static boolean isPageOfProxy(AgwpException refused) {
    return (refused.status() == NOT_FOUND || refused.status() == CONFLICT) && (NO_CODE.equals(refused.code()) || !refused.code().matches("[a-z_]+"));
  }

  private AgwpException problem(ApiException failed) {
    if (failed.getCause() instanceof JsonProcessingException unreadable) {
      return notOfTheContract(unreadable.getOriginalMessage(), failed);
    }
    if (failed.getCode() == 0) {
      if (causedBy(failed, InterruptedException.class)) {
        Thread.currentThread().interrupt();
      }
      return new NoAnswerException(Refusal.unavailable("no response from " + server + ": " + why(failed)), failed);
    }
    if (failed.getCode() < ERROR) {
      return notOfTheContract(failed.getMessage(), failed);
    }
    String requestId = failed.getResponseHeaders() == null ? null
        : failed.getResponseHeaders().firstValue("X-Request-Id").orElse(null);
    JsonNode problem = tree(failed.getResponseBody());
    List<FieldError> errors = new ArrayList<>();
    problem.path("errors").forEach(error -> errors.add(new FieldError(error.path("field").asText(), error.path("message").asText())));
    // A proxy on the way may answer with a page of its own.
    String detail = problem.path("detail").asText(server + " returned HTTP " + failed.getCode() + CHECK_THE_URL);
    String code = problem.path("code").isTextual() ? problem.path("code").asText() : NO_CODE;
    Refusal refusal = new Refusal(failed.getCode(), code, problem.path("reason").asText(null), detail, errors, requestId);
    AgwpException rejection =
        AccessRefusedException.isStatus(failed.getCode()) ? new AccessRefusedException(refusal, failed) : new AgwpException(refusal, failed);
    rejection.setFromProxy(!problem.path("code").isTextual() || !problem.path("detail").isTextual());
    return rejection;
  }

  private NoAnswerException notOfTheContract(String what, ApiException failed) {
    return new NoAnswerException(Refusal.unavailable(server + " returned an invalid API response: " + what + CHECK_THE_URL), failed);
  }

  private static String why(ApiException failed) {
    if (causedBy(failed, HttpConnectTimeoutException.class)) {
      return "the connection timed out";
    }
    if (causedBy(failed, ConnectException.class)) {
      return "the connection was refused, or the host is unknown; check the URL and that the server is running";
    }
    if (causedBy(failed, HttpTimeoutException.class) || causedBy(failed, TimeoutException.class)) {
      return "the request timed out";
    }
    if (causedBy(failed, InterruptedException.class)) {
      return "the caller was interrupted";
    }
    Throwable cause = failed.getCause() == null ? failed : failed.getCause();
    String said = cause.getMessage() == null ? cause.toString() : cause.getMessage();
    return (causedBy(failed, CertificateException.class) ? NOT_TRUSTED : BROKE) + " (" + said + ")";
  }

  private JsonNode tree(String body) {
    try {
      return JSON.readTree(body == null ? "" : body);
    } catch (JsonProcessingException notJson) {
      return JSON.createObjectNode();
    }
  }

  private static boolean causedBy(Throwable failure, Class<? extends Throwable> type) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (type.isInstance(cause)) {
        return true;
      }
    }
    return false;
  }

  private String base() {
    String text = server.toString();
    return text.endsWith("/") ? text.substring(0, text.length() - 1) : text;
  }
}
