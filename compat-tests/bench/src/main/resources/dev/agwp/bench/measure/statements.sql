select query, (total_plan_time + total_exec_time) * 1000 as micros
  from pg_stat_statements
  join pg_database on pg_database.oid = dbid
 where datname <> current_database()
 order by micros desc
