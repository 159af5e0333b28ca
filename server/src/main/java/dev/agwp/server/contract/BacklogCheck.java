package dev.agwp.server.contract;

import static dev.agwp.server.problem.ErrorCode.FAILED_PRECONDITION;
import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.core.JsonProcessingException;
import dev.agwp.server.contract.ContractMapper.StoredJob;
import dev.agwp.server.contract.ContractMapper.Template;
import dev.agwp.server.contract.schema.JobContract;
import dev.agwp.server.http.message.Json;
import dev.agwp.server.http.message.JsonObject;
import dev.agwp.server.message.ContractCheck;
import dev.agwp.server.message.ContractViolation;
import dev.agwp.server.message.EnqueueJobRequest;
import dev.agwp.server.message.FieldError;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.problem.Reason;
import dev.agwp.server.storage.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/** Validates the schedules and then the unfinished jobs of a queue against a new contract, a page at a time. Not thread-safe. */
final class BacklogCheck {
  /** This many payloads have at most 32 MiB. */
  private static final int PAGE_SIZE = 128;
  private static final int MAX_EXAMPLES = 10;

  private final String queue;
  private final JobContract contract;
  private final List<ContractViolation> violations = new ArrayList<>();
  private String lastSchedule = "";
  private long lastSeq;
  private int checkedSchedules;
  private int invalidSchedules;
  private int checkedJobs;
  private int invalidJobs;
  private boolean complete;
  private long stopNanos;

  BacklogCheck(String queue, JobContract contract) {
    this.queue = queue;
    this.contract = contract;
  }

  /**
   * Continues the check until it has reached the newest job, or the time is over.
   *
   * @param reader runs the query for one page, in a transaction of its own or in the caller's
   */
  BacklogCheck run(Consumer<Consumer<Transaction>> reader, long maxMs) {
    stopNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(maxMs);
    complete = checkPages(reader, mapper -> mapper.templates(queue, lastSchedule, PAGE_SIZE), this::checkSchedule)
        && checkPages(reader, mapper -> mapper.unfinishedJobs(queue, lastSeq, PAGE_SIZE), this::checkJob);
    return this;
  }

  private <T> boolean checkPages(Consumer<Consumer<Transaction>> reader, Function<ContractMapper, List<T>> nextPage, Consumer<T> check) {
    List<T> page = new ArrayList<>();
    do {
      reader.accept(tx -> {
        page.clear();
        page.addAll(nextPage.apply(ContractMapper.of(tx)));
      });
      for (T row : page) {
        if (System.nanoTime() - stopNanos > 0) {
          return false;
        }
        check.accept(row);
      }
    } while (page.size() == PAGE_SIZE);
    return true;
  }

  private void checkSchedule(Template template) {
    lastSchedule = template.schedule();
    checkedSchedules++;
    EnqueueJobRequest job;
    try {
      job = Json.MAPPER.readValue(template.job(), EnqueueJobRequest.class);
    } catch (JsonProcessingException unreadable) {
      // Such a schedule enqueues nothing.
      return;
    }
    List<FieldError> errors = contract.checkPayload(job.getType(), job.getPayload() == null ? "{}" : JsonObject.text("payload", job.getPayload()));
    if (!errors.isEmpty() && ++invalidSchedules <= MAX_EXAMPLES) {
      violations.add(new ContractViolation().schedule(template.schedule()).errors(errors));
    }
  }

  private void checkJob(StoredJob job) {
    lastSeq = job.seq();
    checkedJobs++;
    List<FieldError> errors = job.deadLetter() ? List.of() : contract.checkPayload(job.type(), job.payload());
    if (!errors.isEmpty() && ++invalidJobs <= MAX_EXAMPLES) {
      violations.add(new ContractViolation().jobId(job.jobId()).errors(errors));
    }
  }

  ContractCheck toMessage() {
    return new ContractCheck()
        .complete(complete)
        .checkedJobs(checkedJobs)
        .invalidJobs(invalidJobs)
        .checkedSchedules(checkedSchedules)
        .invalidSchedules(invalidSchedules)
        .violations(violations.isEmpty() ? null : violations);
  }

  /** Throws {@code failed_precondition} unless everything was checked and fits. */
  void requirePassed() {
    List<String> findings = new ArrayList<>();
    if (!violations.isEmpty()) {
      findings.add(invalidJobs + " of " + checkedJobs + " unfinished jobs and " + invalidSchedules + " of " + checkedSchedules
          + " schedules do not fit the document: " + violations.stream().map(BacklogCheck::describe).collect(joining(", ")));
    }
    if (!complete) {
      findings.add("the check timed out after the oldest " + checkedJobs + " unfinished jobs");
    }
    if (!findings.isEmpty()) {
      throw new ApiException(FAILED_PRECONDITION, "in the queue " + queue + ", " + String.join("; ", findings)).because(Reason.CONTRACT_VIOLATION);
    }
  }

  private static String describe(ContractViolation violation) {
    String subject = violation.getJobId() == null ? "schedule " + violation.getSchedule() : "job " + violation.getJobId();
    return subject + " (" + Violations.describe(violation.getErrors()) + ")";
  }
}
