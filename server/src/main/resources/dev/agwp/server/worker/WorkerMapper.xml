<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "https://mybatis.org/dtd/mybatis-3-mapper.dtd">
<mapper namespace="dev.agwp.server.worker.WorkerMapper">

  <insert id="store">
    with clock as materialized (select <include refid="dialect.now_ms"/> as now_ms)
    insert into worker (holder, queues, last_seen_at, written_at)
    select value->>'holder', value->>'queues', now_ms - cast(value->>'age_ms' as bigint), now_ms
      from <include refid="dialect.rows"/>, clock
     where true
        on conflict (holder) do update
       set queues = coalesce(excluded.queues, worker.queues),
           last_seen_at = case when excluded.last_seen_at &gt; worker.last_seen_at then excluded.last_seen_at else worker.last_seen_at end,
           written_at = excluded.written_at
     where abs(excluded.written_at - worker.written_at) &gt;= #{intervalMs}
        or excluded.queues &lt;&gt; coalesce(worker.queues, '')
  </insert>

  <delete id="deleteOlderThan">
    delete from worker where last_seen_at &lt; (select <include refid="dialect.now_ms"/>) - #{ageMs}
  </delete>

  <sql id="queues_as_rows" databaseId="postgresql">jsonb_array_elements_text(cast(queues as jsonb)) as named (value)</sql>
  <sql id="queues_as_rows" databaseId="sqlite">json_each(queues) as named</sql>

  <sql id="is_any_queue" databaseId="postgresql">= any (array(select name from queue))</sql>
  <sql id="is_any_queue" databaseId="sqlite">in (select name from queue)</sql>

  <!--
    Claims are read from job_by_state, queue by queue. They include the holders of older replicas, which store no contacts. An expired lease does
    not count, or a worker that crashed would be listed until its job is claimed again.
  -->
  <select id="list" resultType="dev.agwp.server.worker.WorkerMapper$Row">
    with clock as materialized (select <include refid="dialect.now_ms"/> as now_ms),
    activity as materialized (
      select holder, named.value as queue, last_seen_at, 0 as claims
        from worker left join <include refid="queues_as_rows"/> on true
       where holder &gt; #{afterHolder}
         and last_seen_at &gt;= (select now_ms from clock) - #{ageMs}
       union all
      select claimed_by, queue, updated_at, 1
        from job
       where queue <include refid="is_any_queue"/>
         and state = 'claimed'
         and lease_expires_at &gt; (select now_ms from clock)
    )
    select holder, string_agg(queue, ',') as queues, max(last_seen_at) as last_seen_at, sum(claims) as claims
      from activity
     where holder &gt; #{afterHolder}
    <if test="patterns != null">
       and (<foreach collection="patterns" item="pattern" separator=" or ">queue <include refid="dialect.like_pattern"/></foreach>)
    </if>
     group by holder
    <if test="queue != null">
    having count(*) filter (where queue = #{queue}) &gt; 0
    </if>
     order by holder
     limit #{workersMax}
  </select>

</mapper>
