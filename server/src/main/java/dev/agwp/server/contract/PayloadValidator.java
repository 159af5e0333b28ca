package dev.agwp.server.contract;

import static dev.agwp.server.problem.ErrorCode.FAILED_PRECONDITION;
import static dev.agwp.server.problem.ErrorCode.INVALID_ARGUMENT;
import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.toMap;

import dev.agwp.server.contract.ContractMapper.Current;
import dev.agwp.server.contract.ContractMapper.StoredJob;
import dev.agwp.server.contract.schema.JobContract;
import dev.agwp.server.job.store.JobHeader;
import dev.agwp.server.job.store.NewJob;
import dev.agwp.server.job.store.PayloadCheck;
import dev.agwp.server.message.FieldError;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.problem.ErrorCode;
import dev.agwp.server.storage.Transaction;
import jakarta.annotation.Nullable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Validates the jobs that enter a queue with a contract. The transaction that stores a job decides, by the revision that its insert has read.
 * {@link #precheck} does the work beforehand, so that the transaction normally only compares revisions.
 */
public final class PayloadValidator {
  private final Contracts contracts;
  /** The revision that each queue had when this server last stored a job in it. */
  private final Map<String, Integer> lastSeen = new ConcurrentHashMap<>();

  public PayloadValidator(Contracts contracts) {
    this.contracts = contracts;
  }

  /** Validates a job against the revision that is probably current. Returns null if this server knows of none. */
  @Nullable
  public PayloadCheck precheck(String queue, @Nullable String type, String payload) {
    Integer revision = lastSeen.get(queue);
    JobContract contract = revision == null ? null : contracts.ifCompiled(queue, revision);
    return revision == null || contract == null ? null : new PayloadCheck(revision, contract.checkPayload(type, payload));
  }

  /**
   * Validates the jobs of one enqueueing, and reports the errors of all of them.
   *
   * @param revisionOf returns the current revision of a job's queue, or null if the queue has no contract
   * @param prefixOf returns the path of a job in its request
   * @throws ApiException {@code invalid_argument} if a job does not fit
   */
  public void checkNew(Transaction tx, List<NewJob> jobs, Function<NewJob, Integer> revisionOf, Function<NewJob, String> prefixOf) {
    List<FieldError> errors = new ArrayList<>();
    String firstQueue = null;
    for (NewJob job : jobs) {
      List<FieldError> ofJob = errors(tx, job, revisionOf.apply(job));
      if (!ofJob.isEmpty()) {
        errors.addAll(Violations.prefixed(prefixOf.apply(job), ofJob));
        firstQueue = firstQueue == null ? job.queue() : firstQueue;
      }
    }
    if (firstQueue != null) {
      throw Violations.of(INVALID_ARGUMENT, jobs.size() == 1 ? "the job" : "a job", firstQueue, errors);
    }
  }

  /**
   * Validates a job that the transaction has not inserted, such as the template of a schedule.
   *
   * @param subject names the job in the error
   * @throws ApiException with the code if the job does not fit
   */
  public void check(Transaction tx, NewJob job, ErrorCode code, String subject, String prefix) {
    List<FieldError> errors = errors(tx, job, revisions(tx, List.of(job.queue())).get(job.queue()));
    if (!errors.isEmpty()) {
      throw Violations.of(code, subject, job.queue(), Violations.prefixed(prefix, errors));
    }
  }

  /**
   * Validates finished jobs that are about to be queued again.
   *
   * @throws ApiException {@code failed_precondition} for the first job that does not fit
   */
  public void checkRetry(Transaction tx, List<JobHeader> jobs) {
    List<StoredJob> outdated = ContractMapper.of(tx).outdatedJobs(JobHeader.seqs(jobs));
    Map<String, Integer> revisions = revisions(tx, outdated.stream().map(StoredJob::queue).toList());
    for (StoredJob job : outdated) {
      Integer revision = revisions.get(job.queue());
      List<FieldError> errors =
          revision == null || job.deadLetter() ? List.of() : current(tx, job.queue(), revision).checkPayload(job.type(), job.payload());
      if (!errors.isEmpty()) {
        throw Violations.of(FAILED_PRECONDITION, "job " + job.jobId(), job.queue(), errors);
      }
    }
  }

  /** Returns the current revisions of those of the queues that have a contract. */
  public static Map<String, Integer> revisions(Transaction tx, List<String> queues) {
    return queues.isEmpty() ? Map.of()
        : ContractMapper.of(tx).revisions(queues.stream().distinct().toArray(String[]::new)).stream()
            .collect(toMap(Current::queue, Current::revision));
  }

  private List<FieldError> errors(Transaction tx, NewJob job, @Nullable Integer revision) {
    PayloadCheck earlier = job.precheck();
    if (revision == null || job.isDeadLetter()) {
      if (earlier != null) {
        lastSeen.remove(job.queue());
      }
      return List.of();
    }
    if (earlier != null && earlier.revision() == revision) {
      return earlier.errors();
    }
    lastSeen.put(job.queue(), revision);
    return current(tx, job.queue(), revision).checkPayload(job.type(), job.payload());
  }

  private JobContract current(Transaction tx, String queue, int revision) {
    return requireNonNull(contracts.get(tx, queue, revision), "the current revision of a contract is missing");
  }
}
