package dev.agwp.server.job;

import static dev.agwp.server.problem.ErrorCode.INVALID_ARGUMENT;

import dev.agwp.server.message.EnqueueJobRequest;
import dev.agwp.server.message.SequenceMode;
import dev.agwp.server.problem.ApiException;

/** The rules between the fields of a job, which the contract's schema cannot express. */
final class EnqueueRules {
  private final String prefix;

  private EnqueueRules(String prefix) {
    this.prefix = prefix;
  }

  /**
   * @param prefix the path of the job in its request, such as {@code jobs[3].}
   * @throws ApiException {@code invalid_argument} for the first rule that the job violates
   */
  static void check(EnqueueJobRequest job, String prefix) {
    EnqueueRules rules = new EnqueueRules(prefix);
    rules.checkTimes(job);
    rules.checkSequence(job);
  }

  private void checkTimes(EnqueueJobRequest job) {
    Integer maxDelay = job.getRetryDelayMaxSeconds();
    rejectIf(maxDelay != null && (job.getRetryDelaySeconds() == null || job.getRetryDelaySeconds() > maxDelay),
        "retry_delay_max_seconds", "requires retry_delay_seconds and must not be less than it");
    if (job.getRunAt() != null) {
      rejectIf(job.getDelaySeconds() != null, "delay_seconds", "cannot be combined with run_at");
      rejectIf(job.getStartBy() != null && job.getStartBy().isBefore(job.getRunAt()), "start_by", "must not be before run_at");
    }
  }

  private void checkSequence(EnqueueJobRequest job) {
    if (job.getSequenceKey() == null) {
      rejectIf(job.getSequenceMode() != null, "sequence_mode", "requires sequence_key");
      rejectIf(job.getSequenceVersion() != null, "sequence_version", "requires sequence_key");
    } else {
      rejectIf(job.getAfter() != null && !job.getAfter().isEmpty() && job.getSequenceMode() != SequenceMode.CANCEL,
          "after", "can be combined with sequence_key only if sequence_mode is cancel");
    }
    boolean waits = job.getSequenceKey() != null && (job.getSequenceMode() == null || job.getSequenceMode() == SequenceMode.WAIT);
    rejectIf(Boolean.TRUE.equals(job.getHaltOnFailure()) && !waits, "halt_on_failure", "requires sequence_key and the sequence_mode wait");
    rejectIf(job.getMaxDelaySeconds() != null && job.getSequenceMode() != SequenceMode.REPLACE,
        "max_delay_seconds", "requires the sequence_mode replace");
  }

  private void rejectIf(boolean violated, String field, String rule) {
    if (violated) {
      throw new ApiException(INVALID_ARGUMENT, prefix + field + " " + rule).at(prefix + field);
    }
  }
}
