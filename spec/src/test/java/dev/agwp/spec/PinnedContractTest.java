package dev.agwp.spec;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** What clients rely on for ever; these tables are typed by hand and not read from the document. */
final class PinnedContractTest {
  private static final Path FIRST_RELEASE = Path.of("released/1.0.0/openapi.yaml");

  private final Contract contract = Contract.load();

  @Test
  void the_field_numbers_are_the_pinned_ones() {
    assertThat(numbers("Job")).containsExactly("job_id", "queue", "state", "payload", "priority", "attempts", "max_attempts",
        "claimed_by", "lease_expires_at", "run_at", "created_at", "updated_at", "finished_at", "outcome", "summary", "result",
        "last_error", "progress", "status_message", "unique_key", "subject_digest", "attestation_digest", "log_url", "next_job",
        "attestation_key_id", "concurrency_key", "waiting_for", "traceparent", "claimed_at", "labels",
        "retry_delay_seconds", "retry_delay_max_seconds", "non_retryable_reasons", "dead_letter_of", "name", "after", "on_dependency_failure",
        "retry_jitter_percent", "timeout_seconds", "rerun_of", "attempts_used", "subject", "request_id", "sequence_key", "sequence_mode",
        "sequence_version", "max_delay_seconds", "superseded_by", "start_by", "delay_seconds", "parent_id", "type", "halt_on_failure",
        "halts_sequence", "waiting_step", "scheduled_for");
    assertThat(numbers("EnqueueJobRequest"))
        .containsExactly("queue", "payload", "priority", "run_at", "max_attempts", "unique_key", "subject_digest", "concurrency_key",
            "traceparent", "labels", "retry_delay_seconds", "retry_delay_max_seconds", "non_retryable_reasons", "name", "after",
            "on_dependency_failure", "retry_jitter_percent", "timeout_seconds", "subject", "request_id", "sequence_key", "sequence_mode",
            "sequence_version", "max_delay_seconds", "start_by", "delay_seconds", "type", "halt_on_failure");
    assertThat(numbers("ClaimJobRequest"))
        .containsExactly("queues", "worker", "lease_seconds", "wait_seconds", "max_jobs", "request_id", "max_jobs_ahead");
    assertThat(numbers("ClaimJobResponse")).containsExactly("jobs", "fencing_enforced");
    assertThat(numbers("HeartbeatJobRequest"))
        .containsExactly("worker", "lease_seconds", "progress", "status_message", "fencing_token", "omit_payload");
    assertThat(numbers("CompleteJobRequest")).containsExactly("worker", "outcome", "summary", "result", "attestation", "log_url",
        "fencing_token", "claim_next");
    assertThat(numbers("Attestation")).containsExactly("media_type", "body");
    assertThat(numbers("FailJobRequest")).containsExactly("worker", "reason", "message", "retry_delay_seconds", "terminal",
        "fencing_token", "claim_next");
    assertThat(numbers("Queue")).containsExactly("queue", "paused", "depth", "oldest_claimable_age_seconds", "require_fencing",
        "unfenced_calls", "attestation", "attestation_faults", "retain_succeeded_seconds", "retain_dead_seconds", "retain_cancelled_seconds",
        "retain_attestations_seconds", "concurrency_limit", "concurrency_limit_per_key", "rate_limit", "rate_limit_period_seconds",
        "retry_delay_seconds", "retry_delay_max_seconds", "non_retryable_reasons",
        "max_attempts", "dead_letter_queue", "retry_jitter_percent", "timeout_seconds", "keep_key_after_cancel",
        "fair", "rate_limit_per_key", "rate_limit_per_key_period_seconds", "demand", "oldest_ready_age_seconds", "halted_sequences",
        "contract_revision");
    assertThat(numbers("QueueContract")).containsExactly("queue", "revision", "document", "principal", "created_at");
    assertThat(numbers("SetQueueContractRequest")).containsExactly("document", "expected_revision", "force");
    assertThat(numbers("CheckQueueContractRequest")).containsExactly("document");
    assertThat(numbers("ContractCheck"))
        .containsExactly("complete", "checked_jobs", "invalid_jobs", "checked_schedules", "invalid_schedules", "violations");
    assertThat(numbers("ContractViolation")).containsExactly("job_id", "schedule", "errors");
    assertThat(numbers("AttestationFaults")).containsExactly("principal", "worker", "kind", "completions", "last_at");
    assertThat(contract.schema("AttestationFaults").at("/properties/kind/x-protobuf-enum").toString())
        .isEqualTo("{\"malformed\":1,\"over_limit\":2,\"not_a_statement\":3,\"old_statement\":4,\"other_job\":5,\"other_principal\":6,"
            + "\"other_subject\":7,\"other_attempt\":8}");
    assertThat(numbers("UpdateQueueRequest")).containsExactly("paused", "require_fencing", "attestation", "retain_succeeded_seconds",
        "retain_dead_seconds", "retain_cancelled_seconds", "retain_attestations_seconds", "concurrency_limit", "concurrency_limit_per_key",
        "rate_limit", "rate_limit_period_seconds", "retry_delay_seconds", "retry_delay_max_seconds", "non_retryable_reasons",
        "max_attempts", "dead_letter_queue", "retry_jitter_percent", "timeout_seconds", "keep_key_after_cancel",
        "fair", "rate_limit_per_key", "rate_limit_per_key_period_seconds");
    assertThat(numbers("ReleaseJobRequest")).containsExactly("worker", "fencing_token", "delay_seconds");
    assertThat(numbers("JobError")).containsExactly("reason", "message", "at");
    assertThat(numbers("Error")).containsExactly("code", "detail", "errors", "reason");
    assertThat(numbers("ClaimNext")).containsExactly("queues", "lease_seconds", "request_id");
    assertThat(numbers("HeartbeatJobsRequest")).containsExactly("heartbeats");
    assertThat(numbers("JobHeartbeat")).containsExactly("job_id", "heartbeat");
    assertThat(numbers("CompleteJobsRequest")).containsExactly("completions", "omit_jobs");
    assertThat(numbers("JobCompletion")).containsExactly("job_id", "completion");
    assertThat(numbers("FailJobsRequest")).containsExactly("failures");
    assertThat(numbers("JobFailure")).containsExactly("job_id", "failure");
    assertThat(numbers("JobResults")).containsExactly("results");
    assertThat(numbers("JobResult")).containsExactly("job", "error");
    assertThat(numbers("AuditEvent")).containsExactly("seq", "kind", "at", "principal", "worker", "queue", "job_id", "attempts",
        "outcome", "reason", "subject_digest", "payload_digest", "result_digest", "attestation_digest", "subject", "detail", "request_id",
        "preimage", "leaf_hash", "chain_hash");
    assertThat(numbers("ListAuditEventsResponse")).containsExactly("events");
    assertThat(numbers("WatchEventsResponse")).containsExactly("events", "last_seq");
    assertThat(numbers("AuditHead")).containsExactly("seq", "chain_hash", "sealed_at", "unsealed_age_seconds", "checkpoint");
    assertThat(numbers("EnqueueJobsRequest")).containsExactly("jobs");
    assertThat(numbers("EnqueueJobsResponse")).containsExactly("jobs");
    assertThat(contract.schema("Job").at("/properties/state/x-protobuf-enum").toString())
        .isEqualTo("{\"queued\":1,\"claimed\":2,\"succeeded\":3,\"dead\":4,\"cancelled\":5}");
    assertThat(contract.schema("JobOutcome").get("x-protobuf-enum").toString()).isEqualTo("{\"passed\":1,\"failed\":2}");
    assertThat(contract.schema("AttestationPolicy").get("x-protobuf-enum").toString())
        .isEqualTo("{\"none\":1,\"required\":2,\"signed\":3}");
  }

