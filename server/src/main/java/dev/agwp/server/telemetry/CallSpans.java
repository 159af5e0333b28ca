package dev.agwp.server.telemetry;

import static io.opentelemetry.semconv.ErrorAttributes.ERROR_TYPE;
import static io.opentelemetry.semconv.HttpAttributes.HTTP_REQUEST_METHOD;
import static io.opentelemetry.semconv.HttpAttributes.HTTP_RESPONSE_STATUS_CODE;
import static io.opentelemetry.semconv.HttpAttributes.HTTP_ROUTE;
import static io.opentelemetry.semconv.UrlAttributes.URL_PATH;
import static io.opentelemetry.semconv.UrlAttributes.URL_SCHEME;
import static jakarta.ws.rs.core.Response.Status.Family.SERVER_ERROR;

import dev.agwp.server.http.Call;
import dev.agwp.server.http.TraceContext;
import dev.agwp.server.http.message.RequestId;
import dev.agwp.spec.Contract;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.DoubleHistogram;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import jakarta.annotation.Priority;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A span and a timing for each call of an operation, as the semantic conventions have them for an HTTP server (ADR-0053). */
@Priority(CallSpans.BEFORE_THE_CALLER_IS_KNOWN)
final class CallSpans implements ContainerRequestFilter, ContainerResponseFilter {
  static final int BEFORE_THE_CALLER_IS_KNOWN = Priorities.AUTHENTICATION - 1;
  private static final String SPAN = "agwp.span";
  private static final double NANOS_PER_SECOND = 1e9;
  /** Those of the conventions, and one for calls that wait. */
  private static final List<Double> BUCKETS = List.of(.005, .01, .025, .05, .075, .1, .25, .5, .75, 1., 2.5, 5., 7.5, 10., 60.);

  private final Map<String, String> routes;
  private final Tracer tracer;
  private final DoubleHistogram durations;
  private final JobSpans jobs;

  CallSpans(Contract contract, Tracer tracer, Meter meter) {
    this.tracer = tracer;
    routes = contract.operations().stream().collect(Collectors.toMap(Contract.Operation::id, Contract.Operation::path));
    durations = meter.histogramBuilder("http.server.request.duration").setUnit("s").setDescription("Duration of HTTP server requests.")
        .setExplicitBucketBoundariesAdvice(BUCKETS).build();
    jobs = new JobSpans(tracer, meter);
  }

  @Override
  public void filter(ContainerRequestContext request) {
    Call call = new Call(request);
    String route = routes.get(call.operation());
    if (route == null) {
      return;
    }
    Context parent = Traceparents.parent(TraceContext.of(request), Span.getInvalid());
    Span span = tracer.spanBuilder(request.getMethod() + " " + route)
        .setSpanKind(SpanKind.SERVER)
        .setParent(parent)
        .setAttribute(URL_PATH, request.getUriInfo().getRequestUri().getRawPath())
        .setAttribute("agwp.operation", call.operation())
        .setAttribute("agwp.request.id", RequestId.of(request))
        .setAttribute(JobSpans.JOB_ID, call.jobId())
        .startSpan();
    request.setProperty(SPAN, span);
    if (!Span.fromContext(parent).getSpanContext().isValid() && span.getSpanContext().isValid()) {
      // As if the caller had named it: so its jobs, and the lines of the log, have this trace.
      request.getHeaders().putSingle(TraceContext.HEADER, Traceparents.of(span));
    }
  }

  @Override
  public void filter(ContainerRequestContext request, ContainerResponseContext response) {
    if (!(request.getProperty(SPAN) instanceof Span span)) {
      return;
    }
    // An answer that cannot be written comes here again, as a refusal.
    request.removeProperty(SPAN);
    Call call = new Call(request);
    boolean failed = response.getStatusInfo().getFamily() == SERVER_ERROR;
    Attributes attributes = Attributes.builder()
        .put(HTTP_REQUEST_METHOD, request.getMethod())
        .put(HTTP_ROUTE, routes.get(call.operation()))
        .put(URL_SCHEME, request.getSecurityContext().isSecure() ? "https" : "http")
        .put(HTTP_RESPONSE_STATUS_CODE, response.getStatus())
        .put(ERROR_TYPE, failed ? call.outcome() : null)
        .build();
    durations.record(call.nanos() / NANOS_PER_SECOND, attributes, Context.root().with(span));
    JobStep.of(call.operation(), response.getEntity()).forEach(step -> jobs.tell(step, span));
    span.setAllAttributes(attributes).setAttribute("agwp.outcome", call.outcome()).setStatus(failed ? StatusCode.ERROR : StatusCode.UNSET).end();
  }
}
