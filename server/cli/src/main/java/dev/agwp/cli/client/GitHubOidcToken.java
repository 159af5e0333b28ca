package dev.agwp.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The OIDC token of a GitHub Actions job. It is requested on first use, and renewed on the first use after half of its lifetime. */
final class GitHubOidcToken {
  private static final int TIMEOUT_SECONDS = 10;
  private static final int RETRIES_PER_LIFETIME = 20;

  /** Not the client for the AGWP server, which may trust only the CAs of {@code --ca-file}. */
  private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final HttpRequest request;
  private final PrintWriter err;
  private String token = "";
  private Duration lifetime = Duration.ZERO;
  private Instant renewAt = Instant.MIN;
  private Instant expiresAt = Instant.MIN;

  /**
   * @param requestUrl the job's {@code ACTIONS_ID_TOKEN_REQUEST_URL}
   * @param requestToken the job's {@code ACTIONS_ID_TOKEN_REQUEST_TOKEN}
   */
  GitHubOidcToken(String requestUrl, String requestToken, String audience, PrintWriter err) {
    URI uri = URI.create(
        requestUrl + (requestUrl.contains("?") ? "&" : "?") + "audience=" + URLEncoder.encode(audience, StandardCharsets.UTF_8).replace("+", "%20"));
    this.request = HttpRequest.newBuilder(uri).header("Authorization", "Bearer " + requestToken).build();
    this.err = err;
  }

  /** @throws CallFailed if GitHub issues no token and the last one has expired */
  synchronized String current() {
    Instant now = now();
    if (now.isBefore(renewAt) && now.isBefore(expiresAt)) {
      return token;
    }
    try {
      accept(fetch());
      renewAt = now.plus(lifetime.dividedBy(2));
      expiresAt = now.plus(lifetime);
    } catch (IOException failed) {
      String problem = "Cannot get an OIDC token from GitHub: " + failed.getMessage() + ".";
      if (!now().isBefore(expiresAt)) {
        throw CallFailed.withoutAnswer(problem);
      }
      err.println("Warning: " + problem + " The current token is still valid.");
      renewAt = now().plus(lifetime.dividedBy(RETRIES_PER_LIFETIME));
    }
    return token;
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

  private String fetch() throws IOException {
    CompletableFuture<HttpResponse<String>> pending = http.sendAsync(request, BodyHandlers.ofString());
    try {
      HttpResponse<String> response = pending.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
      if (response.statusCode() != 200) {
        throw new IOException(request.uri().getHost() + " returned " + response.statusCode());
      }
      return response.body();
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
