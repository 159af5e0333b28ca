<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "https://mybatis.org/dtd/mybatis-3-mapper.dtd">
<!--
  Enqueueing, lookups and changes by operators. The fragments at the top are shared with other mappers.
  Each state change is one conditional UPDATE, which returns no row if it is rejected (ADR-0003). A statement that writes and returns rows is a
  select with affectData and flushCache, so that the session knows that it wrote.
-->
<mapper namespace="dev.agwp.server.job.store.JobMapper">

  <!-- JobRow reads these three lists by position. -->
  <sql id="columns">
    seq, job_id, queue, state, payload,
    priority, attempts, max_attempts, claimed_by, lease_expires_at, run_at, created_at,
    updated_at, finished_at, outcome, summary, result, error_reason, error_message, error_at, progress, status_message,
    unique_key, subject_digest, attestation_digest, log_url, claim_request_id, claim_position, attestation_key_id,
    concurrency_key, traceparent, case when claimed_number = attempts then claimed_at end as claimed_at, measured_ms, labels, options,
    attempts_used, linked is not null as linked
  </sql>

  <!-- For selecting from a CTE that returns the list above. -->
  <sql id="column_names">
    seq, job_id, queue, state, payload,
    priority, attempts, max_attempts, claimed_by, lease_expires_at, run_at, created_at,
    updated_at, finished_at, outcome, summary, result, error_reason, error_message, error_at, progress, status_message,
    unique_key, subject_digest, attestation_digest, log_url, claim_request_id, claim_position, attestation_key_id,
    concurrency_key, traceparent, claimed_at, measured_ms, labels, options,
    attempts_used, linked
  </sql>

  <sql id="heartbeat_columns">
    seq, job_id, queue, state, case when #{withPayload} then payload end as payload,
    priority, attempts, max_attempts, claimed_by, lease_expires_at, run_at, created_at,
    updated_at, finished_at, outcome, summary, result, error_reason, error_message, error_at, progress, status_message,
    unique_key, subject_digest, attestation_digest, log_url, claim_request_id, claim_position, attestation_key_id,
    concurrency_key, traceparent, case when claimed_number = attempts then claimed_at end as claimed_at, measured_ms, labels, options,
    attempts_used, linked is not null as linked
  </sql>

  <!-- As JobRow.bytes. -->
  <sql id="bytes">
    cast(octet_length(payload) + coalesce(octet_length(result), 0) + coalesce(octet_length(cast(options as text)), 0)
         + coalesce(octet_length(labels), 0) + coalesce(octet_length(error_message), 0) + coalesce(octet_length(summary), 0)
         + coalesce(octet_length(status_message), 0) + coalesce(octet_length(log_url), 0) as bigint)
  </sql>

  <sql id="parent_id">job.options->'submission'->>'parent_id'</sql>

  <!-- Whether the job has ever waited for children. -->
  <sql id="has_waited">options->'policy_before_wait' is not null</sql>

  <!-- Whether a fencing token is left for another claim. If not, settleDue marks the job dead. -->
  <sql id="has_numbers">attempts &lt; 4294967295</sql>

  <!-- When the current attempt times out, or null. A server before 1.7.0 does not record when it claims. -->
  <sql id="timeout_at">(case when claimed_number = attempts then claimed_at + cast(options->>'timeout_seconds' as bigint) * 1000 end)</sql>

  <!-- After so many attempts, where the job or its queue says it; else null. -->
  <sql id="queue_delay_ms">
    (select 1000 * case when grown &lt; most then grown else most end
       from (select retry_delay * (cast(1 as bigint) &lt;&lt; case when attempts_used &gt; 20 then 20 else cast(attempts_used as integer) - 1 end)
                      as grown,
                    coalesce(retry_delay_max, case when retry_delay &gt; 3600 then retry_delay else 3600 end) as most
               from (select coalesce(cast(options->>'retry_delay_seconds' as bigint), retry_delay) as retry_delay,
                            case when options->>'retry_delay_seconds' is null then retry_delay_max
                                 else cast(options->>'retry_delay_max_seconds' as bigint) end as retry_delay_max
                       from queue
                      where name = job.queue) as said
              where retry_delay is not null) as policy)
  </sql>

  <sql id="options_with_default_timeout" databaseId="postgresql">
    jsonb_build_object('timeout_seconds', timeout_seconds) || coalesce(value->'options', '{}')
  </sql>
  <sql id="options_with_default_timeout" databaseId="sqlite">
    json_insert(coalesce(value->'options', '{}'), '$.timeout_seconds', timeout_seconds)
  </sql>

  <!-- Stores jobs, in their order. No row for one: a job with its unique_key is alive on the queue. -->
  <select id="enqueue" resultType="dev.agwp.server.job.store.JobRow" affectData="true" flushCache="true">
    with clock as materialized (select <include refid="dialect.now_ms"/> as now_ms),
    start as materialized (
      select value, now_ms, value->'options'->'after' is not null as waits,
             coalesce(cast(value->>'run_at' as bigint), now_ms + cast(value->'options'->'submission'->>'delay_seconds' as bigint) * 1000, now_ms)
               as start_at
        from <include refid="dialect.rows"/>, clock
    )
    insert into job (job_id, queue, state, claimable, due_at, priority, run_at, max_attempts, created_at, updated_at,
                     unique_key, subject_digest, concurrency_key, traceparent, labels, payload, options, linked, blocked)
    select value->>'job_id', value->>'queue', 'queued', start_at &lt;= now_ms and not waits,
           case when start_at &gt; now_ms and not waits then start_at end,
           cast(value->>'priority' as integer), start_at,
           coalesce(cast(value->>'max_attempts' as bigint), (select max_attempts from queue where name = value->>'queue'), 5), now_ms, now_ms,
           value->>'unique_key', value->>'subject_digest', value->>'concurrency_key', value->>'traceparent', value->>'labels', value->>'payload',
           coalesce((select <include refid="options_with_default_timeout"/>
                       from queue
                      where name = value->>'queue' and timeout_seconds is not null), value->'options'),
           nullif(waits, false), nullif(waits, false)
      from start
     where true
        on conflict (queue, unique_key) where unique_key is not null and state in ('queued', 'claimed') do nothing
    returning <include refid="columns"/>
  </select>

  <!-- The number is "agwpkeys" in ASCII. -->
  <select id="lockUniqueKeys" resultType="int" affectData="true" flushCache="true" databaseId="postgresql">
    select count(case when #{alone} then pg_advisory_xact_lock(7018709869002062195) else pg_advisory_xact_lock_shared(7018709869002062195) end)
  </select>

  <select id="findLiveByUniqueKey" resultType="dev.agwp.server.job.store.JobRow">
    select <include refid="columns"/>
      from job
     where queue = #{queue}
       and unique_key = #{uniqueKey}
       and state in ('queued', 'claimed')
  </select>

  <select id="findLiveByUniqueKeys" resultType="dev.agwp.server.job.store.JobRow">
    with alive as materialized (
      select (select seq
                from job
               where queue = value->>'queue'
                 and unique_key = value->>'key'
                 and state in ('queued', 'claimed')) as alive_seq
        from <include refid="dialect.rows"/>
    )
    select <include refid="columns"/>
      from alive cross join job
     where seq = alive_seq
  </select>

  <!-- Ends a job that has not ended. No row: unknown, or ended. -->
  <select id="cancel" resultType="dev.agwp.server.job.store.JobRow" affectData="true" flushCache="true">
    with live as materialized (
      select seq as live_seq
        from job
       where job_id = #{jobId}
         and state in ('queued', 'claimed')
      <include refid="dialect.lock_row"/>
    ),
    applied as materialized (
      select live_seq, <include refid="dialect.now_ms"/> as now_ms from live
    )
    update job
       set state = 'cancelled',
           claimable = false,
           due_at = null,
           claimed_by = null,
           lease_expires_at = null,
           finished_at = now_ms,
           updated_at = now_ms
      from applied
     where seq = live_seq
    returning <include refid="columns"/>
  </select>

  <!-- Takes a claim from its holder and puts the job back, the attempt not counted. No row: unknown, or not claimed. -->
  <select id="takeBack" resultType="dev.agwp.server.job.store.JobRow" affectData="true" flushCache="true">
    with claimed as materialized (
      select seq as claimed_seq
        from job
       where job_id = #{jobId}
         and state = 'claimed'
      <include refid="dialect.lock_row"/>
    ),
    applied as materialized (
      select claimed_seq, <include refid="dialect.now_ms"/> as now_ms from claimed
    )
    update job
       set state = 'queued',
           claimable = <include refid="has_numbers"/>,
           due_at = case when not <include refid="has_numbers"/> then now_ms end,
           attempts_used = attempts_used - 1,
           claimed_by = null,
           lease_expires_at = null,
           updated_at = now_ms
      from applied
     where seq = claimed_seq
    returning <include refid="columns"/>
  </select>

  <!-- Gives a queued job another place in the claim order; null leaves it as it is. No row: unknown, or not queued. -->
  <sql id="new_run_at">coalesce(#{runAt,jdbcType=BIGINT}, run_at)</sql>

  <select id="move" resultType="dev.agwp.server.job.store.JobRow" affectData="true" flushCache="true">
    with queued as materialized (
      select seq as queued_seq
        from job
       where job_id = #{jobId}
         and state = 'queued'
      <include refid="dialect.lock_row"/>
    ),
    applied as materialized (
      select queued_seq, <include refid="dialect.now_ms"/> as now_ms from queued
    )
    update job
       set priority = coalesce(#{priority,jdbcType=INTEGER}, priority),
           run_at = <include refid="new_run_at"/>,
           claimable = <include refid="new_run_at"/> &lt;= now_ms and <include refid="has_numbers"/> and blocked is null,
           due_at = case when not <include refid="has_numbers"/> then now_ms
                         when <include refid="new_run_at"/> &gt; now_ms and blocked is null then <include refid="new_run_at"/> end,
           updated_at = now_ms
      from applied
     where seq = queued_seq
    returning <include refid="columns"/>
  </select>

  <!-- Puts a dead or cancelled job back with at least one more attempt. No row: unknown, or in another state. -->
  <select id="retry" resultType="dev.agwp.server.job.store.JobRow" affectData="true" flushCache="true">
    with ended as materialized (
      select seq as ended_seq
        from job
       where job_id = #{jobId}
         and state in ('dead', 'cancelled')
      <include refid="dialect.lock_row"/>
    ),
    applied as materialized (
      select ended_seq, <include refid="dialect.now_ms"/> as now_ms from ended
    )
    update job
       set state = 'queued',
           claimable = <include refid="has_numbers"/>,
           due_at = case when not <include refid="has_numbers"/> then now_ms end,
           run_at = now_ms,
           max_attempts = case when attempts_used &lt; max_attempts then max_attempts else attempts_used + 1 end,
           claimed_by = null,
           finished_at = null,
           progress = null,
           status_message = null,
           updated_at = now_ms
      from applied
     where seq = ended_seq
    returning <include refid="columns"/>
  </select>

  <select id="find" resultType="dev.agwp.server.job.store.JobRow">
    select <include refid="columns"/>
      from job
     where job_id = #{jobId}
  </select>

  <select id="findAndLock" resultType="dev.agwp.server.job.store.JobRow" affectData="true" flushCache="true">
    select <include refid="columns"/>
      from job
     where job_id = #{jobId}
    <include refid="dialect.lock_row"/>
  </select>

  <select id="findAll" resultType="dev.agwp.server.job.store.JobRow">
    select <include refid="columns"/>
      from job
     where seq <include refid="dialect.is_among_ids"/>
     order by seq desc
  </select>

  <!-- Sorted once they are found: PostgreSQL would rather walk all jobs in their order than sort (ADR-0023). -->
  <select id="findByIds" resultType="dev.agwp.server.job.store.JobRow">
    with found as materialized (
      select <include refid="columns"/>
        from job
       where job_id <include refid="dialect.is_among_names"/>
    )
    select found.* from found order by seq
  </select>

  <select id="endedAmong" resultType="string">
    select job_id
      from job
     where job_id <include refid="dialect.is_among_names"/>
       and state in ('succeeded', 'dead', 'cancelled')
  </select>

  <!-- No row for a job that does not exist. -->
  <select id="queuesOf" resultType="dev.agwp.server.job.store.JobQueueRow">
    select job_id, queue
      from job
     where job_id <include refid="dialect.is_among_names"/>
  </select>

</mapper>
