<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "https://mybatis.org/dtd/mybatis-3-mapper.dtd">
<!--
  Claims. Each claim statement locks its candidates in its own way, and ends with the same UPDATE, claim_candidates. The clock is read once, and a
  scalar subquery of it can serve an index condition. Limits are cast, because SQLite recompiles a statement whose limit is a bare parameter.
-->
<mapper namespace="dev.agwp.server.job.store.ClaimMapper">

  <!-- Claims from one queue by walking job_claim_order from its head. The text is static, so MyBatis builds it once (ADR-0029). -->
  <select id="claim" resultType="dev.agwp.server.job.store.JobRow" affectData="true" flushCache="true">
    with clock as materialized (select <include refid="dialect.now_ms"/> as now_ms),
    candidate as materialized (
      select candidate_seq, priority, run_at, bytes, stops
        from (select <include refid="candidate_columns"/>
                from job
               where <include refid="is_of_open_queue"/>
                 and claimable
                 and <include refid="may_be_claimed"/>
               order by priority desc, run_at, seq
               limit cast(#{jobsMax} as bigint) <include refid="dialect.skip_locked"/>) as of_one_queue
    ),
    given as materialized (select <include refid="dialect.json"/> as requests),
    <include refid="claim_candidates"/>
  </select>

  <!-- "stops" is 1 for a job that ends the claiming ahead. A request that claims ahead has a statement of its own. -->
  <sql id="candidate_columns">
    seq as candidate_seq, priority, run_at, <include refid="dev.agwp.server.job.store.JobMapper.payload_bytes"/> as bytes,
    case when #{rows[0].maxJobsAhead} &gt; 0 and <include refid="must_not_wait"/> then 1 else 0 end as stops
  </sql>

  <!-- Whether waiting in a worker could kill the job, use up its time or occupy its key. Options are read only while some job has a deadline. -->
  <sql id="must_not_wait">
    (attempts_used + 1 &gt;= max_attempts or timeout_seconds is not null or unique_key is not null or concurrency_key is not null or in_sequence
     or (select min(start_by) from job_deadline) is not null
        and <include refid="dev.agwp.server.job.store.JobMapper.options"/>->'submission'->>'start_by' is not null)
  </sql>

  <!-- Locks nothing. PostgreSQL merges the queues' index scans, and stops reading at the first job that must not wait. -->
  <select id="countJobsThatMayWait" resultType="java.lang.Integer">
    select cast(position - 1 as integer)
      from (select row_number() over (order by priority desc, run_at, seq rows unbounded preceding) as position, stops
              from (<foreach collection="queues" item="queue" separator=" union all ">
                      select priority, run_at, seq, stops
                        from (select priority, run_at, seq, <include refid="must_not_wait"/> as stops
                                from job
                               where <include refid="is_of_open_queue"/>
                                 and claimable
                               order by priority desc, run_at, seq
                               limit cast(#{jobsMax} as bigint)) as of_one_queue
                    </foreach>) as of_all_queues
             limit cast(#{jobsMax} as bigint)) as head
     where stops
     limit 1
  </select>

  <!--
    Gives candidates to requests that want up to maxJobs each: the first ones in claim order to the first request. They were picked and locked
    in a materialized step: as a plain sub-select of the UPDATE the planner may run it again for each row and take more than jobsMax.
    Beyond the payloads that there is memory for, each request is given its first job only. A lease is no longer than the job's timeout.
  -->
  <sql id="claim_candidates">
    picked as materialized (
      select candidate_seq as picked_seq,
             cast((position - 1) % #{maxJobs} + 1 as integer) as place,
             (select requests from given) -> cast((position - 1) / #{maxJobs} as integer) as request
        from <include refid="numbered_candidates"/>
       where position &lt;= #{jobsMax}
         and (bytes_until &lt;= cast(#{rows[0].payloadBytesMax} as bigint) or (position - 1) % #{maxJobs} = 0)
         and (stops_until = 0 or position &lt;= #{rows[0].maxJobs})
    )
    <include refid="claim_picked"/>
  </sql>

  <!-- The same, if the first request already has some jobs. -->
  <sql id="continue_with_candidates">
    picked as materialized (
      select candidate_seq as picked_seq,
             cast((position - 1 + #{filled}) % #{maxJobs} + 1 as integer) as place,
             (select requests from given) -> cast((position - 1 + #{filled}) / #{maxJobs} as integer) as request
        from <include refid="numbered_candidates"/>
       where position &lt;= #{jobsMax}
         and (bytes_until &lt;= cast(#{maxBytes} as bigint) or (position - 1 + #{filled}) % #{maxJobs} = 0)
    )
    <include refid="claim_picked"/>
  </sql>

  <sql id="numbered_candidates">
    (select candidate_seq, row_number() over claim_order as position, sum(bytes) over claim_order as bytes_until,
            sum(stops) over claim_order as stops_until
       from candidate
     window claim_order as (order by priority desc, run_at, candidate_seq)) as in_order
  </sql>

  <sql id="claim_picked">
    update job
       set state = 'claimed',
           claimable = false,
           recheck_at = (select now_ms from clock)
                        + 1000 * case when timeout_seconds &lt; cast(request->>'lease_seconds' as bigint)
                                      then timeout_seconds else cast(request->>'lease_seconds' as bigint) end,
           attempts = <include refid="dialect.next_token"/>,
           attempts_used = attempts_used + 1,
           claimed_by = request->>'holder',
           lease_expires_at = (select now_ms from clock)
                              + 1000 * case when timeout_seconds &lt; cast(request->>'lease_seconds' as bigint)
                                            then timeout_seconds else cast(request->>'lease_seconds' as bigint) end,
           claim_request_id = request->>'request_id',
           claim_position = place,
           claimed_at = (select now_ms from clock),
           claimed_number = <include refid="dialect.next_token"/>,
           expired_attempt = case when state = 'claimed' then attempts end,
           measured_ms = (select now_ms from clock)
                         - case when state = 'claimed' then lease_expires_at when run_at &gt; updated_at then run_at else updated_at end,
           progress = null,
           status_message = null,
           updated_at = (select now_ms from clock)
    <include refid="from_picked"/>
  </sql>

  <!-- PostgreSQL reads each definition once. SQLite's RETURNING can only use subqueries, which need a lookup each. -->
  <sql id="from_picked" databaseId="postgresql">
      from picked,
           lateral (select labels, options, payload from job_definition where job_definition.seq = picked_seq offset 0) as definition
     where seq = picked_seq
    returning <include refid="dev.agwp.server.job.store.JobMapper.state_columns"/>, labels, options, payload
  </sql>
  <sql id="from_picked" databaseId="sqlite">
      from picked
     where seq = picked_seq
    returning <include refid="dev.agwp.server.job.store.JobMapper.columns"/>
  </sql>

  <sql id="may_be_claimed">
    (state = 'queued' and run_at &lt;= (select now_ms from clock)
     or state = 'claimed' and lease_expires_at &lt;= (select now_ms from clock) and attempts_used &lt; max_attempts)
  </sql>

  <!-- SQLite would repeat the check for each job of a paused queue, so there the queue name becomes null instead. -->
  <sql id="is_of_open_queue" databaseId="postgresql">
    queue = #{queue} and not exists (select 1 from queue where name = #{queue} and (paused or limited))
  </sql>
  <sql id="is_of_open_queue" databaseId="sqlite">
    queue = (select #{queue} where not exists (select 1 from queue where name = #{queue} and (paused or limited)))
  </sql>

  <!-- Like claim, for requests that name several queues. -->
  <select id="claimFromAny" resultType="dev.agwp.server.job.store.JobRow" affectData="true" flushCache="true">
    with clock as materialized (select <include refid="dialect.now_ms"/> as now_ms),
    candidate as materialized (
      <foreach collection="queues" item="queue" separator=" union all ">
        select candidate_seq, priority, run_at, bytes, stops
          from (select <include refid="candidate_columns"/>
                  from job
                 where <include refid="is_of_open_queue"/>
                   and claimable
                   and <include refid="may_be_claimed"/>
                 order by priority desc, run_at, seq
                 limit cast(#{jobsMax} as bigint) <include refid="dialect.skip_locked"/>) as of_one_queue
      </foreach>
    ),
    given as materialized (select <include refid="dialect.json"/> as requests),
    <include refid="claim_candidates"/>
  </select>

  <!--
    The parameter stretches as rows, each with the run_at and seq at which it begins: its bookmark, or a job that has come before that since. Who sees
    such a job sees its note, since one transaction wrote both. With more notes than are worth reading, it begins at its head.
  -->
  <sql id="stretches">
    rows from (json_to_recordset(cast(#{stretches,typeHandler=dev.agwp.server.storage.JsonRows} as json))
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
    with clock as materialized (select <include refid="dialect.now_ms"/> as now_ms),
    candidate as materialized (
      <foreach collection="byQueue" index="queue" item="stretches" separator=" union all ">
        (select candidate_seq, priority, run_at, bytes, stops
           from <include refid="stretches"/>,
                lateral (select <include refid="candidate_columns"/>
                           from job
                          where <include refid="is_of_open_queue"/>
                            and claimable
                            and <include refid="may_be_claimed"/>
                            and priority between lowest and highest
                            and (run_at, seq) >= (beginning[1], beginning[2])
                          order by priority desc, run_at, seq
                          limit cast(#{jobsMax} as bigint) <include refid="dialect.skip_locked"/>) as of_stretch
          order by place
          limit cast(#{jobsMax} as bigint))
      </foreach>
    ),
    given as materialized (select <include refid="dialect.json"/> as requests),
    <include refid="claim_candidates"/>
  </select>

  <!--
    The same for queues of which some are limited, and locked by this transaction: what is claimed is counted, so that nothing leaks where a claim
    ends in whatever way (ADR-0048). A job that is given to the next one after its lease ran out was counted before. Of the first jobs in claim order
    those stay that are not too many together: who got none for that reason asks again. Without the cross join, whose order it keeps, SQLite reads
    all jobs that there are to find the busy keys. busy does not use room, whose table references SQLite would count again for each queue.
  -->
  <select id="claimLimited" resultType="dev.agwp.server.job.store.JobRow" affectData="true" flushCache="true">
    with clock as materialized (select <include refid="dialect.now_ms"/> as now_ms),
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
    busy as materialized (<include refid="busy"/>),
    first_ones as materialized (
      <if test="turns != null">
        select seq as candidate_seq, queue, priority, run_at, bytes, concurrency_key, is_new
          from (select cast(value->>'seq' as bigint) as seq, value->>'queue' as queue, cast(value->>'priority' as integer) as priority,
                       cast(value->>'run_at' as bigint) as run_at, cast(value->>'bytes' as integer) as bytes, value->>'key' as concurrency_key,
                       case when cast(value->>'queued' as boolean) then 1 else 0 end as is_new
                  from <include refid="turns"/>) as turn
         where (concurrency_key is null or (queue, concurrency_key) not in (select busy_queue, busy_key from busy where is_full))
           <include refid="is_after"/>
        <if test="!scanned.isEmpty()">union all</if>
      </if>
      <foreach collection="scanned" item="queue" separator=" union all ">
        <!-- Kept small: SQLite allows 1,000 table references per statement. A queue at its limit has no name here, so its backlog is not read. -->
        select candidate_seq, queue, priority, run_at, bytes, concurrency_key, is_new
          from (
            select seq as candidate_seq, queue, priority, run_at, concurrency_key,
                 <include refid="dev.agwp.server.job.store.JobMapper.payload_bytes"/> as bytes,
                   case when state = 'queued' then 1 else 0 end as is_new
              from job
             where queue = (select name from giving where name = #{queue})
               and claimable
               and <include refid="may_be_claimed"/>
               <include refid="is_after"/>
               and (state = 'claimed'
                    or (select claims_left from room where name = #{queue}) &gt; 0
                       and (concurrency_key is null or concurrency_key not in (select busy_key from busy where busy_queue = #{queue} and is_full)))
             order by priority desc, run_at, seq
             limit cast(#{jobsMax} as bigint) <include refid="dialect.skip_locked"/>
          ) as of_queue
      </foreach>
    ),
    candidate as materialized (<include refid="within_limits"/>),
    given as materialized (select <include refid="dialect.json"/> as requests),
    <include refid="continue_with_candidates"/>
  </select>

  <!-- The keys of the parameter queues that claimed jobs and kept keys are using. -->
  <sql id="busy_keys">
      select queue as busy_queue, concurrency_key as busy_key, count(*) as claims, count(*) &gt;= min(of_key_max) as is_full
        from (select job.queue, concurrency_key, coalesce(concurrency_limit_per_key, 1) as of_key_max
                from queue cross join job
               where name in <foreach collection="queues" item="queue" open="(" separator=", " close=")">#{queue}</foreach>
                 and job.queue = name and state = 'claimed' and concurrency_key is not null
               union all
              select kept_key.queue, concurrency_key, coalesce(concurrency_limit_per_key, 1)
                from queue cross join kept_key
               where name in <foreach collection="queues" item="queue" open="(" separator=", " close=")">#{queue}</foreach>
                 and kept_key.queue = name and expires_at &gt; (select now_ms from clock)) as keys_in_use
       group by queue, concurrency_key
  </sql>

  <!--
    On PostgreSQL, a claim can end after the parked candidates were selected. Its key must not gain room before the next selection, or a later job of
    the key would overtake the parked ones.
  -->
  <sql id="busy" databaseId="postgresql">
    <if test="parkedKeys != null">select busy_queue, busy_key, max(claims) as claims, bool_or(is_full) as is_full from (</if>
    <include refid="busy_keys"/>
    <if test="parkedKeys != null">
       union all
      select queue, key, claims, claims &gt;= key_limit
        from json_to_recordset(cast(#{parkedKeys,typeHandler=dev.agwp.server.storage.JsonRows} as json))
               as selected (queue text, key text, claims bigint, key_limit bigint)
      ) as now_or_selected
       group by busy_queue, busy_key
    </if>
  </sql>
  <sql id="busy" databaseId="sqlite"><include refid="busy_keys"/></sql>

  <sql id="is_after">
    <if test="after != null and !below">and priority = #{after.priority} and (run_at, seq) &gt; (#{after.runAt}, #{after.seq})</if>
    <if test="after != null and below">and priority &lt; #{after.priority}</if>
  </sql>

  <!-- The jobs that are already selected and locked: parked jobs, and those of fair queues, whose priority and run_at order their turns. -->
  <sql id="turns" databaseId="postgresql">
    unnest(array(select jsonb_array_elements(cast(#{turns,typeHandler=dev.agwp.server.storage.JsonRows} as jsonb)))) as selected(value)
  </sql>
  <sql id="turns" databaseId="sqlite">json_each(#{turns,typeHandler=dev.agwp.server.storage.JsonRows}) as selected</sql>

  <!-- Not those of a clock that was ahead and has been set right: they would stop the queue for as long. -->
  <sql id="claimed_of_late">
    (select coalesce(sum(jobs), 0)
       from queue_claims
      where queue_claims.queue = name
        and claimed_at &gt; (select now_ms from clock) - rate_limit_period_seconds * 1000
        and claimed_at &lt; (select now_ms from clock) + 60000 + rate_limit_period_seconds * 1000)
  </sql>

  <!--
    Where the first ones of a queue were too many for their keys, it may have more behind them: jobs of other queues that come later than the last
    one read must not go before those.
  -->
  <sql id="within_limits">
    select candidate_seq, priority, run_at, bytes, 0 as stops
      from (
        select of_queues.*,
               fits = 1 and place &lt;= rate_left and (is_new = 0 or place_of_new &lt;= claims_left) as is_within,
               count(case when place_read = #{jobsMax} and place &lt; rate_left and place_of_new &lt; claims_left then 1 end)
                 over (order by priority desc, run_at, candidate_seq rows between unbounded preceding and 1 preceding) as gaps_before
          from (
            select of_keys.*, row_number() over claim_order as place_read, sum(fits) over claim_order as place,
                   sum(fits * is_new) over claim_order as place_of_new
              from (
                select first_ones.*, claims_left, rate_left,
                       case when is_new = 0
                              or concurrency_key is null
                              or row_number() over (partition by queue, concurrency_key, is_new order by priority desc, run_at, candidate_seq)
                                 + coalesce((select claims from busy where busy_queue = queue and busy_key = concurrency_key), 0) &lt;= of_key_max
                            then 1 else 0 end as fits
                  from first_ones join room on name = queue
              ) as of_keys
            window claim_order as (partition by queue order by priority desc, run_at, candidate_seq)
          ) as of_queues
      ) as of_all
     where is_within
       and gaps_before = 0
  </sql>

  <!-- Why no claim takes a job though it is queued; null where one may. -->
  <select id="waitingFor" resultType="string">
    with clock as materialized (select <include refid="dialect.now_ms"/> as now_ms)
    select case when blocked_by = 'sequence' and <include refid="dev.agwp.server.job.sequence.SequenceMapper.is_behind_halt"/> then 'halted'
                when blocked_by is not null then blocked_by
                when run_at &gt; (select now_ms from clock) then 'run_at'
                when paused then 'paused'
                when concurrency_limit &lt;= (select count(*) from job where job.queue = name and state = 'claimed') then 'concurrency_limit'
                when coalesce(concurrency_limit_per_key, 1) &lt;= (
                  select count(*)
                    from job as other
                   where other.queue = name and other.state = 'claimed' and other.concurrency_key = job.concurrency_key) + (
                  select count(*)
                    from kept_key as kept
                   where kept.queue = name and kept.concurrency_key = job.concurrency_key and expires_at &gt; (select now_ms from clock))
                  then 'concurrency_key'
                when rate_limit &lt;= <include refid="claimed_of_late"/> then 'rate_limit'
                when key_rate_limit &lt;= (select sum(jobs)
                                             from key_claims
                                            where key_claims.queue = name and key_claims.concurrency_key = job.concurrency_key
                                              and key_claims.claimed_at &gt; (select now_ms from clock) - key_rate_period_seconds * 1000)
                  then 'rate_limit_per_key'
           end
      from job join queue on name = queue
     where <include refid="dev.agwp.server.job.store.JobMapper.has_id"/>
       and state = 'queued'
  </select>

  <!--
    One look-up for each request, which "offset 0" has PostgreSQL keep to: as a join it reads all claimed jobs for each, once its statistics were
    taken while there were none (ADR-0023). For SQLite an outer join has one order only.
  -->
  <sql id="of_request">claimed_by = holder and claim_request_id = request_id and state = 'claimed'</sql>

  <!-- What claim requests were already given and their holders still hold. -->
  <select id="findClaimed" resultType="dev.agwp.server.job.store.JobRow" databaseId="postgresql">
    with request as materialized (
      select value->>'holder' as holder, value->>'request_id' as request_id
        from <include refid="dialect.rows"/>
    )
    select before.*
      from request,
           lateral (select <include refid="dev.agwp.server.job.store.JobMapper.columns"/>
                      from job
                     where <include refid="of_request"/>
                    offset 0) as before
  </select>
  <select id="findClaimed" resultType="dev.agwp.server.job.store.JobRow" databaseId="sqlite">
    with request as materialized (
      select value->>'holder' as holder, value->>'request_id' as request_id
        from <include refid="dialect.rows"/>
    ),
    before as materialized (select seq as before_seq from request left join job on <include refid="of_request"/>)
    select <include refid="dev.agwp.server.job.store.JobMapper.columns"/>
      from before join job on seq = before_seq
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

  <!-- Hears of claims that shall wait no longer. Only PostgreSQL has replicas. -->
  <update id="listen" databaseId="postgresql">
    listen agwp_withdrawn
  </update>

</mapper>
