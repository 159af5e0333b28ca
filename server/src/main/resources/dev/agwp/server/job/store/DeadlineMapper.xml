<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "https://mybatis.org/dtd/mybatis-3-mapper.dtd">
<mapper namespace="dev.agwp.server.job.store.DeadlineMapper">

  <!-- The subquery reads the clock once, so that the index can be used. -->
  <sql id="has_passed">start_by &lt;= (select <include refid="dialect.now_ms"/>)</sql>

  <insert id="add">
    insert into job_deadline (start_by, job_id)
    select cast(value->>'start_by' as bigint), value->>'job_id' from <include refid="dialect.rows"/>
  </insert>

  <select id="anyPassed" resultType="boolean">
    select exists (select 1 from job_deadline where <include refid="has_passed"/>)
  </select>

  <!-- On PostgreSQL, a join on the primary key may read the whole table. -->
  <sql id="row_id" databaseId="postgresql">ctid</sql>
  <sql id="row_id" databaseId="sqlite">start_by, job_id</sql>
  <sql id="is_taken" databaseId="postgresql">ctid = any (array(select ctid from taken))</sql>
  <sql id="is_taken" databaseId="sqlite">(start_by, job_id) in (select start_by, job_id from taken)</sql>

  <select id="takePassed" resultType="string" affectData="true" flushCache="true">
    with taken as materialized (
      select <include refid="row_id"/>
        from job_deadline
       where <include refid="has_passed"/>
       order by start_by, job_id
       limit #{limit}
      <include refid="dialect.skip_locked"/>
    )
    delete from job_deadline
     where <include refid="is_taken"/>
    returning job_id
  </select>

</mapper>
