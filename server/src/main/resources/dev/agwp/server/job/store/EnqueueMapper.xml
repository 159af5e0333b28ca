<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "https://mybatis.org/dtd/mybatis-3-mapper.dtd">
<!-- New jobs. A statement that writes and returns rows is a select with affectData and flushCache, so that the session knows that it wrote. -->
<mapper namespace="dev.agwp.server.job.store.EnqueueMapper">

  <select id="insert" resultType="dev.agwp.server.job.store.EnqueueMapper$Inserted" affectData="true" flushCache="true">
    with clock as materialized (select <include refid="dialect.now_ms"/> as now_ms),
    start as materialized (
      select value, now_ms, cast(value->>'waits' as boolean) as waits,
             coalesce(cast(value->>'run_at' as bigint), now_ms + cast(value->>'delay_seconds' as bigint) * 1000, now_ms) as start_at
        from <include refid="dialect.rows"/>, clock
    )
    insert into job (job_id, queue, state, claimable, recheck_at, priority, run_at, max_attempts, timeout_seconds, created_at, updated_at,
                     unique_key, subject_digest, concurrency_key, traceparent, linked, in_sequence, blocked_by, contract_revision)
    select value->>'job_id', value->>'queue', 'queued', start_at &lt;= now_ms and not waits,
           case when start_at &gt; now_ms and not waits then start_at end,
           cast(value->>'priority' as integer), start_at,
           coalesce(cast(value->>'max_attempts' as bigint), (select max_attempts from queue where name = value->>'queue'),
                    cast(value->>'default_max_attempts' as bigint)),
           coalesce(cast(value->>'timeout_seconds' as bigint), (select timeout_seconds from queue where name = value->>'queue')),
           now_ms, now_ms, value->>'unique_key', value->>'subject_digest', value->>'concurrency_key', value->>'traceparent',
           nullif(waits, false), cast(value->>'in_sequence' as boolean), case when waits then 'after' end,
           (select contract_revision from queue where name = value->>'queue')
      from start
     where true
        on conflict (queue, unique_key) where unique_key is not null and state in ('queued', 'claimed') do nothing
    returning seq, job_id, run_at, created_at, max_attempts, timeout_seconds, contract_revision
  </select>

  <sql id="new_options" databaseId="postgresql">cast(value->>'options' as jsonb)</sql>
  <sql id="new_options" databaseId="sqlite">value->>'options'</sql>

  <insert id="addDefinitions">
    insert into job_definition (seq, job_id, labels, options, payload)
    select cast(value->>'seq' as bigint), value->>'job_id', value->>'labels', <include refid="new_options"/>, value->>'payload'
      from <include refid="dialect.rows"/>
  </insert>

  <insert id="addLabels">
    insert into job_label (label, seq)
    select value->>'label', cast(value->>'seq' as bigint) from <include refid="dialect.rows"/>
  </insert>

  <!-- The number is "agwpkeys" in ASCII. -->
  <select id="lockUniqueKeys" resultType="int" affectData="true" flushCache="true" databaseId="postgresql">
    select count(case when #{alone} then pg_advisory_xact_lock(7018709869002062195) else pg_advisory_xact_lock_shared(7018709869002062195) end)
  </select>

</mapper>
