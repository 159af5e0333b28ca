package dev.agwp.server.telemetry;

import static io.opentelemetry.api.common.AttributeKey.stringKey;
import static io.opentelemetry.semconv.ErrorAttributes.ERROR_TYPE;

import dev.agwp.server.message.Job;
import dev.agwp.server.telemetry.JobStep.Kind;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.DoubleHistogram;
import io.opentelemetry.api.metrics.LongCounter;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import java.time.Duration;
import java.util.List;

/**
 * Each attempt of a job as two spans in the trace of its producer, how long it waited and how long it was held, and the same as metrics: as the
 * semantic conventions have them for messaging, and by the database's clock (ADR-0053).
 */
final class JobSpans {
  // The conventions for messaging are not stable, and their library asks that its constants be copied.
  static final AttributeKey<String> JOB_ID = stringKey("messaging.message.id");
  private static final AttributeKey<String> SYSTEM = stringKey("messaging.system");
  private static final AttributeKey<String> QUEUE = stringKey("messaging.destination.name");
  private static final AttributeKey<String> OPERATION_NAME = stringKey("messaging.operation.name");
  private static final AttributeKey<String> OPERATION_TYPE = stringKey("messaging.operation.type");
  private static final double MS_PER_SECOND = 1000;
  /** Jobs take longer than the messages of the conventions. */
  private static final List<Double> BUCKETS = List.of(.01, .1, 1., 5., 15., 30., 60., 120., 300., 900., 3_600., 14_400.);

  private final Tracer tracer;
  private final LongCounter sent;
  private final LongCounter consumed;
  private final DoubleHistogram processed;

  JobSpans(Tracer tracer, Meter meter) {
    this.tracer = tracer;
    sent = meter.counterBuilder("messaging.client.sent.messages").setUnit("{message}").setDescription("Jobs that were enqueued.").build();
    consumed = meter.counterBuilder("messaging.client.consumed.messages").setUnit("{message}").setDescription("Jobs that were claimed.").build();
    processed = meter.histogramBuilder("messaging.process.duration").setUnit("s")
        .setDescription("Time from a claim until its holder finished the attempt.")
        .setExplicitBucketBoundariesAdvice(BUCKETS).build();
  }

  /** @param call the span of the call that made the step */
  void tell(JobStep step, Span call) {
    Job job = step.job();
    if (step.kind() == Kind.ENQUEUED) {
      sent.add(1, attributes("enqueue", "send", job));
    } else if (job.getClaimedAt() != null) {
      // It has none where a server before 1.7.0 gave the claim.
      if (step.kind() == Kind.CLAIMED) {
        claimed(job, call);
      } else {
        ended(step, call);
      }
    }
  }

  private void claimed(Job job, Span call) {
    Attributes attributes = attributes("claim", "receive", job);
    consumed.add(1, attributes);
    // A producer may name a run_at that is long past.
    var due = job.getRunAt().isAfter(job.getCreatedAt()) ? job.getRunAt() : job.getCreatedAt();
    span(attributes, job, call).setSpanKind(SpanKind.CLIENT).setStartTimestamp(due.toInstant()).startSpan().end(job.getClaimedAt().toInstant());
  }

  private void ended(JobStep step, Span call) {
    Job job = step.job();
    boolean failed = step.kind() == Kind.FAILED;
    // Not the reason, which is the worker's word: there would be a series for each.
    Attributes attributes = attributes("process", "process", job).toBuilder().put(ERROR_TYPE, failed ? "job_failed" : null).build();
    processed.record(Math.max(0, Duration.between(job.getClaimedAt(), job.getUpdatedAt()).toMillis()) / MS_PER_SECOND, attributes);
    Span span = span(attributes, job, call)
        .setSpanKind(SpanKind.CONSUMER)
        .setStartTimestamp(job.getClaimedAt().toInstant())
        .setAttribute("agwp.job.state", job.getState())
        .setAttribute("agwp.job.outcome", job.getOutcome())
        .startSpan();
    if (failed) {
      span.setStatus(StatusCode.ERROR, job.getLastError().getReason());
    }
    span.end(job.getUpdatedAt().toInstant());
  }

  private SpanBuilder span(Attributes attributes, Job job, Span call) {
    return tracer.spanBuilder(attributes.get(OPERATION_NAME) + " " + job.getQueue())
        .setParent(Traceparents.parent(job.getTraceparent(), call))
        .addLink(call.getSpanContext())
        .setAllAttributes(attributes)
        .setAttribute(JOB_ID, job.getJobId())
        .setAttribute("agwp.job.attempts", job.getAttempts())
        .setAttribute("agwp.job.claimed_by", job.getClaimedBy());
  }

  private static Attributes attributes(String name, String type, Job job) {
    return Attributes.of(SYSTEM, "agwp", OPERATION_NAME, name, OPERATION_TYPE, type, QUEUE, job.getQueue());
  }
}
