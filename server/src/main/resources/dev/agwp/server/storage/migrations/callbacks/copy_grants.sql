-- On PostgreSQL, after each migration and in its transaction. A rebuilt table keeps its privileges and a new table gets those of job, so that a
-- server whose role does not own the tables keeps working. A role that may insert also gets usage on new sequences. PUBLIC gets nothing.
do $$
declare
  saved constant jsonb := current_setting('agwp.grants');
  command text;
begin
  for command in
    select format('grant %s on %s to %s', case when relkind = 'S' then 'usage' else privilege_type end, oid::regclass, grantee::regrole)
      from pg_class, aclexplode(cast(coalesce(case when relkind <> 'S' then saved->>relname end, saved->>'job') as aclitem[]))
     where relnamespace = (select oid from pg_namespace where nspname = current_schema())
       and relkind in ('r', 'v', 'S')
       and oid <> all (cast(current_setting('agwp.relations') as oid[]))
       and relowner = (select oid from pg_roles where rolname = current_user)
       and grantee not in (0, relowner)
       and (relkind <> 'S' or privilege_type = 'INSERT')
  loop
    execute command;
  end loop;
end
$$
