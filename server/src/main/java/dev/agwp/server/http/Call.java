package dev.agwp.server.http;

import dev.agwp.server.http.message.RequestId;
import dev.agwp.server.problem.ErrorCode;
import dev.agwp.server.request.RequestContext;
import jakarta.ws.rs.container.ContainerRequestContext;
import java.util.regex.Pattern;
import org.glassfish.jersey.server.ExtendedUriInfo;
import org.glassfish.jersey.server.model.ResourceMethod;
import org.slf4j.spi.LoggingEventBuilder;

/** What logs, metrics and traces tell of a request. */
public record Call(ContainerRequestContext request) {
  /** The property of a request with {@link System#nanoTime} at its begin. */
  public static final String STARTED_NANOS = "agwp.startedNanos";
  private static final String REFUSAL = "agwp.refusal";
  private static final Pattern SANE_JOB_ID = Pattern.compile("[0-9A-Za-z-]{1,64}");

  /** The name of the method that serves it, which for the contract's is the operationId; {@code none} where there is none. */
  public String operation() {
    // Not an injected ResourceInfo: that is looked up in Jersey's container each time.
    ResourceMethod method = ((ExtendedUriInfo) request.getUriInfo()).getMatchedResourceMethod();
    return method == null ? "none" : method.getInvocable().getDefinitionMethod().getName();
  }

  /** Since the request was read. */
  public long nanos() {
    return System.nanoTime() - (long) request.getProperty(STARTED_NANOS);
  }

  void isRefused(ErrorCode code) {
    request.setProperty(REFUSAL, code.word());
  }

  /** {@code ok}, or the error code that it is answered with. */
  public String outcome() {
    if (RequestContext.of(request).deadline().wasStuck()) {
      return ErrorCode.UNAVAILABLE.word();
    }
    return request.getProperty(REFUSAL) instanceof String code ? code : "ok";
  }

  /** The job that its path names; null for none, and for what is no id. */
  public String jobId() {
    String given = request.getUriInfo().getPathParameters(false).getFirst("job_id");
    return given != null && SANE_JOB_ID.matcher(given).matches() ? given : null;
  }

  /** A line of the log with the ids of this request, and of the job and the trace that it names. */
  LoggingEventBuilder withIds(LoggingEventBuilder line) {
    return withIds(line, jobId(), TraceContext.of(request));
  }

  /** A line of the log with the id of this request, and those of a job and a trace, each null for none. */
  public LoggingEventBuilder withIds(LoggingEventBuilder line, String jobId, String traceparent) {
    LoggingEventBuilder ofRequest = line.addKeyValue("request_id", RequestId.of(request));
    LoggingEventBuilder ofJob = jobId == null ? ofRequest : ofRequest.addKeyValue("job_id", jobId);
    return traceparent == null ? ofJob : ofJob.addKeyValue("trace_id", TraceContext.traceId(traceparent));
  }
}
