-- On PostgreSQL, before each migration and in its transaction. Saves the privileges on all tables for copy_grants.sql.
select set_config('agwp.grants', coalesce(jsonb_object_agg(relname, cast(coalesce(relacl, acldefault('r', relowner)) as text)), '{}')::text, true),
       set_config('agwp.relations', coalesce(array_agg(oid), '{}')::text, true)
  from pg_class
 where relnamespace = (select oid from pg_namespace where nspname = current_schema()) and relkind in ('r', 'v', 'S')
