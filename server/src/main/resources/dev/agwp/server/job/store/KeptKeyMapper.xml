<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "https://mybatis.org/dtd/mybatis-3-mapper.dtd">
<mapper namespace="dev.agwp.server.job.store.KeptKeyMapper">

  <select id="keep" resultType="string" affectData="true" flushCache="true">
    insert into kept_key (queue, job_id, attempts, concurrency_key, holder, expires_at)
    select queue, job_id, attempts, concurrency_key, claimed_by, lease_expires_at
      from job
     where seq <include refid="dialect.is_among_ids"/>
       and concurrency_key is not null
       and coalesce((select keep_key_after_cancel from queue where name = job.queue), true)
    returning queue
  </select>

  <delete id="deleteExpired">
    delete from kept_key
     where queue <include refid="dialect.is_among_names"/>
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
