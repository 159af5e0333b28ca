package dev.agwp.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.spec.text.DisplayText;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The OIDC token of a GitHub Actions job. It is requested on first use, and renewed on the first use after half of its lifetime. The SDK does not
 * retry a call that has no token, so this class waits for GitHub. After that, a command treats the outage like one of the server.
 */
final class GitHubOidcToken {
  private static final int TIMEOUT_SECONDS = 10;
  private static final int RETRIES_PER_LIFETIME = 20;
  private static final Duration RETRY_DELAY = Duration.ofSeconds(1);
  private static final int UNAUTHENTICATED = 401;

  /** Not the client for the AGWP server, which may trust only the CAs of {@code --ca-file}. */
  private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final HttpRequest request;
  private final Duration retryFor;
  private final PrintWriter err;
  private String token = "";
  private Duration lifetime = Duration.ZERO;
  private Instant renewAt = Instant.MIN;
  private Instant expiresAt = Instant.MIN;
  /** Of the latest request. All threads share the failure and its delay, so that GitHub gets one request at a time. */
  private Optional<CallFailed> failure = Optional.empty();
  private Instant retryAt = Instant.MIN;
  /** Present during an outage that has left the command without a token. */
  private Optional<Instant> retryUntil = Optional.empty();

  /**
   * @param requestUrl the job's {@code ACTIONS_ID_TOKEN_REQUEST_URL}
   * @param requestToken the job's {@code ACTIONS_ID_TOKEN_REQUEST_TOKEN}
   * @param retryFor how long to wait for GitHub without a valid token
   */
  GitHubOidcToken(String requestUrl, String requestToken, String audience, Duration retryFor, PrintWriter err) {
    URI uri = URI.create(
        requestUrl + (requestUrl.contains("?") ? "&" : "?") + "audience=" + URLEncoder.encode(audience, StandardCharsets.UTF_8).replace("+", "%20"));
    this.request = HttpRequest.newBuilder(uri).header("Authorization", "Bearer " + requestToken).build();
    this.retryFor = retryFor;
    this.err = err;
  }

  /** Returns a valid token, or throws {@link CallFailed} if GitHub rejects the request or stays unavailable. */
  String current() {
    while (true) {
      Optional<String> valid = poll();
      if (valid.isPresent()) {
        return valid.get();
      }
      // The pause holds no lock, because a thread that waits for one cannot be interrupted.
      if (!Server.pauseMillis(RETRY_DELAY.toMillis())) {
        throw CallFailed.withoutAnswer("interrupted");
      }
    }
  }

  /** Returns nothing if the caller should wait and ask again. */
  private synchronized Optional<String> poll() {
    if (!now().isBefore(renewAt) && !now().isBefore(retryAt)) {
      renew();
    }
    if (now().isBefore(expiresAt) || failure.isEmpty()) {
      return Optional.of(token);
    }
    CallFailed failed = failure.get();
    Instant deadline = retryUntil.orElse(now().plus(retryFor));
    if (!failed.mayPass() || retryAt.isAfter(deadline)) {
      throw failed;
    }
    if (retryUntil.isEmpty()) {
      retryUntil = Optional.of(deadline);
      err.println(failed.getMessage() + " Retrying for " + DisplayText.length(retryFor) + ".");
    }
    return Optional.empty();
  }

  private void renew() {
    Instant start = now();
    Duration delay = RETRY_DELAY;
    boolean isRejected = false;
    try {
      HttpResponse<String> response = fetch();
      int status = response.statusCode();
      if (status != 200) {
        isRejected = status < 500 && status != 408 && status != 429;
        delay = response.headers().firstValue("Retry-After").filter(seconds -> seconds.matches("[1-9]\\d{0,8}"))
            .map(seconds -> Duration.ofSeconds(Long.parseLong(seconds))).orElse(delay);
        throw new IOException(request.uri().getHost() + " returned " + status);
      }
      accept(response.body());
      renewAt = start.plus(lifetime.dividedBy(2));
      expiresAt = start.plus(lifetime);
      failure = Optional.empty();
      retryUntil = Optional.empty();
    } catch (IOException failed) {
      String problem = "Cannot get an OIDC token from GitHub: " + failed.getMessage() + ".";
      failure = Optional.of(isRejected ? new CallFailed(UNAUTHENTICATED, problem) : CallFailed.withoutAnswer(problem));
      retryAt = now().plus(delay);
      if (now().isBefore(expiresAt)) {
        err.println("Warning: " + problem + " The current token is still valid.");
        renewAt = Collections.min(List.of(expiresAt, now().plus(lifetime.dividedBy(RETRIES_PER_LIFETIME))));
      }
    }
  }

  /** A monotonic clock, whose values are meaningful only in comparison with each other. */
  private static Instant now() {
    return Instant.EPOCH.plusNanos(System.nanoTime());
  }

  /** The lifetime is {@code exp - iat}, so that this machine's clock may differ from GitHub's. */
  private void accept(String response) throws IOException {
    try {
      String jwt = Json.MAPPER.readTree(response).path("value").asText();
      JsonNode claims = Json.MAPPER.readTree(Base64.getUrlDecoder().decode(jwt.substring(jwt.indexOf('.') + 1, jwt.lastIndexOf('.'))));
      lifetime = Duration.ofSeconds(claims.required("exp").asLong() - claims.required("iat").asLong());
      token = jwt;
    } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException malformed) {
      // The parser's message could quote the token.
      throw new IOException("the response contains no JWT", malformed);
    }
  }

  private HttpResponse<String> fetch() throws IOException {
    CompletableFuture<HttpResponse<String>> pending = http.sendAsync(request, BodyHandlers.ofString());
    try {
      return pending.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException failed) {
      throw new IOException("no response from " + request.uri().getHost(), failed);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new CallFailed(0, "interrupted");
    } finally {
      pending.cancel(true);
    }
  }
}
