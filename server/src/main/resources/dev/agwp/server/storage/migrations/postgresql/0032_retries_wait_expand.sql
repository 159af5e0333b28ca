-- Release 1.8.0 (ADR-0050). A job that is retried waits again, also where no server had looked yet at how those before it ended.
create or replace function note_linked_job() returns trigger language plpgsql as $$
begin
  update job_dependency
     set ended_as = case when new.finished_at is not null then coalesce(new.outcome, new.state) end,
         unsettled = new.finished_at is not null
   where after_id = new.job_id
     and coalesce(new.finished_at, old.finished_at) is not null;
  -- A retry, by a server of whatever release, does not let a job pass those that it waits for.
  update job set claimable = false where seq = new.seq and new.blocked and new.claimable;
  if new.blocked and new.state = 'queued' and new.options->>'on_dependency_failure' = 'run' then
    -- All of its rows: a job that ends just now waits for the retry.
    update job_dependency set unsettled = ended_as is not null where job_id = new.job_id;
  elsif new.blocked and new.state = 'queued' then
    update job_dependency set unsettled = false where job_id = new.job_id and unsettled and ended_as <> 'passed';
  end if;
  return null;
end
$$;