  @Test
  void the_field_numbers_of_leases_and_integrations_are_the_pinned_ones() {
    assertThat(numbers("Lease")).containsExactly("lease_id", "repo", "paths", "holder", "fencing_token", "acquired_at", "expires_at", "state");
    assertThat(numbers("AcquireLeaseRequest"))
        .containsExactly("repo", "paths", "holder", "ttl_seconds", "wait_seconds", "request_id");
    assertThat(numbers("RenewLeaseRequest")).containsExactly("holder", "fencing_token", "ttl_seconds");
    assertThat(numbers("ReleaseLeaseRequest")).containsExactly("holder", "fencing_token");
    assertThat(numbers("ListLeasesResponse")).containsExactly("leases", "next_page_token");
    assertThat(numbers("IntegrateRequest")).containsExactly("repo", "change_digest", "paths", "fencing_tokens", "base", "holder",
        "validation", "request_id");
    assertThat(numbers("Validation")).containsExactly("queue", "payload", "max_attempts");
    assertThat(numbers("Integration")).containsExactly("integration_id", "sequence", "repo", "change_digest", "paths", "fencing_tokens",
        "base", "state", "job_id", "created_at");
    assertThat(numbers("ListIntegrationsResponse")).containsExactly("integrations", "next_page_token");
    assertThat(contract.schema("Lease").at("/properties/state/x-protobuf-enum").toString())
        .isEqualTo("{\"held\":1,\"released\":2,\"expired\":3}");
    assertThat(contract.schema("Integration").at("/properties/state/x-protobuf-enum").toString())
        .isEqualTo("{\"validating\":1,\"validated\":2,\"rejected\":3,\"accepted\":4}");
  }

