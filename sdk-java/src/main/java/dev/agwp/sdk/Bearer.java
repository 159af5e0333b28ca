package dev.agwp.sdk;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** The token that a client sends. Nothing that is thrown, logged or printed here holds it. */
final class Bearer {
  /** RFC 6750, 2.1. */
  private static final Pattern TOKEN = Pattern.compile("[A-Za-z0-9._~+/-]+=*");
  private static final String RULE = "a token must consist of A-Z a-z 0-9 . _ ~ + / - and may end with =";
  private static final Pattern LOOPBACK = Pattern.compile("localhost|127\\.[0-9.]+|\\[?(?:::1|0:0:0:0:0:0:0:1)]?");

  private final Supplier<String> source;
  /** Null until a request has been authorized. */
  private volatile String lastSent;

  /** @param source null to send none */
  Bearer(Supplier<String> source) {
    this.source = source;
  }

  static String checked(String token) {
    if (!isToken(token)) {
      throw new IllegalArgumentException(RULE);
    }
    return token;
  }

  private static boolean isToken(String text) {
    return text != null && TOKEN.matcher(text).matches();
  }

  /** Whether what is sent there cannot be read on the way. */
  static boolean isSafeAt(URI server) {
    return "https".equals(server.getScheme()) || LOOPBACK.matcher(server.getHost()).matches();
  }

  /** @throws UncheckedIOException when there is no token to send now: the call is not made, as if the server could not be reached */
  void authorize(HttpRequest.Builder request) {
    if (source != null) {
      String token = current();
      lastSent = token;
      request.header("Authorization", "Bearer " + token);
    }
  }

  /** Hides the token of the latest request, and the passwords in URLs. */
  String mask(String text) {
    return Masking.mask(text, lastSent);
  }

  private String current() {
    String token;
    try {
      token = source.get();
    } catch (Throwable failed) {
      if (failed instanceof InterruptedException) {
        // Kotlin throws checked exceptions as any other.
        Thread.currentThread().interrupt();
      }
      // The source is somebody else's code, and a heartbeat must go on with the next try. What it says may name the token.
      throw new UncheckedIOException(new IOException("the token supplier failed: " + failed.getClass().getSimpleName(), failed));
    }
    // That of a file ends with its line.
    token = token == null ? null : token.strip();
    if (!isToken(token)) {
      throw new UncheckedIOException(new IOException("the token supplier returned no valid token: " + RULE));
    }
    return token;
  }
}
