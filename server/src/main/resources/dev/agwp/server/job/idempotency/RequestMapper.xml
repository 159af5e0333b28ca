<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "https://mybatis.org/dtd/mybatis-3-mapper.dtd">
<mapper namespace="dev.agwp.server.job.idempotency.RequestMapper">

  <!-- 24 hours ago. The subquery reads the clock once, so that the index can be used. -->
  <sql id="expiry">(select <include refid="dialect.now_ms"/> - 86400000)</sql>

  <!-- A conflict locks the existing row even if the condition is false, so the row is still there when find reads it. -->
  <select id="reserve" resultType="string" affectData="true" flushCache="true">
    insert into enqueue_request (principal, request_id, body_digest, job_id, created_at)
    select #{principal}, value->>'request_id', value->>'body_digest', value->>'job_id', <include refid="dialect.now_ms"/>
      from <include refid="dialect.rows"/>
     where true
        on conflict (principal, request_id) do update
       set body_digest = excluded.body_digest, job_id = excluded.job_id, created_at = excluded.created_at
     where enqueue_request.created_at &lt; <include refid="expiry"/>
    returning request_id
  </select>

  <select id="find" resultType="dev.agwp.server.job.idempotency.RequestMapper$Request">
    select request_id, body_digest, job_id
      from enqueue_request
     where principal = #{principal}
       and request_id <include refid="dialect.is_among_names"/>
  </select>

  <!-- The rows exist. An upsert finds each by its key, where a join may read all requests of the principal. -->
  <insert id="setJobs">
    insert into enqueue_request (principal, request_id, body_digest, job_id, created_at)
    select #{principal}, value->>'request_id', value->>'body_digest', value->>'job_id', 0
      from <include refid="dialect.rows"/>
     where true
        on conflict (principal, request_id) do update set job_id = excluded.job_id
  </insert>

  <select id="anyExpired" resultType="boolean">
    select exists (select 1 from enqueue_request where created_at &lt; <include refid="expiry"/>)
  </select>

  <!-- On PostgreSQL, a join on the primary key may read the whole table. -->
  <sql id="row_id" databaseId="postgresql">ctid</sql>
  <sql id="row_id" databaseId="sqlite">principal, request_id</sql>
  <sql id="is_expired" databaseId="postgresql">ctid = any (array(select ctid from expired))</sql>
  <sql id="is_expired" databaseId="sqlite">(principal, request_id) in (select principal, request_id from expired)</sql>

  <delete id="deleteExpired">
    with expired as materialized (
      select <include refid="row_id"/>
        from enqueue_request
       where created_at &lt; <include refid="expiry"/>
       order by created_at
       limit #{limit}
      <include refid="dialect.skip_locked"/>
    )
    delete from enqueue_request where <include refid="is_expired"/>
  </delete>

</mapper>