  @Test
  void the_field_numbers_of_changes_of_many_jobs_are_the_pinned_ones() {
    assertThat(numbers("CountJobsResponse")).containsExactly("groups", "next_page_token");
    assertThat(numbers("JobGroup")).containsExactly("value", "jobs");
    assertThat(numbers("JobChange"))
        .containsExactly("job_change_id", "change", "state", "dry_run", "found", "changed", "refused", "created_at", "finished_at");
    assertThat(numbers("ChangeJobsRequest")).containsExactly("change", "queue", "labels", "worker", "error_reason", "text", "created_after",
        "created_before", "priority", "run_at", "dry_run", "request_id", "state", "type");
    assertThat(contract.schema("JobChangeKind").get("x-protobuf-enum").toString())
        .isEqualTo("{\"cancel\":1,\"retry\":2,\"release\":3,\"move\":4}");
  }

  @Test
  void the_field_numbers_of_schedules_are_the_pinned_ones() {
    assertThat(numbers("Schedule")).containsExactly("schedule", "cron", "time_zone", "job", "missed_runs", "paused", "next_runs", "last_run_at",
        "last_job_id");
    assertThat(numbers("ScheduledJob")).containsExactly("queue", "payload", "priority", "max_attempts", "unique_key", "subject_digest",
        "concurrency_key", "labels", "retry_delay_seconds", "retry_delay_max_seconds", "non_retryable_reasons", "retry_jitter_percent",
        "timeout_seconds", "subject", "sequence_key", "sequence_mode", "type", "halt_on_failure");
    assertThat(numbers("UpdateScheduleRequest")).containsExactly("cron", "time_zone", "job", "missed_runs", "paused");
    assertThat(numbers("ListSchedulesResponse")).containsExactly("schedules", "next_page_token");
    assertThat(contract.schema("MissedRuns").get("x-protobuf-enum").toString()).isEqualTo("{\"skip\":1,\"one\":2,\"all\":3}");
  }

  @Test
  void the_field_numbers_of_webhooks_are_the_pinned_ones() {
    assertThat(numbers("Webhook")).containsExactly("webhook", "url", "queue", "kinds", "paused", "after", "failures", "last_error",
        "next_attempt_at");
    assertThat(numbers("UpdateWebhookRequest")).containsExactly("url", "secret", "queue", "kinds", "paused", "after");
    assertThat(numbers("ListWebhooksResponse")).containsExactly("webhooks", "next_page_token");
  }

