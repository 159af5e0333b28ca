package dev.agwp.cli.client;

import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.AgwpException;
import dev.agwp.sdk.Call;
import java.net.URI;
import java.net.http.HttpHeaders;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/** The server that a command calls: a client of the SDK, and what the responses reveal about the server. */
public final class Server {
  /** As long as a server waits for its client. */
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(60);
  private static final int TOO_MANY_REQUESTS = 429;
  private static final int UNAVAILABLE = 503;
  private static final int MAX_TRIES = 10;
  private static final long MAX_SILENT_DELAY_SECONDS = 5;

  private final URI base;
  private final CommandSpec command;
  private final AgwpClient api;
  private volatile @Nullable HttpResponse<?> latest;
  private volatile boolean hasAnswered;

  /** @param build builds the client, and may turn an invalid setting into a usage error */
  Server(URI base, AgwpClient.Builder builder, Function<AgwpClient.Builder, AgwpClient> build, CommandSpec command) {
    this.base = base;
    this.command = command;
    api = build.apply(builder.verbatimDecimals().requestTimeout(RESPONSE_TIMEOUT).checkVersionBeforeChanges().onResponse(this::observe))
        .withIdempotentEnqueue(false).withRetryPolicy((failure, tries, elapsed) -> retryDelay(failure, tries));
  }

  /** Returns the client. It retries only after a 429, and after a 503 in the middle of a list; see also {@link Retries}. */
  public AgwpClient api() {
    return api;
  }

  /** Returns the failure with the message for the user. Accepts an {@link AgwpException} or a {@link CallFailed}. */
  public CallFailed explain(RuntimeException failure) {
    if (!(failure instanceof AgwpException cause)) {
      return (CallFailed) failure;
    }
    CallFailed failed = Failures.explain(this, cause);
    return cause.mayHaveBeenApplied() && !cause.isFromServer()
        ? failed.withMessage(failed.getMessage() + " The change may still have been applied: check before you retry.") : failed;
  }

  /** Makes a POST that changes nothing, such as a dry run, so that a failure does not warn of an applied change. */
  public <T> T readOnly(Supplier<T> call) {
    try {
      return call.get();
    } catch (AgwpException failure) {
      throw explainReadOnly(failure);
    }
  }

  /** As {@link #explain}, for a call that changes nothing. */
  public CallFailed explainReadOnly(AgwpException failure) {
    return Failures.explain(this, failure);
  }

  /** Returns the name of the running program, for hints on what to run next. */
  public String program() {
    return command.root().name();
  }

  public URI base() {
    return base;
  }

  /** Whether an AGWP server has ever responded, even with an error. */
  public boolean hasAnswered() {
    return hasAnswered;
  }

  /** Returns the time of the latest response by the server's clock, so that ages do not depend on this machine's clock. */
  public Instant now() {
    return DateTimeFormatter.RFC_1123_DATE_TIME.parse(latest().headers().firstValue("Date").orElseThrow(), Instant::from);
  }

  /** Returns the earliest expiry in the server's certificate chain; null without TLS. */
  public @Nullable Instant certificateEnds() {
    SSLSession session = latest().sslSession().orElse(null);
    try {
      return session == null ? null : Stream.of(session.getPeerCertificates()).map(each -> ((X509Certificate) each).getNotAfter().toInstant())
          .min(Comparator.naturalOrder()).orElseThrow();
    } catch (SSLPeerUnverifiedException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  /** Returns the metrics in the Prometheus text format, or an empty string if the server or a proxy rejects the request. */
  public String metrics() {
    try {
      return new String(api.withTriesMax(1).call(new Call<>(byte[].class, "GET", "/metrics")), StandardCharsets.UTF_8);
    } catch (AgwpException failure) {
      if (failure.status() == 0 && Failures.isConnectionFailure(failure)) {
        throw explain(failure);
      }
      return "";
    }
  }

  /** Sleeps, and returns false if the thread is interrupted. */
  public static boolean pause(long seconds) {
    return pauseMillis(TimeUnit.SECONDS.toMillis(seconds));
  }

  /** As {@link #pause}. */
  public static boolean pauseMillis(long millis) {
    try {
      Thread.sleep(millis);
      return true;
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  HttpResponse<?> latest() {
    return Objects.requireNonNull(latest, "no response yet");
  }

  Optional<Duration> retryDelay(AgwpException failure, int tries) {
    // A list that fails halfway would have to start again.
    boolean isWithinList = failure.status() == UNAVAILABLE && latest().uri().toString().contains("page_token=");
    if (tries >= MAX_TRIES || (failure.status() != TOO_MANY_REQUESTS && !isWithinList)) {
      return Optional.empty();
    }
    Duration delay = failure.retryAfter().orElse(Duration.ofSeconds(1));
    if (delay.toSeconds() > MAX_SILENT_DELAY_SECONDS) {
      command.commandLine().getErr().println(base + " returned " + failure.status() + "; retrying in " + delay.toSeconds() + " s, as it requests.");
    }
    return Optional.of(delay);
  }

  private void observe(HttpResponse<?> response) {
    latest = response;
    HttpHeaders headers = response.headers();
    // A 1.10.0 server sends only the request ID, which a proxy may also add to its own pages.
    if (headers.firstValue("Agwp-Version").isPresent()
        || (headers.firstValue("X-Request-Id").isPresent() && headers.firstValue("Content-Type").orElse("").contains("json"))) {
      hasAnswered = true;
    }
  }
}
