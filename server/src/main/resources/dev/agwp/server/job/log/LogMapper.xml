<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "https://mybatis.org/dtd/mybatis-3-mapper.dtd">
<!-- Logs and errors per attempt. -->
<mapper namespace="dev.agwp.server.job.log.LogMapper">

  <select id="lockHeldJob" resultType="java.lang.Long" affectData="true" flushCache="true">
    select (<include refid="dev.agwp.server.job.store.HolderMapper.fencing_guard"/> <include refid="dialect.lock_row"/>)
      from <include refid="dialect.rows"/>
  </select>

  <!-- A restore advances attempts without a claim, so claimed_number is the last claim. Jobs from before 1.7.0 have none. -->
  <sql id="latest_attempt">
    case when state in ('claimed', 'succeeded') then attempts
         else coalesce(claimed_number, case when attempts_used > 0 then attempts else 0 end) end
  </sql>

  <!-- State and size come from one snapshot, so the size of an ended attempt is final. -->
  <select id="attempts" resultType="dev.agwp.server.job.log.Attempt">
    with requested as materialized (
      select (select seq from job_definition where job_id = value->>'job_id') as job_seq,
             cast(value->>'attempt' as bigint) as requested_attempt
        from <include refid="dialect.rows"/>
    ),
    resolved as materialized (
      select job_seq, job_id, queue, state, attempts, coalesce(requested_attempt, <include refid="latest_attempt"/>) as number
        from requested cross join job
       where seq = job_seq
    )
    select job_seq, job_id, queue, state as job_state, attempts as job_attempts, number,
           coalesce((select start_offset + octet_length(data)
                       from job_log_chunk
                      where seq = job_seq
                        and attempt = number
                      order by start_offset desc
                      limit 1), 0) as size
      from resolved
  </select>

  <select id="recordedAttempts" resultType="dev.agwp.server.job.log.AttemptId">
    select (select job_id from job where job.seq = recorded.seq) as job_id, attempt
      from (select seq, attempt from job_log_chunk where seq <include refid="dialect.is_among_ids"/>
             union
            select seq, attempt from job_attempt_error where seq <include refid="dialect.is_among_ids"/>) as recorded
     order by seq, attempt
  </select>

  <sql id="of_attempt">seq = #{attempt.jobSeq} and attempt = #{attempt.number}</sql>

  <select id="error" resultType="dev.agwp.server.job.log.AttemptError">
    select error_reason as reason, error_message as message, error_at as at_ms
      from job_attempt_error
     where <include refid="of_attempt"/>
  </select>

  <resultMap id="chunk" type="dev.agwp.server.job.log.Chunk">
    <constructor>
      <arg column="start_offset" javaType="_long"/>
      <arg column="weight_before" javaType="_long"/>
      <arg column="data" javaType="[B" typeHandler="org.apache.ibatis.type.ByteArrayTypeHandler"/>
    </constructor>
  </resultMap>

  <select id="lastChunk" resultMap="chunk">
    select start_offset, weight_before, data
      from job_log_chunk
     where <include refid="of_attempt"/>
     order by start_offset desc
     limit 1
  </select>

  <!-- The subquery finds the chunk that may contain the offset, where the index scan starts. -->
  <sql id="from_offset">
      from job_log_chunk
     where <include refid="of_attempt"/>
       and start_offset >= coalesce((select start_offset
                                       from job_log_chunk
                                      where <include refid="of_attempt"/>
                                        and start_offset &lt;= #{offset}
                                      order by start_offset desc
                                      limit 1), 0)
       and start_offset + octet_length(data) > #{offset}
       and start_offset &lt; #{attempt.size}
  </sql>

  <select id="chunks" resultMap="chunk">
    select start_offset, weight_before, data
    <include refid="from_offset"/>
     order by start_offset
     limit 32
  </select>

  <select id="storedBytes" resultType="long">
    select coalesce(sum(octet_length(data)), 0)
    <include refid="from_offset"/>
  </select>

  <insert id="save">
    insert into job_log_chunk (seq, attempt, start_offset, weight_before, data)
    values (#{attempt.jobSeq}, #{attempt.number}, #{chunk.offset}, #{chunk.weightBefore},
            #{chunk.data,typeHandler=org.apache.ibatis.type.ByteArrayTypeHandler})
        on conflict (seq, attempt, start_offset) do update set data = excluded.data
  </insert>

  <delete id="deleteBetween">
    delete from job_log_chunk
     where <include refid="of_attempt"/>
       and weight_before >= #{fromWeight}
       and weight_before &lt; #{untilWeight}
  </delete>

  <!-- The size of the logs and attempt errors of the enclosing statement's job. -->
  <sql id="bytes_of_job">
    (select coalesce(sum(octet_length(data)), 0) from job_log_chunk where job_log_chunk.seq = job.seq)
    + (select coalesce(sum(octet_length(job_attempt_error.error_message)), 0) from job_attempt_error where job_attempt_error.seq = job.seq)
  </sql>

</mapper>
