package dev.agwp.sdk.worker;

import dev.agwp.sdk.ClaimedJob;
import dev.agwp.sdk.model.Job;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** The environment variables that describe a job to its command or script. */
final class JobVariables {
  private JobVariables() {}

  static Map<String, String> of(ClaimedJob claimed) {
    Job job = claimed.job();
    Map<String, String> variables = new LinkedHashMap<>();
    variables.put("AGWP_JOB_ID", claimed.id());
    variables.put("AGWP_QUEUE", job.getQueue());
    variables.put("AGWP_ATTEMPTS", String.valueOf(claimed.attempts()));
    Optional.ofNullable(job.getName()).ifPresent(name -> variables.put("AGWP_JOB_NAME", name));
    Optional.ofNullable(job.getType()).ifPresent(type -> variables.put("AGWP_JOB_TYPE", type));
    Optional.ofNullable(job.getSubject()).ifPresent(subject -> variables.put("AGWP_SUBJECT", subject));
    JobSubjects.commit(job).ifPresent(commit -> variables.put("AGWP_COMMIT", commit));
    Optional.ofNullable(job.getSubjectDigest()).ifPresent(digest -> variables.put("AGWP_SUBJECT_DIGEST", digest));
    // OpenTelemetry passes a trace to a child process under this name.
    Optional.ofNullable(job.getTraceparent()).ifPresent(trace -> variables.put("TRACEPARENT", trace));
    return variables;
  }
}
