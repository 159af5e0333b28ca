<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "https://mybatis.org/dtd/mybatis-3-mapper.dtd">
<!-- Advances fencing tokens after a restore. -->
<mapper namespace="dev.agwp.server.job.store.RestoreMapper">

  <!--
    After a restore: the claims since the backup had numbers that this database knows nothing of (ADR-0032). Whatever may be claimed again
    goes on above them. What was claimed is queued again, as if it was released: nobody can know who holds it.
  -->
  <sql id="room">attempts &lt; 4294967295 - #{by}</sql>

  <update id="liftAttempts">
    update job
       set attempts = case when <include refid="room"/> then attempts + #{by} else 4294967295 end,
           state = case when state = 'claimed' then 'queued' else state end,
           claimable = (claimable or state = 'claimed') and <include refid="room"/>,
           recheck_at = case when state in ('dead', 'cancelled') then null
                         when not <include refid="room"/> then <include refid="dialect.now_ms"/>
                         when state = 'queued' then recheck_at end,
           attempts_used = case when state = 'claimed' then attempts_used - 1 else attempts_used end,
           claimed_by = case when state &lt;&gt; 'claimed' then claimed_by end,
           lease_expires_at = null
     where seq &gt; #{afterSeq}
       and seq &lt;= #{upToSeq}
       and state in ('queued', 'claimed', 'dead', 'cancelled')
  </update>

  <select id="firstSeqFrom" resultType="java.lang.Long">
    select min(seq) from job where seq &gt;= #{seq}
  </select>

</mapper>