  @Test
  void the_field_numbers_of_logs_workers_and_counts_are_the_pinned_ones() {
    assertThat(numbers("AppendJobLogRequest")).containsExactly("worker", "fencing_token", "offset", "data");
    assertThat(numbers("AppendJobLogResponse")).containsExactly("size");
    assertThat(numbers("JobLog")).containsExactly("job_id", "attempt", "offset", "data", "next_offset", "size", "complete", "error");
    assertThat(numbers("WorkerInfo")).containsExactly("principal", "worker", "queues", "last_seen_at", "claims");
    assertThat(numbers("ListWorkersResponse")).containsExactly("workers", "next_page_token", "toolchains");
    assertThat(numbers("ReportToolchainRequest")).containsExactly("queues", "worker", "toolchain");
    assertThat(numbers("ReportToolchainResponse")).containsExactly("ttl_seconds");
    assertThat(numbers("QueueHistory")).containsExactly("interval_seconds", "intervals");
    assertThat(numbers("QueueInterval"))
        .containsExactly("queue", "started_at", "passed", "failed", "dead", "backlog", "total_duration_milliseconds", "max_duration_milliseconds");
    assertThat(numbers("QueueDepth")).containsExactly("queued", "claimed", "succeeded", "dead", "cancelled", "passed", "failed");
  }

  @Test
  void the_field_numbers_of_steps_are_the_pinned_ones() {
    assertThat(numbers("Step")).containsExactly("name", "revision", "value", "children", "wait", "attempts", "holder", "saved_at", "wake_at",
        "signal", "signalled_by");
    assertThat(numbers("WaitInStepRequest")).containsExactly("worker", "fencing_token", "name", "duration_milliseconds", "until", "signal");
    assertThat(numbers("SignalJobRequest")).containsExactly("job_id", "queue", "unique_key", "name", "value", "request_id");
    assertThat(numbers("Signal")).containsExactly("job_id", "name", "principal", "sent_at");
    assertThat(numbers("SaveStepRequest")).containsExactly("worker", "fencing_token", "name", "revision", "value", "jobs", "wait");
    assertThat(numbers("SaveStepResponse")).containsExactly("step", "waiting");
    assertThat(numbers("FindStepRequest")).containsExactly("worker", "fencing_token", "name", "page_token");
    assertThat(numbers("FindStepResponse")).containsExactly("step", "children", "next_page_token");
    assertThat(numbers("ListJobStepsResponse")).containsExactly("steps", "next_page_token", "pending_signals");
  }

  @Test
  void the_field_numbers_of_artifacts_are_the_pinned_ones() {
    assertThat(numbers("Artifact")).containsExactly("job_id", "job_name", "name", "size", "digest", "executable", "kind");
    assertThat(numbers("AppendJobArtifactRequest"))
        .containsExactly("worker", "fencing_token", "name", "offset", "data", "executable", "kind", "digest");
    assertThat(numbers("AppendJobArtifactResponse")).containsExactly("size");
    assertThat(numbers("ListJobArtifactsResponse")).containsExactly("artifacts", "next_page_token");
    assertThat(numbers("ArtifactChunk")).containsExactly("data", "next_offset", "size");
    assertThat(numbers("ListDependencyArtifactsRequest")).containsExactly("worker", "fencing_token", "page_token");
    assertThat(numbers("DependencyArtifacts")).containsExactly("artifacts", "next_page_token");
    assertThat(numbers("GetDependencyArtifactRequest")).containsExactly("worker", "fencing_token", "dependency_id", "name", "offset");
    assertThat(contract.schema("ArtifactKind").get("x-protobuf-enum").toString()).isEqualTo("{\"file\":1,\"junit\":2,\"symlink\":3}");
  }

  @Test
  void the_field_numbers_of_reusable_results_are_the_pinned_ones() {
    assertThat(numbers("FindReusableResultsRequest")).containsExactly("queries", "max_age_seconds", "allow_unsandboxed");
    assertThat(numbers("ReusableResultQuery")).containsExactly("queue", "input_digest");
    assertThat(numbers("FindReusableResultsResponse")).containsExactly("results");
    assertThat(numbers("ReusableResult")).containsExactly("queue", "input_digest", "job");
  }

