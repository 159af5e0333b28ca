<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "https://mybatis.org/dtd/mybatis-3-mapper.dtd">
<!-- The audit log (ADR-0020). Events are written with the change they are of, and moved to audit_event in an order. -->
<mapper namespace="dev.agwp.server.audit.AuditMapper">

  <!-- The last statement of a transaction that changed something: one row (ADR-0028). Nobody waits for anybody here: no shared row, no order. -->
  <sql id="append_and_commit">
    insert into audit_segment (created_at, preimages)
    values (<include refid="dialect.now_ms"/>, <include refid="dialect.list"/>)
    <include refid="dialect.and_commit"/>
  </sql>

  <insert id="append">
    <include refid="append_and_commit"/>
  </insert>

  <select id="now" resultType="long">
    select <include refid="dialect.now_ms"/>
  </select>

  <!-- Read as bytes: for a column of type BLOB MyBatis would ask for a Blob, which sqlite-jdbc does not have. -->
  <resultMap id="head" type="dev.agwp.server.audit.HeadRow">
    <constructor>
      <arg column="log_id" javaType="string"/>
      <arg column="seq" javaType="_long"/>
      <arg column="chain_hash" javaType="[B" typeHandler="org.apache.ibatis.type.ByteArrayTypeHandler"/>
      <arg column="sealed_at" javaType="long"/>
    </constructor>
  </resultMap>

  <resultMap id="cut" type="dev.agwp.server.audit.CutRow">
    <constructor>
      <arg column="seq" javaType="_long"/>
      <arg column="chain_hash" javaType="[B" typeHandler="org.apache.ibatis.type.ByteArrayTypeHandler"/>
      <arg column="checkpoint" javaType="string"/>
    </constructor>
  </resultMap>

  <resultMap id="pending" type="dev.agwp.server.audit.PendingRow">
    <constructor>
      <arg column="event_id" javaType="_long"/>
      <arg column="preimages" javaType="[[B" typeHandler="dev.agwp.server.storage.Arrays"/>
    </constructor>
  </resultMap>

  <resultMap id="event" type="dev.agwp.server.audit.EventRow">
    <constructor>
      <arg column="seq" javaType="_long"/>
      <arg column="preimage" javaType="[B" typeHandler="org.apache.ibatis.type.ByteArrayTypeHandler"/>
      <arg column="chain_hash" javaType="[B" typeHandler="org.apache.ibatis.type.ByteArrayTypeHandler"/>
    </constructor>
  </resultMap>

  <!-- No row: another server is sealing, or has sealed since the head was read. Who stands still while it has the lock loses it. -->
  <select id="lockHead" resultType="java.lang.Long">
    select seq, <include refid="dialect.idle_for_2s_at_most"/>
      from audit_head
     where seq = #{seqBefore}
    <include refid="dialect.skip_locked"/>
  </select>

  <!--
    What is sealed next: as many rows as it takes to have so many events. An event that its transaction has not committed yet is not seen and
    comes later; it cannot be the cause of one that is seen, whose transaction would have waited for it.
  -->
  <select id="pending" resultMap="pending">
    with next as (
      select event_id, sum(events) over (order by event_id) - events as events_before
        from (select event_id, events from audit_segment order by event_id limit #{eventsMax}) as oldest
    )
    select event_id, preimages
      from audit_segment
     where event_id &lt;= (select max(event_id) from next where events_before &lt; #{eventsMax})
     order by event_id
  </select>

  <!-- Gives events their place in the log, after the last one there. The unique seq refuses a second event for the same place. -->
  <insert id="seal">
    insert into audit_event (seq, preimage, chain_hash)
    select case when #{seqBefore} + place * #{step} &lt; #{seq} then #{seqBefore} + place * #{step} else #{seq} end,
           bytes, substr(#{chainHashes}, cast(32 * place - 31 as integer), 32)
      from <include refid="dialect.list_as_rows"/>
  </insert>

  <delete id="dropSegments">
    delete from audit_segment
     where event_id <include refid="dialect.is_among_ids"/>
  </delete>

  <!-- 0 rows: somebody else has sealed since the head was read. -->
  <update id="moveHead">
    update audit_head
       set seq = #{seq},
           chain_hash = #{chainHash},
           sealed_at = <include refid="dialect.now_ms"/>
     where seq = #{seqBefore}
  </update>

  <!-- How long the oldest pending event has waited; null when there is none. -->
  <select id="unsealedAgeMs" resultType="java.lang.Long">
    select <include refid="dialect.now_ms"/> - created_at
      from (select event_id, created_at from audit_segment order by event_id limit 1) as oldest
  </select>

  <select id="findHead" resultMap="head">
    select log_id, seq, chain_hash, sealed_at
      from audit_head
  </select>

  <update id="noteRestore">
    update audit_head
       set restored_at = <include refid="dialect.now_ms"/>,
           tokens_lifted = tokens_lifted + #{liftedBy}
  </update>

  <select id="restoredAt" resultType="java.lang.Long">
    select restored_at
      from audit_head
     where restored_at is not null
  </select>

  <select id="findCut" resultMap="cut">
    select seq, chain_hash, checkpoint
      from audit_cut
  </select>

  <!-- 0 rows: the log was cut there already. A server that stood still in the middle must not bring an earlier cut back. -->
  <insert id="noteCut">
    insert into audit_cut (id, seq, chain_hash, checkpoint)
    values (1, #{seq}, #{chainHash}, #{checkpoint})
        on conflict (id) do update set seq = excluded.seq, chain_hash = excluded.chain_hash, checkpoint = excluded.checkpoint
     where audit_cut.seq &lt; excluded.seq
  </insert>

  <!-- The oldest events, which must have been cut off before. -->
  <delete id="removeCut">
    delete from audit_event
     where seq &lt;= #{upToSeq}
       and seq &lt; (select min(seq) from audit_event) + #{eventsMax}
  </delete>

  <!-- Whoever has tampered may have put a row at the greatest number there is. PostgreSQL calls the result of the case seq too. -->
  <select id="rows" resultMap="event">
    select seq, preimage, chain_hash
      from audit_event
     where seq &gt; #{after}
       and seq &lt;= (select case when seq &lt; 9223372036854775807 - #{places} then seq + #{places} else seq end
                       from audit_event
                      where seq &gt; #{after}
                      order by audit_event.seq
                      limit 1)
     order by seq
     limit #{rowsMax}
  </select>

</mapper>
