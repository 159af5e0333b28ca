<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "https://mybatis.org/dtd/mybatis-3-mapper.dtd">
<mapper namespace="dev.agwp.server.queue.QueueMapper">

  <!-- Rows read their columns themselves, in order: MyBatis would look each up by its name, and dashboards ask for a thousand queues at once. -->
  <resultMap id="queueRow" type="dev.agwp.server.queue.QueueRow" autoMapping="false">
    <constructor>
      <arg column="name" javaType="dev.agwp.server.storage.values.Columns" typeHandler="dev.agwp.server.storage.values.Columns$Handler"/>
    </constructor>
  </resultMap>

  <sql id="columns">
    name, paused, require_fencing, attestation, retain_succeeded, retain_dead, retain_cancelled, retain_attestations,
    concurrency_limit, concurrency_limit_per_key, rate_limit, rate_limit_period_seconds,
    retry_delay, retry_delay_max, non_retryable_reasons, max_attempts, dead_letter_queue, retry_jitter_percent
  </sql>

  <resultMap id="depthRow" type="dev.agwp.server.queue.DepthRow" autoMapping="false">
    <constructor>
      <arg column="queue" javaType="dev.agwp.server.storage.values.Columns" typeHandler="dev.agwp.server.storage.values.Columns$Handler"/>
    </constructor>
  </resultMap>

  <!-- A queue exists from its first job, or from when it is said what its jobs must carry. -->
  <insert id="ensure">
    insert into queue (name, created_at)
    values <foreach collection="names" item="name" separator=", ">(#{name}, <include refid="dialect.now_ms"/>)</foreach>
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
           retry_jitter_percent = nullif(coalesce(#{to.retryJitterPercent,jdbcType=INTEGER}, retry_jitter_percent), 50)
     where name = #{name}
  </update>

  <select id="limited" resultType="string">
    select name from queue where limited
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

  <select id="find" resultMap="queueRow">
    select <include refid="columns"/>
      from queue
     where name = #{name}
  </select>

  <select id="list" resultMap="queueRow">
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
    Of the queues from the first to the last name, as of one moment. Triggers count all jobs and those that have ended; only where others are
    left does job_by_state count those that are claimed. A range, since what is not added up yet has no index: each of its rows would be held
    against each name.
  -->
  <select id="depths" resultMap="depthRow">
    select queue, jobs,
           case when jobs = succeeded + dead + cancelled then 0
                else (select count(*) from job where job.queue = counted.queue and state = 'claimed') end as claimed,
           succeeded, dead, cancelled
      from (
        select queue,
               coalesce(cast(sum(jobs) filter (where state = 'all') as bigint), 0) as jobs,
               coalesce(cast(sum(jobs) filter (where state = 'succeeded') as bigint), 0) as succeeded,
               coalesce(cast(sum(jobs) filter (where state = 'dead') as bigint), 0) as dead,
               coalesce(cast(sum(jobs) filter (where state = 'cancelled') as bigint), 0) as cancelled
          from job_ended_now
         where queue between #{first} and #{last}
         group by queue
      ) as counted
  </select>

  <!-- Adds up what has ended since; how many changes that were. Others may be at it: each takes what is free, and adds in one order. -->
  <select id="addEnded" resultType="int" databaseId="postgresql" affectData="true" flushCache="true">
    with taken as (
      delete from job_ended_change
       where ctid = any (array(select ctid from job_ended_change limit #{changesMax} for update skip locked))
      returning queue, state, jobs
    ), added as (
      insert into job_ended (queue, state, jobs)
      select queue, state, sum(jobs) from taken group by queue, state order by queue, state
          on conflict (queue, state) do update set jobs = job_ended.jobs + excluded.jobs
    )
    select count(*) from taken
  </select>

  <!-- When the oldest claimable job of each queue became claimable, as an age in milliseconds. -->
  <select id="oldestClaimable" resultType="dev.agwp.server.queue.AgeRow">
    with clock as materialized (select <include refid="dialect.now_ms"/> as now_ms)
    select queue, (select now_ms from clock) - min(since) as age_ms
      from (
        select queue, run_at as since
          from job
         where queue <include refid="dialect.is_among_names"/>
           and state = 'queued' and run_at &lt;= (select now_ms from clock) and blocked is null
         union all
        select queue, lease_expires_at
          from job
         where queue <include refid="dialect.is_among_names"/>
           and state = 'claimed' and lease_expires_at &lt;= (select now_ms from clock) and attempts_used &lt; max_attempts
      ) as waiting
     group by queue
  </select>

  <!-- Which of these queues a claim could take something from, as far as claimable knows. -->
  <select id="claimableAmong" resultType="string">
    select name
      from queue
     where name in <foreach collection="names" item="name" open="(" separator=", " close=")">#{name}</foreach>
       and not paused
       and exists (select 1 from job where queue = name and claimable)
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

  <!-- Tells every replica that a queue has something to claim. Only PostgreSQL has replicas. -->
  <update id="listen" databaseId="postgresql">
    listen agwp_claimable
  </update>

</mapper>
