<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "https://mybatis.org/dtd/mybatis-3-mapper.dtd">
<!-- The changes of state that neither a claim nor its holder makes. Each is one conditional UPDATE for a list of jobs (ADR-0003). -->
<mapper namespace="dev.agwp.server.job.store.StateMapper">

  <!-- Newest first, like every statement that locks several jobs. Without the sum, the database would walk all jobs to have that order. -->
  <select id="lock" resultType="dev.agwp.server.job.store.JobHeader" affectData="true" flushCache="true">
    select <include refid="dev.agwp.server.job.store.JobMapper.header"/>
      from job
     where <include refid="dev.agwp.server.job.store.JobMapper.has_any_id"/>
     order by seq + 0 desc
    <include refid="dialect.lock_row"/>
  </select>

  <select id="cancel" resultType="dev.agwp.server.job.store.JobHeader" affectData="true" flushCache="true">
    with cancellation as materialized (
      select (select seq from job_definition where job_definition.job_id = value->>'job_id') as cancelled_seq,
             value->>'reason' as new_reason, value->>'message' as new_message, (select <include refid="dialect.now_ms"/>) as now_ms
        from <include refid="dialect.rows"/>
    )
    update job
       set state = 'cancelled',
           claimable = false,
           recheck_at = null,
           claimed_by = null,
           lease_expires_at = null,
           error_reason = coalesce(new_reason, error_reason),
           error_message = coalesce(new_message, error_message),
           error_at = case when new_reason is null then error_at else now_ms end,
           finished_at = now_ms,
           updated_at = now_ms
      from cancellation
     where seq = cancelled_seq
       and state not in ('succeeded', 'dead', 'cancelled')
    returning <include refid="dev.agwp.server.job.store.JobMapper.header"/>
  </select>

  <sql id="with_successor" databaseId="postgresql">options || jsonb_build_object('superseded_by', successor_id)</sql>
  <sql id="with_successor" databaseId="sqlite">json_set(options, '$.superseded_by', successor_id)</sql>

  <update id="setSuccessors">
    with superseded as materialized (
      select value->>'job_id' as superseded_id, value->>'successor_id' as successor_id from <include refid="dialect.rows"/>
    )
    update job_definition set options = <include refid="with_successor"/> from superseded where job_id = superseded_id
  </update>

  <select id="takeBack" resultType="dev.agwp.server.job.store.JobHeader" affectData="true" flushCache="true">
    with clock as materialized (select <include refid="dialect.now_ms"/> as now_ms)
    update job
       set state = 'queued',
           claimable = <include refid="dev.agwp.server.job.store.JobMapper.has_numbers"/>,
           recheck_at = case when not <include refid="dev.agwp.server.job.store.JobMapper.has_numbers"/> then now_ms end,
           attempts_used = attempts_used - 1,
           claimed_by = null,
           lease_expires_at = null,
           updated_at = now_ms
      from clock
     where seq <include refid="dialect.is_among_ids"/>
       and state = 'claimed'
    returning <include refid="dev.agwp.server.job.store.JobMapper.header"/>
  </select>

  <sql id="new_run_at">coalesce(#{runAt,jdbcType=BIGINT}, run_at)</sql>

  <select id="move" resultType="dev.agwp.server.job.store.JobHeader" affectData="true" flushCache="true">
    with clock as materialized (select <include refid="dialect.now_ms"/> as now_ms)
    update job
       set priority = coalesce(#{priority,jdbcType=INTEGER}, priority),
           run_at = <include refid="new_run_at"/>,
           claimable = <include refid="new_run_at"/> &lt;= now_ms and <include refid="dev.agwp.server.job.store.JobMapper.has_numbers"/>
                       and blocked_by is null,
           recheck_at = case when not <include refid="dev.agwp.server.job.store.JobMapper.has_numbers"/> then now_ms
                             when <include refid="new_run_at"/> &gt; now_ms and blocked_by is null then <include refid="new_run_at"/> end,
           updated_at = now_ms
      from clock
     where seq <include refid="dialect.is_among_ids"/>
       and state = 'queued'
    returning <include refid="dev.agwp.server.job.store.JobMapper.header"/>
  </select>

  <select id="retry" resultType="dev.agwp.server.job.store.JobHeader" affectData="true" flushCache="true">
    with clock as materialized (select <include refid="dialect.now_ms"/> as now_ms)
    update job
       set state = 'queued',
           claimable = <include refid="dev.agwp.server.job.store.JobMapper.has_numbers"/> and blocked_by is null,
           recheck_at = case when not <include refid="dev.agwp.server.job.store.JobMapper.has_numbers"/> then now_ms end,
           run_at = now_ms,
           max_attempts = case when attempts_used &lt; max_attempts then max_attempts else attempts_used + 1 end,
           claimed_by = null,
           finished_at = null,
           progress = null,
           status_message = null,
           updated_at = now_ms
      from clock
     where seq <include refid="dialect.is_among_ids"/>
       and state in ('dead', 'cancelled')
    returning <include refid="dev.agwp.server.job.store.JobMapper.header"/>
  </select>

  <!-- A blocked job is neither claimable nor due, and it keeps its run_at. -->
  <select id="requeueBlocked" resultType="dev.agwp.server.job.store.JobHeader" affectData="true" flushCache="true">
    update job
       set state = 'queued',
           error_reason = null,
           error_message = null,
           error_at = null,
           finished_at = null,
           updated_at = <include refid="dialect.now_ms"/>
     where <include refid="dev.agwp.server.job.store.JobMapper.has_any_id"/>
       and state = 'cancelled'
    returning <include refid="dev.agwp.server.job.store.JobMapper.header"/>
  </select>

  <select id="unblock" resultType="dev.agwp.server.job.store.JobHeader" affectData="true" flushCache="true">
    with clock as materialized (select <include refid="dialect.now_ms"/> as now_ms),
    locked as materialized (
      select seq as locked_seq
        from job
       where seq <include refid="dialect.is_among_ids"/> and blocked_by is not null
      <include refid="dialect.skip_locked"/>
    )
    update job
       set blocked_by = null,
           claimable = state = 'queued' and run_at &lt;= now_ms,
           recheck_at = case when state = 'queued' and run_at &gt; now_ms then run_at end,
           run_at = case when state = 'queued' and run_at &lt; now_ms then now_ms else run_at end,
           updated_at = case when state = 'queued' then now_ms else updated_at end
      from locked, clock
     where seq = locked_seq
    returning <include refid="dev.agwp.server.job.store.JobMapper.header"/>
  </select>

  <!-- A released claim leaves attempts_used at 0, so claimed_at is checked too. -->
  <select id="expireUnstarted" resultType="dev.agwp.server.job.store.JobHeader" affectData="true" flushCache="true">
    with clock as materialized (select <include refid="dialect.now_ms"/> as now_ms)
    update job
       set state = 'dead',
           claimable = false,
           recheck_at = null,
           error_reason = 'not_started',
           error_message = 'No worker claimed the job before its start_by.',
           error_at = now_ms,
           finished_at = now_ms,
           updated_at = now_ms
      from clock
     where <include refid="dev.agwp.server.job.store.JobMapper.has_any_id"/>
       and state = 'queued'
       and attempts_used = 0
       and claimed_at is null
    returning <include refid="dev.agwp.server.job.store.JobMapper.header"/>
  </select>

</mapper>
