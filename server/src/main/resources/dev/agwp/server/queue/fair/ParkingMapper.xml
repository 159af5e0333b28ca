<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "https://mybatis.org/dtd/mybatis-3-mapper.dtd">
<!-- Parked jobs and their keys. Only a transaction that has locked the queue may park jobs or write parked_key. -->
<mapper namespace="dev.agwp.server.queue.fair.ParkingMapper">

  <!-- Every change of a job sets recheck_at, and so unparks the job. Reads need an "order by", which keeps the database from choosing job_due. -->
  <sql id="is_parked">recheck_at = 9000000000000000000</sql>

  <!-- Whether the queue in the column "name" has parked keys. -->
  <sql id="has_parked_keys">(select 1 from parked_key where parked_key.queue = name order by concurrency_key limit 1) is not null</sql>

  <sql id="queues">
    select name, <include refid="dialect.now_ms"/> as now_ms, paused, coalesce(concurrency_limit_per_key, 1) as key_limit
      from queue
     where name in <foreach collection="queues" item="queue" open="(" separator=", " close=")">#{queue}</foreach>
  </sql>

  <select id="withParkedKeys" resultType="dev.agwp.server.queue.fair.ParkingMapper$KeyedQueue">
    <include refid="queues"/> and <include refid="has_parked_keys"/>
  </select>

  <!-- The case makes PostgreSQL hash the full keys instead of joining them. -->
  <select id="blockedByFullKeys" resultType="dev.agwp.server.queue.fair.ParkingMapper$KeyedQueue">
    with clock as materialized (select <include refid="dialect.now_ms"/> as now_ms),
    busy as materialized (<include refid="dev.agwp.server.job.store.ClaimMapper.busy_keys"/>)
    <include refid="queues"/>
       and not paused
       and (select 2 * count(case when concurrency_key is null or state = 'claimed' then null
                                  when (head.queue, concurrency_key) in (select busy_queue, busy_key from busy where is_full) then 1 end)
              from (select queue, state, concurrency_key
                      from job
                     where queue = name and claimable
                     order by priority desc, run_at, seq
                     limit cast(#{window} as bigint)) as head) &gt;= #{window}
  </select>

  <select id="firstClaimable" resultType="dev.agwp.server.queue.fair.ParkingMapper$KeyedJob">
    select seq, <include refid="dev.agwp.server.queue.fair.FairMapper.key"/> as concurrency_key
      from job
     where queue = #{queue} and claimable
     order by priority desc, run_at, seq
     limit cast(#{maxJobs} as bigint)
  </select>

  <!-- The case keeps the database from reading job_claim_order. -->
  <update id="park">
    with locked as materialized (
      select seq as locked_seq
        from job
       where seq <include refid="dialect.is_among_ids"/> and case when claimable then state = 'queued' else false end
      <include refid="dialect.skip_locked"/>
    )
    update job set claimable = false, <include refid="is_parked"/> from locked where seq = locked_seq
  </update>

  <sql id="given_keys" databaseId="postgresql">
    unnest(cast(#{names,typeHandler=dev.agwp.server.storage.Arrays} as text[])) as given (wanted)
  </sql>
  <sql id="given_keys" databaseId="sqlite">
    (select value as wanted from json_each(#{names,typeHandler=dev.agwp.server.storage.JsonRows})) as given
  </sql>

  <insert id="addKeys">
    insert into parked_key (queue, concurrency_key, opens_at)
    select #{queue}, wanted, 0 from <include refid="given_keys"/> where true
        on conflict (queue, concurrency_key) do nothing
  </insert>

  <insert id="closeKeys">
    insert into parked_key (queue, concurrency_key, opens_at)
    select #{queue.name}, wanted,
           coalesce((select min(claimed_at) + cast(#{queue.keyRatePeriodSeconds} as bigint) * 1000
                       from <include refid="dev.agwp.server.queue.fair.FairMapper.recent_claims"/>
                        and key_claims.concurrency_key = wanted), 0)
      from <include refid="given_keys"/>
     where true
        on conflict (queue, concurrency_key) do update set opens_at = excluded.opens_at
  </insert>

  <update id="openKeys">
    update parked_key set opens_at = 0 where queue || '' = #{queue} and opens_at between #{fromMs} and #{toMs}
  </update>

  <select id="keys" resultType="string">
    select concurrency_key from parked_key where queue = #{queue}
  </select>

  <delete id="deleteEmptyKeys">
    delete from parked_key
     where queue = #{queue}
       and concurrency_key <include refid="dialect.is_among_names"/>
       and (select seq
              from job
             where job.queue = parked_key.queue and job.concurrency_key = parked_key.concurrency_key and <include refid="is_parked"/>
             order by priority desc, run_at, seq
             limit 1) is null
  </delete>

  <sql id="first_of_wanted_key">
    from job where job.queue = #{queue} and job.concurrency_key = wanted and <include refid="is_parked"/>
    order by priority desc, run_at, seq
    limit cast(#{jobsPerKey} as bigint)
  </sql>

  <select id="firstJobs" resultType="dev.agwp.server.queue.fair.Candidate" affectData="true" flushCache="true" databaseId="postgresql">
    select of_key.*
      from <include refid="given_keys"/>,
           lateral (select <include refid="dev.agwp.server.queue.fair.FairMapper.candidate_columns"/>, cast(null as bigint) as lease_expires_at
                    <include refid="first_of_wanted_key"/>
                    <if test="lock"><include refid="dialect.skip_locked"/></if>) as of_key
     order by priority desc, run_at, seq
  </select>
  <select id="firstJobs" resultType="dev.agwp.server.queue.fair.Candidate" databaseId="sqlite">
    select <include refid="dev.agwp.server.queue.fair.FairMapper.candidate_columns"/>, null as lease_expires_at
      from <include refid="given_keys"/> cross join job
     where seq in (select seq <include refid="first_of_wanted_key"/>)
     order by priority desc, run_at, seq
  </select>

</mapper>
