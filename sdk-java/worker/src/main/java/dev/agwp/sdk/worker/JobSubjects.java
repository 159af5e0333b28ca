package dev.agwp.sdk.worker;

import dev.agwp.sdk.model.Job;
import java.util.Optional;

/** Reads a job's {@code subject} and {@code subject_digest}, which both have the form {@code ALGORITHM:HEX}. */
final class JobSubjects {
  private static final String COMMIT_PREFIX = "gitCommit:";

  private JobSubjects() {}

  /** Returns the ID of the git commit that the job checks. */
  static Optional<String> commit(Job job) {
    return Optional.ofNullable(job.getSubject()).filter(subject -> subject.startsWith(COMMIT_PREFIX))
        .map(subject -> subject.substring(COMMIT_PREFIX.length()));
  }

  static boolean isEmpty(Job job) {
    return job.getSubject() == null && job.getSubjectDigest() == null;
  }
}
