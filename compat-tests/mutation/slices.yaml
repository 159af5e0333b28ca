# The classes that decide, below dev.agwp.server, and the tests that are to notice when one of them is changed: README.md. With `methods`, only those run.
# `equivalent` names changes that no caller could tell from the code as it is, by some of the line and some of the words of PIT.

fencing:
  classes: [job.LostClaim, job.store.FencingToken]
  tests: [job.FencingTest, job.LostClaimTest, job.RequireFencingTest]
  methods:
    - a_stale_claim_of_the_same_worker_is_fenced_off
    - zero_null_and_absent_are_the_old_check
    - a_repeated_completion_that_won_is_answered_with_the_stored_job
    - a_call_of_a_worker_that_lost_its_claim_changes_nothing
    - a_call_that_its_own_new_claim_has_overtaken_is_refused_all_the_same
    - a_call_on_an_unknown_job_is_not_found
    - a_queue_that_requires_fencing_refuses_calls_without_a_token_and_says_what_to_send
    - a_server_that_requires_fencing_refuses_calls_without_a_token_for_every_queue

tokens:
  classes: [access.TokenRow, access.TokenText, access.BadCredentials, access.RateLimit, caller.NamePatterns]
  tests: [access.TokenRowTest, access.TokenTextTest, access.BadCredentialsTest, access.RateLimitTest, access.QueuePatternsTest]
  methods:
    - a_token_has_expired_from_the_very_moment_that_it_names
    - the_use_of_a_token_is_stored_once_a_minute
    - a_token_is_revoked_once_it_says_when
    - a_scope_of_a_later_release_gives_nothing
    - no_two_tokens_have_one_id_or_one_secret
    - a_token_is_stored_as_the_sha_256_of_all_of_it_and_shown_without_its_secret
    - other_addresses_are_not_held_to_it_and_all_of_one_ipv6_network_are_one
    - the_wait_is_rounded_up_and_a_look_uses_up_nothing
    - a_limit_of_0_is_none
    - a_star_stands_for_any_run_of_characters_and_nothing_else_is_special
    - patterns_are_told_as_a_list_and_are_for_all_with_a_lone_star

bearers:
  classes: [access.BearerTokens]
  tests: [access.TokensTest, access.RollOutTest]
  methods:
    - the_principal_of_a_claim_is_that_of_the_token
    - an_unknown_token_and_a_wrong_secret_are_refused_in_the_same_words
    - a_token_that_has_expired_is_refused_within_seconds_and_says_so_to_its_holder
    - the_last_use_of_a_token_is_stored
    - a_server_without_tokens_serves_everybody_as_local_until_the_first_one_is_made
    - a_server_that_nobody_has_called_for_a_second_refuses_the_very_next_call_once_there_is_a_token
  equivalent:
    - in: access.BearerTokens
      line: new AtomicLong(System.nanoTime() + LOOK_EVERY_NANOS)
      change: addition with subtraction
      why: The first look for a token comes sooner, and "within a second" allows that.
    - in: access.BearerTokens
      line: now - next >= 0
      change: conditional boundary
      why: It differs in one nanosecond.
    - in: access.BearerTokens
      line: now - next >= 0
      change: Replaced long
      why: Both have a server without tokens look at every call. That costs a read each time, and changes no answer that is promised.
    - in: access.BearerTokens
      line: TokenMapper.of(tx).used(id)
      change: return value with 0
      why: Nobody reads how many rows were changed.

leases:
  classes: [lease.LostLease, lease.RenewLease, lease.LeaseCall]
  tests: [lease.LeaseTest, lease.LeaseAuditTest]
  methods:
    - an_event_of_a_lease_says_whose_it_is_by_which_token_and_of_which_call
    - a_renewed_lease_expires_later_counted_from_the_renewal
    - an_expired_lease_is_its_holders_until_an_overlapping_one_is_given
    - a_released_lease_is_free_at_once_and_its_release_is_answered_again
    - calls_of_others_and_with_other_tokens_are_refused_and_change_nothing

