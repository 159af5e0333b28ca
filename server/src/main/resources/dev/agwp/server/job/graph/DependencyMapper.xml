<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "https://mybatis.org/dtd/mybatis-3-mapper.dtd">
<mapper namespace="dev.agwp.server.job.graph.DependencyMapper">

  <!-- Locks the jobs too, so each finishes either before the statement add reads it, or after the edge is visible (ADR-0050). -->
  <select id="link" resultType="dev.agwp.server.job.store.JobQueueRow" affectData="true" flushCache="true">
    with locked as materialized (
      select seq as locked_seq
        from job
       where <include refid="dev.agwp.server.job.store.JobMapper.has_any_id"/>
       order by seq + 0 desc
      <include refid="dialect.lock_row"/>
    )
    update job set linked = true from locked where seq = locked_seq
    returning job_id, queue
  </select>

  <insert id="add">
    with edge as materialized (
      select value->>'job_id' as job_id, value->>'after_id' as after_id,
             (select coalesce(outcome, state)
                from job
               where seq = (select seq from job_definition where job_id = value->>'after_id') and finished_at is not null) as ended_as
        from <include refid="dialect.rows"/>
    )
    insert into job_dependency (job_id, after_id, ended_as, unsettled)
    select job_id, after_id, ended_as, ended_as is not null from edge
  </insert>

  <update id="setResult">
    update job_dependency set ended_as = #{endedAs}, unsettled = true where after_id <include refid="dialect.is_among_names"/>
  </update>

  <update id="clearResults">
    update job_dependency set ended_as = null, unsettled = false where after_id <include refid="dialect.is_among_names"/>
  </update>

  <!-- A parent resumes whatever the results of its children are. -->
  <sql id="policy">
    case when blocked_by = 'children' then 'run' else <include refid="dev.agwp.server.job.store.JobMapper.options"/>->>'on_dependency_failure' end
  </sql>

  <sql id="is_dependent_of_edge">seq = (select seq from job_definition where job_definition.job_id = job_dependency.job_id)</sql>

  <!-- Locks all edges of the jobs, so a dependency that finishes concurrently waits for this transaction. -->
  <update id="recheckAfterRetry">
    update job_dependency
       set unsettled = ended_as is not null
                       and (ended_as = 'passed' or (select <include refid="policy"/> from job where <include refid="is_dependent_of_edge"/>) = 'run')
     where job_id <include refid="dialect.is_among_names"/>
  </update>

  <insert id="addOrphans">
    insert into orphaned_child (child_id, parent_id)
    select after_id, job_id from job_dependency where job_id <include refid="dialect.is_among_names"/> and ended_as is null
        on conflict do nothing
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
              coalesce((select options->'submission'->>'parent_id' = parent_id from job_definition where job_id = child_id), false) as is_child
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
         and case when (select blocked_by is not null from job where <include refid="is_dependent_of_edge"/>)
                  then (select true from job where <include refid="is_dependent_of_edge"/> <include refid="dialect.skip_locked"/>)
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

  <!-- SQLite would prefer the primary key, and read all edges of the job. -->
  <sql id="open_edges" databaseId="postgresql">job_dependency</sql>
  <sql id="open_edges" databaseId="sqlite">job_dependency indexed by job_dependency_open</sql>
  <sql id="failed_edges" databaseId="postgresql">job_dependency</sql>
  <sql id="failed_edges" databaseId="sqlite">job_dependency indexed by job_dependency_failed</sql>

  <!-- Each check reads one entry of a partial index, however many edges the job has. -->
  <select id="blockedAmong" resultType="dev.agwp.server.job.graph.DependencyMapper$Blocked">
    select seq, job_id, state = 'queued' as queued, <include refid="policy"/> as policy,
           (select 1 from <include refid="open_edges"/> where job_dependency.job_id = job.job_id and ended_as is null limit 1)
             is not null as any_unfinished,
           (select 1 from <include refid="failed_edges"/> where job_dependency.job_id = job.job_id and ended_as &lt;&gt; 'passed' limit 1)
             is not null as any_failed
      from job
     where <include refid="dev.agwp.server.job.store.JobMapper.has_any_id"/>
       and blocked_by is not null
  </select>

  <sql id="seqs_of_dependents">
    select (select seq from job_definition where job_definition.job_id = job_dependency.job_id)
      from job_dependency
     where after_id <include refid="dialect.is_among_names"/>
  </sql>
  <sql id="is_dependent" databaseId="postgresql">seq = any (array(<include refid="seqs_of_dependents"/>))</sql>
  <sql id="is_dependent" databaseId="sqlite">seq in (<include refid="seqs_of_dependents"/>)</sql>

  <!-- A retry keeps the last error, so a job that a user cancelled afterwards still has the reason dependency_failed, but an earlier error_at. -->
  <select id="lockDependents" resultType="dev.agwp.server.job.graph.DependencyMapper$Dependent" affectData="true" flushCache="true">
    select <include refid="dev.agwp.server.job.store.JobMapper.header"/>, unique_key,
           <include refid="dev.agwp.server.job.store.JobMapper.options"/>->>'rerun_of' as rerun_of,
           <include refid="dev.agwp.server.job.store.JobMapper.parent_id"/> as parent_id,
           coalesce(state = 'cancelled' and error_reason = 'dependency_failed' and error_at = finished_at, false) as cancelled_by_dependency
      from job
     where <include refid="is_dependent"/>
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
    update job_definition set options = <include refid="replaced_options"/> where job_id <include refid="dialect.is_among_names"/>
  </update>

  <update id="touch">
    update job set updated_at = <include refid="dialect.now_ms"/> where <include refid="dev.agwp.server.job.store.JobMapper.has_any_id"/>
  </update>

  <update id="unsettleFailed">
    update job_dependency
       set unsettled = true
     where job_id <include refid="dialect.is_among_names"/>
       and ended_as &lt;&gt; 'passed'
  </update>

</mapper>
