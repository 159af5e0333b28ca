package dev.agwp.server.http;

import jakarta.ws.rs.container.ContainerRequestContext;
import java.util.regex.Pattern;

/** The trace that a request belongs to, by the header of W3C Trace Context. */
public final class TraceContext {
  public static final String HEADER = "traceparent";
  private static final Pattern SANE = Pattern.compile("[0-9a-f]{2}-[0-9a-f]{32}-[0-9a-f]{16}-[0-9a-f]{2}");

  private TraceContext() {}

  /** Null for none, and for one that cannot be read: a broken trace is no reason to refuse a call. */
  public static String of(ContainerRequestContext request) {
    String given = request.getHeaderString(HEADER);
    return given != null && SANE.matcher(given).matches() ? given : null;
  }

  static String traceId(String traceparent) {
    return traceparent.split("-")[1];
  }
}
