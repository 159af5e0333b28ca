<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "https://mybatis.org/dtd/mybatis-3-mapper.dtd">
<mapper namespace="dev.agwp.server.attestation.KeyMapper">

  <!-- The number is "agwpsign" in ASCII. -->
  <select id="lockToAdd" resultType="int" affectData="true" flushCache="true" databaseId="postgresql">
    select count(pg_advisory_xact_lock(7018709869136537454))
  </select>

  <!-- 0 rows: the key is known already, or the principal has as many as it may. -->
  <insert id="add">
    insert into attestation_key (key_id, principal, public_key, created_at)
    select #{keyId}, #{principal}, #{publicKey}, <include refid="dialect.now_ms"/>
     where (select count(*) from attestation_key where principal = #{principal} and revoked_at is null) &lt; #{keysMax}
        on conflict (key_id) do nothing
  </insert>

  <!-- Read as bytes: for a column of type BLOB MyBatis would ask for a Blob, which sqlite-jdbc does not have. -->
  <resultMap id="key" type="dev.agwp.server.attestation.KeyRow">
    <constructor>
      <arg column="key_id" javaType="string"/>
      <arg column="principal" javaType="string"/>
      <arg column="public_key" javaType="[B" typeHandler="org.apache.ibatis.type.ByteArrayTypeHandler"/>
      <arg column="created_at" javaType="_long"/>
      <arg column="revoked_at" javaType="java.lang.Long"/>
    </constructor>
  </resultMap>

  <select id="find" resultMap="key">
    select key_id, principal, public_key, created_at, revoked_at
      from attestation_key
     where key_id = #{keyId}
  </select>

  <select id="list" resultMap="key">
    select key_id, principal, public_key, created_at, revoked_at
      from attestation_key
     order by principal, created_at, key_id
  </select>

  <!-- 0 rows: no such key, or revoked before. -->
  <update id="revoke">
    update attestation_key
       set revoked_at = <include refid="dialect.now_ms"/>
     where key_id = #{keyId}
       and revoked_at is null
  </update>

</mapper>
