-- On PostgreSQL. As afterEachMigrate.sql, where release 1.7.0 has made the table and it is published. In a transaction of its own.
do $$
begin
  if (select relreplident = 'd' from pg_class where oid = to_regclass('job_ended_change'))
     and exists (select from pg_publication_tables where schemaname = current_schema() and tablename = 'job_ended_change') then
    alter table job_ended_change replica identity full;
  end if;
end
$$;
