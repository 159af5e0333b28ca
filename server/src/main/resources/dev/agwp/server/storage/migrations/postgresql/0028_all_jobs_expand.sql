-- Release 1.8.0 (ADR-0034). Under the state 'all' job_ended also counts all jobs of a queue: those that have not ended are the rest. An expansion:
-- servers of 1.7.0 add these rows up with the others, and read none of them.
create function count_stored_job() returns trigger language plpgsql as $$
begin
  insert into job_ended_change (queue, state, jobs) values (new.queue, 'all', 1);
  return null;
end
$$;

-- No server does that, but operators may. Where the state changes as well, job_ended and job_revived count it.
create function count_job_of_another_queue() returns trigger language plpgsql as $$
begin
  insert into job_ended_change (queue, state, jobs) values (old.queue, 'all', -1), (new.queue, 'all', 1);
  if old.state = new.state and new.state in ('succeeded', 'dead', 'cancelled') then
    insert into job_ended_change (queue, state, jobs) values (old.queue, old.state, -1), (new.queue, new.state, 1);
  end if;
  return null;
end
$$;

create or replace function count_removed_jobs() returns trigger language plpgsql as $$
begin
  insert into job_ended_change (queue, state, jobs)
  select queue, state, -count(*) from removed where state in ('succeeded', 'dead', 'cancelled') group by queue, state
   union all
  select queue, 'all', -count(*) from removed group by queue;
  return null;
end
$$;

create trigger job_stored after insert on job for each row execute function count_stored_job();
create trigger job_changed_queue after update of queue on job for each row
  when (old.queue <> new.queue) execute function count_job_of_another_queue();
