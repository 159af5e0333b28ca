package dev.agwp.sdk;

import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.model.JobError;
import dev.agwp.sdk.model.SignalJobRequest;
import dev.agwp.sdk.model.Step;
import dev.agwp.sdk.model.WaitInStepRequest;
import dev.agwp.sdk.nullness.NullMarked;
import dev.agwp.sdk.nullness.Nullable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The steps of a {@link TestJob}. Values and results pass through JSON, as they do with a server. */
@NullMarked
final class MemorySteps implements StepStore {
  private final String jobId;
  private final Map<String, Step> steps = new HashMap<>();
  private final Map<String, List<Job>> children = new HashMap<>();
  private final Map<String, Map<String, @Nullable Object>> signals = new HashMap<>();
  private final List<TestJob.Sleep> sleeps = new ArrayList<>();
  private @Nullable JobHandler childHandler;

  MemorySteps(String jobId) {
    this.jobId = jobId;
  }

  synchronized void runChildrenWith(JobHandler handler) {
    childHandler = handler;
  }

  synchronized void supply(SignalJobRequest signal) {
    Map<String, @Nullable Object> value = signal.getValue() == null ? Map.of() : signal.getValue();
    ServerLimits.stepViolation(value).ifPresent(violation -> {
      throw new IllegalArgumentException(violation);
    });
    signals.put(signal.getName(), value);
  }

  synchronized List<TestJob.Sleep> sleeps() {
    return List.copyOf(sleeps);
  }

  @Override
  public synchronized @Nullable Step find(String name) {
    return steps.get(name);
  }

  @Override
  public synchronized Step save(String name, Map<String, @Nullable Object> value) {
    return steps.computeIfAbsent(name, key -> throughJson(new Step().name(name).wait(false).value(value), Step.class));
  }

  @Override
  public synchronized Optional<List<Job>> children(String name, List<EnqueueJobRequest> jobs) {
    if (!steps.containsKey(name)) {
      children.put(name, jobs.stream().map(this::run).toList());
      steps.put(name, new Step().name(name).wait(true));
    }
    return Optional.ofNullable(children.get(name));
  }

  @Override
  public synchronized Step waitIn(WaitInStepRequest request) {
    return steps.computeIfAbsent(request.getName(), name -> {
      Step step = new Step().name(name).wait(false).wakeAt(OffsetDateTime.now(ZoneOffset.UTC));
      if (Boolean.TRUE.equals(request.getSignal())) {
        return throughJson(step.signal(signals.containsKey(name) ? JobSteps.RECEIVED : JobSteps.TIMED_OUT).value(signals.get(name)), Step.class);
      }
      Long millis = request.getDurationMilliseconds();
      OffsetDateTime until = request.getUntil();
      sleeps.add(new TestJob.Sleep(name, millis == null ? null : Duration.ofMillis(millis), until == null ? null : until.toInstant()));
      return step;
    });
  }

  private Job run(EnqueueJobRequest request) {
    JobHandler handler = childHandler;
    if (handler == null) {
      throw new IllegalStateException("the handler enqueues children; supply their outcomes with TestJob.withChildren");
    }
    TestJob child = TestJob.of(request).withChildren(handler);
    Job job = child.claimed().job().parentId(jobId);
    Outcome outcome = child.run(handler);
    job.finishedAt(job.getUpdatedAt());
    if (outcome.reason() != null || outcome.postponement() != null) {
      String reason = Objects.requireNonNullElse(outcome.reason(), "postponed");
      job.state(JobState.DEAD).lastError(new JobError().reason(reason).message(outcome.text()).at(job.getUpdatedAt()));
    } else {
      job.state(JobState.SUCCEEDED).outcome(outcome.verdictWord()).summary(outcome.text()).result(outcome.result());
    }
    return throughJson(job, Job.class);
  }

  private static <T> T throughJson(T message, Class<T> type) {
    try {
      return Answers.read(ExactDecimals.JSON, Transport.JSON.writeValueAsBytes(message), type);
    } catch (IOException unwritable) {
      throw new UncheckedIOException(unwritable);
    }
  }
}
