package dev.agwp.server.telemetry;

import dev.agwp.server.http.TraceContext;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.TextMapGetter;
import java.util.List;

/** Reads and writes a {@code traceparent} that stands by itself, as a job keeps it. */
final class Traceparents implements TextMapGetter<String> {
  private static final Traceparents ALONE = new Traceparents();

  private Traceparents() {}

  /** The span that it names; {@code otherwise} for null, and for one that names none. */
  static Context parent(String traceparent, Span otherwise) {
    return W3CTraceContextPropagator.getInstance().extract(Context.root().with(otherwise), traceparent, ALONE);
  }

  /** With no flag but that of sampling: OpenTelemetry for Go before 1.42 takes one with any other for malformed. */
  static String of(Span span) {
    SpanContext named = span.getSpanContext();
    return "00-" + named.getTraceId() + "-" + named.getSpanId() + (named.isSampled() ? "-01" : "-00");
  }

  @Override
  public Iterable<String> keys(String traceparent) {
    return List.of(TraceContext.HEADER);
  }

  @Override
  public String get(String traceparent, String key) {
    return key.equals(TraceContext.HEADER) ? traceparent : null;
  }
}
