<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "https://mybatis.org/dtd/mybatis-3-mapper.dtd">
<mapper namespace="dev.agwp.server.queue.QueueMapper">

  <!-- QueueRow reads them in this order. -->
  <sql id="columns">
    name, paused, require_fencing, attestation, retain_succeeded, retain_dead, retain_cancelled, retain_attestations,
    concurrency_limit, concurrency_limit_per_key, rate_limit, rate_limit_period_seconds,
    retry_delay, retry_delay_max, non_retryable_reasons, max_attempts, dead_letter_queue, retry_jitter_percent,
    timeout_seconds, keep_key_after_cancel, fair, key_rate_limit, key_rate_period_seconds, contract_revision
  </sql>

  <!-- A queue exists from its first job, or from when it is said what its jobs must carry. A conflict would wait for who changes the row. -->
  <insert id="ensure">
    insert into queue (name, created_at)
    select column1, <include refid="dialect.now_ms"/>
      from (values <foreach collection="names" item="name" separator=", ">(#{name})</foreach>) as given
     where (select name from queue where name = column1) is null
        on conflict (name) do nothing
  </insert>

  <!-- Null leaves a setting as it is; 0 is none. 0 rows: no such queue. -->
  <update id="change">
    update queue
       set paused = coalesce(#{to.paused,jdbcType=BOOLEAN}, paused),
           require_fencing = coalesce(#{to.requireFencing,jdbcType=BOOLEAN}, require_fencing),
           attestation = coalesce(#{attestation,jdbcType=VARCHAR}, attestation),
           retain_succeeded = nullif(coalesce(#{to.retainSucceededSeconds,jdbcType=INTEGER}, retain_succeeded), 0),
           retain_dead = nullif(coalesce(#{to.retainDeadSeconds,jdbcType=INTEGER}, retain_dead), 0),
           retain_cancelled = nullif(coalesce(#{to.retainCancelledSeconds,jdbcType=INTEGER}, retain_cancelled), 0),
           retain_attestations = nullif(coalesce(#{to.retainAttestationsSeconds,jdbcType=INTEGER}, retain_attestations), 0),
           concurrency_limit = nullif(coalesce(#{to.concurrencyLimit,jdbcType=INTEGER}, concurrency_limit), 0),
           concurrency_limit_per_key = nullif(coalesce(#{to.concurrencyLimitPerKey,jdbcType=INTEGER}, concurrency_limit_per_key), 0),
           rate_limit = nullif(coalesce(#{to.rateLimit,jdbcType=INTEGER}, rate_limit), 0),
           rate_limit_period_seconds = coalesce(#{to.rateLimitPeriodSeconds,jdbcType=INTEGER}, rate_limit_period_seconds, 1),
           retry_delay = nullif(coalesce(#{to.retryDelaySeconds,jdbcType=INTEGER}, retry_delay), 0),
           retry_delay_max = nullif(coalesce(#{to.retryDelayMaxSeconds,jdbcType=INTEGER}, retry_delay_max), 0),
           non_retryable_reasons = nullif(coalesce(#{to.nonRetryableReasons,jdbcType=VARCHAR}, non_retryable_reasons), ''),
           max_attempts = nullif(coalesce(#{to.maxAttempts,jdbcType=BIGINT}, max_attempts), 0),
           dead_letter_queue = nullif(coalesce(#{to.deadLetterQueue,jdbcType=VARCHAR}, dead_letter_queue), ''),
           retry_jitter_percent = nullif(coalesce(#{to.retryJitterPercent,jdbcType=INTEGER}, retry_jitter_percent), 50),
           timeout_seconds = nullif(coalesce(#{to.timeoutSeconds,jdbcType=INTEGER}, timeout_seconds), 0),
           keep_key_after_cancel = coalesce(#{to.keepKeyAfterCancel,jdbcType=BOOLEAN}, keep_key_after_cancel)
     where name = #{name}
  </update>

  <select id="limited" resultType="string">
    select name from queue where limited
  </select>

  <select id="countLimited" resultType="int">
    select count(*) from queue where limited
  </select>

  <update id="limit">
    update queue
       set limited = true
     where name in <foreach collection="names" item="name" open="(" separator=", " close=")">#{name}</foreach>
       and not limited
  </update>

  <!-- In one order everywhere, so that no two wait for each other. -->
  <select id="lock" resultType="string" affectData="true" flushCache="true">
    select name
      from queue
     where name in <foreach collection="names" item="name" open="(" separator=", " close=")">#{name}</foreach>
     order by name
    <include refid="dialect.lock_row"/>
  </select>

  <select id="lockUnlessHeld" resultType="string" affectData="true" flushCache="true">
    select name
      from queue as asked
     where name in <foreach collection="names" item="name" open="(" separator=", " close=")">#{name}</foreach>
       and (select name from queue where queue.name = asked.name <include refid="dialect.skip_locked"/>) is null
  </select>

  <insert id="addClaims">
    insert into queue_claims (queue, claimed_at, jobs)
    select name, <include refid="dialect.now_ms"/>, #{jobs}
      from queue
     where name = #{queue}
       and rate_limit is not null
        on conflict (queue, claimed_at) do update set jobs = queue_claims.jobs + excluded.jobs
  </insert>

  <delete id="forgetClaims">
    delete from queue_claims
     where queue = #{queue}
       and claimed_at &lt;= (select <include refid="dialect.now_ms"/> - rate_limit_period_seconds * 1000 from queue where name = #{queue})
  </delete>

  <select id="rateWindowOpensInMs" resultType="long">
    with rate as materialized (
      select rate_limit, <include refid="dialect.now_ms"/> - rate_limit_period_seconds * 1000 as window_start
        from queue
       where name = #{queue}
    )
    select min(claimed_at) - (select window_start from rate)
      from queue_claims
     where queue = #{queue}
       and claimed_at &gt; (select window_start from rate) - #{agoMs}
    having sum(jobs) &gt;= (select rate_limit from rate)
  </select>

  <select id="find" resultType="dev.agwp.server.queue.QueueRow">
    select <include refid="columns"/>
      from queue
     where name = #{name}
  </select>

  <select id="list" resultType="dev.agwp.server.queue.QueueRow">
    select <include refid="columns"/>
      from queue
     where name &gt; #{afterName}
    <if test="patterns != null">
       and (<foreach collection="patterns" item="pattern" separator=" or ">name <include refid="dialect.like_pattern"/></foreach>)
    </if>
     order by name
     limit #{queuesMax}
  </select>

  <select id="names" resultType="string">
    select name from queue order by name limit #{queuesMax}
  </select>

  <!--
    What is in the queues from the first to the last name, as of one moment, in several rows a queue that are to be added. job_count has all jobs
    and those that have ended. How many of the others are claimed, and since when one could be, is found in one of two ways (ADR-0034).
    A range, since what is not added up yet has no index: each of its rows would be held against each name.
  -->
  <sql id="counted">
    select queue, jobs, succeeded, dead, cancelled, failed, 0 as halted
      from <include refid="dev.agwp.server.queue.CountMapper.counts"/>
     where queue between #{first} and #{last}
     union all
    select queue, 0, 0, 0, 0, 0, count(distinct sequence_key)
      from sequence_member
     where status = 'halted' and queue between #{first} and #{last}
     group by queue
  </sql>

  <sql id="now">(select now_ms from clock)</sql>

  <sql id="claimable_since">
    case when state = 'queued' and run_at &lt;= <include refid="now"/> and blocked_by is null then run_at
         when state = 'claimed' and lease_expires_at &lt;= <include refid="now"/> and attempts_used &lt; max_attempts then lease_expires_at end
  </sql>

  <!-- Of rows with a queue, a state and since when they can be claimed. -->
  <sql id="load_of_jobs">
    select queue, null, null, null, null, null, null, count(*) filter (where state = 'claimed'), <include refid="now"/> - min(since)
  </sql>

  <!-- Whether the first way is the quicker: a look into one queue costs about as much as twenty jobs of a walk. -->
  <select id="isWalkQuicker" resultType="boolean">
    select coalesce(sum(jobs - succeeded - dead - cancelled), 0) &lt; 20 * count(*) filter (where queue between #{first} and #{last})
      from job_count
     where jobs &gt; succeeded + dead + cancelled
  </select>

  <!-- Few jobs in many queues: one walk of job_claim_order and one of job_due. A job that is in neither waits for other jobs. -->
  <select id="loadsByWalk" resultType="dev.agwp.server.queue.QueueLoad">
    with clock as materialized (select <include refid="dialect.now_ms"/> as now_ms),
    due as materialized (
      select queue, state, <include refid="claimable_since"/> as since from job where recheck_at is not null and not claimable order by recheck_at
    )
    select queue, jobs, succeeded, dead, cancelled, failed, halted, cast(null as bigint) as claimed, cast(null as bigint) as age_ms
      from (<include refid="counted"/>) as counted
     union all
    <include refid="load_of_jobs"/>
      from (
        select queue, state, <include refid="claimable_since"/> as since
          from job
         where claimable and queue between #{first} and #{last}
         order by queue, priority desc, run_at
      ) as offered
     group by queue
     union all
    <include refid="load_of_jobs"/> from due where queue between #{first} and #{last} group by queue
  </select>

  <sql id="is_alive" databaseId="postgresql">= any (array(select queue from alive))</sql>
  <sql id="is_alive" databaseId="sqlite">in (select queue from alive)</sql>

  <!-- Not "queued", or job_by_state would fit, in which all that wait would be read. -->
  <sql id="waits_in_tier">
    job.queue = tier.queue and claimable and state &lt;&gt; 'claimed' and run_at &lt;= <include refid="now"/>
  </sql>

  <!--
    Any number of jobs: a look into each queue in which not all have ended. The oldest that waits is the first of its priority in job_claim_order, or
    has just come due. From the hundredth priority on all jobs are read, which is quicker where each has its own.
  -->
  <select id="loadsByLook" resultType="dev.agwp.server.queue.QueueLoad">
    with recursive clock as materialized (select <include refid="dialect.now_ms"/> as now_ms),
    counted as materialized (<include refid="counted"/>),
    alive as materialized (select queue from counted group by queue having sum(jobs - succeeded - dead - cancelled) &lt;&gt; 0),
    tier (queue, priority, place) as (
      select queue, (select priority from job where job.queue = alive.queue and claimable order by priority desc limit 1), 1 from alive
       union all
      select queue,
             (select priority from job where job.queue = tier.queue and claimable and job.priority &lt; tier.priority order by priority desc limit 1),
             place + 1
        from tier
       where priority is not null and place &lt; 100
    ),
    due as materialized (
      select queue, state, <include refid="claimable_since"/> as since from job where recheck_at &lt;= <include refid="now"/> order by recheck_at
    )
    select queue, jobs, succeeded, dead, cancelled, failed, halted, cast(null as bigint) as claimed, cast(null as bigint) as age_ms from counted
     union all
    <include refid="load_of_jobs"/>
      from (
        select queue, state, <include refid="claimable_since"/> as since
          from job
         where queue <include refid="is_alive"/> and state = 'claimed'
         union all
        select queue, state, since from due where state = 'queued' and queue between #{first} and #{last}
         union all
        select queue, 'queued',
               case when place &lt; 100
                 then (select run_at from job where <include refid="waits_in_tier"/> and job.priority = tier.priority order by run_at limit 1)
                 else (select min(run_at) from job where <include refid="waits_in_tier"/> and job.priority &lt;= tier.priority) end
          from tier
         where priority is not null
         union all
        select queue, 'queued',
               (select run_at
                  from job
                 where job.queue = alive.queue and <include refid="dev.agwp.server.queue.fair.ParkingMapper.is_parked"/>
                 order by run_at
                 limit 1)
          from alive
      ) as told
     group by queue
  </select>

  <!-- Which of these queues a claim could take something from, as far as claimable knows. For "exists" PostgreSQL may read all that wait. -->
  <select id="claimableAmong" resultType="string">
    select name
      from queue
     where name <include refid="dialect.is_among_names"/>
       and not paused
       and ((select 1 from job where queue = name and claimable order by priority desc, run_at limit 1) is not null
            or <include refid="dev.agwp.server.queue.fair.ParkingMapper.has_parked_keys"/>)
  </select>

  <!-- Not "queued", or job_by_state would fit. A limited queue is counted by key instead. -->
  <select id="backlogs" resultType="dev.agwp.server.queue.QueueDemand$Backlog">
    select name, paused, limited, concurrency_limit, coalesce(concurrency_limit_per_key, 1) as key_limit,
           case when limited then 0
                else (select count(*)
                        from (select 1
                                from job
                               where queue = name and claimable and state &lt;&gt; 'claimed'
                               order by priority desc, run_at
                               limit #{maxJobs}) as first_jobs) end as jobs
      from queue
     where name <include refid="dialect.is_among_names"/>
  </select>

  <select id="firstJobsByKey" resultType="dev.agwp.server.queue.QueueDemand$KeyBacklog">
    select case when state = 'queued' then concurrency_key end as concurrency_key, count(*) filter (where state = 'queued') as jobs,
           <include refid="dialect.now_ms"/> - min(coalesce(lease_expires_at, run_at)) as age_ms
      from (select state, concurrency_key, lease_expires_at, run_at
              from job
             where queue = #{queue} and claimable
             order by priority desc, run_at, seq
             limit #{maxJobs}) as first_jobs
     group by 1
  </select>

  <!-- More calls of workers without a fencing token; how many there were of each. -->
  <select id="countUnfenced" resultType="dev.agwp.server.queue.UnfencedRow" affectData="true" flushCache="true">
    insert into unfenced_call (queue, principal, worker, calls, last_at)
    values
    <foreach collection="rows" item="row" separator=", ">
      (#{row.queue}, #{row.principal}, #{row.worker}, #{row.calls}, <include refid="dialect.now_ms"/>)
    </foreach>
        on conflict (queue, principal, worker) do update
       set calls = unfenced_call.calls + excluded.calls,
           last_at = excluded.last_at
    returning queue, principal, worker, calls, last_at
  </select>

  <!-- Drops the workers of a queue that did not call for longer than keptMs. -->
  <delete id="forgetUnfenced">
    delete from unfenced_call
     where queue = #{queue}
       and last_at &lt; <include refid="dialect.now_ms"/> - #{keptMs}
  </delete>

  <!-- Who called without a fencing token, latest first; of every queue where none is named. -->
  <select id="unfenced" resultType="dev.agwp.server.queue.UnfencedRow">
    select queue, principal, worker, calls, last_at
      from unfenced_call
     where last_at &gt;= <include refid="dialect.now_ms"/> - #{keptMs}
    <if test="queue != null">
       and queue = #{queue}
    </if>
     order by last_at desc, queue, principal, worker
     limit #{callersMax}
  </select>

  <!-- A statement has this lock before it reads anything. -->
  <select id="writersOfJobs" resultType="string" databaseId="postgresql">
    select virtualtransaction
      from pg_locks
     where database = (select oid from pg_database where datname = current_database())
       and relation = cast('job' as regclass)
       and mode = 'RowExclusiveLock'
       and granted
  </select>

  <!-- Tells every replica that a queue has something to claim. Only PostgreSQL has replicas. -->
  <update id="listen" databaseId="postgresql">
    listen agwp_claimable
  </update>

</mapper>
