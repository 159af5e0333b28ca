<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "https://mybatis.org/dtd/mybatis-3-mapper.dtd">
<!--
  Each rule about a job is one conditional UPDATE: the row that comes back is the answer, and no row means refused (ADR-0003).
  A statement that writes and returns is a select with affectData and flushCache, else the session does not know it wrote.
-->
<mapper namespace="dev.agwp.server.job.store.JobMapper">

  <!-- JobRow reads them in this order. Other mappers include them, so what they include is named in full. -->
  <sql id="columns">
    <include refid="dev.agwp.server.job.store.JobMapper.before_payload"/>, payload,
    <include refid="dev.agwp.server.job.store.JobMapper.after_payload"/>
  </sql>
  <sql id="before_payload">seq, job_id, queue, state</sql>
  <sql id="after_payload">
    priority, attempts, max_attempts, claimed_by, lease_expires_at, run_at, created_at,
    updated_at, finished_at, outcome, summary, result, error_reason, error_message, error_at, progress, status_message,
    unique_key, subject_digest, attestation_digest, log_url, claim_request_id, claim_position, attestation_key_id,
    concurrency_key, traceparent, case when claimed_number = attempts then claimed_at end as claimed_at, measured_ms, labels, options
  </sql>

  <!-- As JobRow.bytes. -->
  <sql id="bytes">
    cast(octet_length(payload) + coalesce(octet_length(result), 0) + coalesce(octet_length(cast(options as text)), 0)
         + coalesce(octet_length(labels), 0) + coalesce(octet_length(error_message), 0) + coalesce(octet_length(summary), 0)
         + coalesce(octet_length(status_message), 0) + coalesce(octet_length(log_url), 0) as bigint)
  </sql>

  <!-- SQLite compiles a statement anew for each call where its limit is a bare parameter. -->
  <sql id="jobs_max">cast(#{jobsMax} as bigint)</sql>

  <!-- One reading of the clock for the whole statement; a scalar sub-select of it can serve an index condition. -->
  <sql id="clock">
    clock as materialized (select <include refid="dialect.now_ms"/> as now_ms)
  </sql>

  <!--
    The guard of every call of a holder: the name, and where the caller gave the number of its claim, that too (ADR-0012); where it gave
    none, that none is required (ADR-0013). One look-up for each call, by job_id, and null for one that does not hold its job: as a join the
    database may read all claimed jobs for it (ADR-0029). The row is locked here. What another transaction holds is left out: who must have it
    waits with awaitHeld before.
  -->
  <sql id="held_seq">
    (select seq
       from job
      where job_id = value->>'job_id'
        and state = 'claimed'
        and claimed_by = value->>'holder'
        and attempts = coalesce(cast(value->>'attempts' as bigint), attempts)
        and (value->>'attempts' is not null
             or not cast(value->>'required' as boolean)
                and not exists (select 1 from queue where name = job.queue and require_fencing))
     <include refid="dialect.skip_locked"/>) as held_seq
  </sql>

  <!-- The clock is read once the row is locked, so that a lease or a delay counts from when the call is applied. -->
  <sql id="applied">
    applied as materialized (
      select call.*, <include refid="dialect.now_ms"/> as now_ms from call where held_seq is not null
    )
  </sql>

  <!-- Waits until no other transaction changes a job that the caller seems to hold, and keeps them from it. -->
  <select id="awaitHeld" resultType="java.lang.Long">
    select seq
      from job
     where job_id = #{jobId}
       and state = 'claimed'
       and claimed_by = #{holder}
    <include refid="dialect.lock_row"/>
  </select>

  <!-- Stores jobs, in their order. No row for one: a job with its unique_key is alive on the queue. -->
  <select id="enqueue" resultType="dev.agwp.server.job.store.JobRow" affectData="true" flushCache="true">
    with <include refid="clock"/>,
    start as materialized (
      select value, now_ms, coalesce(cast(value->>'run_at' as bigint), now_ms) as start_at, value->'options'->'after' is not null as waits
        from <include refid="dialect.rows"/>, clock
    )
    insert into job (job_id, queue, state, claimable, due_at, priority, run_at, max_attempts, created_at, updated_at,
                     unique_key, subject_digest, concurrency_key, traceparent, labels, payload, options, linked, blocked)
    select value->>'job_id', value->>'queue', 'queued', start_at &lt;= now_ms and not waits,
           case when start_at &gt; now_ms and not waits then start_at end,
           cast(value->>'priority' as integer), start_at,
           coalesce(cast(value->>'max_attempts' as bigint), (select max_attempts from queue where name = value->>'queue'), 5), now_ms, now_ms,
           value->>'unique_key', value->>'subject_digest', value->>'concurrency_key', value->>'traceparent', value->>'labels', value->>'payload',
           value->'options', nullif(waits, false), nullif(waits, false)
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

  <!-- The greatest number that a fencing token can have. Who was given it can be claimed no more, and is left to settleDue. -->
  <sql id="last_number">4294967295</sql>
  <sql id="has_numbers">attempts &lt; <include refid="last_number"/></sql>

  <sql id="expired">(state = 'claimed' and lease_expires_at &lt;= now_ms)</sql>
  <sql id="spent">(<include refid="expired"/> and attempts_used &gt;= max_attempts)</sql>
  <sql id="ends">(<include refid="spent"/> or not <include refid="has_numbers"/> and (<include refid="expired"/> or state = 'queued'))</sql>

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

  <sql id="first_due">
    from job where due_at between #{dueAtMin} and (select now_ms from clock) order by due_at limit <include refid="jobs_max"/>
  </sql>
  <sql id="due" databaseId="postgresql">
    select seq as due_seq, (select now_ms from clock) as now_ms <include refid="first_due"/> <include refid="dialect.skip_locked"/>
  </sql>
  <!-- SQLite writes each payload anew, and nothing else meanwhile: none after the first 8 MiB. -->
  <sql id="due" databaseId="sqlite">
    select seq as due_seq, (select now_ms from clock) as now_ms
      from (select seq, sum(bytes) over (order by due_at, seq) - bytes as bytes_before
              from (select seq, due_at, octet_length(payload) as bytes <include refid="first_due"/>))
     where bytes_before &lt; 8388608
  </sql>

  <!--
    Looks at rows whose due_at has come: a scheduled job becomes claimable, a claim whose lease ran out does too, or ends dead
    when that was its last attempt, and a claim that was kept by heartbeats is put off to the end of its lease. Dead ends too what has no claim
    number left.
  -->
  <select id="settleDue" resultType="dev.agwp.server.job.store.SettledJob" affectData="true" flushCache="true">
    with <include refid="clock"/>,
    due as materialized (<include refid="due"/>)
    update job
       set state = case when <include refid="ends"/> then 'dead' else state end,
           claimable = (state = 'queued' or <include refid="expired"/>) and not <include refid="ends"/>,
           due_at = case when state = 'claimed' and not <include refid="expired"/> then lease_expires_at end,
           lease_expires_at = case when <include refid="ends"/> then null else lease_expires_at end,
           finished_at = case when <include refid="ends"/> then now_ms end,
           error_reason = case when <include refid="spent"/> then 'lease_expired'
                               when <include refid="ends"/> then 'no_claims_left' else error_reason end,
           error_message = case when <include refid="spent"/> then 'The lease of the last allowed attempt ran out.'
                                when <include refid="ends"/> then 'It was given the last number that a claim can have.' else error_message end,
           error_at = case when <include refid="ends"/> then now_ms else error_at end,
           updated_at = case when <include refid="ends"/> then now_ms else updated_at end
      from due
     where seq = due_seq
    returning job_id, queue, state, claimable, attempts, claimed_by, <include refid="dialect.now_ms"/> as settled_at
  </select>

  <!-- Of claims that settleDue has just found expired: where the job or its queue has a delay, the claim ends, and with it its place in a limit. -->
  <select id="backOff" resultType="string" affectData="true" flushCache="true">
    update job
       set state = 'queued',
           claimable = false,
           run_at = lease_expires_at + <include refid="queue_delay_ms"/>,
           due_at = lease_expires_at + <include refid="queue_delay_ms"/>,
           claimed_by = null,
           lease_expires_at = null,
           error_reason = 'lease_expired',
           error_message = 'The lease ran out.',
           error_at = lease_expires_at,
           updated_at = <include refid="dialect.now_ms"/>
     where job_id <include refid="dialect.is_among_names"/>
       and <include refid="queue_delay_ms"/> is not null
    returning job_id
  </select>

  <!-- Milliseconds until the next row is due; negative when it is overdue, null when none is. -->
  <select id="millisUntilDue" resultType="java.lang.Long">
    select due_at - <include refid="dialect.now_ms"/>
      from job
     where due_at >= #{dueAtMin}
     order by due_at
     limit 1
  </select>

  <sql id="may_be_claimed">
    (state = 'queued' and run_at &lt;= (select now_ms from clock)
     or state = 'claimed' and lease_expires_at &lt;= (select now_ms from clock) and attempts_used &lt; max_attempts)
  </sql>

  <!-- SQLite would ask that anew for each job of a paused queue: it is given no name to look for instead. -->
  <sql id="is_paused_or_limited">exists (select 1 from queue where name = #{queue} and (paused or limited))</sql>
  <sql id="is_of_open_queue" databaseId="postgresql">queue = #{queue} and not <include refid="is_paused_or_limited"/></sql>
  <sql id="is_of_open_queue" databaseId="sqlite">queue = (select #{queue} where not <include refid="is_paused_or_limited"/>)</sql>

  <sql id="claimable_of_queue">
    select seq as candidate_seq, priority, run_at, octet_length(payload) as bytes
      from job
     where <include refid="is_of_open_queue"/>
       and claimable
       and <include refid="may_be_claimed"/>
  </sql>

  <sql id="first_in_order">order by priority desc, run_at, seq limit <include refid="jobs_max"/> <include refid="dialect.skip_locked"/></sql>

  <!-- The jobs of a queue that may be claimed, the first in claim order: one walk of job_claim_order from its head. -->
  <sql id="first_of_queue">
    select candidate_seq, priority, run_at, bytes
      from (<include refid="claimable_of_queue"/> <include refid="first_in_order"/>) as of_one_queue
  </sql>

  <sql id="claimable_since">
    case when state = 'claimed' then lease_expires_at when run_at &gt; updated_at then run_at else updated_at end
  </sql>

  <!--
    Gives candidates to requests that want up to maxJobs each: the first ones in claim order to the first request. They were picked and locked
    in a materialized step: as a plain sub-select of the UPDATE the planner may run it again for each row and take more than jobsMax.
    Beyond the payloads that there is memory for, each request is given its first job only.
  -->
  <sql id="given_to_requests">
    given as materialized (select <include refid="dialect.json"/> as requests),
    picked as materialized (
      select candidate_seq as picked_seq,
             cast((position - 1) % #{maxJobs} + 1 as integer) as place,
             (select requests from given) -> cast((position - 1) / #{maxJobs} as integer) as request
        from (
          select candidate_seq, row_number() over claim_order as position, sum(bytes) over claim_order as bytes_until
            from candidate
          window claim_order as (order by priority desc, run_at, candidate_seq)
        ) as in_order
       where position &lt;= #{jobsMax}
         and (bytes_until &lt;= cast(#{rows[0].payloadBytesMax} as bigint) or (position - 1) % #{maxJobs} = 0)
    )
    update job
       set state = 'claimed',
           claimable = false,
           due_at = (select now_ms from clock) + cast(request->>'lease_seconds' as bigint) * 1000,
           attempts = attempts + 1,
           attempts_used = attempts_used + 1,
           claimed_by = request->>'holder',
           lease_expires_at = (select now_ms from clock) + cast(request->>'lease_seconds' as bigint) * 1000,
           claim_request_id = request->>'request_id',
           claim_position = place,
           claimed_at = (select now_ms from clock),
           claimed_number = attempts + 1,
           measured_ms = (select now_ms from clock) - <include refid="claimable_since"/>,
           progress = null,
           status_message = null,
           updated_at = (select now_ms from clock)
      from picked
     where seq = picked_seq
    returning <include refid="columns"/>
  </sql>

  <!-- Takes jobs of one queue, as most workers want: a text that does not vary, which MyBatis need not build anew (ADR-0029). -->
  <select id="claim" resultType="dev.agwp.server.job.store.JobRow" affectData="true" flushCache="true">
    with <include refid="clock"/>,
    candidate as materialized (
      <include refid="first_of_queue"/>
    ),
    <include refid="given_to_requests"/>
  </select>

  <!-- The same for requests that name several queues. -->
  <select id="claimFromAny" resultType="dev.agwp.server.job.store.JobRow" affectData="true" flushCache="true">
    with <include refid="clock"/>,
    candidate as materialized (
      <foreach collection="queues" item="queue" separator=" union all "><include refid="first_of_queue"/></foreach>
    ),
    <include refid="given_to_requests"/>
  </select>

  <!--
    The parameter stretches as rows, each with the run_at and seq at which it begins: its bookmark, or a job that has come before that since. Who sees
    such a job sees its note, since one transaction wrote both. With more notes than are worth reading, it begins at its head.
  -->
  <sql id="stretches">
    rows from (json_to_recordset(cast(#{stretches,typeHandler=dev.agwp.server.storage.values.JsonRows} as json))
                 as (queue text, highest integer, lowest integer, from_run_at bigint, from_seq bigint, noted_since bigint, noted_until bigint))
      with ordinality as stretch (queue, highest, lowest, from_run_at, from_seq, noted_since, noted_until, place)
    cross join lateral (
      select case when count(*) &lt; 5000 and (select now_ms from clock) between noted_since and noted_until
                  then least(array[from_run_at, from_seq], min(array[run_at, seq]))
                  else array[-9223372036854775808, 0] end as beginning
        from (select run_at, seq from late_job where queue = stretch.queue and priority = highest and noted_at >= noted_since limit 5000) as noted
    ) as begins
  </sql>

  <!-- The same jobs, without a walk over what a snapshot keeps before them (ADR-0059). A stretch is read only if those before it gave too few. -->
  <select id="claimFromBookmarks" resultType="dev.agwp.server.job.store.JobRow" affectData="true" flushCache="true" databaseId="postgresql">
    with <include refid="clock"/>,
    candidate as materialized (
      <foreach collection="byQueue" index="queue" item="stretches" separator=" union all ">
        (select candidate_seq, priority, run_at, bytes
           from <include refid="stretches"/>,
                lateral (<include refid="claimable_of_queue"/>
                            and priority between lowest and highest
                            and (run_at, seq) >= (beginning[1], beginning[2])
                         <include refid="first_in_order"/>) as of_stretch
          order by place
          limit <include refid="jobs_max"/>)
      </foreach>
    ),
    <include refid="given_to_requests"/>
  </select>

  <!--
    The same for queues of which some are limited, and locked by this transaction: what is claimed is counted, so that nothing leaks where a claim
    ends in whatever way (ADR-0048). A job that is given to the next one after its lease ran out was counted before. Of the first jobs in claim order
    those stay that are not too many together: who got none for that reason asks again. Without the cross join, whose order it keeps, SQLite reads
    all jobs that there are to find the busy keys.
  -->
  <select id="claimLimited" resultType="dev.agwp.server.job.store.JobRow" affectData="true" flushCache="true">
    with <include refid="clock"/>,
    room as materialized (
      select name,
             coalesce(concurrency_limit - (select count(*) from job where job.queue = name and state = 'claimed'), #{jobsMax}) as claims_left,
             coalesce(rate_limit - <include refid="claimed_of_late"/>, #{jobsMax}) as rate_left,
             coalesce(concurrency_limit_per_key, 1) as of_key_max
        from queue
       where name in <foreach collection="queues" item="queue" open="(" separator=", " close=")">#{queue}</foreach>
         and not paused
    ),
    giving as materialized (
      select name
        from room
       where rate_left &gt; 0
         and (claims_left &gt; 0 or (select count(case when claimable then 1 end) from job where job.queue = name and state = 'claimed') &gt; 0)
    ),
    busy as materialized (
      select queue as busy_queue, concurrency_key as busy_key, count(*) as claims, count(*) &gt;= min(of_key_max) as is_full
        from room cross join job
       where queue = name
         and state = 'claimed'
         and concurrency_key is not null
       group by queue, concurrency_key
    ),
    first_ones as materialized (
      <foreach collection="queues" item="queue" separator=" union all "><include refid="first_of_limited_queue"/></foreach>
    ),
    candidate as materialized (<include refid="within_limits"/>),
    <include refid="given_to_requests"/>
  </select>

  <!-- Not those of a clock that was ahead and has been set right: they would stop the queue for as long. -->
  <sql id="claimed_of_late">
    (select coalesce(sum(jobs), 0)
       from queue_claims
      where queue_claims.queue = name
        and claimed_at &gt; (select now_ms from clock) - rate_limit_period_seconds * 1000
        and claimed_at &lt; (select now_ms from clock) + 60000 + rate_limit_period_seconds * 1000)
  </sql>

  <!--
    As little as may be for each queue: SQLite lets a statement read 1,000 tables, and counts those of room and busy wherever they are named. Of a
    queue that has nothing to give there is no name to look for, so that its backlog is not read.
  -->
  <sql id="first_of_limited_queue">
    select candidate_seq, queue, priority, run_at, bytes, concurrency_key, is_new
      from (
        select seq as candidate_seq, queue, priority, run_at, octet_length(payload) as bytes, concurrency_key,
               case when state = 'queued' then 1 else 0 end as is_new
          from job
         where queue = (select name from giving where name = #{queue})
           and claimable
           and <include refid="may_be_claimed"/>
        <if test="after != null and !below">and priority = #{after.priority} and (run_at, seq) &gt; (#{after.runAt}, #{after.seq})</if>
        <if test="after != null and below">and priority &lt; #{after.priority}</if>
           and (state = 'claimed'
                or (select claims_left from room where name = #{queue}) &gt; 0
                   and (concurrency_key is null or concurrency_key not in (select busy_key from busy where busy_queue = #{queue} and is_full)))
        <include refid="first_in_order"/>
      ) as of_queue
  </sql>

  <!--
    Where the first ones of a queue were too many for their keys, it may have more behind them: jobs of other queues that come later than the last
    one read must not go before those.
  -->
  <sql id="within_limits">
    select candidate_seq, priority, run_at, bytes
      from (
        select of_queues.*,
               fits = 1 and place &lt;= rate_left and (is_new = 0 or place_of_new &lt;= claims_left) as is_within,
               count(case when place_read = #{jobsMax} and place &lt; rate_left and place_of_new &lt; claims_left then 1 end)
                 over (order by priority desc, run_at, candidate_seq rows between unbounded preceding and 1 preceding) as gaps_before
          from (
            select of_keys.*, row_number() over claim_order as place_read, sum(fits) over claim_order as place,
                   sum(fits * is_new) over claim_order as place_of_new
              from (<include refid="with_room_for_their_keys"/>) as of_keys
            window claim_order as (partition by queue order by priority desc, run_at, candidate_seq)
          ) as of_queues
      ) as of_all
     where is_within
       and gaps_before = 0
  </sql>

  <sql id="with_room_for_their_keys">
    select first_ones.*, claims_left, rate_left,
           case when is_new = 0
                  or concurrency_key is null
                  or row_number() over (partition by queue, concurrency_key, is_new order by priority desc, run_at, candidate_seq)
                     + coalesce((select claims from busy where busy_queue = queue and busy_key = concurrency_key), 0) &lt;= of_key_max
                then 1 else 0 end as fits
      from first_ones join room on name = queue
  </sql>

  <!-- Why no claim takes a job though it is queued; null where one may. -->
  <select id="waitingFor" resultType="string">
    with <include refid="clock"/>
    select case when blocked then 'after'
                when run_at &gt; (select now_ms from clock) then 'run_at'
                when paused then 'paused'
                when concurrency_limit &lt;= (select count(*) from job where job.queue = name and state = 'claimed') then 'concurrency_limit'
                when coalesce(concurrency_limit_per_key, 1) &lt;= (
                  select count(*)
                    from job as other
                   where other.queue = name and other.state = 'claimed' and other.concurrency_key = job.concurrency_key) then 'concurrency_key'
                when rate_limit &lt;= <include refid="claimed_of_late"/> then 'rate_limit'
           end
      from job join queue on name = queue
     where job_id = #{jobId}
       and state = 'queued'
  </select>

  <!--
    One look-up for each request, which "offset 0" has PostgreSQL keep to: as a join it reads all claimed jobs for each, once its statistics were
    taken while there were none (ADR-0023). For SQLite an outer join has one order only.
  -->
  <sql id="of_request">claimed_by = holder and claim_request_id = request_id and state = 'claimed'</sql>
  <sql id="given_before" databaseId="postgresql">
    select before.*
      from request, lateral (select <include refid="columns"/> from job where <include refid="of_request"/> offset 0) as before
  </sql>
  <sql id="given_before" databaseId="sqlite">
    , before as materialized (select seq as before_seq from request left join job on <include refid="of_request"/>)
    select <include refid="columns"/>
      from before join job on seq = before_seq
  </sql>

  <!-- What claim requests were already given and their holders still hold. -->
  <select id="findClaimed" resultType="dev.agwp.server.job.store.JobRow">
    with request as materialized (
      select value->>'holder' as holder, value->>'request_id' as request_id
        from <include refid="dialect.rows"/>
    )
    <include refid="given_before"/>
  </select>

  <!-- Reads none of their jobs, which may be megabytes for each. -->
  <select id="givenJobs" resultType="string">
    with request as materialized (
      select value->>'holder' as holder, value->>'request_id' as request_id
        from <include refid="dialect.rows"/>
    )
    select request_id || ' ' || holder
      from request
     where (select 1 from job where <include refid="of_request"/> limit 1) is not null
  </select>

  <!--
    Gives claims a new lease. No row: the caller does not hold the job. due_at stays, unless the new lease ends before it or the
    old one was already found to have run out.
  -->
  <select id="heartbeat" resultType="dev.agwp.server.job.store.JobRow" affectData="true" flushCache="true">
    with call as materialized (
      select <include refid="held_seq"/>,
             cast(value->>'lease_seconds' as bigint) * 1000 as lease_ms,
             cast(value->>'progress' as integer) as new_progress,
             value->>'status_message' as new_status_message
        from <include refid="dialect.rows"/>
    ),
    <include refid="applied"/>
    update job
       set measured_ms = lease_expires_at - now_ms,
           lease_expires_at = now_ms + lease_ms,
           claimable = false,
           due_at = case when due_at &lt;= now_ms + lease_ms then due_at else now_ms + lease_ms end,
           progress = coalesce(new_progress, progress),
           status_message = coalesce(new_status_message, status_message),
           updated_at = now_ms
      from applied
     where seq = held_seq
    returning <include refid="before_payload"/>, case when #{withPayload} then payload end as payload, <include refid="after_payload"/>
  </select>

  <!--
    Ends claims with an outcome. No row: the caller does not hold the job, or its queue requires attestations and this one is faulty, or not
    of the kind that is required (ADR-0019); nothing is changed then. A queue that requires nothing takes any (ADR-0025). A key that was
    revoked meanwhile has signed nothing, and none is noted for a statement about another subject or claim.
  -->
  <sql id="states_this_claim">
    (subject_digest is null or stated_subjects like '%' || subject_digest || '%') and attempts = coalesce(stated_attempts, attempts)
  </sql>

  <select id="complete" resultType="dev.agwp.server.job.store.JobRow" affectData="true" flushCache="true">
    with call as materialized (
      select <include refid="held_seq"/>,
             value->>'outcome' as new_outcome,
             value->>'summary' as new_summary,
             value->>'result' as new_result,
             value->>'log_url' as new_log_url,
             value->>'attestation_digest' as new_attestation_digest,
             case when value->>'attestation_key_id' is not null then coalesce(
               (select key_id from attestation_key where key_id = value->>'attestation_key_id' and revoked_at is null),
               (select key_id from attestation_key where key_id = value->>'second_key_id' and revoked_at is null)) end as new_attestation_key_id,
             cast(value->>'is_faultless' as boolean) as is_faultless,
             value->>'stated_subjects' as stated_subjects,
             cast(value->>'stated_attempts' as bigint) as stated_attempts
        from <include refid="dialect.rows"/>
    ),
    <include refid="applied"/>
    update job
       set state = 'succeeded',
           claimable = false,
           due_at = null,
           lease_expires_at = null,
           outcome = new_outcome,
           summary = new_summary,
           result = new_result,
           log_url = new_log_url,
           attestation_digest = new_attestation_digest,
           attestation_key_id = case when <include refid="states_this_claim"/> then new_attestation_key_id end,
           finished_at = now_ms,
           updated_at = now_ms
      from applied
     where seq = held_seq
       and not exists (select 1
                         from queue
                        where name = job.queue
                          and (attestation in ('required', 'signed') and not (is_faultless and <include refid="states_this_claim"/>)
                               or attestation = 'signed' and new_attestation_key_id is null))
    returning <include refid="columns"/>
  </select>

  <!--
    Ends attempts without a verdict: dead when terminal or when no attempt is left, else queued again after the delay. Without
    a delay it is half a second doubled with each used attempt up to an hour, less its jitter. No row: not the holder.
    The limit has each job judged once, and not for each column.
  -->
  <sql id="never_retried">
    exists (select 1
              from (select ',' || coalesce(options->>'non_retryable_reasons', non_retryable_reasons) || ',' as reasons
                      from queue
                     where name = job.queue) as said
             where replace(reasons, ',' || new_reason || ',', '') &lt;&gt; reasons)
  </sql>
  <sql id="dies">(terminal or <include refid="never_retried"/> or attempts_used &gt;= max_attempts)</sql>
  <sql id="delay_ms">
    coalesce(retry_delay_ms,
             coalesce(<include refid="queue_delay_ms"/>,
                      case when attempts_used &gt;= 13 then cast(3600000 as bigint)
                           else 500 * (1 &lt;&lt; cast(attempts_used as integer)) end)
               * (100000 - jitter_permille * coalesce(cast(options->>'retry_jitter_percent' as integer),
                                                      (select retry_jitter_percent from queue where name = job.queue), 50)) / 100000)
  </sql>

  <select id="fail" resultType="dev.agwp.server.job.store.JobRow" affectData="true" flushCache="true">
    with call as materialized (
      select <include refid="held_seq"/>,
             value->>'reason' as new_reason,
             value->>'message' as new_message,
             cast(value->>'retry_delay_ms' as bigint) as retry_delay_ms,
             cast(value->>'jitter_permille' as bigint) as jitter_permille,
             cast(value->>'terminal' as boolean) as terminal
        from <include refid="dialect.rows"/>
    ),
    <include refid="applied"/>
    update job
       set (state, claimable, due_at, run_at, claimed_by, finished_at) = (
             select case when dies then 'dead' else 'queued' end,
                    not dies and delay_ms = 0 and <include refid="has_numbers"/>,
                    case when not dies and (delay_ms &gt; 0 or not <include refid="has_numbers"/>) then now_ms + delay_ms end,
                    case when dies then run_at else now_ms + delay_ms end,
                    case when dies then claimed_by end,
                    case when dies then now_ms end
               from (select <include refid="dies"/> as dies, <include refid="delay_ms"/> as delay_ms limit 1) as judged),
           lease_expires_at = null,
           error_reason = new_reason,
           error_message = new_message,
           error_at = now_ms,
           updated_at = now_ms
      from applied
     where seq = held_seq
    returning <include refid="columns"/>
  </select>

  <!-- Hands claims back: queued at once, the attempt not counted, attempts kept. No row: not the holder. -->
  <select id="release" resultType="dev.agwp.server.job.store.JobRow" affectData="true" flushCache="true">
    with call as materialized (
      select <include refid="held_seq"/>
        from <include refid="dialect.rows"/>
    ),
    <include refid="applied"/>
    update job
       set state = 'queued',
           claimable = <include refid="has_numbers"/>,
           due_at = case when not <include refid="has_numbers"/> then now_ms end,
           attempts_used = attempts_used - 1,
           claimed_by = null,
           lease_expires_at = null,
           updated_at = now_ms
      from applied
     where seq = held_seq
    returning <include refid="columns"/>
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

  <!--
    After a restore: the claims since the backup had numbers that this database knows nothing of (ADR-0032). Whatever may be claimed again
    goes on above them. What was claimed is queued again, as if it was released: nobody can know who holds it.
  -->
  <sql id="room">attempts &lt; <include refid="last_number"/> - #{by}</sql>

  <update id="liftAttempts">
    update job
       set attempts = case when <include refid="room"/> then attempts + #{by} else <include refid="last_number"/> end,
           state = case when state = 'claimed' then 'queued' else state end,
           claimable = (claimable or state = 'claimed') and <include refid="room"/>,
           due_at = case when state in ('dead', 'cancelled') then null
                         when not <include refid="room"/> then <include refid="dialect.now_ms"/>
                         when state = 'queued' then due_at end,
           attempts_used = case when state = 'claimed' then attempts_used - 1 else attempts_used end,
           claimed_by = case when state &lt;&gt; 'claimed' then claimed_by end,
           lease_expires_at = null
     where seq &gt; #{afterSeq}
       and seq &lt;= #{upToSeq}
       and state in ('queued', 'claimed', 'dead', 'cancelled')
  </update>

  <select id="lastSeq" resultType="java.lang.Long">
    select max(seq) from job
  </select>

  <select id="firstSeqFrom" resultType="java.lang.Long">
    select min(seq) from job where seq &gt;= #{seq}
  </select>

  <select id="find" resultType="dev.agwp.server.job.store.JobRow">
    select <include refid="columns"/>
      from job
     where job_id = #{jobId}
  </select>

  <sql id="is_up_to_date" databaseId="postgresql">current_setting('transaction_read_only') = 'off'</sql>
  <sql id="is_up_to_date" databaseId="sqlite">true</sql>

  <select id="statuses" resultType="dev.agwp.server.job.store.JobStatus">
    with asked as materialized (
      select (select seq from job where job_id = value->>'job_id') as asked_seq
        from <include refid="dialect.rows"/>
    )
    select job_id, queue, state, claimed_by, attempts, outcome, attestation_digest
      from asked cross join job
     where seq = asked_seq
       and <include refid="is_up_to_date"/>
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

  <!-- Each database looks the jobs of one state up in this order, and in no other. -->
  <sql id="of_each_queue" databaseId="postgresql">
    <bind name="state" value="states[0]"/>
    lateral (select seq
               from job
              where queue = name and <include refid="dialect.is_in_state"/> and seq &lt; #{beforeSeq}
              order by state desc, seq desc
              limit #{jobsMax}) as of_queue
  </sql>
  <sql id="of_each_queue" databaseId="sqlite">
    job
     where seq in (select seq
                     from job
                    where queue = name and state = #{states[0]} and seq &lt; #{beforeSeq}
                    order by seq desc
                    limit #{jobsMax})
  </sql>

  <sql id="of_states">
    <foreach collection="states" item="state" separator=" union all ">
      select seq
        from (select seq
                from job
               where queue = #{queue} and <include refid="dialect.is_in_state"/> and seq &lt; #{beforeSeq}
               order by state desc, seq desc
               limit #{jobsMax}) as of_state
    </foreach>
  </sql>

  <!--
    The newest jobs below a place, of a queue, a state, both or neither. Those of a queue come from job_by_state, which is in their order for each
    state. Those of a state are among the latest of all, or else among the newest that job_by_state has in each queue.
  -->
  <select id="newest" resultType="dev.agwp.server.http.page.Page$Row">
    with found as materialized (
    <choose>
      <when test="queue != null">
        <include refid="of_states"/>
      </when>
      <when test="latestMax == null">
        select seq
          from queue cross join <include refid="of_each_queue"/>
      </when>
      <otherwise>
        select seq
          from (select seq, state from job where seq &lt; #{beforeSeq} order by seq desc limit #{latestMax}) as latest
         where state in <foreach collection="states" item="state" open="(" separator=", " close=")">#{state}</foreach>
      </otherwise>
    </choose>
    )
    select seq,
           (select <include refid="bytes"/> from job where job.seq = shown.seq) as bytes
      from (select seq from found order by seq desc limit #{jobsMax}) as shown
     order by seq desc
  </select>

  <select id="hasSearchIndexes" resultType="boolean" databaseId="postgresql">
    select count(*) = 4
      from pg_index
     where indexrelid in (to_regclass('job_by_worker'), to_regclass('job_by_outcome'), to_regclass('job_by_reason'), to_regclass('job_text'))
       and indisvalid
  </select>
  <select id="hasSearchIndexes" resultType="boolean" databaseId="sqlite">
    select count(*) = 4 from sqlite_schema where name in ('job_by_worker', 'job_by_outcome', 'job_by_reason', 'job_text')
  </select>

  <sql id="with_text" databaseId="postgresql">
    select seq from jobs_with_text(#{lookUp.value}, #{fromSeq}, #{beforeSeq}, #{jobsMax}) as with_text (seq)
  </sql>
  <sql id="with_text" databaseId="sqlite">
    select rowid as seq
      from job_text
     where job_text match '"' || replace(lower(#{lookUp.value}), '"', '""') || '"' and rowid &lt; #{beforeSeq}
  </sql>

  <!-- The jobs that a page of a search looks at: the newest that one index has. The expressions are those of create_indexes.sql. -->
  <sql id="looked_at">
    looked_at as materialized (
      select seq
        from (
        <choose>
          <when test="lookUp.by == 'label'">select seq from job_label where label = #{lookUp.value} and seq &lt; #{beforeSeq}</when>
          <when test="lookUp.by == 'text'"><include refid="with_text"/></when>
          <when test="lookUp.by != 'queue'">
            select seq + 0 as seq
              from job
             where seq + 0 &lt; #{beforeSeq}
               and #{lookUp.value} =
            <if test="lookUp.by == 'worker'">substr(claimed_by, length(rtrim(claimed_by, replace(claimed_by, '|', ''))) + 1)</if>
            <if test="lookUp.by == 'outcome'">outcome || ''</if>
            <if test="lookUp.by == 'error_reason'">error_reason || ''</if>
          </when>
          <when test="queue != null"><include refid="of_states"/></when>
          <otherwise>select seq from job where seq &lt; #{beforeSeq}</otherwise>
        </choose>
        ) as candidate
       where seq &gt;= #{fromSeq}
       order by seq desc
       limit #{jobsMax}
    )
  </sql>

  <sql id="is_as_searched">
    <if test="search.queue != null">and queue = #{search.queue}</if>
    and state in <foreach collection="search.states" item="state" open="(" separator=", " close=")">#{state}</foreach>
    <foreach collection="search.labels" item="label">
      and exists (select 1 from job_label where label = #{label} and job_label.seq = job.seq)
    </foreach>
    <if test="search.worker != null">
      and substr(claimed_by, length(claimed_by) - length(#{search.worker})) = '|' || #{search.worker}
    </if>
    <if test="search.outcome != null">and outcome = #{search.outcome}</if>
    <if test="search.errorReason != null">and error_reason = #{search.errorReason}</if>
    <if test="search.text != null">and <include refid="has_text"/></if>
    <if test="search.createdAfter != null">and created_at &gt;= #{search.createdAfter}</if>
    <if test="search.createdBefore != null">and created_at &lt; #{search.createdBefore}</if>
  </sql>

  <!-- Asked again under the lock: a job that has gone to another worker since it was found is not the one that was meant. -->
  <select id="lockFound" resultType="dev.agwp.server.job.store.JobRow" affectData="true" flushCache="true">
    select <include refid="columns"/>
      from job
     where seq <include refid="dialect.is_among_ids"/>
    <include refid="is_as_searched"/>
     order by seq desc
    <include refid="dialect.lock_row"/>
  </select>

  <!-- Each job is looked up by itself: as a join the database may read all jobs for it. -->
  <select id="search" resultType="dev.agwp.server.http.page.Page$Row">
    with <include refid="looked_at"/>
    select seq, bytes
      from (
        select seq,
               (select <include refid="bytes"/>
                  from job
                 where job.seq = looked_at.seq
                <include refid="is_as_searched"/>
               ) as bytes
          from looked_at
      ) as found
     where bytes is not null
     order by seq desc
     limit #{foundMax}
  </select>

  <!-- The blanks between them are no part of what a job says: who looks for blanks alone would find every job. -->
  <sql id="told">
    <choose>
      <when test="search.text.trim().isEmpty()">coalesce(summary, '') || coalesce(error_reason, '') || coalesce(error_message, '')</when>
      <otherwise>coalesce(summary, '') || ' ' || coalesce(error_reason, '') || ' ' || coalesce(error_message, '')</otherwise>
    </choose>
  </sql>
  <!-- In a Turkish collation the small letter of I is not i. -->
  <sql id="has_text" databaseId="postgresql">
    strpos(replace(lower(<include refid="told"/>), lower('I'), 'i'), replace(lower(#{search.text}), lower('I'), 'i')) &gt; 0
  </sql>
  <sql id="has_text" databaseId="sqlite">instr(lower(<include refid="told"/>), lower(#{search.text})) &gt; 0</sql>

  <!-- The last job that a search looked at; null when there is none behind it. -->
  <select id="searchedTo" resultType="java.lang.Long">
    with <include refid="looked_at"/>
    select case when count(*) = #{jobsMax} then min(seq) end from looked_at
  </select>

  <select id="countBy" resultType="dev.agwp.server.job.store.JobSearch$Group">
    select coalesce(case #{groupBy} when 'state' then state when 'queue' then queue when 'outcome' then outcome
                                    when 'error_reason' then error_reason when 'worker' then claimed_by when 'label' then labels end, '') as shared,
           count(*) as jobs
      from job
     where seq <include refid="dialect.is_among_ids"/>
     group by 1
  </select>

  <select id="firstFrom" resultType="dev.agwp.server.job.store.JobSearch$Enqueued">
    select seq, created_at
      from job
     where seq &gt;= #{seq}
     order by seq
     limit 1
  </select>

  <!-- Hears of claims that shall wait no longer. Only PostgreSQL has replicas. -->
  <update id="listen" databaseId="postgresql">
    listen agwp_withdrawn
  </update>

</mapper>
