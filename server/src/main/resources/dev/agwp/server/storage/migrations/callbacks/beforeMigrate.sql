-- On PostgreSQL. As afterEachMigrate.sql, where release 1.7.0 has made the table and it is published. In a transaction of its own.
-- Calls wait for as long as this does, so it gives up where a backup is in the way; the server then warns with what to run.
do $$
begin
  if (select relreplident = 'd' from pg_class where oid = to_regclass('job_ended_change'))
     and exists (select from pg_publication_tables where schemaname = current_schema() and tablename = 'job_ended_change') then
    set local lock_timeout = '200ms';
    alter table job_ended_change replica identity full;
  end if;
exception when lock_not_available then
  null;
end
$$;
