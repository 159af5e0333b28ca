<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "https://mybatis.org/dtd/mybatis-3-mapper.dtd">
<mapper namespace="dev.agwp.server.schedule.ScheduleMapper">

  <sql id="columns">name, cron, time_zone, queue, job, principal, missed_runs, paused, next_at, last_run_at, last_job_id</sql>

  <select id="lock" resultType="dev.agwp.server.schedule.ScheduleRow">
    select <include refid="columns"/>
      from schedule
     where name = #{name}
    <include refid="dialect.lock_row"/>
  </select>

  <select id="find" resultType="dev.agwp.server.schedule.ScheduleRow">
    select <include refid="columns"/>
      from schedule
     where name = #{name}
  </select>

  <sql id="of_page">
      from schedule
     where name &gt; #{afterName}
    <if test="patterns != null">
       and (<foreach collection="patterns" item="pattern" separator=" or ">queue <include refid="dialect.like_pattern"/></foreach>)
    </if>
     order by name
     limit #{schedulesMax}
  </sql>

  <select id="list" resultType="dev.agwp.server.schedule.ScheduleRow">
    select <include refid="columns"/>
    <include refid="of_page"/>
  </select>

  <select id="sizes" resultType="java.lang.Long">
    select octet_length(job)
    <include refid="of_page"/>
  </select>

  <insert id="add">
    insert into schedule (name, cron, time_zone, queue, job, principal, missed_runs, paused, next_at, last_run_at, last_job_id)
    values (#{row.name}, #{row.cron}, #{row.timeZone}, #{row.queue}, #{row.job}, #{row.principal}, #{row.missedRuns}, #{row.paused},
            #{row.nextAt,jdbcType=BIGINT}, #{row.lastRunAt,jdbcType=BIGINT}, #{row.lastJobId,jdbcType=VARCHAR})
        on conflict (name) do nothing
  </insert>

  <update id="change">
    update schedule
       set cron = #{row.cron},
           time_zone = #{row.timeZone},
           queue = #{row.queue},
           job = #{row.job},
           principal = #{row.principal},
           missed_runs = #{row.missedRuns},
           paused = #{row.paused},
           next_at = #{row.nextAt,jdbcType=BIGINT}
     where name = #{row.name}
  </update>

  <update id="moveOn">
    update schedule
       set next_at = #{row.nextAt,jdbcType=BIGINT},
           last_run_at = #{row.lastRunAt,jdbcType=BIGINT},
           last_job_id = #{row.lastJobId,jdbcType=VARCHAR}
     where name = #{row.name}
  </update>

  <delete id="remove">
    delete from schedule where name = #{name}
  </delete>

  <select id="due" resultType="java.lang.String" affectData="true" flushCache="true">
    select name
      from schedule
     where next_at &lt;= <include refid="dialect.now_ms"/>
    <if test="behindMsMax != null">
       and (missed_runs &lt;&gt; 'all' or next_at &gt;= <include refid="dialect.now_ms"/> - #{behindMsMax})
    </if>
    <foreach collection="notInZones" item="zone" open="and time_zone not in (" separator=", " close=")">#{zone}</foreach>
    <foreach collection="notNamed" item="name" open="and name not in (" separator=", " close=")">#{name}</foreach>
     order by next_at
     limit #{schedulesMax}
    <include refid="dialect.skip_locked"/>
  </select>

</mapper>
