<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "https://mybatis.org/dtd/mybatis-3-mapper.dtd">
<mapper namespace="dev.agwp.server.access.TokenMapper">

  <!-- read_at is the database's clock: by it alone a token expires. -->
  <sql id="columns">
    id, secret_hash, principal, scopes, queues, created_at, expires_at, revoked_at, last_used_at,
    <include refid="dialect.now_ms"/> as read_at
  </sql>

  <!-- Without a lifetime the token does not expire. -->
  <insert id="create">
    insert into access_token (id, secret_hash, principal, scopes, queues, created_at, expires_at)
    values (#{id}, #{secretHash}, #{principal}, #{scopes}, #{queues}, <include refid="dialect.now_ms"/>,
            <include refid="dialect.now_ms"/> + #{lifetimeMs,jdbcType=BIGINT})
  </insert>

  <select id="anyEver" resultType="boolean">
    select exists (select 1 from access_token)
  </select>

  <select id="find" resultType="dev.agwp.server.access.TokenRow">
    select <include refid="columns"/>
      from access_token
     where id = #{id}
  </select>

  <select id="list" resultType="dev.agwp.server.access.TokenRow">
    select <include refid="columns"/>
      from access_token
     order by created_at, id
  </select>

  <!-- 0 rows: no such token, or one that was revoked before; when that was stays as it is. -->
  <update id="revoke">
    update access_token
       set revoked_at = <include refid="dialect.now_ms"/>
     where id = #{id}
       and revoked_at is null
  </update>

  <!-- Reads come here too, so it waits neither for the row nor for a standby. Nothing else may be in its transaction. -->
  <update id="used" databaseId="postgresql">
    update access_token
       set last_used_at = <include refid="dialect.now_ms"/>
     where id = (select id from access_token where id = #{id} for no key update skip locked)
       and set_config('synchronous_commit', 'off', true) = 'off'
  </update>

  <update id="used" databaseId="sqlite">
    update access_token
       set last_used_at = <include refid="dialect.now_ms"/>
     where id = #{id}
  </update>

</mapper>
