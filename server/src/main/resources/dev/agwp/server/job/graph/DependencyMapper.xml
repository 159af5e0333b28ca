<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "https://mybatis.org/dtd/mybatis-3-mapper.dtd">
<mapper namespace="dev.agwp.server.job.graph.DependencyMapper">

  <!--
    Locks them too: each ends either before the statement add reads it, or after, when its trigger finds what was added (ADR-0050). In the order of
    lockFound; without the sum the database would walk all jobs to have it.
  -->
  <select id="link" resultType="dev.agwp.server.job.store.JobQueueRow" affectData="true" flushCache="true">
    with locked as materialized (
      select seq as locked_seq
        from job
       where job_id <include refid="dialect.is_among_names"/>
       order by seq + 0 desc
      <include refid="dialect.lock_row"/>
    )
    update job
       set linked = true
      from locked
     where seq = locked_seq
    returning job_id, queue
  </select>

  <insert id="add">
    with edge as materialized (
      select value->>'job_id' as job_id, value->>'after_id' as after_id,
             (select coalesce(outcome, state) from job where job_id = value->>'after_id' and finished_at is not null) as ended_as
        from <include refid="dialect.rows"/>
    )
    insert into job_dependency (job_id, after_id, ended_as, unsettled)
    select job_id, after_id, ended_as, ended_as is not null from edge
  </insert>

  <select id="anyUnsettled" resultType="boolean">
    select exists (select 1 from job_dependency where unsettled)
  </select>

  <select id="anyOrphans" resultType="boolean">
    select exists (select 1 from orphaned_child)
  </select>

  <sql id="is_next_orphan" databaseId="postgresql">
    ctid = any (array(select ctid from orphaned_child limit #{rowsMax} for update skip locked))
  </sql>
  <sql id="is_next_orphan" databaseId="sqlite">(child_id, parent_id) in (select child_id, parent_id from orphaned_child limit #{rowsMax})</sql>

  <select id="takeOrphans" resultType="dev.agwp.server.job.graph.DependencyMapper$Orphan" affectData="true" flushCache="true">
    delete from orphaned_child
     where <include refid="is_next_orphan"/>
    returning child_id, parent_id,
              coalesce((select <include refid="dev.agwp.server.job.store.JobMapper.parent_id"/> = parent_id
                          from job
                         where job_id = child_id), false) as is_child
  </select>

  <select id="markParentCancelled" resultType="dev.agwp.server.job.store.JobRow" affectData="true" flushCache="true">
    update job
       set error_reason = 'parent_cancelled',
           error_message = 'The parent job ' || #{parentId} || ' was cancelled.',
           error_at = finished_at
     where job_id = #{childId}
    returning <include refid="dev.agwp.server.job.store.JobMapper.columns"/>
  </select>

  <!-- Identifies an edge directly. A join on the key may read all edges of a job, or all edges to one dependency, for each row. -->
  <sql id="edge_id" databaseId="postgresql">ctid</sql>
  <sql id="edge_id" databaseId="sqlite">job_id, after_id</sql>
  <sql id="is_taken" databaseId="postgresql">ctid = any (array(select ctid from taken))</sql>
  <sql id="is_taken" databaseId="sqlite">(job_id, after_id) in (select job_id, after_id from taken)</sql>

  <!-- Locks the blocked jobs, and skips those that are locked already. A job that is no longer blocked is not locked, or claims would skip it. -->
  <select id="takeUnsettled" resultType="dev.agwp.server.job.graph.DependencyMapper$Ended" affectData="true" flushCache="true">
    with taken as materialized (
      select <include refid="edge_id"/>
        from job_dependency
       where unsettled
         and case when (select blocked from job where job.job_id = job_dependency.job_id)
                  then (select true from job where job.job_id = job_dependency.job_id <include refid="dialect.skip_locked"/>)
                  else true end
       order by job_id
       limit #{rowsMax}
      <include refid="dialect.skip_locked"/>
    )
    update job_dependency
       set unsettled = false
     where <include refid="is_taken"/>
    returning job_id, after_id, ended_as
  </select>

  <!-- Of a job that was cancelled meanwhile only if all passed: others may be retried with it. No row: it waits for another, or did not wait. -->
  <select id="unblock" resultType="string" affectData="true" flushCache="true">
    with clock as materialized (select <include refid="dialect.now_ms"/> as now_ms)
    update job
       set blocked = null,
           claimable = state = 'queued' and run_at &lt;= now_ms,
           due_at = case when state = 'queued' and run_at &gt; now_ms then run_at end,
           run_at = case when state = 'queued' and run_at &lt; now_ms then now_ms else run_at end,
           updated_at = case when state = 'queued' then now_ms else updated_at end
      from clock
     where job_id = #{jobId}
       and blocked
       and not exists (select 1 from job_dependency where job_dependency.job_id = #{jobId} and ended_as is null)
       and (not exists (select 1 from job_dependency where job_dependency.job_id = #{jobId} and ended_as &lt;&gt; 'passed')
            or state = 'queued' and options->>'on_dependency_failure' = 'run')
    returning queue
  </select>

  <!-- No row: it has ended, or is to be kept or run. -->
  <select id="cancel" resultType="dev.agwp.server.job.store.JobRow" affectData="true" flushCache="true">
    with clock as materialized (select <include refid="dialect.now_ms"/> as now_ms)
    update job
       set state = 'cancelled',
           error_reason = 'dependency_failed',
           error_message = #{why},
           error_at = now_ms,
           finished_at = now_ms,
           updated_at = now_ms
      from clock
     where job_id = #{jobId}
       and state = 'queued'
       and blocked
       and options->>'on_dependency_failure' = 'cancel'
    returning <include refid="dev.agwp.server.job.store.JobMapper.columns"/>
  </select>

  <!-- Any other job has only its sequence edge, which is not a dependency. -->
  <sql id="has_dependencies">(options->'after' is not null or <include refid="dev.agwp.server.job.store.JobMapper.has_waited"/>)</sql>

  <sql id="is_dependent" databaseId="postgresql">
    = any (array(select job_id from job_dependency where after_id <include refid="dialect.is_among_names"/>))
  </sql>
  <sql id="is_dependent" databaseId="sqlite">in (select job_id from job_dependency where after_id <include refid="dialect.is_among_names"/>)</sql>

  <!-- A retry keeps the last error, so a job that a user cancelled afterwards still has the reason dependency_failed, but an earlier error_at. -->
  <select id="lockDependents" resultType="dev.agwp.server.job.graph.DependencyMapper$Dependent" affectData="true" flushCache="true">
    select job_id, queue, unique_key, options->>'rerun_of' as rerun_of, blocked is not null as blocked,
           <include refid="dev.agwp.server.job.store.JobMapper.parent_id"/> as parent_id,
           coalesce(state = 'cancelled' and error_reason = 'dependency_failed' and error_at = finished_at, false) as cancelled_by_dependency
      from job
     where job_id <include refid="is_dependent"/>
       and <include refid="has_dependencies"/>
     order by seq + 0 desc
    <include refid="dialect.lock_row"/>
  </select>

  <insert id="copyEdges">
    insert into job_dependency (job_id, after_id, ended_as, unsettled)
    select #{copyId}, after_id, ended_as, ended_as is not null
      from job_dependency
     where job_id = #{originalId}
       and after_id <include refid="dialect.is_among_names"/>
  </insert>

  <update id="moveEdges">
    update job_dependency
       set after_id = #{copyId}, ended_as = null, unsettled = false
     where job_id <include refid="dialect.is_among_names"/>
       and after_id = #{originalId}
  </update>

  <sql id="replaced_after">replace(options->>'after', '"' || #{originalId} || '"', '"' || #{copyId} || '"')</sql>
  <sql id="replaced_options" databaseId="postgresql">jsonb_set(options, array['after'], cast(<include refid="replaced_after"/> as jsonb))</sql>
  <sql id="replaced_options" databaseId="sqlite">json_set(options, '$.after', json(<include refid="replaced_after"/>))</sql>

  <update id="replaceInAfter">
    update job
       set options = <include refid="replaced_options"/>,
           updated_at = <include refid="dialect.now_ms"/>
     where job_id <include refid="dialect.is_among_names"/>
  </update>

  <!-- A blocked job is neither claimable nor due, and it keeps its run_at. The trigger job_linked resets the edges of its own dependents. -->
  <select id="requeue" resultType="dev.agwp.server.job.graph.GraphRerun$Requeued" affectData="true" flushCache="true">
    update job
       set state = 'queued',
           error_reason = null,
           error_message = null,
           error_at = null,
           finished_at = null,
           updated_at = <include refid="dialect.now_ms"/>
     where job_id <include refid="dialect.is_among_names"/>
    returning job_id, queue, attempts, updated_at
  </select>

  <update id="unsettleFailed">
    update job_dependency
       set unsettled = true
     where job_id <include refid="dialect.is_among_names"/>
       and ended_as &lt;&gt; 'passed'
  </update>

</mapper>
