package dev.agwp.server.contract;

import static dev.agwp.server.problem.ErrorCode.INVALID_ARGUMENT;
import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.toMap;

import dev.agwp.server.contract.ContractMapper.ClaimedJob;
import dev.agwp.server.contract.schema.JobContract;
import dev.agwp.server.job.store.Completion;
import dev.agwp.server.message.FieldError;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.storage.Transaction;
import jakarta.annotation.Nullable;
import java.util.List;
import java.util.Map;

/** Validates the results of passed completions. A result must fit the current revision, or the one under which its job was enqueued. */
public final class ResultValidator {
  private final Contracts contracts;

  public ResultValidator(Contracts contracts) {
    this.contracts = contracts;
  }

  /** Returns the completions whose result must be validated, and is valid. */
  public List<Completion> valid(Transaction tx, List<Completion> completions) {
    Map<String, ClaimedJob> jobs = jobsWithContract(tx, completions);
    return completions.stream().filter(each -> {
      ClaimedJob job = jobs.get(each.jobId());
      return job != null && errors(tx, job, each).isEmpty();
    }).toList();
  }

  /** Returns the error for an invalid result, or null. */
  @Nullable
  public ApiException explain(Transaction tx, Completion completion) {
    ClaimedJob job = jobsWithContract(tx, List.of(completion)).get(completion.jobId());
    List<FieldError> errors = job == null ? List.of() : errors(tx, job, completion);
    return job == null || errors.isEmpty() ? null : Violations.of(INVALID_ARGUMENT, "the result", job.queue(), errors);
  }

  private static Map<String, ClaimedJob> jobsWithContract(Transaction tx, List<Completion> completions) {
    String[] passed = completions.stream().filter(each -> each.outcome().equals("passed")).map(Completion::jobId).toArray(String[]::new);
    return passed.length == 0 ? Map.of() : ContractMapper.of(tx).claimedJobs(passed).stream().collect(toMap(ClaimedJob::jobId, job -> job));
  }

  private List<FieldError> errors(Transaction tx, ClaimedJob job, Completion completion) {
    if (job.deadLetter()) {
      return List.of();
    }
    List<FieldError> errors = requireNonNull(contracts.get(tx, job.queue(), job.revision())).checkResult(job.type(), completion.result());
    Integer enqueued = job.enqueuedRevision();
    JobContract earlier = errors.isEmpty() || enqueued == null || enqueued == job.revision() ? null : contracts.get(tx, job.queue(), enqueued);
    return earlier != null && earlier.checkResult(job.type(), completion.result()).isEmpty() ? List.of() : errors;
  }
}
