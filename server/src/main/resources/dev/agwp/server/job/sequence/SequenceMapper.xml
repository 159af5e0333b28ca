<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "https://mybatis.org/dtd/mybatis-3-mapper.dtd">
<mapper namespace="dev.agwp.server.job.sequence.SequenceMapper">

  <sql id="is_sequence">queue = #{key.queue} and sequence_key = #{key.key}</sql>

  <insert id="lock">
    insert into job_sequence (queue, sequence_key)
    select value->>'queue', value->>'key'
      from <include refid="dialect.rows"/>
     where true
        on conflict (queue, sequence_key) do update set version = job_sequence.version
  </insert>

  <update id="advance">
    update job_sequence
       set last_seq = #{seq}, version = coalesce(#{version,jdbcType=BIGINT}, version)
     where <include refid="is_sequence"/>
       and coalesce(version &lt;= #{version,jdbcType=BIGINT}, true)
  </update>

  <delete id="deleteIfUnused">
    delete from job_sequence where <include refid="is_sequence"/> and last_seq is null
  </delete>

  <!-- A job that finishes deletes its member row while it holds the job's lock, so locking the member row too would deadlock. -->
  <sql id="lock_job" databaseId="postgresql">for update of job</sql>
  <sql id="lock_job" databaseId="sqlite"/>

  <!-- The join uses job_id, because with seq the database could scan all jobs to have them in order. -->
  <select id="lockNewestMembers" resultType="dev.agwp.server.job.sequence.SequenceMapper$Member" affectData="true" flushCache="true">
    select job.job_id, state = 'claimed' or <include refid="dev.agwp.server.job.store.JobMapper.has_waited"/> as claimed,
           claimed_at is not null as started, burst_started_at
      from sequence_member cross join job
     where sequence_member.queue = #{key.queue}
       and sequence_key = #{key.key}
       and job.job_id = sequence_member.job_id
       and finished_at is null
     order by sequence_member.seq desc
     limit #{limit}
    <include refid="lock_job"/>
  </select>

  <insert id="addMember">
    insert into sequence_member (queue, sequence_key, seq, job_id, burst_started_at)
    values (#{key.queue}, #{key.key}, #{seq}, #{jobId}, #{burstStartedAt})
  </insert>

  <!-- A blocked job has no due_at, which would make it claimable before its predecessor finishes. -->
  <update id="link">
    update job
       set linked = true,
           run_at = #{runAt},
           blocked = case when #{waits} then true else blocked end,
           claimable = not #{waits} and blocked is null and #{runAt} &lt;= created_at,
           due_at = case when not #{waits} and blocked is null and #{runAt} &gt; created_at then cast(#{runAt} as bigint) end
     where seq = #{seq}
  </update>

  <sql id="with_successor" databaseId="postgresql">options || jsonb_build_object('superseded_by', cast(#{successorId} as text))</sql>
  <sql id="with_successor" databaseId="sqlite">json_set(options, '$.superseded_by', #{successorId})</sql>

  <update id="markSuperseded">
    update job
       set error_reason = 'superseded',
           error_message = 'Job ' || #{successorId} || ' has superseded this job.',
           error_at = finished_at,
           options = <include refid="with_successor"/>
     where job_id = #{jobId}
  </update>

  <select id="positions" resultType="dev.agwp.server.job.sequence.SequenceMapper$Position">
    select job_id, seq, queue, options->'sequence'->>'key' as sequence_key
      from job
     where job_id <include refid="dialect.is_among_names"/>
       and options->'sequence' is not null
  </select>

  <select id="lockLastSeq" resultType="java.lang.Long" affectData="true" flushCache="true">
    select last_seq from job_sequence where <include refid="is_sequence"/> <include refid="dialect.lock_row"/>
  </select>

</mapper>
