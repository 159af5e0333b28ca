-- Release 1.7.0 (ADR-0050). A clean-up that was cancelled as it waited is looked at anew once it is retried, by whichever server.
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
  end if;
  return null;
end
$$;
