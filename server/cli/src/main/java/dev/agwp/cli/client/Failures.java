package dev.agwp.cli.client;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.agwp.sdk.AgwpException;
import dev.agwp.sdk.IgnoredFieldsException;
import dev.agwp.sdk.model.Job;
import dev.agwp.spec.text.DisplayText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpTimeoutException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.UnresolvedAddressException;
import java.security.cert.CertificateExpiredException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;

/** Turns an exception of the SDK into a message that names the next step in terms of commands and options. */
final class Failures {
  private static final int SERVER_ERROR = 500;
  private static final String CHECK_SERVER = "Check the server log and the database: agwp-server doctor --db URL.";

  private final Server server;
  private final AgwpException failure;
  private final List<Throwable> causes;

  private Failures(Server server, AgwpException failure) {
    this.server = server;
    this.failure = failure;
    this.causes = causes(failure);
  }

  private static List<Throwable> causes(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause).toList();
  }

  /** Whether the connection failed, as opposed to a response that is not from an AGWP server. */
  static boolean isConnectionFailure(AgwpException failure) {
    return causes(failure).stream().anyMatch(cause -> cause instanceof IOException && !(cause instanceof JsonProcessingException));
  }

  static CallFailed explain(Server server, AgwpException failure) {
    Failures failures = new Failures(server, failure);
    if (failures.causes.get(failures.causes.size() - 1) instanceof CallFailed fromTokenSource) {
      return fromTokenSource;
    }
    return failure.isFromServer() ? failures.rejection() : CallFailed.withoutAnswer(failures.noResponse());
  }

  private CallFailed rejection() {
    if (failure instanceof IgnoredFieldsException ignored) {
      String job = ignored.result() instanceof Job result ? " (job " + result.getJobId() + ")" : "";
      return new CallFailed(CallFailed.NOT_IMPLEMENTED, DisplayText.printable("The server applied the request" + job + ", but ignored fields or "
          + "parameters that it does not know: " + String.join(", ", ignored.fields()) + ". Check the result, and upgrade the server."));
    }
    String detail = DisplayText.printable(String.valueOf(failure.getMessage()));
    String nextStep = switch (failure.code()) {
      case "unauthenticated" -> "Specify a valid token with --token-file or AGWP_TOKEN; agwp-server token list shows the existing tokens.";
      case "permission_denied" -> "Use a token with the required permission; see agwp-server token create.";
      case "not_found" -> detail.startsWith("no operation has this path") ? "If the URL is correct, the server is too old for this command."
          : "See " + server.program() + " jobs list, queues, schedules or webhooks for existing names and IDs.";
      case "unavailable" -> CHECK_SERVER;
      case "internal" -> "The server's log has the cause.";
      default -> "contract_violation".equals(failure.reason()) ? "See " + server.program() + " queues contract get QUEUE." : "";
    };
    return new CallFailed(failure.status(), (detail.replaceFirst("\\.?$", ". ") + nextStep).strip());
  }

  private String noResponse() {
    Throwable root = causes.get(causes.size() - 1);
    if (failure.getCause() instanceof UncheckedIOException) {
      return "--token-file no longer contains a token; create one with agwp-server token create.";
    }
    if (failure.getCause() == null) {
      return server.base() + " returned the same page again. Check for a cache or proxy that ignores the query string.";
    }
    if (causedBy(InterruptedException.class)) {
      return "interrupted";
    }
    if (!isConnectionFailure(failure)) {
      int status = failure.status() == 0 ? server.latest().statusCode() : failure.status();
      return server.base() + " returned " + status + ", which is not an AGWP response. " + (status >= SERVER_ERROR
          ? "If it came from a proxy, check that the server is running."
          : "Set --server or AGWP_SERVER to the server's URL without a path, and check that no proxy requires a login.");
    }
    if (causedBy(HttpConnectTimeoutException.class)) {
      return server.base() + " did not accept the connection in time. Check that the server is running and that no firewall blocks it.";
    }
    if (causedBy(HttpTimeoutException.class) || causedBy(TimeoutException.class)) {
      return server.base() + " did not respond in time. " + CHECK_SERVER;
    }
    return "No response from " + server.base() + ": " + connectionProblem(root);
  }

  private String connectionProblem(Throwable root) {
    // The JDK has no message for a refused connection or an unknown host.
    String reason = Objects.requireNonNullElse(root.getMessage(), root instanceof ClosedChannelException ? "connection refused"
        : root instanceof UnresolvedAddressException ? "unknown host" : root.getClass().getSimpleName());
    if (causedBy(ConnectException.class)) {
      return reason + ". Start the server, or specify another with --server or AGWP_SERVER.";
    }
    if (root instanceof CertificateExpiredException) {
      return "its certificate has expired (" + reason + "). Replace the files of its --tls-cert and --tls-key.";
    }
    return reason + (causedBy(SSLException.class) && !server.hasAnswered() ? ". Specify its CA with --ca-file, or use http if the server has no TLS."
        : ". If this happens every time and the server has TLS, use https.");
  }

  private boolean causedBy(Class<? extends Throwable> type) {
    return causes.stream().anyMatch(type::isInstance);
  }
}
