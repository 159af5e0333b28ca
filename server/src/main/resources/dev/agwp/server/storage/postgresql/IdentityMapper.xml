<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "https://mybatis.org/dtd/mybatis-3-mapper.dtd">
<!-- Restores and failovers of PostgreSQL (ADR-0032). By default, every role may call the functions used here. -->
<mapper namespace="dev.agwp.server.storage.postgresql.IdentityMapper">

  <!--
    A dump gets a new table OID, a copy by "create database" a new database OID, and another cluster has another system identifier. The timeline
    is the first eight digits of the WAL file's name, because pg_control_checkpoint reports the old one until the first checkpoint.
  -->
  <select id="find" resultType="dev.agwp.server.storage.postgresql.IdentityMapper$Identity" databaseId="postgresql">
    select current_setting('transaction_read_only') = 'on' as read_only,
           cast(<choose>
             <when test="withSystemId">(select system_identifier from pg_control_system())</when>
             <otherwise>null</otherwise>
           </choose> as text) as system_id,
           (select oid from pg_database where datname = current_database()) || '/' || tableoid as object_ids,
           cast(<choose>
             <when test="withTimeline">
               case when current_setting('transaction_read_only') = 'off'
                    then cast('x' || left(pg_walfile_name(pg_current_wal_lsn()), 8) as bit(32)) end
             </when>
             <otherwise>null</otherwise>
           </choose> as bigint) as timeline,
           system_id as recorded_system_id, object_ids as recorded_object_ids, timeline as recorded_timeline
      from restore_guard
     where id = 1
  </select>

  <!-- A floor rises with a restore, because the lost claims started from that floor too. -->
  <update id="store" databaseId="postgresql">
    update restore_guard
       set system_id = #{identity.systemId,jdbcType=VARCHAR},
           object_ids = #{identity.objectIds},
           timeline = #{identity.timeline,jdbcType=BIGINT},
           token_floor = case when token_floor = 0 then 0 else greatest(token_floor, (select tokens_lifted from audit_head where id = 1)) end
     where id = 1
  </update>

  <!--
    Changes no job and no lease, so their holders continue. Each timeline adds a million, so that a second recovery of one backup gets higher tokens
    than the first. tokens_lifted is the sum of all earlier advances, and the first token of a new repo follows it.
  -->
  <select id="raiseTokens" resultType="java.lang.Long" affectData="true" flushCache="true" databaseId="postgresql">
    with step as (
      select 1000000 * greatest(1, cast(#{identity.timeline} as bigint) - cast(#{identity.recordedTimeline} as bigint)) as amount
    ), failover as (
      update restore_guard
         set timeline = #{identity.timeline},
             token_floor = coalesce((select tokens_lifted from audit_head where id = 1), token_floor) + (select amount from step),
             floor_job_seq = coalesce((select max(seq) from job), 0)
       where id = 1
         and timeline = #{identity.recordedTimeline}
      returning token_floor
    ), repos as (
      update lease_repo set last_token = last_token + (select amount from step) where exists (select from failover)
    ), head as (
      update audit_head set tokens_lifted = tokens_lifted + (select amount from step) where id = 1 and exists (select from failover)
    )
    select token_floor from failover
  </select>

</mapper>
