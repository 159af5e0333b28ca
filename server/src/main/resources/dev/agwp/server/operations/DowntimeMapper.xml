<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "https://mybatis.org/dtd/mybatis-3-mapper.dtd">
<!-- Each lease that was valid when the downtime began gets back the time that it had left. -->
<mapper namespace="dev.agwp.server.operations.DowntimeMapper">

  <select id="isRecorded" resultType="_boolean">
    select exists (select 1 from downtime)
  </select>

  <select id="end" resultType="dev.agwp.server.operations.DowntimeMapper$Period" affectData="true" flushCache="true">
    delete from downtime
    returning started_at, <include refid="dialect.now_ms"/> - started_at as duration_ms
  </select>

  <!--
    An attempt's timeout is not extended, because the worker kept running. A claimable job's lease was already found to have expired. recheck_at
    stays in the past, and the next check of due jobs moves it to the end of the lease. updated_at moves too, because a heartbeat derives the
    default length of the lease from it.
  -->
  <update id="extendClaims">
    update job
       set lease_expires_at = case when <include refid="dev.agwp.server.job.store.JobMapper.timeout_at"/> &lt; lease_expires_at + #{durationMs}
                                   then <include refid="dev.agwp.server.job.store.JobMapper.timeout_at"/> else lease_expires_at + #{durationMs} end,
           updated_at = updated_at + #{durationMs}
     where recheck_at is not null
       and state = 'claimed'
       and not claimable
       and lease_expires_at &gt; #{startedAt}
  </update>

  <update id="extendKeptKeys">
    update kept_key set expires_at = expires_at + #{durationMs} where expires_at &gt; #{startedAt}
  </update>

  <update id="extendFileLeases">
    update lease
       set expires_at = expires_at + #{durationMs}
     where (repo, fencing_token) in (select repo, fencing_token from lease_path where held)
       and acquired_at &lt;= #{startedAt}
       and expires_at &gt; #{startedAt}
  </update>

</mapper>
