<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "https://mybatis.org/dtd/mybatis-3-mapper.dtd">
<mapper namespace="dev.agwp.server.job.store.KeptKeyMapper">

  <!-- Also locks a queued job, which could otherwise be claimed between this statement and its cancellation. -->
  <insert id="keep">
    with live as materialized (
      select queue, job_id, attempts, concurrency_key, claimed_by, lease_expires_at, state
        from job
       where job_id = #{jobId}
         and concurrency_key is not null
      <include refid="dialect.lock_row"/>
    )
    insert into kept_key (queue, job_id, attempts, concurrency_key, holder, expires_at)
    select queue, job_id, attempts, concurrency_key, claimed_by, lease_expires_at
      from live
     where state = 'claimed'
       and coalesce((select keep_key_after_cancel from queue where name = live.queue), true)
  </insert>

  <delete id="deleteExpired">
    delete from kept_key
     where queue = (select queue from job where job_id = #{jobId})
       and expires_at &lt;= <include refid="dialect.now_ms"/>
  </delete>

  <delete id="free">
    delete from kept_key
     where queue = #{queue}
       and job_id = #{jobId}
       and holder = #{holder}
       and attempts = coalesce(#{token,jdbcType=BIGINT}, attempts)
  </delete>

</mapper>
