package dev.agwp.server.job.store;

import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import dev.agwp.server.http.message.Json;
import dev.agwp.server.http.message.Timestamps;
import dev.agwp.server.message.EnqueueJobRequest;
import dev.agwp.server.message.Job;
import java.util.List;
import java.util.Objects;

/** What few jobs say of themselves, as the contract has it; null says nothing. They are stored as JSON. */
@JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
public record JobOptions(Integer retryDelaySeconds, Integer retryDelayMaxSeconds, String nonRetryableReasons, String deadLetterOf, String name,
    List<String> after, String onDependencyFailure, Integer retryJitterPercent, Integer timeoutSeconds, String rerunOf, String subject,
    SequenceOptions sequence, Submission submission, String supersededBy, String type, Long scheduledFor) {
  private static final JobOptions NONE = ofDeadLetter(null, null, null);

  /** Null where it says none of this. */
  public static JobOptions of(EnqueueJobRequest request, SequenceOptions sequence, String parentId, Long scheduledFor) {
    boolean waits = request.getAfter() != null && !request.getAfter().isEmpty();
    String onFailure = waits ? Objects.toString(request.getOnDependencyFailure(), "cancel") : null;
    JobOptions options = new JobOptions(request.getRetryDelaySeconds(), request.getRetryDelayMaxSeconds(), request.getNonRetryableReasons(), null,
        request.getName(), waits ? request.getAfter() : null, onFailure, request.getRetryJitterPercent(), request.getTimeoutSeconds(), null,
        request.getSubject(), sequence, Submission.of(request, parentId), null, request.getType(), scheduledFor);
    return options.equals(NONE) ? null : options;
  }

  public static JobOptions ofDeadLetter(String deadJobId, String subject, String type) {
    return new JobOptions(null, null, null, deadJobId, null, null, null, null, null, null, subject, null, null, null, type, null);
  }

  JobOptions comingAfter(List<String> jobIds) {
    return new JobOptions(retryDelaySeconds, retryDelayMaxSeconds, nonRetryableReasons, deadLetterOf, name, jobIds, onDependencyFailure,
        retryJitterPercent, timeoutSeconds, rerunOf, subject, sequence, submission, supersededBy, type, scheduledFor);
  }

  JobOptions asRerunOf(JobRow original) {
    return new JobOptions(retryDelaySeconds, retryDelayMaxSeconds, nonRetryableReasons, deadLetterOf, name, after, onDependencyFailure,
        retryJitterPercent, original.timeoutSeconds(), original.jobId(), subject, sequence, null, null, type, scheduledFor);
  }

  static JobOptions read(String column) {
    return column == null ? NONE : Json.readStored(column, JobOptions.class);
  }

  Job toMessage() {
    Job job = new Job()
        .retryDelaySeconds(retryDelaySeconds)
        .retryDelayMaxSeconds(retryDelayMaxSeconds)
        .retryJitterPercent(retryJitterPercent)
        .nonRetryableReasons(nonRetryableReasons)
        .deadLetterOf(deadLetterOf)
        .rerunOf(rerunOf)
        .subject(subject)
        .name(name)
        .type(type)
        .scheduledFor(Timestamps.ofMillis(scheduledFor))
        .after(after)
        .onDependencyFailure(after == null ? null : onDependencyFailure)
        .supersededBy(supersededBy);
    if (sequence != null) {
      sequence.addTo(job);
    }
    if (submission != null) {
      submission.addTo(job);
    }
    return job;
  }
}
