<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "https://mybatis.org/dtd/mybatis-3-mapper.dtd">
<mapper namespace="dev.agwp.server.attestation.AttestationMapper">

  <!-- Called in the transaction of the completions that won, after their UPDATE. -->
  <insert id="store" databaseId="postgresql">
    insert into attestation (job_id, attempts, media_type, digest, body, encoding, stored_at)
    select job_id, attempts, media_type, digest, body, encoding, (select <include refid="dialect.now_ms"/>)
      from unnest(#{jobIds,typeHandler=dev.agwp.server.storage.Arrays},
                  #{attempts,typeHandler=dev.agwp.server.storage.Arrays},
                  #{mediaTypes,typeHandler=dev.agwp.server.storage.Arrays},
                  #{digests,typeHandler=dev.agwp.server.storage.Arrays},
                  #{bodies,typeHandler=dev.agwp.server.storage.Arrays},
                  #{encodings,typeHandler=dev.agwp.server.storage.Arrays})
           as given (job_id, attempts, media_type, digest, body, encoding)
  </insert>

  <!-- SQLite has no arrays, and nothing is sent anywhere. -->
  <insert id="store" databaseId="sqlite">
    insert into attestation (job_id, attempts, media_type, digest, body, encoding, stored_at)
    values
    <foreach collection="rows" item="row" separator=", ">
      (#{row.jobId}, #{row.attempts}, #{row.attestation.mediaType}, #{row.attestation.digest}, #{row.attestation.encoded.bytes},
       #{row.attestation.encoded.encoding,jdbcType=VARCHAR}, <include refid="dialect.now_ms"/>)
    </foreach>
  </insert>

  <!-- Read as bytes: for a column of type BLOB MyBatis would ask for a Blob, which sqlite-jdbc does not have. -->
  <resultMap id="stored" type="dev.agwp.server.attestation.StoredAttestation">
    <constructor>
      <arg column="media_type" javaType="string"/>
      <arg column="digest" javaType="string"/>
      <arg column="body" javaType="[B" typeHandler="org.apache.ibatis.type.ByteArrayTypeHandler"/>
      <arg column="encoding" javaType="string"/>
      <arg column="queue" javaType="string"/>
    </constructor>
  </resultMap>

  <select id="find" resultMap="stored">
    select media_type, digest, body, encoding, queue
      from attestation
     where job_id = #{jobId}
  </select>

  <!-- More completions with faults in their evidence; how many there were of each. -->
  <select id="countFaults" resultType="dev.agwp.server.attestation.FaultRow" affectData="true" flushCache="true">
    insert into attestation_fault (queue, principal, worker, kind, completions, last_at)
    values
    <foreach collection="rows" item="row" separator=", ">
      (#{row.queue}, #{row.principal}, #{row.worker}, #{row.kind}, #{row.completions}, <include refid="dialect.now_ms"/>)
    </foreach>
        on conflict (queue, principal, worker, kind) do update
       set completions = attestation_fault.completions + excluded.completions,
           last_at = excluded.last_at
    returning queue, principal, worker, kind, completions, last_at
  </select>

  <!-- Drops the faults of a queue that did not come for longer than keptMs. -->
  <delete id="forgetFaults">
    delete from attestation_fault
     where queue = #{queue}
       and last_at &lt; <include refid="dialect.now_ms"/> - #{keptMs}
  </delete>

  <!-- Whose evidence has which faults, latest first; of every queue where none is named. -->
  <select id="faults" resultType="dev.agwp.server.attestation.FaultRow">
    select queue, principal, worker, kind, completions, last_at
      from attestation_fault
     where last_at &gt;= <include refid="dialect.now_ms"/> - #{keptMs}
    <if test="queue != null">
       and queue = #{queue}
    </if>
     order by last_at desc, queue, principal, worker, kind
     limit #{rowsMax}
  </select>

</mapper>