holders:
  classes: [job.HolderCalls, job.CompleteJob, job.claim.ClaimJob]
  tests: [job.FencingTest, job.ClaimNextTest, job.ClaimTest, job.ManyCallsTest, job.RequireFencingTest, access.QueuePatternsTest,
    attestation.AttestationPolicyTest, attestation.AttestationTest, audit.AuditEventsTest, job.LoneCallsTest, job.CoalescedCallsTest]
  methods:
    - a_stale_claim_of_the_same_worker_is_fenced_off
    - a_repeated_completion_that_won_is_answered_with_the_stored_job
    - a_completion_of_a_job_that_died_or_was_cancelled_is_no_repeat
    - a_completion_that_is_repeated_is_answered_with_the_job_it_claimed_before
    - a_completion_gives_its_worker_the_next_job_in_one_call
    - a_repeated_request_id_is_answered_with_the_same_jobs
    - each_call_of_many_is_answered_by_itself_in_its_order
    - calls_refused_because_a_token_is_required_are_counted_and_other_refusals_are_not
    - one_hidden_job_among_many_calls_leaves_the_others_alone
    - a_job_of_a_queue_outside_is_answered_exactly_as_an_unknown_one
    - naming_a_queue_outside_is_refused_and_changes_nothing
    - a_repeated_request_shows_no_job_of_a_queue_outside
    - a_queue_that_requires_an_attestation_refuses_completions_without_a_statement
    - a_completion_refused_for_what_its_attestation_says_leaves_its_event
    - a_refused_completion_leaves_its_event_and_nothing_else
    - of_many_completions_each_refused_one_leaves_its_event
    - many_completions_are_refused_as_one_where_a_queue_objects_to_the_evidence_of_one
    - completions_are_counted_by_what_they_carried
    - a_completion_that_is_repeated_is_counted_once
    - a_large_completion_leaves_its_event_and_is_counted_where_it_has_no_token
    - a_large_completion_gives_its_worker_the_next_job
    - a_claim_that_was_written_with_a_call_that_failed_gets_its_job
    - a_call_that_breaks_a_constraint_fails_alone
    - a_completion_of_a_job_that_its_caller_may_not_see_leaves_its_event
  equivalent:
    - in: job.HolderCalls
      line: return refusal;
      change: lambda$recordRefusal
      why: Nobody reads what that transaction returns.
    - in: job.HolderCalls
      line: if (call.next() == null) {
      change: negated conditional
      why: Only two transactions at once come here, and SQLite has one. On PostgreSQL it is a race that no test brings about at will.
    - in: job.HolderCalls
      line: return alone(call, lost, change);
      change: HolderCalls::appliedOrAlone
      why: As above.
    - in: job.claim.ClaimJob
      line: findClaimed(List.of(wanted))
      change: emptyList
      why: As above.

credentials:
  classes: [access.Authentication, access.JwtCheck]
  tests: [access.JwtTest, access.TokensTest, access.RollOutTest, access.RateLimitTest, access.OperationScopesTest, access.CallCountsTest,
    http.connection.TlsTest]
  methods:
    - a_good_token_of_each_algorithm_names_the_principal
    - a_token_that_proves_nothing_is_refused_in_the_same_words_and_changes_nothing
    - an_issuer_names_only_principals_that_it_may_name_and_only_with_its_own_keys
    - scopes_are_words_or_a_list_with_or_without_a_prefix_and_those_of_others_give_nothing
    - clocks_may_differ_by_a_minute
    - the_queues_claim_restricts_and_a_token_without_it_is_refused
    - a_credential_without_any_scope_may_do_nothing
    - a_principal_above_its_rate_is_told_when_to_come_again_and_the_others_are_served
    - a_server_that_others_can_reach_does_not_start_before_a_credential_is_asked_for
    - allow_anonymous_goes_on_serving_callers_without_a_credential_and_counts_them
    - what_stands_beside_the_contract_is_open_to_this_machine_and_the_metrics_ask_others_for_a_credential_that_may_read_all
    - a_claim_that_waits_gets_no_job_once_its_token_is_revoked
    - a_header_that_is_not_one_bearer_token_is_ignored_until_a_credential_is_asked_for_and_then_refused
    - a_certificate_is_good_for_its_scopes_alone_and_a_token_counts_beside_it
    - calls_are_counted_by_principal_and_operation
    - a_key_of_a_curve_that_does_not_fit_the_algorithm_verifies_nothing
  equivalent:
    - in: access.JwtCheck
      line: setMaxClockSkew(CLOCK_SKEW_SECONDS_MAX)
      change: removed call
      why: The library's default is a minute too.
    - in: access.JwtCheck
      line: '> lifetimeMsMax'
      change: conditional boundary
      why: It differs in one millisecond.
    - in: access.Authentication
      line: refusal.code() == UNAUTHENTICATED
      change: return with true
      why: While a credential cannot be looked up, a claim that waits would be answered with no jobs, as it may be at any time.

grants:
  classes: [lease.Grant, lease.integration.CurrentLeases]
  tests: [lease.LeaseTest, lease.LeaseAuditTest, lease.LeaseWaitTest, lease.integration.IntegrateTest]
  methods:
    - all_paths_are_leased_or_none_and_the_refusal_says_who_holds_which_until_when
    - an_expired_lease_is_its_holders_until_an_overlapping_one_is_given
    - a_repeated_acquire_is_answered_with_the_lease_while_it_is_held
    - those_who_wait_are_served_in_the_order_in_which_they_came
    - a_folder_is_leased_whatever_number_of_expired_leases_is_in_it
    - expired_leases_that_are_too_many_for_one_statement_are_all_ended
    - a_lease_that_another_one_ends_leaves_an_event_of_who_lost_it
    - an_event_of_a_lease_says_whose_it_is_by_which_token_and_of_which_call
    - the_first_path_without_a_current_lease_of_the_caller_is_named
    - a_lease_that_was_given_to_another_integrates_no_more
    - a_token_smaller_than_one_ever_given_or_integrated_is_refused_whatever_the_rows_of_leases_say
    - a_base_is_refused_once_a_later_integration_touched_an_overlapping_path
    - a_change_whose_leases_hold_is_the_next_of_its_repo

ends:
  classes: [job.CancelJob, job.RetryJob, job.FailJob, job.HeartbeatJob, job.ReleaseJob]
  tests: [job.CancelAndRetryTest, job.FailureTest, job.LeaseExpiryTest, job.LostClaimTest, job.ManyCallsTest, job.PromptClaimTest,
    job.CoalescedCallsTest, access.QueuePatternsTest, audit.AuditEventsTest, lease.integration.IntegrateTest]
  methods:
    - a_cancel_ends_a_queued_or_claimed_job_at_once
    - a_job_that_succeeded_or_died_is_not_cancelled
    - a_job_that_has_not_ended_or_succeeded_is_not_retried
    - a_cancelled_job_that_is_retried_can_be_claimed_again
    - a_failed_attempt_is_queued_again_after_the_delay_asked_for
    - a_terminal_failure_ends_dead_whatever_attempts_are_left
    - a_heartbeat_gives_the_whole_new_lease_and_keeps_progress_not_given
    - a_refusal_that_is_none_of_the_reasons_bears_none
    - each_call_of_many_is_answered_by_itself_in_its_order
    - attempts_given_up_together_can_be_claimed_again
    - a_call_that_breaks_a_constraint_fails_alone
    - a_waiting_claim_gets_a_job_the_moment_it_comes_back
    - a_job_of_a_queue_outside_is_answered_exactly_as_an_unknown_one
    - every_operation_that_changes_something_leaves_exactly_one_event
    - a_change_that_was_rejected_is_not_validated_again_once_another_came_in_without_it
  equivalent:
    - in: job.FailJob
      line: dueJobs.mayBeDueIn(
      change: ''
      why: Only a delay under a second is told there, and the next look, within a second, finds the job as well.

writes:
  classes: [job.write.JobWrites, job.write.CoalescedCalls]
  tests: [job.ClaimTest, job.ClaimNextTest, job.CoalescedCallsTest, job.CompletionTest, job.EnqueueTest, job.FencingTest, job.JobTimesTest,
    job.LimitsTest, job.QueueRetriesTest, job.AwaitJobTest, job.PromptClaimTest, job.RequireFencingTest, attestation.EvidenceFaultsTest,
    audit.AuditEventsTest, lease.LeaseAuditTest, lease.integration.IntegrateTest]
  methods:
    - a_claim_never_takes_more_than_max_jobs
    - several_queues_are_one_order
    - a_repeated_request_id_is_answered_with_the_same_jobs
    - a_completion_gives_its_worker_the_next_job_in_one_call
    - calls_of_every_kind_that_wait_at_the_same_moment_are_written_in_one_transaction
    - a_call_that_breaks_a_constraint_fails_alone
    - an_attestation_is_given_back_byte_for_byte
    - a_unique_key_answers_the_live_job_with_200_until_that_has_ended
    - a_stale_completion_leaves_no_attestation_behind
    - how_long_jobs_wait_and_are_held_and_what_leases_have_left_is_measured
    - no_more_jobs_are_claimed_in_a_period_than_their_queue_lets
    - a_claim_that_waits_gets_a_job_as_soon_as_another_has_ended
    - jobs_with_the_same_key_are_claimed_one_at_a_time_and_hold_up_nobody
    - a_job_whose_worker_went_away_comes_back_after_the_delay_of_its_queue
    - who_waits_for_a_job_hears_at_once_that_it_ended
    - a_waiting_claim_gets_a_dead_letter_the_moment_its_job_dies
    - unfenced_calls_are_counted_by_queue_principal_and_worker_with_the_last_time
    - of_many_completions_each_is_counted_with_its_own_faults
    - every_operation_that_changes_something_leaves_exactly_one_event
    - a_lease_that_runs_out_leaves_an_event_of_who_lost_it
    - an_integration_leaves_its_event_and_one_each_time_its_job_moves_it
    - a_change_that_was_rejected_is_not_validated_again_once_another_came_in_without_it

integrations:
  classes: [lease.AcquireLease, lease.ReleaseLease, lease.integration.Integrate]
  tests: [lease.LeaseTest, lease.LeaseAccessTest, lease.LeaseAuditTest, lease.PromptAcquireTest, lease.integration.IntegrateTest,
    lease.integration.IntegrationStateTest]
  methods:
    - a_released_lease_is_free_at_once_and_its_release_is_answered_again
    - calls_of_others_and_with_other_tokens_are_refused_and_change_nothing
    - a_validation_needs_what_enqueuing_needs_and_without_it_nothing_is_stored
    - an_event_of_a_lease_says_whose_it_is_by_which_token_and_of_which_call
    - an_integration_leaves_its_event_and_one_each_time_its_job_moves_it
    - a_refused_integrate_leaves_its_event_and_nothing_else
    - a_waiting_acquire_gets_its_lease_the_moment_the_paths_are_released
    - a_validation_wakes_a_waiting_worker
    - a_repeated_integrate_is_answered_with_what_it_did_whatever_became_of_its_lease
    - a_base_is_refused_once_a_later_integration_touched_an_overlapping_path
    - the_validation_is_a_job_about_the_change_stored_with_the_integration
  equivalent:
    - in: lease.AcquireLease
      line: if (waitSeconds > 0) {
      change: conditional boundary
      why: A wait of no time ends at once, with the same refusal.

paths:
  classes: [lease.RepoPath, lease.PathRange]
  tests: [lease.LeaseTest, lease.PathRulesTest]
  methods:
    - two_leases_overlap_when_they_name_one_path_or_one_is_in_the_others_folder
    - what_is_none_is_refused_by_name_whatever_stands_beside_it
    - what_the_paths_of_a_request_and_their_folders_take_together_has_a_limit
    - a_path_stands_once_in_a_request_and_there_are_1_to_1000
    - what_is_a_path_is_leased_and_comes_back_as_it_was

evidence:
  classes: [attestation.Evidence]
  tests: [attestation.AttestationTest, attestation.EvidenceFaultsTest]
  methods:
    - a_job_without_a_subject_digest_takes_a_statement_about_any_subject
    - a_signature_by_a_key_of_the_caller_is_told_with_the_job
    - a_signature_by_a_stranger_is_stored_and_told_by_nothing_where_none_is_required
    - a_test_result_of_another_job_or_attempt_is_refused
    - a_statement_that_names_another_principal_is_refused
    - what_the_attestation_lacks_is_said_before_who_holds_the_job_and_after_whether_there_is_one
    - completions_are_counted_by_what_they_carried
    - evidence_of_every_kind_is_taken_where_nothing_is_required_and_what_is_wrong_is_counted
    - no_key_is_told_with_a_job_whose_signed_statement_is_about_something_else

sealing:
  classes: [audit.Sequencer]
  tests: [audit.SequencerTest, audit.SegmentTest, audit.VerifyLogTest]
  methods:
    - events_are_sealed_in_the_order_of_their_changes_without_a_gap
    - a_server_that_stops_leaves_nothing_unsealed
    - two_sequencers_at_once_seal_no_event_twice
    - events_that_an_older_server_has_taken_over_are_not_sealed_twice
    - a_sequencer_that_was_paused_changes_nothing
    - a_look_takes_no_more_segments_than_hold_its_events
    - how_long_events_wait_is_told
    - every_page_of_a_compressed_log_is_that_of_a_plain_one
    - a_log_that_nobody_touched_is_intact
