<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "https://mybatis.org/dtd/mybatis-3-mapper.dtd">
<!--
  Heartbeat, complete, fail and release. Each is one conditional UPDATE for a batch of calls, and returns no row for a rejected call (ADR-0003).
  The step "call" locks the jobs, skipping those that another transaction has locked; to wait for a lock, run awaitHeld first. The step "applied"
  then reads the clock, so that a lease or delay starts when the call is applied.
-->
<mapper namespace="dev.agwp.server.job.store.HolderMapper">

  <!--
    Finds the job if the caller holds it: the holder and any fencing token must match (ADR-0012), and a call without a token passes only if none
    is required (ADR-0013). It is a subquery per call, because a join may scan all claimed jobs (ADR-0029).
  -->
  <sql id="fencing_guard">
     select seq
       from job
      where seq = (select seq from job_definition where job_definition.job_id = value->>'job_id')
        and state = 'claimed'
        and claimed_by = value->>'holder'
        and attempts = coalesce(cast(value->>'attempts' as bigint), attempts)
        and (value->>'attempts' is not null
             or not cast(value->>'required' as boolean)
                and not exists (select 1 from queue where name = job.queue and require_fencing))
  </sql>

  <!-- Waits until no other transaction changes a job that the caller seems to hold, and keeps them from it. -->
  <select id="awaitHeld" resultType="java.lang.Long">
    select seq
      from job
     where <include refid="dev.agwp.server.job.store.JobMapper.has_id"/>
       and state = 'claimed'
       and claimed_by = #{holder}
    <include refid="dialect.lock_row"/>
  </select>

  <!--
    A heartbeat without a length keeps the current one. Only claims and heartbeats set updated_at of a claimed job, and they set it to the start
    of the lease. A lease that has no positive length gets the default of a claim.
  -->
  <sql id="lease_end">
    (now_ms + coalesce(lease_ms, case when lease_expires_at &gt; updated_at then lease_expires_at - updated_at else 60000 end))
  </sql>

  <!--
    Gives claims a new lease. No row: the caller does not hold the job. recheck_at stays, unless the new lease ends before it or the
    old one was already found to have run out. The lease never extends past the timeout of the attempt.
  -->
  <select id="heartbeat" resultType="dev.agwp.server.job.store.JobRow" affectData="true" flushCache="true">
    with call as materialized (
      select (<include refid="fencing_guard"/> <include refid="dialect.skip_locked"/>) as held_seq,
             cast(value->>'lease_seconds' as bigint) * 1000 as lease_ms,
             cast(value->>'progress' as integer) as new_progress,
             value->>'status_message' as new_status_message
        from <include refid="dialect.rows"/>
    ),
    applied as materialized (
      select call.*, <include refid="dialect.now_ms"/> as now_ms from call where held_seq is not null
    )
    update job
       set measured_ms = lease_expires_at - now_ms,
           lease_expires_at = case when <include refid="dev.agwp.server.job.store.JobMapper.timeout_at"/> &lt; <include refid="lease_end"/>
                                   then <include refid="dev.agwp.server.job.store.JobMapper.timeout_at"/> else <include refid="lease_end"/> end,
           claimable = false,
           recheck_at = case when recheck_at &lt;= <include refid="lease_end"/> then recheck_at
                         when <include refid="dev.agwp.server.job.store.JobMapper.timeout_at"/> &lt; <include refid="lease_end"/>
                         then <include refid="dev.agwp.server.job.store.JobMapper.timeout_at"/> else <include refid="lease_end"/> end,
           progress = coalesce(new_progress, progress),
           status_message = coalesce(new_status_message, status_message),
           updated_at = now_ms
      from applied
     where seq = held_seq
    returning <include refid="dev.agwp.server.job.store.JobMapper.columns_but_payload"/>,
              case when #{withPayload} then (select payload <include refid="dev.agwp.server.job.store.JobMapper.of_job"/>) end as payload
  </select>

  <!--
    Ends claims with an outcome. No row: the caller does not hold the job, the statement contradicts the completion, or the queue requires a
    kind of attestation that the call lacks (ADR-0019); nothing is changed then. A key that was revoked meanwhile has signed nothing. In a
    queue with a contract, a passed completion also needs a validated result.
  -->
  <sql id="states_this_claim">
    (subject_digest is null or stated_subjects like '%' || subject_digest || '%') and attempts = coalesce(stated_attempts, attempts)
    <!-- The space keeps a commit of 40 digits from matching the start of a commit of 64 digits. -->
    and coalesce(stated_subjects like '%' || (<include refid="dev.agwp.server.job.store.JobMapper.options"/>->>'subject') || ' %', true)
  </sql>

  <select id="complete" resultType="dev.agwp.server.job.store.JobRow" affectData="true" flushCache="true">
    with call as materialized (
      select (<include refid="fencing_guard"/> <include refid="dialect.skip_locked"/>) as held_seq,
             value->>'outcome' as new_outcome,
             value->>'summary' as new_summary,
             value->>'result' as new_result,
             value->>'log_url' as new_log_url,
             value->>'attestation_digest' as new_attestation_digest,
             case when value->>'attestation_key_id' is not null then coalesce(
               (select key_id from attestation_key where key_id = value->>'attestation_key_id' and revoked_at is null),
               (select key_id from attestation_key where key_id = value->>'second_key_id' and revoked_at is null)) end as new_attestation_key_id,
             cast(value->>'is_faultless' as boolean) as is_faultless,
             cast(value->>'is_consistent' as boolean) as is_consistent,
             value->>'stated_subjects' as stated_subjects,
             cast(value->>'stated_attempts' as bigint) as stated_attempts
        from <include refid="dialect.rows"/>
    ),
    applied as materialized (
      select call.*, <include refid="dialect.now_ms"/> as now_ms from call where held_seq is not null
    )
    update job
       set state = 'succeeded',
           claimable = false,
           recheck_at = null,
           lease_expires_at = null,
           outcome = new_outcome,
           summary = new_summary,
           result = new_result,
           log_url = new_log_url,
           attestation_digest = new_attestation_digest,
           attestation_key_id = new_attestation_key_id,
           finished_at = now_ms,
           updated_at = now_ms
      from applied
     where seq = held_seq
       and (stated_subjects is null or is_consistent and <include refid="states_this_claim"/>)
       and not exists (select 1
                         from queue
                        where name = job.queue
                          and (attestation in ('required', 'signed') and not is_faultless
                               or attestation = 'signed' and new_attestation_key_id is null
                               or queue.contract_revision is not null and new_outcome = 'passed' and not #{resultsValid}))
    returning <include refid="dev.agwp.server.job.store.JobMapper.state_columns"/>,
              case when #{withDefinition} then (select labels <include refid="dev.agwp.server.job.store.JobMapper.of_job"/>) end as labels,
              case when #{withDefinition} then <include refid="dev.agwp.server.job.store.JobMapper.options"/> end as options,
              case when #{withDefinition} then (select payload <include refid="dev.agwp.server.job.store.JobMapper.of_job"/>) end as payload
  </select>

  <!--
    Ends attempts without a verdict: dead when terminal or when no attempt is left, else queued again after the delay. Without
    a delay it is half a second doubled with each used attempt up to an hour, less its jitter. No row: not the holder.
    The limit has each job judged once, and not for each column.
  -->
  <sql id="never_retried">
    exists (select 1
              from (select ',' || coalesce(<include refid="dev.agwp.server.job.store.JobMapper.options"/>->>'non_retryable_reasons',
                                         non_retryable_reasons) || ',' as reasons
                      from queue
                     where name = job.queue) as said
             where replace(reasons, ',' || new_reason || ',', '') &lt;&gt; reasons)
  </sql>

  <select id="fail" resultType="dev.agwp.server.job.store.JobRow" affectData="true" flushCache="true">
    with call as materialized (
      select (<include refid="fencing_guard"/> <include refid="dialect.skip_locked"/>) as held_seq,
             value->>'reason' as new_reason,
             value->>'message' as new_message,
             cast(value->>'retry_delay_ms' as bigint) as retry_delay_ms,
             cast(value->>'jitter_permille' as bigint) as jitter_permille,
             cast(value->>'terminal' as boolean) as terminal
        from <include refid="dialect.rows"/>
    ),
    applied as materialized (
      select call.*, <include refid="dialect.now_ms"/> as now_ms from call where held_seq is not null
    )
    update job
       set (state, claimable, recheck_at, run_at, claimed_by, finished_at) = (
             select case when dies then 'dead' else 'queued' end,
                    not dies and delay_ms = 0 and <include refid="dev.agwp.server.job.store.JobMapper.has_numbers"/>,
                    case when not dies and (delay_ms &gt; 0 or not <include refid="dev.agwp.server.job.store.JobMapper.has_numbers"/>)
                         then now_ms + delay_ms end,
                    case when dies then run_at else now_ms + delay_ms end,
                    case when dies then claimed_by end,
                    case when dies then now_ms end
               from (select (terminal or <include refid="never_retried"/> or attempts_used &gt;= max_attempts) as dies,
                            coalesce(retry_delay_ms,
                                     coalesce(<include refid="dev.agwp.server.job.store.JobMapper.queue_delay_ms"/>,
                                              case when attempts_used &gt;= 13 then cast(3600000 as bigint)
                                                   else 500 * (1 &lt;&lt; cast(attempts_used as integer)) end)
                                       * (100000 - jitter_permille * coalesce(
                                           cast(<include refid="dev.agwp.server.job.store.JobMapper.options"/>->>'retry_jitter_percent' as integer),
                                           (select retry_jitter_percent from queue where name = job.queue), 50)) / 100000) as delay_ms
                      limit 1) as judged),
           lease_expires_at = null,
           error_reason = new_reason,
           error_message = new_message,
           error_at = now_ms,
           updated_at = now_ms
      from applied
     where seq = held_seq
    returning <include refid="dev.agwp.server.job.store.JobMapper.columns"/>
  </select>

  <!-- Hands claims back: queued again after the delay, the attempt not counted, attempts kept. No row: not the holder. -->
  <select id="release" resultType="dev.agwp.server.job.store.JobRow" affectData="true" flushCache="true">
    with call as materialized (
      select (<include refid="fencing_guard"/> <include refid="dialect.skip_locked"/>) as held_seq,
             cast(value->>'delay_seconds' as bigint) * 1000 as delay_ms
        from <include refid="dialect.rows"/>
    ),
    applied as materialized (
      select call.*, <include refid="dialect.now_ms"/> as now_ms from call where held_seq is not null
    )
    update job
       set state = 'queued',
           claimable = delay_ms = 0 and <include refid="dev.agwp.server.job.store.JobMapper.has_numbers"/>,
           recheck_at = case when delay_ms &gt; 0 or not <include refid="dev.agwp.server.job.store.JobMapper.has_numbers"/>
                             then now_ms + delay_ms end,
           run_at = case when delay_ms &gt; 0 then now_ms + delay_ms else run_at end,
           attempts_used = attempts_used - 1,
           claimed_by = null,
           lease_expires_at = null,
           updated_at = now_ms
      from applied
     where seq = held_seq
    returning <include refid="dev.agwp.server.job.store.JobMapper.columns"/>
  </select>

  <sql id="is_up_to_date" databaseId="postgresql">current_setting('transaction_read_only') = 'off'</sql>
  <sql id="is_up_to_date" databaseId="sqlite">true</sql>

  <select id="statuses" resultType="dev.agwp.server.job.store.JobStatus">
    with asked as materialized (
      select (select seq from job_definition where job_definition.job_id = value->>'job_id') as asked_seq
        from <include refid="dialect.rows"/>
    )
    select job_id, queue, state, claimed_by, attempts, outcome, attestation_digest
      from asked cross join job
     where seq = asked_seq
       and <include refid="is_up_to_date"/>
  </select>

</mapper>
