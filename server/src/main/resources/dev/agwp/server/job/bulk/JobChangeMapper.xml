<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "https://mybatis.org/dtd/mybatis-3-mapper.dtd">
<mapper namespace="dev.agwp.server.job.bulk.JobChangeMapper">

  <sql id="columns">
    job_change_id, state, request, principal, request_id, before_seq, found, changed, refused, created_at, finished_at
  </sql>

  <insert id="add">
    insert into job_change (job_change_id, state, request, principal, request_id, before_seq, found, changed, refused, created_at, finished_at)
    values (#{row.jobChangeId}, #{row.state}, #{row.request}, #{row.principal}, #{row.requestId,jdbcType=VARCHAR}, #{row.beforeSeq},
            #{row.found}, #{row.changed}, #{row.refused}, #{row.createdAt}, null)
        on conflict (principal, request_id) where request_id is not null do nothing
  </insert>

  <select id="find" resultType="dev.agwp.server.job.bulk.JobChangeRow">
    select <include refid="columns"/>
      from job_change
     where job_change_id = #{jobChangeId}
  </select>

  <select id="findByRequest" resultType="dev.agwp.server.job.bulk.JobChangeRow">
    select <include refid="columns"/>
      from job_change
     where principal = #{principal}
       and request_id = #{requestId}
  </select>

  <!-- So that a small change need not wait for the end of a large one. -->
  <select id="next" resultType="dev.agwp.server.job.bulk.JobChangeRow" affectData="true" flushCache="true">
    select <include refid="columns"/>
      from job_change
     where state = 'running'
       and not (job_change_id <include refid="dialect.is_among_names"/>)
    <if test="onlyId != null">
       and job_change_id = #{onlyId}
    </if>
     order by found, created_at
     limit 1
    <include refid="dialect.skip_locked"/>
  </select>

  <update id="update">
    update job_change
       set state = #{row.state},
           before_seq = #{row.beforeSeq},
           found = #{row.found},
           changed = #{row.changed},
           refused = #{row.refused},
           finished_at = case when #{row.state} &lt;&gt; 'running' then <include refid="dialect.now_ms"/> end
     where job_change_id = #{row.jobChangeId}
  </update>

  <update id="stop">
    update job_change
       set state = 'stopped',
           finished_at = <include refid="dialect.now_ms"/>
     where job_change_id = #{jobChangeId}
       and state = 'running'
  </update>

  <delete id="forgetEndedBefore">
    delete from job_change
     where job_change_id in (select job_change_id
                               from job_change
                              where state &lt;&gt; 'running'
                                and finished_at &lt; #{time}
                             <include refid="dialect.skip_locked"/>)
  </delete>

</mapper>
