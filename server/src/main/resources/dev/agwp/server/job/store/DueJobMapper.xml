<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "https://mybatis.org/dtd/mybatis-3-mapper.dtd">
<!-- Jobs whose delay or lease has expired. -->
<mapper namespace="dev.agwp.server.job.store.DueJobMapper">

  <!-- Excludes claims that have timed out, which AttemptTimeouts ends. -->
  <sql id="expired">
    (state = 'claimed' and lease_expires_at &lt;= now_ms
     and coalesce(<include refid="dev.agwp.server.job.store.JobMapper.timeout_at"/> &gt; now_ms, true))
  </sql>

  <sql id="spent">(<include refid="expired"/> and attempts_used &gt;= max_attempts)</sql>

  <sql id="ends">
    (<include refid="spent"/>
     or not <include refid="dev.agwp.server.job.store.JobMapper.has_numbers"/> and (<include refid="expired"/> or state = 'queued'))
  </sql>

  <!--
    Looks at rows whose recheck_at has come: a scheduled job becomes claimable, a claim whose lease ran out does too, or ends dead
    when that was its last attempt, and a claim that was kept by heartbeats is put off to the end of its lease. Dead ends too what has no claim
    number left. A claim with a timeout is due again at that time, even if its lease has expired.
  -->
  <select id="settleDue" resultType="dev.agwp.server.job.store.SettledJob" affectData="true" flushCache="true">
    with clock as materialized (select <include refid="dialect.now_ms"/> as now_ms),
    due as materialized (
      select seq as due_seq, (select now_ms from clock) as now_ms
        from job
       where recheck_at between #{dueAtMin} and (select now_ms from clock)
       order by recheck_at
       limit cast(#{jobsMax} as bigint)
      <include refid="dialect.skip_locked"/>
    )
    update job
       set state = case when <include refid="ends"/> then 'dead' else state end,
           claimable = (state = 'queued' or <include refid="expired"/>) and not <include refid="ends"/>,
           recheck_at = case when state &lt;&gt; 'claimed' or <include refid="ends"/> then null
                         when <include refid="expired"/> or <include refid="dev.agwp.server.job.store.JobMapper.timeout_at"/> &lt; lease_expires_at
                         then <include refid="dev.agwp.server.job.store.JobMapper.timeout_at"/>
                         else lease_expires_at end,
           lease_expires_at = case when <include refid="ends"/> then null else lease_expires_at end,
           finished_at = case when <include refid="ends"/> then now_ms end,
           error_reason = case when <include refid="spent"/> then 'lease_expired'
                               when <include refid="ends"/> then 'no_claims_left' else error_reason end,
           error_message = case when <include refid="spent"/> then 'The lease of the last allowed attempt ran out.'
                                when <include refid="ends"/> then 'The job has reached the maximum fencing token and cannot be claimed again.'
                                else error_message end,
           error_at = case when <include refid="ends"/> then now_ms else error_at end,
           updated_at = case when <include refid="ends"/> then now_ms else updated_at end
      from due
     where seq = due_seq
    returning <include refid="dev.agwp.server.job.store.JobMapper.header"/>, claimable, claimed_by,
              <include refid="dialect.now_ms"/> as settled_at,
              case when state = 'claimed' then <include refid="dev.agwp.server.job.store.JobMapper.timeout_at"/> end as timeout_at
  </select>

  <!-- Of claims that settleDue has just found expired: where the job or its queue has a delay, the claim ends, and with it its place in a limit. -->
  <select id="backOff" resultType="dev.agwp.server.job.store.JobHeader" affectData="true" flushCache="true">
    update job
       set state = 'queued',
           claimable = false,
           run_at = lease_expires_at + <include refid="dev.agwp.server.job.store.JobMapper.queue_delay_ms"/>,
           recheck_at = lease_expires_at + <include refid="dev.agwp.server.job.store.JobMapper.queue_delay_ms"/>,
           claimed_by = null,
           lease_expires_at = null,
           error_reason = 'lease_expired',
           error_message = 'The lease expired.',
           error_at = lease_expires_at,
           updated_at = <include refid="dialect.now_ms"/>
     where seq <include refid="dialect.is_among_ids"/>
       and <include refid="dev.agwp.server.job.store.JobMapper.queue_delay_ms"/> is not null
    returning <include refid="dev.agwp.server.job.store.JobMapper.header"/>
  </select>

  <!-- Milliseconds until the next row is due; negative when it is overdue, null when none is. -->
  <select id="millisUntilDue" resultType="java.lang.Long">
    select recheck_at - <include refid="dialect.now_ms"/>
      from job
     where recheck_at >= #{dueAtMin}
     order by recheck_at
     limit 1
  </select>

</mapper>
