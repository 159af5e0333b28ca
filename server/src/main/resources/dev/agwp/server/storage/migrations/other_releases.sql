-- Describes the PostgreSQL sessions of servers and commands that lack this release's mark (PostgresqlMigration), or returns null.
-- A server is recognized by its default application name, its advisory lock (StalledTransactions) or its LISTEN statement. A pooler clears all three
-- when its client disconnects. A role that cannot write these tables belongs to another installation.
select string_agg(format('process %s from %s', pid, client), ', ' order by pid)
  from (select min(pid) as pid, coalesce(host(client_addr), 'a local or hidden address') as client
          from pg_stat_activity
         where datname = current_database()
           and has_table_privilege(usesysid, 'job', 'update')
           and (application_name = 'agwp-server'
                or query ~ '^[[:space:]]*listen agwp_'
                or pid in (select pid from pg_locks where locktype = 'advisory' and classid = 1634170736 and objsubid = 2))
           and pid not in (select pid from pg_locks where locktype = 'advisory' and classid = 1634170742 and cast(objid as bigint) = ?)
         group by client_addr) as session
