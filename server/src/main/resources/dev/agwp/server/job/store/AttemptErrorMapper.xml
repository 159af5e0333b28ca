<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "https://mybatis.org/dtd/mybatis-3-mapper.dtd">
<!-- The error of each attempt, which outlasts the last error of the job. -->
<mapper namespace="dev.agwp.server.job.store.AttemptErrorMapper">

  <insert id="addLastErrors">
    insert into job_attempt_error (seq, attempt, error_reason, error_message, error_at)
    select seq, attempts, error_reason, error_message, error_at
      from job
     where seq <include refid="dialect.is_among_ids"/>
        on conflict do nothing
  </insert>

  <!-- The claim has stored in measured_ms how long ago the replaced lease expired. -->
  <insert id="addExpiredLeases">
    insert into job_attempt_error (seq, attempt, error_reason, error_message, error_at)
    select seq, expired_attempt, 'lease_expired', 'The lease expired.', claimed_at - measured_ms
      from job
     where seq <include refid="dialect.is_among_ids"/>
        on conflict do nothing
  </insert>

</mapper>
