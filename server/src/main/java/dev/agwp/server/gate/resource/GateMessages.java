package dev.agwp.server.gate.resource;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.checks.decision.CheckState;
import dev.agwp.checks.decision.CheckStatus;
import dev.agwp.checks.decision.GateEvaluation;
import dev.agwp.checks.decision.GateEvaluation.Decision;
import dev.agwp.checks.git.GitCommit;
import dev.agwp.checks.run.TestSummary;
import dev.agwp.server.http.message.Timestamps;
import dev.agwp.server.message.FailedAttempt;
import dev.agwp.server.message.FailedTest;
import dev.agwp.server.message.Gate;
import dev.agwp.server.message.GateCheck;
import dev.agwp.server.message.TestResults;
import jakarta.annotation.Nullable;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Maps an evaluation to the contract's messages. */
final class GateMessages {
  private GateMessages() {}

  static Gate gate(GateRow row, GateEvaluation evaluation) {
    int missingChecks = row.missingChecks();
    Optional<String> error = missingChecks == 0 ? Optional.empty() : Optional.of("Checks that were deleted or not enqueued: " + missingChecks + ".");
    Decision decision = missingChecks > 0 && evaluation.decision() == Decision.PASSED ? Decision.UNDECIDED : evaluation.decision();
    long updatedAt = evaluation.checks().stream().filter(CheckState::hasJob)
        .mapToLong(check -> Instant.parse(check.job().path("updated_at").asText()).toEpochMilli()).reduce(row.updatedAt(), Math::max);
    return new Gate()
        .gateId(row.gateId())
        .commit(row.commitId())
        .repository(row.repository())
        .branch(row.branch())
        .subjectLine(row.subjectLine())
        .author(row.author())
        .requireStatements(row.requireStatements())
        .createdAt(Timestamps.ofMillis(row.createdAt()))
        .updatedAt(Timestamps.ofMillis(updatedAt))
        .decision(decision == Decision.UNDECIDED && evaluation.isRunning() ? "running" : decision.label())
        .summary(evaluation.summary(error))
        .checkCount(evaluation.checks().size() + missingChecks)
        .passedCount(count(evaluation, evaluation::isSatisfied))
        .failedCount(count(evaluation, check -> check.status() == CheckStatus.FAILED))
        .reusedCount(count(evaluation, check -> evaluation.reusedFrom(check).isPresent()))
        .checks(evaluation.checks().stream().map(check -> check(evaluation, check)).toList());
  }

  private static int count(GateEvaluation evaluation, Predicate<CheckState> condition) {
    return (int) evaluation.checks().stream().filter(condition).count();
  }

  private static GateCheck check(GateEvaluation evaluation, CheckState check) {
    JsonNode job = check.job();
    String details = evaluation.details(check);
    return new GateCheck()
        .name(check.name())
        .queue(check.check().queue())
        .after(nullIfEmpty(check.check().after()))
        .optional(check.check().optional())
        .status(check.status().label())
        .details(details.isEmpty() ? null : details)
        .jobId(job.path("job_id").textValue())
        .attempts(check.hasJob() ? job.path("attempts").asLong() : null)
        .claimedBy(job.path("claimed_by").textValue())
        .enqueuedAt(time(job.path("created_at")))
        .startedAt(check.duration().isPresent() ? time(job.path("claimed_at")) : null)
        .finishedAt(time(job.path("finished_at")))
        .durationMilliseconds(check.duration().map(Duration::toMillis).orElse(null))
        .flaky(evaluation.isFlaky(check))
        .earlierFailures(nullIfEmpty(evaluation.earlierFailures(check).stream()
            .map(failure -> new FailedAttempt().jobId(failure.jobId()).attempt(failure.attempt()).reason(failure.reason())).toList()))
        .reusedFrom(evaluation.reusedFrom(check).map(GitCommit::id).orElse(null))
        .problem(evaluation.problem(check).orElse(null))
        .attestationDigest(job.path("attestation_digest").textValue())
        .attestationKeyId(job.path("attestation_key_id").textValue())
        .tests(check.tests().map(GateMessages::tests).orElse(null));
  }

  /** A worker can report any numbers, but Protobuf's are unsigned. */
  private static TestResults tests(TestSummary tests) {
    return new TestResults().total(Math.max(0, tests.total())).failed(Math.max(0, tests.failed())).skipped(Math.max(0, tests.skipped()))
        .failures(tests.failures().stream().map(failure -> new FailedTest().name(failure.name()).message(failure.message())).toList());
  }

  @Nullable
  private static OffsetDateTime time(JsonNode text) {
    return text.isTextual() ? OffsetDateTime.parse(text.asText()) : null;
  }

  @Nullable
  private static <T> List<T> nullIfEmpty(List<T> list) {
    return list.isEmpty() ? null : list;
  }
}
