<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE mapper PUBLIC "-//mybatis.org//DTD Mapper 3.0//EN" "https://mybatis.org/dtd/mybatis-3-mapper.dtd">
<mapper namespace="dev.agwp.server.operations.DatabaseMapper">

  <!-- By name, because an application can have its own tables in the same schema. -->
  <sql id="is_ours">
    <bind name="ourTables" value="@dev.agwp.server.operations.SchemaFile@postgresqlTables()"/>
    (relname = 'schema_history' or relname = any (#{ourTables,typeHandler=dev.agwp.server.storage.Arrays}))
  </sql>

  <select id="sizes" resultType="dev.agwp.server.operations.SizeRow" databaseId="postgresql">
    select relname as name, pg_total_relation_size(oid) as bytes, pg_stat_get_dead_tuples(oid) as dead_rows, cast(null as bigint) as free_bytes
      from pg_class
     where relkind = 'r'
       and relnamespace = (select oid from pg_namespace where nspname = current_schema())
       and <include refid="is_ours"/>
     order by relname
  </select>

  <select id="sizes" resultType="dev.agwp.server.operations.SizeRow" databaseId="sqlite">
    select 'all' as name, page_count * page_size as bytes, null as dead_rows, freelist_count * page_size as free_bytes
      from pragma_page_count, pragma_page_size, pragma_freelist_count
  </select>

  <!-- Of any program: a backup, or somebody's prompt, which between two statements has only its xid. Of other roles with pg_read_all_stats. -->
  <select id="oldestTransactionAgeSeconds" resultType="java.lang.Double" databaseId="postgresql">
    select coalesce(max(extract(epoch from clock_timestamp() - began)), 0)
      from (select xact_start as began
              from pg_stat_activity
             where (backend_xmin is not null or backend_xid is not null)
               and datname = current_database()
             union all
            select prepared from pg_prepared_xacts where database = current_database()) as transactions
  </select>

  <select id="oldestTransactionAgeSeconds" resultType="java.lang.Double" databaseId="sqlite">
    select null
  </select>

  <!-- And on their indexes, each of which a statement locks to be planned. -->
  <sql id="locks_on_our_tables">
    from pg_locks
    left join pg_index on indexrelid = relation and indislive
    join pg_class on pg_class.oid = coalesce(indrelid, relation)
   where database = (select oid from pg_database where datname = current_database())
     and relnamespace = (select oid from pg_namespace where nspname = current_schema())
     and relkind = 'r'
     and <include refid="is_ours"/>
  </sql>

  <!--
    In place of one that waits itself, whom it waits for. Not autovacuum, which has no user and gives way.
    A prepared transaction has the process id 0. Who waits for a row has a lock on its table; our advisory locks are all of one class.
    An index that is built concurrently waits for the virtualxid of older transactions, and no call for it.
  -->
  <select id="blockers" resultType="string" databaseId="postgresql">
    with recursive in_the_way (blocker) as (
      select unnest(pg_blocking_pids(pid))
        from pg_stat_activity
       where datname = current_database()
         and wait_event_type = 'Lock'
         and wait_event &lt;&gt; 'virtualxid'
         and query_start &lt; clock_timestamp() - interval '1 second'
         and pid in (select pid <include refid="locks_on_our_tables"/> and not (granted and mode = 'AccessShareLock')
                      union
                     select pid from pg_locks where locktype = 'advisory' and classid = 1634170736 and not granted)
       union
      select coalesce(pid, 0)
      <include refid="locks_on_our_tables"/>
         and locktype = 'relation'
         and granted
         and (mode in ('ShareLock', 'ShareRowExclusiveLock', 'ExclusiveLock', 'AccessExclusiveLock')
              or virtualtransaction <include refid="dialect.is_among_names"/>)
       union
      select unnest(pg_blocking_pids(blocker)) from in_the_way
    )
    select blocker || coalesce(' (' || nullif(application_name, '') || ')', '')
      from in_the_way
      left join pg_stat_activity on pid = blocker
     where cardinality(pg_blocking_pids(blocker)) = 0
       and (blocker = 0 or usesysid is not null)
  </select>

  <!-- Which rows is not told. One whose statement has found none has no id of a transaction yet. -->
  <select id="holdersOfRows" resultType="string" databaseId="postgresql">
    select distinct virtualtransaction
    <include refid="locks_on_our_tables"/>
       and granted
       and mode in ('RowShareLock', 'RowExclusiveLock')
       and virtualtransaction in (select virtualtransaction from pg_locks where locktype = 'transactionid' and mode = 'ExclusiveLock')
  </select>

  <select id="freeConnections" resultType="java.lang.Integer" databaseId="postgresql">
    select cast(least(
             cast(current_setting('max_connections') as integer) - cast(current_setting('superuser_reserved_connections') as integer)
               - (select sum(numbackends) from pg_stat_database),
             nullif(datconnlimit, -1) - pg_stat_get_db_numbackends(oid),
             (select nullif(rolconnlimit, -1) - (select count(*) from pg_stat_activity where usename = rolname)
                from pg_roles
               where rolname = session_user
                 and not rolsuper)) as integer)
      from pg_database
     where datname = current_database()
  </select>

  <select id="freeConnections" resultType="java.lang.Integer" databaseId="sqlite">
    select null
  </select>

  <!-- Logical replication copies rows and no sequence. One that was never used has no last value. -->
  <sql id="sequences_behind">
    (select sequence, highest
       from (values (pg_get_serial_sequence('job', 'seq'), (select max(seq) from job)),
                    (pg_get_serial_sequence('lease_ticket', 'seq'), (select max(seq) from lease_ticket)),
                    (pg_get_serial_sequence('audit_segment', 'event_id'), (select max(event_id) from audit_segment))) as numbered (sequence, highest)
      where case when has_sequence_privilege(sequence, 'select, usage')
                 then highest &gt; coalesce(pg_sequence_last_value(cast(sequence as regclass)), 0) end) as behind
  </sql>

  <select id="sequencesBehind" resultType="int" databaseId="postgresql">
    select count(*) from <include refid="sequences_behind"/>
  </select>

  <select id="raiseSequences" resultType="int" affectData="true" flushCache="true" databaseId="postgresql">
    select count(setval(sequence, highest)) from <include refid="sequences_behind"/>
  </select>

  <select id="writtenAhead" resultType="int">
    select (select count(*) from schedule where last_run_at &gt; <include refid="dialect.now_ms"/> + #{aheadMs} and next_at &gt; last_run_at)
           + (select count(*)
                from (select state, updated_at from job order by seq desc limit #{jobsMax}) as newest
               where state in ('queued', 'claimed')
                 and updated_at &gt; <include refid="dialect.now_ms"/> + #{aheadMs})
  </select>

  <!-- A webhook that its owner pauses has no failures: one that is paused with some was told 410. -->
  <select id="stalledWork" resultType="dev.agwp.server.operations.StalledWork">
    with clock as materialized (select <include refid="dialect.now_ms"/> as now_ms)
    select (select count(*)
              from webhook
             where failures &gt;= 10
                or failures &gt; 0 and (paused or next_at &gt; now_ms + 300000)) as failing_webhooks,
           (select count(*)
              from webhook
             where not paused
               and next_at &lt; now_ms - 60000
               and after_seq &lt; (select seq from audit_head)) as unattended_webhooks,
           coalesce(now_ms - (select min(next_at) from schedule where next_at &lt; now_ms), 0) as schedule_overdue_ms
      from clock
  </select>

  <select id="quickCheck" resultType="string" databaseId="sqlite">
    select quick_check from pragma_quick_check limit 1
  </select>

  <select id="setUp" resultType="dev.agwp.server.operations.SetUp" databaseId="postgresql">
    with ours as materialized (
      select oid, relname, relkind
        from pg_class
       where relnamespace = (select relnamespace from pg_class where oid = to_regclass('job'))
         and <include refid="is_ours"/>
    )
    select current_setting('transaction_read_only') = 'on' as read_only,
           current_setting('server_encoding') as encoding,
           current_setting('synchronous_commit') &lt;&gt; 'off' as commits_wait,
           current_setting('synchronous_commit') = 'local' and current_setting('synchronous_standby_names') &lt;&gt; '' as passes_standby,
           current_setting('autovacuum') = 'on' and current_setting('track_counts') = 'on' as vacuums,
           (select string_agg(relname, ', ' order by relname)
              from ours
             where not case when relname = 'schema_history' then has_table_privilege(oid, 'select')
                            else has_table_privilege(oid, 'select') and has_table_privilege(oid, 'insert')
                                 and (relname in ('audit_event', 'audit_cut')
                                      or has_table_privilege(oid, 'update') and (relname = 'audit_head' or has_table_privilege(oid, 'delete')))
                       end
           ) as not_granted,
           (select string_agg(relname, ', ' order by relname) from ours where relkind = 'r' and row_security_active(oid)) as with_row_security
  </select>

  <!--
    Grantee 0 is PUBLIC. A role that does not own the tables may have its privileges through a group, so its groups are not reported. The owner's
    groups are, because Supabase's owner is a member of anon. "all tables" is suggested only if the schema has no tables of another application.
  -->
  <select id="exposedTables" resultType="dev.agwp.server.operations.ExposedTables" databaseId="postgresql">
    with relations as materialized (
      select oid, relname, relnamespace, relowner, relacl, <include refid="is_ours"/> as is_ours
        from pg_class
       where relnamespace = (select relnamespace from pg_class where oid = to_regclass('job'))
         and relkind in ('r', 'v', 'm', 'p', 'f')
    ), exposed as (
      select cast(cast(relnamespace as regnamespace) as text) as schema_name, quote_ident(relname) as table_name,
             coalesce(quote_ident(rolname), 'public') as role_name
        from relations
       cross join lateral (select relacl union all select attacl from pg_attribute where attrelid = relations.oid and not attisdropped) as lists (acl)
       cross join lateral aclexplode(acl) as granted
        left join pg_roles on pg_roles.oid = grantee
       where is_ours
         <if test="toEveryone">and (grantee = 0 or rolname in ('anon', 'authenticated'))</if>
         and privilege_type in ('SELECT', 'INSERT', 'UPDATE', 'DELETE', 'TRUNCATE')
         and case when grantee = 0 then true
                  when grantee = relowner or rolsuper or rolname = current_user then false
                  else has_schema_privilege(grantee, relnamespace, 'usage')
                       and (pg_has_role(relowner, 'usage') or not pg_has_role(grantee, 'usage'))
             end
    )
    select string_agg(distinct role_name, ', ' order by role_name) as roles,
           case when (select bool_and(is_ours) from relations) then 'all tables in schema ' || schema_name
                else string_agg(distinct schema_name || '.' || table_name, ', ')
           end as tables
      from exposed
     group by schema_name
  </select>

</mapper>
