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
