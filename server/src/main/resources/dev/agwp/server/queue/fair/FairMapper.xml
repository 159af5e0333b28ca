<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "https://mybatis.org/dtd/mybatis-3-mapper.dtd">
<!-- Fair queues. The jobs without a concurrency key have the key ''. -->
<mapper namespace="dev.agwp.server.queue.fair.FairMapper">

  <!-- Only a statement that names these expressions can use the index job_by_key, so all other statements keep their plans. -->
  <sql id="index">job_by_key on job ((queue || ''), (coalesce(concurrency_key, '')), priority desc, run_at, seq)
    where claimable and queue || '' is not null</sql>
  <sql id="key">coalesce(concurrency_key, '')</sql>

  <!-- Not state = 'queued', for which the database could read the whole backlog in job_by_state. -->
  <sql id="waits">queue || '' = #{queue.name} and claimable and state &lt;&gt; 'claimed' and run_at &lt;= #{queue.nowMs}</sql>

  <select id="hasIndex" resultType="boolean" databaseId="postgresql">
    select count(*) = 1 from pg_index where indexrelid = to_regclass('job_by_key') and indisvalid
  </select>
  <select id="hasIndex" resultType="boolean" databaseId="sqlite">
    select count(*) = 1 from sqlite_schema where name = 'job_by_key'
  </select>

  <update id="createIndex" databaseId="postgresql">
    create index concurrently if not exists <include refid="index"/>
  </update>
  <update id="createIndex" databaseId="sqlite">
    create index if not exists <include refid="index"/>
  </update>

  <select id="isAnyFair" resultType="boolean">
    select exists (select 1 from queue where fair)
  </select>

  <update id="enable">
    update queue set fair = true where name = #{queue}
  </update>

  <update id="disable">
    update queue set fair = false, key_rate_period_seconds = 1 where name = #{queue}
  </update>

  <update id="changeRate">
    update queue
       set key_rate_limit = nullif(coalesce(#{limit,jdbcType=INTEGER}, key_rate_limit), 0),
           key_rate_period_seconds = coalesce(#{periodSeconds,jdbcType=INTEGER}, key_rate_period_seconds)
     where name = #{queue} and fair
  </update>

  <select id="find" resultType="dev.agwp.server.queue.fair.FairQueue">
    with clock as materialized (select <include refid="dialect.now_ms"/> as now_ms)
    select name, (select now_ms from clock) as now_ms, paused, last_key, coalesce(round_seq, 0) as round_seq,
           coalesce((select max(seq) from job), 0) as newest_seq,
           case when concurrency_limit is not null
                then concurrency_limit - (select count(*) from job where job.queue = name and state = 'claimed') end as claims_left,
           cast(rate_limit - <include refid="dev.agwp.server.job.store.ClaimMapper.claimed_of_late"/> as bigint) as rate_left,
           coalesce(concurrency_limit_per_key, 1) as key_limit, key_rate_limit, key_rate_period_seconds,
           <include refid="dev.agwp.server.queue.fair.ParkingMapper.has_parked_keys"/> as has_parked_keys
      from queue left join fair_cursor on fair_cursor.queue = name
     where name <include refid="dialect.is_among_names"/>
       and fair
  </select>

  <select id="keysInUse" resultType="dev.agwp.server.queue.fair.FairMapper$KeyInUse">
    select used_key as concurrency_key, count(*) as claims, count(expired) as expired
      from (select <include refid="key"/> as used_key, case when claimable then 1 end as expired
              from job
             where queue = #{queue} and state = 'claimed'
             union all
            select concurrency_key, null from kept_key where queue = #{queue} and expires_at &gt; <include refid="dialect.now_ms"/>) as used
     group by used_key
  </select>

  <!-- The claims in the rate window, of all keys. Like the queue's own window, it ignores claims far in the future. -->
  <sql id="recent_claims">
    key_claims where key_claims.queue = #{queue.name} and key_claims.claimed_at between #{queue.windowStartMs} and #{queue.windowEndMs}
  </sql>
  <sql id="count_recent_claims">select cast(coalesce(sum(jobs), 0) as bigint) from <include refid="recent_claims"/></sql>

  <sql id="candidate_columns">
    seq, <include refid="dev.agwp.server.queue.fair.FairMapper.key"/> as concurrency_key, priority, run_at,
    <include refid="dev.agwp.server.job.store.JobMapper.payload_bytes"/> as bytes
  </sql>

  <!-- The case keeps the database from reading the backlog in job_claim_order. -->
  <select id="expiredClaims" resultType="dev.agwp.server.queue.fair.FairMapper$Expired" affectData="true" flushCache="true">
    select <include refid="candidate_columns"/>, lease_expires_at,
           (<include refid="count_recent_claims"/> and key_claims.concurrency_key = job.concurrency_key) as recent_claims
      from job
     where queue = #{queue.name}
       and state = 'claimed'
       and case when claimable then lease_expires_at &lt;= #{queue.nowMs} and attempts_used &lt; max_attempts else false end
     order by lease_expires_at
    <if test="lock"><include refid="dialect.skip_locked"/></if>
  </select>

  <!--
    Each step is one descent of the index, however many jobs a key has. A claim first opens the parked keys whose time has come, so only a reader
    finds any in the last branch.
  -->
  <select id="keysAfter" resultType="dev.agwp.server.queue.fair.FairMapper$WaitingKey">
    with recursive walk (step, walked) as (
      select 1, (select <include refid="key"/>
                   from job
                  where <include refid="waits"/>
                 <if test="after != null">and <include refid="key"/> &gt; #{after}</if>
                  order by <include refid="key"/>
                  limit 1)
       union all
      select step + 1, (select <include refid="key"/>
                          from job
                         where <include refid="waits"/> and <include refid="key"/> &gt; walked
                         order by <include refid="key"/>
                         limit 1)
        from walk
       where walked is not null and step &lt; #{maxKeys}
    ),
    page as materialized (
      select walked from walk where walked is not null
       union
      select concurrency_key
        from (select concurrency_key <include refid="parked_keys_after"/> and opens_at = 0
               order by concurrency_key
               limit #{maxKeys}) as open_keys
       union
      select concurrency_key
        from (select concurrency_key <include refid="parked_keys_after"/> and opens_at between 1 and #{queue.nowMs}
               order by opens_at
               limit #{maxKeys}) as due_keys
       order by 1
       limit #{maxKeys}
    )
    select walked as concurrency_key,
           coalesce((select seq
                       from job
                      where job.queue = #{queue.name} and job.concurrency_key = walked
                        and <include refid="dev.agwp.server.queue.fair.ParkingMapper.is_parked"/>
                      order by priority desc, run_at, seq
                      limit 1),
                    (select seq
                       from job
                      where <include refid="waits"/> and <include refid="key"/> = walked
                      order by priority desc, run_at, seq
                      limit 1), 0) as next_seq,
           (<include refid="count_recent_claims"/> and key_claims.concurrency_key = walked) as recent_claims
      from page
     order by walked
  </select>

  <sql id="parked_keys_after">
    from parked_key where queue || '' = #{queue.name} <if test="after != null">and concurrency_key &gt; #{after}</if>
  </sql>

  <sql id="first_of_key">
      from job
     where <include refid="waits"/> and <include refid="key"/> = wanted
     order by priority desc, run_at, seq
     limit cast(#{jobsPerKey} as bigint)
  </sql>

  <select id="firstJobs" resultType="dev.agwp.server.queue.fair.Candidate" affectData="true" flushCache="true" databaseId="postgresql">
    select of_key.*
      from <include refid="dev.agwp.server.queue.fair.ParkingMapper.given_keys"/>,
           lateral (select <include refid="candidate_columns"/>, cast(null as bigint) as lease_expires_at
                    <include refid="first_of_key"/>
                    <if test="lock"><include refid="dialect.skip_locked"/></if>) as of_key
     order by priority desc, run_at, seq
  </select>
  <select id="firstJobs" resultType="dev.agwp.server.queue.fair.Candidate" databaseId="sqlite">
    select <include refid="candidate_columns"/>, null as lease_expires_at
      from <include refid="dev.agwp.server.queue.fair.ParkingMapper.given_keys"/> cross join job
     where seq in (select seq <include refid="first_of_key"/>)
     order by priority desc, run_at, seq
  </select>

  <select id="claimableOfKeys" resultType="long" databaseId="postgresql">
    select seq
      from <include refid="dev.agwp.server.queue.fair.ParkingMapper.given_keys"/>,
           lateral (select seq <include refid="first_of_key"/>) as of_key
     limit #{jobsPerKey}
  </select>
  <select id="claimableOfKeys" resultType="long" databaseId="sqlite">
    select seq
      from <include refid="dev.agwp.server.queue.fair.ParkingMapper.given_keys"/> cross join job
     where seq in (select seq <include refid="first_of_key"/>)
     limit #{jobsPerKey}
  </select>

  <insert id="moveCursor">
    insert into fair_cursor (queue, last_key, round_seq)
    values (#{queue}, #{cursor.lastKey}, #{cursor.roundSeq})
        on conflict (queue) do update set last_key = excluded.last_key, round_seq = excluded.round_seq
  </insert>

  <insert id="addClaims">
    insert into key_claims (queue, concurrency_key, claimed_at, jobs)
    select #{queue}, value->>'key', (select <include refid="dialect.now_ms"/>), cast(value->>'jobs' as bigint)
      from <include refid="dialect.rows"/>
     where true
        on conflict (queue, concurrency_key, claimed_at) do update set jobs = key_claims.jobs + excluded.jobs
  </insert>

  <!-- In batches, because a queue that was idle for a long window can have many. -->
  <delete id="deleteOldClaims">
    delete from key_claims
     where queue || '' = #{queue.name}
       and claimed_at &lt;= (select max(claimed_at)
                              from (select claimed_at
                                      from key_claims
                                     where queue || '' = #{queue.name} and claimed_at &lt; #{queue.windowStartMs}
                                     order by claimed_at
                                     limit 1000) as oldest)
  </delete>

  <delete id="deleteClaims">
    delete from key_claims where queue = #{queue}
  </delete>

  <select id="keyWindowOpensInMs" resultType="long">
    with rate as materialized (
      select <include refid="dialect.now_ms"/> - key_rate_period_seconds * 1000 as window_start, name
        from queue
       where name = #{queue} and key_rate_limit is not null
    )
    select (select min(claimed_at) from key_claims where queue || '' = #{queue} and claimed_at &gt; window_start - #{agoMs}) - window_start
      from rate
     where (select 1 from job where queue = #{queue} and claimable order by priority desc, run_at limit 1) is not null
        or <include refid="dev.agwp.server.queue.fair.ParkingMapper.has_parked_keys"/>
  </select>

</mapper>
