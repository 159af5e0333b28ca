<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "https://mybatis.org/dtd/mybatis-3-mapper.dtd">
<mapper namespace="dev.agwp.server.job.step.SignalMapper">

  <sql id="of_job">from job where job.seq = job_signal.seq</sql>

  <sql id="columns_but_value">
    (select job_id <include refid="of_job"/>) as job_id, (select queue <include refid="of_job"/>) as queue,
    (select unique_key <include refid="of_job"/>) as unique_key, name, principal, sent_at
  </sql>

  <select id="find" resultType="dev.agwp.server.job.step.SignalRow">
    select <include refid="columns_but_value"/>, value from job_signal where seq = #{jobSeq} and name = #{name}
  </select>

  <select id="findByRequest" resultType="dev.agwp.server.job.step.SignalRow">
    select <include refid="columns_but_value"/>, value from job_signal where request_id = #{requestId} and principal = #{principal}
  </select>

  <select id="pending" resultType="dev.agwp.server.job.step.SignalRow">
    select <include refid="columns_but_value"/>, cast(null as text) as value
      from job_signal
     where seq = #{jobSeq}
       and (select signal from job_step where job_step.seq = job_signal.seq and job_step.name = job_signal.name) is null
     order by sent_at, name
  </select>

  <select id="usage" resultType="dev.agwp.server.job.step.SignalMapper$Usage">
    select count(*) as signals, coalesce(sum(octet_length(value)), 0) as bytes from job_signal where seq = #{jobSeq}
  </select>

  <insert id="add">
    insert into job_signal (seq, name, principal, request_id, sent_at, value)
    values (#{jobSeq}, #{signal.name}, #{signal.principal}, #{requestId,jdbcType=VARCHAR}, #{signal.sentAt}, #{signal.value})
  </insert>

</mapper>
