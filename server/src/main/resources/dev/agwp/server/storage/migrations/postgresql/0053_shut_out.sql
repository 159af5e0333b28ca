-- A 1.x server or command validates the history before it starts. It rejects a row that has no script, and prints this description.
insert into schema_history (installed_rank, version, description, type, script, installed_by, execution_time, success)
select max(installed_rank) + 1, null,
       'THIS DATABASE WAS UPGRADED TO AGWP 2. Start agwp-server 2.0.0 or later, or restore the backup. Do not run repair',
       'JDBC', 'shut_out', '', 0, true
  from schema_history;

-- A 1.x server that is still running, for example behind a network partition, names this column whenever it enqueues, claims or finishes a job.
alter table job rename column due_at to recheck_at;

-- The last known activity of the old servers. The first new server extends leases by the time since then, and deletes the row.
create table downtime (
  started_at bigint not null primary key
);

insert into downtime (started_at)
select max(active_at)
  from (select max(updated_at) as active_at from job
        union all select max(last_seen_at) from worker
        union all select max(coalesce(ended_at, acquired_at)) from lease) as activity
having max(active_at) is not null;
