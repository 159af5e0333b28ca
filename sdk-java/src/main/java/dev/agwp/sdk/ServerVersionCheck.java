package dev.agwp.sdk;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.agwp.sdk.AgwpException.Refusal;
import dev.agwp.sdk.nullness.NullMarked;
import dev.agwp.sdk.nullness.Nullable;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Rejects calls to a server older than 1.10.0, which would silently ignore the fields that it does not know. {@linkplain Call#isCore Core calls} work
 * on every server. Thread-safe, and shared by all clients that are derived from one client.
 *
 * <p>Every AGWP server sends {@code X-Request-Id}, and a 2.x server also sends {@code Agwp-Version}. Only a response with the first header and
 * without the second causes a probe, which reads the version from {@code GET /}.
 */
@NullMarked
final class ServerVersionCheck {
  static final String REASON = "server_too_old";
  private static final String REQUEST_ID = "X-Request-Id";
  private static final Pattern MAJOR_MINOR = Pattern.compile("(\\d{1,9})\\.(\\d{1,9})\\b");
  private static final int OLDEST_SUPPORTED_MINOR = 10;
  private static final int REDIRECT = 300;
  private static final int BAD_REQUEST = 400;
  private static final int NOT_FOUND = 404;
  private static final int SERVER_ERROR = 500;
  private static final int NOT_IMPLEMENTED = 501;
  /** These statuses, like 5xx, mean the same on every server. */
  private static final int TOO_MANY_REQUESTS = 429;
  private static final Set<Integer> VERSION_INDEPENDENT_STATUSES = Set.of(401, 403, TOO_MANY_REQUESTS);

  private final boolean probesBeforeChanges;
  /** Whether the server has shown a supported version since it was last unavailable. It may return as another release. */
  private volatile boolean isCurrent;
  /** Once true, it stays true for the life of the client. */
  private volatile boolean supported;
  private volatile boolean foundTooOld;

  /** Sends {@code GET /} once. The result is empty if no response arrived. */
  interface Probe extends Supplier<Optional<HttpResponse<byte[]>>> {}

  ServerVersionCheck(boolean probesBeforeChanges) {
    this.probesBeforeChanges = probesBeforeChanges;
  }

  /** @param response null if none arrived */
  void observe(@Nullable HttpResponse<byte[]> response) {
    isCurrent = response != null
        && (response.headers().firstValue("Agwp-Version").isPresent() || (isCurrent && response.statusCode() < SERVER_ERROR));
  }

  boolean mustProbeBefore(Call<?> call) {
    return probesBeforeChanges && !isCurrent && !call.isRead();
  }

  /** Throws if the response to {@code GET /} came from a server that is too old. */
  void checkRoot(Call<?> call, HttpResponse<byte[]> root) {
    if (!isCurrent) {
      unsupportedVersion(() -> Optional.of(root)).ifPresent(version -> {
        throw tooOld(call, version, "", null);
      });
    }
  }

  /** Throws if the call must not be sent, because a server that was found too old has not been upgraded. */
  void checkBeforeSending(Call<?> call, Probe probe) {
    if (foundTooOld && !supported && !call.isCore()) {
      unsupportedVersion(probe).ifPresent(version -> {
        throw tooOld(call, version, "", null);
      });
    }
  }

  /** Throws if the response came from a server that is too old for the call. */
  void checkResponse(Call<?> call, HttpResponse<byte[]> response, Probe probe) {
    if (!supported && isSuspect(call, response)) {
      unsupportedVersion(probe).ifPresent(version -> {
        throw tooOld(call, version, explanation(response), response.headers().firstValue(REQUEST_ID).orElse(null));
      });
    }
  }

  private static boolean isSuspect(Call<?> call, HttpResponse<byte[]> response) {
    int status = response.statusCode();
    return response.headers().firstValue("Agwp-Version").isEmpty() && response.headers().firstValue(REQUEST_ID).isPresent()
        && status < SERVER_ERROR && !VERSION_INDEPENDENT_STATUSES.contains(status) && (status == BAD_REQUEST || !call.isCore());
  }

  /** Probes the server, and returns its version if that is too old. A probe that fails is not remembered. */
  private Optional<String> unsupportedVersion(Probe probe) {
    HttpResponse<byte[]> response = probe.get().orElse(null);
    if (response == null || response.statusCode() == TOO_MANY_REQUESTS || response.statusCode() >= SERVER_ERROR) {
      return Optional.empty();
    }
    Optional<String> version = unsupportedVersionIn(response);
    if (version.isPresent()) {
      foundTooOld = true;
    } else {
      supported = true;
      isCurrent = true;
    }
    return version;
  }

  private static Optional<String> unsupportedVersionIn(HttpResponse<byte[]> response) {
    JsonNode body = json(response);
    if (response.statusCode() == NOT_FOUND && "not_found".equals(body.path("code").asText())) {
      // These servers have no resource at the root.
      return Optional.of("older than 1.6.0");
    }
    String version = body.path("version").asText();
    Matcher numbers = MAJOR_MINOR.matcher(version);
    if (!numbers.lookingAt() || !"AGWP".equals(body.path("name").asText("AGWP"))) {
      return Optional.empty();
    }
    int major = Integer.parseInt(numbers.group(1));
    boolean isTooOld = major == 0 || (major == 1 && Integer.parseInt(numbers.group(2)) < OLDEST_SUPPORTED_MINOR);
    return isTooOld ? Optional.of(version) : Optional.empty();
  }

  private static String explanation(HttpResponse<byte[]> response) {
    if (response.statusCode() == BAD_REQUEST) {
      return json(response).path("detail").asText("");
    }
    boolean applied = response.statusCode() < REDIRECT && !"GET".equals(response.request().method());
    return applied ? "The server applied the request, and ignored any field that it does not know." : "";
  }

  private static AgwpException tooOld(Call<?> call, String version, String explanation, @Nullable String requestId) {
    String message = call.name() + " needs AGWP server 1.10.0 or later, but the server is " + version + ". Upgrade the server. " + explanation;
    return new AgwpException(new Refusal(NOT_IMPLEMENTED, "unimplemented", REASON, message.strip(), List.of(), requestId), null);
  }

  private static JsonNode json(HttpResponse<byte[]> response) {
    try {
      return Transport.JSON.readTree(response.body());
    } catch (IOException notJson) {
      return MissingNode.getInstance();
    }
  }
}
