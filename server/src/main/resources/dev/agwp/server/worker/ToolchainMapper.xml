<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "https://mybatis.org/dtd/mybatis-3-mapper.dtd">
<mapper namespace="dev.agwp.server.worker.ToolchainMapper">

  <insert id="store">
    with clock as materialized (select <include refid="dialect.now_ms"/> as now_ms)
    insert into worker_toolchain (queue, holder, toolchain, changed_at, reported_at)
    select #{queue}, #{holder}, #{toolchain}, now_ms, now_ms
      from clock
     where true
        on conflict (queue, holder) do update
       set toolchain = excluded.toolchain,
           changed_at = case when excluded.toolchain = worker_toolchain.toolchain then worker_toolchain.changed_at else excluded.changed_at end,
           reported_at = excluded.reported_at
  </insert>

  <!-- After the clock was set back, a report from the future would hide every newer one. -->
  <delete id="deleteExpired">
    delete from worker_toolchain
     where queue = #{queue}
       and abs(reported_at - (select <include refid="dialect.now_ms"/>)) > #{ttlMs}
  </delete>

  <!-- A worker that has not reported since another one started may have been replaced by it, for example in an upgrade. -->
  <select id="current" resultType="string">
    select distinct toolchain
      from worker_toolchain
     where queue = #{queue}
       and (reported_at = (select max(reported_at) from worker_toolchain where queue = #{queue})
            or (reported_at >= (select <include refid="dialect.now_ms"/>) - #{ttlMs}
                and reported_at >= (select max(changed_at) from worker_toolchain where queue = #{queue})))
     order by toolchain
  </select>

</mapper>
