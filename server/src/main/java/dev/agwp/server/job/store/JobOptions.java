package dev.agwp.server.job.store;

import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import dev.agwp.server.http.message.Json;
import dev.agwp.server.message.EnqueueJobRequest;
import dev.agwp.server.message.Job;
import java.util.List;
import java.util.Objects;

/** What few jobs say of themselves, as the contract has it; null says nothing. One column, since each costs every claim and completion something. */
@JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
public record JobOptions(Integer retryDelaySeconds, Integer retryDelayMaxSeconds, String nonRetryableReasons, String deadLetterOf, String name,
    List<String> after, String onDependencyFailure, Integer retryJitterPercent, Integer timeoutSeconds, String rerunOf, String subject,
    SequenceOptions sequence, Submission submission, String supersededBy, String policyBeforeWait, String type) {
  private static final JobOptions NONE = ofDeadLetter(null, null, null);

  /** Null where it says none of this. */
  public static JobOptions of(EnqueueJobRequest request, String parentId) {
    boolean waits = request.getAfter() != null && !request.getAfter().isEmpty();
    SequenceOptions sequence = SequenceOptions.of(request);
    // A job waits for its predecessor in a sequence as for a dependency whose result does not matter.
    String onFailure = waits ? Objects.toString(request.getOnDependencyFailure(), "cancel") : sequence == null ? null : "run";
    JobOptions options = new JobOptions(request.getRetryDelaySeconds(), request.getRetryDelayMaxSeconds(), request.getNonRetryableReasons(), null,
        request.getName(), waits ? request.getAfter() : null, onFailure, request.getRetryJitterPercent(), request.getTimeoutSeconds(), null,
        request.getSubject(), sequence, Submission.of(request, parentId), null, null, request.getType());
    return options.equals(NONE) ? null : options;
  }

  public static JobOptions ofDeadLetter(String deadJobId, String subject, String type) {
    return new JobOptions(null, null, null, deadJobId, null, null, null, null, null, null, subject, null, null, null, null, type);
  }

  JobOptions comingAfter(List<String> jobIds) {
    return new JobOptions(retryDelaySeconds, retryDelayMaxSeconds, nonRetryableReasons, deadLetterOf, name, jobIds, onDependencyFailure,
        retryJitterPercent, timeoutSeconds, rerunOf, subject, sequence, submission, supersededBy, policyBeforeWait, type);
  }

  JobOptions asRerunOf(String originalId) {
    return new JobOptions(retryDelaySeconds, retryDelayMaxSeconds, nonRetryableReasons, deadLetterOf, name, after, declaredPolicy(),
        retryJitterPercent, timeoutSeconds, originalId, subject, sequence, null, null, null, type);
  }

  /** Waiting for children sets the stored policy to {@code run}, and keeps the producer's choice in {@code policyBeforeWait}. */
  private String declaredPolicy() {
    return policyBeforeWait == null ? onDependencyFailure : policyBeforeWait;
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
        .timeoutSeconds(timeoutSeconds)
        .rerunOf(rerunOf)
        .subject(subject)
        .name(name)
        .type(type)
        .after(after)
        .onDependencyFailure(after == null ? null : declaredPolicy())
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
