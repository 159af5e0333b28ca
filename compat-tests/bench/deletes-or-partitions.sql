-- What it takes to remove the oldest of 30 days, and to find a job by its id, with deletes and with a partition a day (ADR-0033).
-- psql -qf deletes-or-partitions.sql, on an empty database.
set plan_cache_mode = force_generic_plan;
create table whole (seq bigint, day int, job_id text, payload text, primary key (seq), unique (job_id));
-- What is unique must hold the day, which no caller names.
create table parted (like whole, primary key (seq, day), unique (job_id, day)) partition by list (day);
select format('create table day_%s partition of parted for values in (%s)', day, day) from generate_series(0, 29) as day \gexec
insert into whole select n, n / 30000, lpad(n::text, 36, '0'), repeat('p', 400) from generate_series(0, 899999) as n;
insert into parted select seq, day, job_id, payload from whole;
vacuum analyze;

\timing on
\echo 30,000 jobs are found by their ids: in one table, in partitions
do $$ begin for n in 870000..899999 loop perform payload from whole where job_id = lpad(n::text, 36, '0'); end loop; end $$;
do $$ begin for n in 870000..899999 loop perform payload from parted where job_id = lpad(n::text, 36, '0'); end loop; end $$;
\echo 30,000 jobs are removed: delete, vacuum; drop
delete from whole where seq < 30000;
vacuum whole;
drop table day_0;
