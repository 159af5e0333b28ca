-- Release 1.9.0. Under the state 'failed', job_ended also counts the succeeded jobs with that outcome; the others have passed. An expansion: earlier
-- servers add these rows up with the others, and read none of them.

-- Waits for the transactions that ran the old functions, so that the next migration sees their jobs.
lock table job in share row exclusive mode;

create or replace function count_ended_job() returns trigger language plpgsql as $$
begin
  if new.state = 'succeeded' and new.outcome = 'failed' then
    insert into job_ended_change (queue, state, jobs) values (new.queue, new.state, 1), (new.queue, 'failed', 1);
  else
    insert into job_ended_change (queue, state, jobs) values (new.queue, new.state, 1);
  end if;
  return null;
end
$$;

create or replace function count_revived_job() returns trigger language plpgsql as $$
begin
  insert into job_ended_change (queue, state, jobs) values (old.queue, old.state, -1);
  if old.state = 'succeeded' and old.outcome = 'failed' then
    insert into job_ended_change (queue, state, jobs) values (old.queue, 'failed', -1);
  end if;
  return null;
end
$$;

create or replace function count_job_of_another_queue() returns trigger language plpgsql as $$
begin
  insert into job_ended_change (queue, state, jobs) values (old.queue, 'all', -1), (new.queue, 'all', 1);
  if old.state = new.state and new.state in ('succeeded', 'dead', 'cancelled') then
    insert into job_ended_change (queue, state, jobs) values (old.queue, old.state, -1), (new.queue, new.state, 1);
    if old.state = 'succeeded' and old.outcome = 'failed' then
      insert into job_ended_change (queue, state, jobs) values (old.queue, 'failed', -1), (new.queue, 'failed', 1);
    end if;
  end if;
  return null;
end
$$;

create or replace function count_removed_jobs() returns trigger language plpgsql as $$
begin
  insert into job_ended_change (queue, state, jobs)
  select queue, state, -count(*) from removed where state in ('succeeded', 'dead', 'cancelled') group by queue, state
   union all
  select queue, 'failed', -count(*) from removed where state = 'succeeded' and outcome = 'failed' group by queue
   union all
  select queue, 'all', -count(*) from removed group by queue;
  return null;
end
$$;
