<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "https://mybatis.org/dtd/mybatis-3-mapper.dtd">
<!-- How many jobs each queue has, and how many of them have finished in each way (ADR-0034). -->
<mapper namespace="dev.agwp.server.queue.CountMapper">

  <!-- Several rows per queue, which are to be summed. -->
  <sql id="counts">
    (select queue, jobs, succeeded, failed, dead, cancelled from job_count
      union all
     select queue, jobs, succeeded, failed, dead, cancelled from job_count_change) as counts
  </sql>

  <sql id="changes">
    select value->>'queue', cast(value->>'jobs' as bigint), cast(value->>'succeeded' as bigint), cast(value->>'failed' as bigint),
           cast(value->>'dead' as bigint), cast(value->>'cancelled' as bigint)
      from <include refid="dialect.rows"/>
     where true
  </sql>

  <sql id="add_to_total">
    on conflict (queue) do update
       set jobs = job_count.jobs + excluded.jobs,
           succeeded = job_count.succeeded + excluded.succeeded,
           failed = job_count.failed + excluded.failed,
           dead = job_count.dead + excluded.dead,
           cancelled = job_count.cancelled + excluded.cancelled
  </sql>

  <insert id="add" databaseId="sqlite">
    insert into job_count (queue, jobs, succeeded, failed, dead, cancelled) <include refid="changes"/> <include refid="add_to_total"/>
  </insert>

  <!-- One statement with the audit events and the commit, so that counting costs no round trip. -->
  <insert id="addAndCommit" databaseId="postgresql">
    with counted as (insert into job_count_change (queue, jobs, succeeded, failed, dead, cancelled) <include refid="changes"/>)
    <include refid="dev.agwp.server.audit.AuditMapper.append_and_commit"/>
  </insert>

  <!-- Replicas may do this concurrently: each deletes the rows that are not locked, and updates the totals in the same order. -->
  <select id="sumChanges" resultType="int" databaseId="postgresql" affectData="true" flushCache="true">
    with deleted as (
      delete from job_count_change
       where ctid = any (array(select ctid from job_count_change limit #{limit} for update skip locked))
      returning queue, jobs, succeeded, failed, dead, cancelled
    ), added as (
      insert into job_count (queue, jobs, succeeded, failed, dead, cancelled)
      select queue, sum(jobs), sum(succeeded), sum(failed), sum(dead), sum(cancelled) from deleted group by queue order by queue
      <include refid="add_to_total"/>
    )
    select count(*) from deleted
  </select>

</mapper>
