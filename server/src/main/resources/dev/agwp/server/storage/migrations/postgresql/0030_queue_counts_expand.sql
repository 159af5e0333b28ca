-- Release 1.8.0 (ADR-0034). What job_ended says, as one row a queue: to group it cost more than all else of a list of queues. An expansion: servers
-- of 1.7.0 go on adding to job_ended, and this follows.
create table job_count (
  queue text primary key,
  jobs bigint not null,
  succeeded bigint not null,
  dead bigint not null,
  cancelled bigint not null
) with (
  -- Each row is updated in place (HOT), a few times a second.
  fillfactor = 50
);

create function follow_ended_jobs() returns trigger language plpgsql as $$
declare
  counted job_ended := coalesce(new, old);
  more bigint := coalesce(new.jobs, 0) - coalesce(old.jobs, 0);
begin
  insert into job_count (queue, jobs, succeeded, dead, cancelled)
  values (counted.queue, case counted.state when 'all' then more else 0 end, case counted.state when 'succeeded' then more else 0 end,
          case counted.state when 'dead' then more else 0 end, case counted.state when 'cancelled' then more else 0 end)
      on conflict (queue) do update
     set jobs = job_count.jobs + excluded.jobs, succeeded = job_count.succeeded + excluded.succeeded,
         dead = job_count.dead + excluded.dead, cancelled = job_count.cancelled + excluded.cancelled;
  return null;
end
$$;

-- From here on nobody writes job_ended until this is committed. Who ends a job does not need to.
create trigger job_ended_followed after insert or update or delete on job_ended for each row execute function follow_ended_jobs();

insert into job_count (queue, jobs, succeeded, dead, cancelled)
select queue, sum(case state when 'all' then jobs else 0 end), sum(case state when 'succeeded' then jobs else 0 end),
       sum(case state when 'dead' then jobs else 0 end), sum(case state when 'cancelled' then jobs else 0 end)
  from job_ended
 group by queue;

-- Up to two rows a queue, which are to be added.
create view job_count_now as
  select queue, jobs, succeeded, dead, cancelled from job_count
   union all
  select queue,
         cast(coalesce(sum(jobs) filter (where state = 'all'), 0) as bigint),
         cast(coalesce(sum(jobs) filter (where state = 'succeeded'), 0) as bigint),
         cast(coalesce(sum(jobs) filter (where state = 'dead'), 0) as bigint),
         cast(coalesce(sum(jobs) filter (where state = 'cancelled'), 0) as bigint)
    from job_ended_change
   group by queue;