  @Test
  void the_field_numbers_of_gates_are_the_pinned_ones() {
    assertThat(numbers("CreateGateRequest"))
        .containsExactly("gate_id", "commit", "repository", "branch", "subject_line", "author", "require_statements", "checks");
    assertThat(numbers("GateCheckDefinition")).containsExactly("name", "queue", "after", "optional", "payload", "subject_digest",
        "on_dependency_failure", "input_digest", "reused_job_id", "type");
    assertThat(numbers("CreateGateResponse")).containsExactly("gate_id");
    assertThat(numbers("Gate")).containsExactly("gate_id", "commit", "repository", "branch", "subject_line", "author", "require_statements",
        "created_at", "updated_at", "decision", "summary", "check_count", "passed_count", "failed_count", "reused_count", "checks");
    assertThat(numbers("GateCheck")).containsExactly("name", "queue", "after", "optional", "status", "details", "job_id", "attempts", "claimed_by",
        "enqueued_at", "started_at", "finished_at", "duration_milliseconds", "flaky", "earlier_failures", "reused_from", "problem",
        "attestation_digest", "attestation_key_id", "tests");
    assertThat(numbers("FailedAttempt")).containsExactly("job_id", "attempt", "reason");
    assertThat(numbers("TestResults")).containsExactly("total", "failed", "skipped", "failures");
    assertThat(numbers("FailedTest")).containsExactly("name", "message");
    assertThat(numbers("ListGatesResponse")).containsExactly("gates", "next_page_token");
    assertThat(contract.schema("Gate").at("/properties/decision/x-protobuf-enum").toString())
        .isEqualTo("{\"passed\":1,\"failed\":2,\"undecided\":3,\"running\":4}");
    assertThat(contract.schema("GateCheck").at("/properties/status/x-protobuf-enum").toString())
        .isEqualTo("{\"not_started\":1,\"waiting\":2,\"queued\":3,\"running\":4,\"retrying\":5,\"passed\":6,\"failed\":7,\"skipped\":8,"
            + "\"dead\":9,\"cancelled\":10}");
  }

  @Test
  void the_operations_are_the_pinned_ones() {
    assertThat(contract.operations().stream().map(operation -> operation.id() + " " + operation.method() + " " + operation.path()))
        .containsExactlyInAnyOrder("enqueueJob post /v1/jobs", "enqueueJobs post /v1/jobs/batch", "claimJob post /v1/jobs/claim",
            "rerunJob post /v1/jobs/{job_id}/rerun", "appendJobLog post /v1/jobs/{job_id}/log", "getJobLog get /v1/jobs/{job_id}/log",
            "appendJobArtifact post /v1/jobs/{job_id}/artifacts", "listJobArtifacts get /v1/jobs/{job_id}/artifacts",
            "getJobArtifact get /v1/jobs/{job_id}/artifacts/content", "listDependencyArtifacts post /v1/jobs/{job_id}/dependency-artifacts",
            "getDependencyArtifact post /v1/jobs/{job_id}/dependency-artifacts/content",
            "findReusableResults post /v1/reusable-results/find",
            "createGate post /v1/gates", "listGates get /v1/gates", "getGate get /v1/gates/{gate_id}",
            "saveStep post /v1/jobs/{job_id}/steps", "listJobSteps get /v1/jobs/{job_id}/steps", "findStep post /v1/jobs/{job_id}/steps/find",
            "listDependencies get /v1/jobs/{job_id}/dependencies", "getPermissions get /v1/permissions",
            "listDependents get /v1/jobs/{job_id}/dependents", "getQueueHistory get /v1/queue-history",
            "listWorkers get /v1/workers", "reportToolchain post /v1/workers/toolchain", "runSchedule post /v1/schedules/{schedule}/run",
            "heartbeatJobs post /v1/jobs/heartbeat", "completeJobs post /v1/jobs/complete", "failJobs post /v1/jobs/fail",
            "heartbeatJob post /v1/jobs/{job_id}/heartbeat", "completeJob post /v1/jobs/{job_id}/complete",
            "failJob post /v1/jobs/{job_id}/fail", "releaseJob post /v1/jobs/{job_id}/release",
            "cancelJob post /v1/jobs/{job_id}/cancel", "retryJob post /v1/jobs/{job_id}/retry", "getJob get /v1/jobs/{job_id}",
            "listJobs get /v1/jobs", "getAttestation get /v1/jobs/{job_id}/attestation", "listQueues get /v1/queues",
            "getQueue get /v1/queues/{queue}", "updateQueue patch /v1/queues/{queue}",
            "countJobs get /v1/job-counts", "changeJobs post /v1/job-changes", "getJobChange get /v1/job-changes/{job_change_id}",
            "stopJobChange post /v1/job-changes/{job_change_id}/stop", "listSchedules get /v1/schedules", "getSchedule get /v1/schedules/{schedule}",
            "updateSchedule patch /v1/schedules/{schedule}",
            "removeSchedule post /v1/schedules/{schedule}/remove", "listAuditEvents get /v1/audit/events", "getAuditHead get /v1/audit/head",
            "listWebhooks get /v1/webhooks", "getWebhook get /v1/webhooks/{webhook}", "updateWebhook patch /v1/webhooks/{webhook}",
            "removeWebhook post /v1/webhooks/{webhook}/remove", "watchEvents get /v1/events", "acquireLease post /v1/leases",
            "renewLease post /v1/leases/{lease_id}/renew", "releaseLease post /v1/leases/{lease_id}/release", "listLeases get /v1/leases",
            "integrate post /v1/integrations", "getIntegration get /v1/integrations/{integration_id}",
            "listIntegrations get /v1/integrations", "skipJob post /v1/jobs/{job_id}/skip",
            "waitInStep post /v1/jobs/{job_id}/steps/wait", "signalJob post /v1/signals",
            "getQueueContract get /v1/queues/{queue}/contract", "setQueueContract post /v1/queues/{queue}/contract",
            "checkQueueContract post /v1/queues/{queue}/contract/check", "removeQueueContract post /v1/queues/{queue}/contract/remove");
  }

