<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "https://mybatis.org/dtd/mybatis-3-mapper.dtd">
<!--
  Lookups of jobs, and the fragments that other mappers share. The table job has the state, and job_definition has what the producer sent and the
  only index on job_id. Definitions are read by subqueries, which keep their plan and also work in SQLite's RETURNING.
-->
<mapper namespace="dev.agwp.server.job.store.JobMapper">

  <sql id="of_job">from job_definition where job_definition.seq = job.seq</sql>
  <sql id="options">(select options <include refid="dev.agwp.server.job.store.JobMapper.of_job"/>)</sql>
  <sql id="payload_bytes">(select octet_length(payload) <include refid="dev.agwp.server.job.store.JobMapper.of_job"/>)</sql>
  <sql id="parent_id">(select options->'submission'->>'parent_id' <include refid="dev.agwp.server.job.store.JobMapper.of_job"/>)</sql>

  <!-- Whether the job has the ID in the parameter jobId, or one of the IDs in the parameter names. -->
  <sql id="has_id">job.seq = (select seq from job_definition where job_id = #{jobId})</sql>
  <sql id="has_any_id" databaseId="postgresql">
    job.seq = any (array(select seq from job_definition where job_id <include refid="dialect.is_among_names"/>))
  </sql>
  <sql id="has_any_id" databaseId="sqlite">job.seq in (select seq from job_definition where job_id <include refid="dialect.is_among_names"/>)</sql>

  <!-- JobHeader and JobRow read their columns by position. -->
  <sql id="header">
    seq, job_id, queue, state, outcome, attempts, run_at, updated_at, linked is not null as linked, in_sequence, blocked_by
  </sql>

  <sql id="state_columns">
    seq, job_id, queue, state, priority, attempts, attempts_used, max_attempts, timeout_seconds, claimed_by, lease_expires_at, claim_request_id,
    claim_position, case when claimed_number = attempts then claimed_at end as claimed_at, expired_attempt, measured_ms, progress, status_message,
    run_at, created_at, updated_at, finished_at, outcome, summary, result, log_url, attestation_digest, attestation_key_id, error_reason,
    error_message, error_at, unique_key, concurrency_key, subject_digest, traceparent, linked is not null as linked, in_sequence, blocked_by
  </sql>

  <sql id="columns_but_payload">
    <include refid="dev.agwp.server.job.store.JobMapper.state_columns"/>,
    (select labels <include refid="dev.agwp.server.job.store.JobMapper.of_job"/>) as labels,
    <include refid="dev.agwp.server.job.store.JobMapper.options"/> as options
  </sql>

  <sql id="columns">
    <include refid="dev.agwp.server.job.store.JobMapper.columns_but_payload"/>,
    (select payload <include refid="dev.agwp.server.job.store.JobMapper.of_job"/>) as payload
  </sql>

  <!-- As JobRow.bytes. -->
  <sql id="bytes">
    cast((select octet_length(payload) + coalesce(octet_length(cast(options as text)), 0) + coalesce(octet_length(labels), 0)
            <include refid="dev.agwp.server.job.store.JobMapper.of_job"/>)
         + coalesce(octet_length(result), 0) + coalesce(octet_length(error_message), 0) + coalesce(octet_length(summary), 0)
         + coalesce(octet_length(status_message), 0) + coalesce(octet_length(log_url), 0) as bigint)
  </sql>

  <!-- Whether a fencing token is left for another claim. If not, settleDue marks the job dead. -->
  <sql id="has_numbers">attempts &lt; 4294967295</sql>

  <!-- When the current attempt times out, or null. A restore advances attempts without a claim. -->
  <sql id="timeout_at">(case when claimed_number = attempts then claimed_at + timeout_seconds * 1000 end)</sql>

  <!-- The delay after the attempts so far, or null unless the job or its queue sets one. -->
  <sql id="queue_delay_ms">
    (select 1000 * case when grown &lt; most then grown else most end
       from (select retry_delay * (cast(1 as bigint) &lt;&lt; case when attempts_used &gt; 20 then 20 else cast(attempts_used as integer) - 1 end)
                      as grown,
                    coalesce(retry_delay_max, case when retry_delay &gt; 3600 then retry_delay else 3600 end) as most
               from (select coalesce(cast(options->>'retry_delay_seconds' as bigint), retry_delay) as retry_delay,
                            case when options->>'retry_delay_seconds' is null then retry_delay_max
                                 else cast(options->>'retry_delay_max_seconds' as bigint) end as retry_delay_max
                       from queue cross join job_definition
                      where name = job.queue and job_definition.seq = job.seq) as settings
              where retry_delay is not null) as policy)
  </sql>

  <select id="find" resultType="dev.agwp.server.job.store.JobRow">
    select <include refid="columns"/> from job where <include refid="has_id"/>
  </select>

  <select id="findAndLock" resultType="dev.agwp.server.job.store.JobRow" affectData="true" flushCache="true">
    select <include refid="columns"/> from job where <include refid="has_id"/> <include refid="dialect.lock_row"/>
  </select>

  <select id="findAll" resultType="dev.agwp.server.job.store.JobRow">
    select <include refid="columns"/>
      from job
     where seq <include refid="dialect.is_among_ids"/>
     order by seq desc
  </select>

  <select id="findByIds" resultType="dev.agwp.server.job.store.JobRow">
    select <include refid="columns"/> from job where <include refid="has_any_id"/> order by seq
  </select>

  <select id="sizes" resultType="dev.agwp.server.job.store.JobMapper$Size">
    select job_id, <include refid="bytes"/> as bytes from job where <include refid="has_any_id"/>
  </select>

  <!-- Only job_unique_key has this order. With "=", a plan for an empty table may use job_by_state, and read the queue's backlog for each key. -->
  <sql id="has_given_unique_key" databaseId="postgresql">unique_key between value->>'key' and value->>'key' order by unique_key limit 1</sql>
  <sql id="has_given_unique_key" databaseId="sqlite">unique_key = value->>'key'</sql>

  <select id="findByUniqueKeys" resultType="dev.agwp.server.job.store.JobMapper$KeyHolder">
    with holder as materialized (
      select value->>'queue' as queue, value->>'key' as unique_key,
             (select job_id
                from job
               where queue = value->>'queue' and state in ('queued', 'claimed') and <include refid="has_given_unique_key"/>) as job_id
        from <include refid="dialect.rows"/>
    )
    select queue, unique_key, job_id from holder where job_id is not null
  </select>

  <select id="waitingStep" resultType="dev.agwp.server.job.store.JobMapper$WaitingStep">
    select name, case when signal is null then 'sleep' else 'signal' end as kind
      from job_step
     where seq = #{job.seq}
       and wake_at = #{job.runAt}
       and coalesce(signal, 'waiting') = 'waiting'
     order by number desc
     limit 1
  </select>

  <select id="endedAmong" resultType="string">
    select job_id from job where <include refid="has_any_id"/> and state in ('succeeded', 'dead', 'cancelled')
  </select>

  <select id="queuesOf" resultType="dev.agwp.server.job.store.JobQueueRow">
    select job_id, queue from job where <include refid="has_any_id"/>
  </select>

</mapper>
