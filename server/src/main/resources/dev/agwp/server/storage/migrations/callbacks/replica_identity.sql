-- On PostgreSQL. job_ended_change has no key, so a database that publishes all of its tables would refuse to delete from it. This says what tells its
-- rows apart, in the transaction that makes it: a later migration would come too late for 0013, and a backup would have all calls wait for its lock.
do $$
begin
  if (select relreplident = 'd' and age(xmin) = 0 from pg_class where oid = to_regclass('job_ended_change')) then
    alter table job_ended_change replica identity full;
  end if;
end
$$;