  @Test
  void the_error_codes_and_reasons_are_the_pinned_ones() {
    assertThat(contract.schema("Problem").at("/properties/code/x-extensible-enum").toString()).isEqualTo(
        "[\"invalid_argument\",\"unauthenticated\",\"permission_denied\",\"not_found\",\"method_not_allowed\",\"not_acceptable\","
            + "\"already_exists\",\"failed_precondition\",\"payload_too_large\",\"unsupported_media_type\",\"resource_exhausted\","
            + "\"internal\",\"unavailable\"]");
    assertThat(contract.schema("Problem").at("/properties/reason/x-extensible-enum").toString()).isEqualTo(
        "[\"unknown_job\",\"not_holder\",\"stale_fencing_token\",\"fencing_token_required\",\"job_ended\",\"job_cancelled\","
            + "\"attestation_required\",\"attestation_unsigned\",\"attestation_invalid\",\"attestation_mismatch\","
            + "\"unknown_lease\",\"lease_held\",\"lease_released\",\"lease_expired\",\"unknown_integration\",\"stale_base\",\"removed\","
            + "\"slow_body\",\"superseded\",\"contract_violation\",\"stale_revision\",\"signal_timed_out\"]");
  }

  @Test
  void the_first_release_has_no_fencing_token() throws IOException {
    assertThat(Files.readString(FIRST_RELEASE)).doesNotContain("fencing_token");
  }

  @Test
  void what_came_after_the_first_release_says_since_when() throws IOException {
    Contract first = Contract.parse(Files.readString(FIRST_RELEASE));
    List<String> silent = new ArrayList<>();
    for (String name : contract.schemaNames()) {
      contract.schema(name).path("properties").properties().forEach(property -> {
        boolean old = first.schemaNames().contains(name) && first.schema(name).path("properties").has(property.getKey());
        if (old == property.getValue().has("x-since")) {
          silent.add(name + "." + property.getKey());
        }
      });
    }
    assertThat(silent).isEmpty();
  }

  /** The properties in the order of their numbers, which must run from 1 without a gap. */
  private List<String> numbers(String schema) {
    TreeMap<Integer, String> numbers = new TreeMap<>();
    contract.schema(schema).get("properties").properties()
        .forEach(property -> numbers.put(property.getValue().get("x-protobuf-index").asInt(), property.getKey()));
    assertThat(numbers.firstKey()).isEqualTo(1);
    assertThat(numbers.lastKey()).isEqualTo(numbers.size());
    return List.copyOf(numbers.values());
  }
}
