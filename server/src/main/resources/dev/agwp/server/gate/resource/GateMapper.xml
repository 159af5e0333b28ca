<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "https://mybatis.org/dtd/mybatis-3-mapper.dtd">
<!-- Gates. Their jobs are found by label. -->
<mapper namespace="dev.agwp.server.gate.resource.GateMapper">

  <sql id="columns">
    gate_id, commit_id, repository, branch, subject_line, author, require_statements, queues, reused_job_ids, missing_checks, created_at, updated_at
  </sql>

  <select id="insertOrLock" resultType="dev.agwp.server.gate.resource.GateRow" affectData="true" flushCache="true">
    with clock as materialized (select <include refid="dialect.now_ms"/> as now_ms)
    insert into gate (gate_id, commit_id, queues, reused_job_ids, created_at, updated_at)
    select #{gateId}, #{commit}, #{queues}, '', now_ms, now_ms from clock where true
        on conflict (gate_id) do update
       set updated_at = case when excluded.updated_at > gate.updated_at then excluded.updated_at else gate.updated_at + 1 end
    returning <include refid="columns"/>
  </select>

  <update id="define">
    update gate
       set repository = coalesce(#{gate.repository,jdbcType=VARCHAR}, repository),
           branch = coalesce(#{gate.branch,jdbcType=VARCHAR}, branch),
           subject_line = coalesce(#{gate.subjectLine,jdbcType=VARCHAR}, subject_line),
           author = coalesce(#{gate.author,jdbcType=VARCHAR}, author),
           require_statements = coalesce(#{gate.requireStatements,jdbcType=BOOLEAN}, false),
           checks = #{checks},
           queues = #{queues},
           reused_job_ids = #{reusedJobIds},
           missing_checks = 0
     where gate_id = #{gate.gateId}
  </update>

  <select id="find" resultType="dev.agwp.server.gate.resource.GateRow">
    select <include refid="columns"/> from gate where gate_id = #{gateId}
  </select>

  <select id="checks" resultType="string">
    select checks from gate where gate_id = #{gateId}
  </select>

  <sql id="page">
     where created_at &lt;= #{position.createdAt}
       and (created_at &lt; #{position.createdAt} or gate_id &lt; #{position.gateId})
     order by created_at desc, gate_id desc
     limit #{maxRows}
  </sql>

  <select id="before" resultType="dev.agwp.server.gate.resource.GateRow">
    select <include refid="columns"/>
      from gate
    <include refid="page"/>
  </select>

  <!-- Materialized, because PostgreSQL would rather walk all gates in order than sort a few. -->
  <select id="ofCommits" resultType="dev.agwp.server.gate.resource.GateRow">
    with matching as materialized (
      select <include refid="columns"/> from gate where commit_id >= #{from} and commit_id &lt; #{to}
    )
    select <include refid="columns"/>
      from matching
    <include refid="page"/>
  </select>

  <select id="jobs" resultType="dev.agwp.server.gate.resource.GateMapper$LabelledJob">
    with labelled as materialized (
      select seq,
             (select options->>'name'
                from job_definition
               where job_definition.seq = job_label.seq and options->>'subject' = 'gitCommit:' || #{commit}) as name,
             (select queue from job where job.seq = job_label.seq) as queue
        from job_label
       where label = #{label}
    )
    select seq, name, queue
      from labelled
     where name is not null
     order by seq
  </select>

  <!-- A job can change twice in a millisecond, and retention can delete its attestation alone. -->
  <select id="jobVersions" resultType="string">
    select (select concat(seq, ' ', state, ' ', attempts, ' ', updated_at, ' ', (select 1 from attestation where attestation.job_id = job.job_id))
              from job
             where job.seq = job_label.seq)
      from job_label
     where label = #{label}
     order by seq
  </select>

  <select id="stillReusable" resultType="string">
    select job_id
      from job
     where <include refid="dev.agwp.server.job.store.JobMapper.has_any_id"/>
       and (select <include refid="dev.agwp.server.job.store.ReuseMapper.is_intact"/> from reusable_result where reusable_result.seq = job.seq)
     order by job_id
  </select>

  <select id="reusable" resultType="dev.agwp.server.gate.resource.GateMapper$ReusedJob">
    with claimed as materialized (
      select value->>'check_name' as check_name, value->>'job_id' as job_id,
             (select seq
                from reusable_result
               where seq = (select seq from job_definition where job_id = value->>'job_id')
                 and queue || ' ' || input_digest = (value->>'queue') || ' ' || (value->>'input_digest')
                 and <include refid="dev.agwp.server.job.store.ReuseMapper.is_intact"/>) as job_seq
        from <include refid="dialect.rows"/>
    )
    select check_name, job_id, job_seq from claimed where job_seq is not null
  </select>

  <select id="attested" resultType="string">
    select job_id from attestation where job_id <include refid="dialect.is_among_names"/>
  </select>

  <select id="attemptError" resultType="string">
    select error_reason
      from job_attempt_error
     where seq = (select seq from job_definition where job_id = #{jobId})
       and attempt = #{attempt}
  </select>

</mapper>
