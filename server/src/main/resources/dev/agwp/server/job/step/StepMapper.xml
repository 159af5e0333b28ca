<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "https://mybatis.org/dtd/mybatis-3-mapper.dtd">
<mapper namespace="dev.agwp.server.job.step.StepMapper">

  <sql id="of_signal">from job_signal where job_signal.seq = job_step.seq and job_signal.name = job_step.name</sql>

  <sql id="columns">
    seq as job_seq, name, number, revision,
    case when signal = 'received' then (select job_signal.value <include refid="of_signal"/>) else value end as value,
    children, waits, attempts, holder, saved_at, released_attempts, released_by, wake_at, signal,
    case when signal = 'received' then (select principal <include refid="of_signal"/>) end as signalled_by
  </sql>

  <sql id="bytes_of_job">
    ((select coalesce(sum(octet_length(value)), 0) from job_step where job_step.seq = job.seq)
     + (select coalesce(sum(octet_length(value)), 0) from job_signal where job_signal.seq = job.seq))
  </sql>

  <select id="find" resultType="dev.agwp.server.job.step.StepRow">
    select <include refid="columns"/> from job_step where seq = #{jobSeq} and name = #{name}
  </select>

  <select id="list" resultType="dev.agwp.server.job.step.StepRow">
    select <include refid="columns"/>
      from job_step
     where seq = #{jobSeq}
       and number &gt; #{afterNumber}
     order by number
     limit #{maxRows}
  </select>

  <select id="jobsWithSteps" resultType="dev.agwp.server.job.step.StepMapper$Owner">
    select seq, (select job_id from job where job.seq = job_step.seq) as job_id
      from job_step
     where seq <include refid="dialect.is_among_ids"/>
       and number = 1
     order by seq
  </select>

  <select id="usage" resultType="dev.agwp.server.job.step.StepMapper$Usage">
    select count(*) as steps, coalesce(sum(octet_length(value)), 0) as bytes, coalesce(sum(children), 0) as children
      from job_step
     where seq = #{jobSeq}
  </select>

  <select id="save" resultType="dev.agwp.server.job.step.StepRow" affectData="true" flushCache="true">
    insert into job_step (seq, name, number, revision, value, children, waits, attempts, holder, saved_at)
    values (#{job.seq}, #{step.name}, #{number}, #{step.revision}, #{step.value,jdbcType=VARCHAR}, #{step.children}, #{step.waits},
            #{job.attempts}, #{job.claimedBy}, <include refid="dialect.now_ms"/>)
        on conflict (seq, name) do update
       set revision = excluded.revision, value = excluded.value, attempts = excluded.attempts, holder = excluded.holder, saved_at = excluded.saved_at
    returning <include refid="columns"/>
  </select>

  <insert id="addWait">
    insert into job_step (seq, name, number, revision, children, waits, attempts, holder, saved_at, wake_at, signal)
    values (#{job.seq}, #{name}, #{number}, 0, 0, false, #{job.attempts}, #{job.claimedBy}, #{savedAt}, #{wakeAt}, #{signal,jdbcType=VARCHAR})
  </insert>

  <update id="setSignal">
    update job_step set signal = #{signal} where seq = #{step.jobSeq} and name = #{step.name}
  </update>

  <select id="delay" resultType="dev.agwp.server.job.store.JobRow" affectData="true" flushCache="true">
    update job
       set run_at = #{wakeAt}, claimable = false, recheck_at = #{wakeAt}, has_waited = true
     where seq = #{jobSeq}
    returning <include refid="dev.agwp.server.job.store.JobMapper.columns"/>
  </select>

  <insert id="addChildren">
    insert into job_child (seq, step_number, place, child_id)
    select #{step.jobSeq}, #{step.number}, cast(value->>'place' as integer), value->>'job_id'
      from <include refid="dialect.rows"/>
  </insert>

  <sql id="is_of_step">job_child.seq = #{step.jobSeq} and step_number = #{step.number}</sql>

  <select id="childIds" resultType="string">
    select child_id from job_child where <include refid="is_of_step"/> order by place
  </select>

  <select id="childSizes" resultType="dev.agwp.server.job.step.StepMapper$ChildSize">
    select child_id,
           (select <include refid="dev.agwp.server.job.store.JobMapper.bytes"/>
              from job
             where seq = (select seq from job_definition where job_id = child_id)) as bytes
      from job_child
     where <include refid="is_of_step"/>
       and place &gt;= #{fromPlace}
     order by place
  </select>

  <select id="hasUnfinishedChild" resultType="boolean">
    select exists (select 1
                     from job_child
                    where <include refid="is_of_step"/>
                      and (select finished_at is null from job where seq = (select seq from job_definition where job_id = child_id)))
  </select>

  <update id="block">
    update job set linked = true, blocked_by = 'children', claimable = false, recheck_at = null where seq = #{jobSeq}
  </update>

  <update id="markReleased">
    update job_step set released_attempts = #{job.attempts}, released_by = #{job.claimedBy} where seq = #{job.seq} and name = #{name}
  </update>

</mapper>
