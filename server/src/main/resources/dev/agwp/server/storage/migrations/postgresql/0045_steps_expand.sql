-- Steps and children. Triggers delete them with their job and record the cancellation of a waiting parent, so older servers need not know them.

-- seq is the job's, and number orders its steps. attempts and holder saved the revision. released_attempts and released_by last waited.
create table job_step (
  seq bigint not null,
  name text not null,
  number integer not null,
  revision integer not null,
  value text,
  children integer not null,
  waits boolean not null,
  attempts bigint not null,
  holder text not null,
  saved_at bigint not null,
  released_attempts bigint,
  released_by text,
  primary key (seq, name)
);

create table job_child (
  seq bigint not null,
  step_number integer not null,
  place integer not null,
  child_id text not null,
  primary key (seq, step_number, place)
);

-- The unfinished jobs for which a cancelled parent was waiting. A server cancels them in batches, with audit events.
create table orphaned_child (
  child_id text not null,
  parent_id text not null,
  primary key (child_id, parent_id)
);

create function delete_job_steps() returns trigger language plpgsql as $$
begin
  delete from job_step where seq = old.seq;
  if found then
    delete from job_child where seq = old.seq;
  end if;
  return null;
end
$$;

create trigger job_steps_deleted after delete on job for each row when (old.attempts > 0) execute function delete_job_steps();

-- A job that has waited for children has the option policy_before_wait, and no longer an edge to its predecessor in a sequence.
create or replace function note_linked_job() returns trigger language plpgsql as $$
declare
  member_key text := new.options->'sequence'->>'key';
  has_waited boolean := new.options->'policy_before_wait' is not null;
  previous_id text;
begin
  update job_dependency
     set ended_as = case when new.finished_at is not null then coalesce(new.outcome, new.state) end,
         unsettled = new.finished_at is not null
   where after_id = new.job_id
     and coalesce(new.finished_at, old.finished_at) is not null;
  -- A retried job still waits for its dependencies.
  update job set claimable = false where seq = new.seq and new.blocked and new.claimable;
  if new.blocked and new.state = 'queued' and new.options->>'on_dependency_failure' = 'run' then
    -- Locks all of its edges, so a dependency that finishes concurrently waits for the retry.
    update job_dependency set unsettled = ended_as is not null where job_id = new.job_id;
  elsif new.blocked and new.state = 'queued' then
    update job_dependency set unsettled = false where job_id = new.job_id and unsettled and ended_as <> 'passed';
  end if;
  if has_waited and new.blocked and new.state = 'cancelled' then
    insert into orphaned_child
    select after_id, job_id from job_dependency where job_id = new.job_id and ended_as is null
        on conflict do nothing;
  end if;

  if member_key is null or (old.finished_at is null) = (new.finished_at is null) then
    return null;
  end if;
  if new.blocked then
    previous_id := lock_previous_member(new.queue, member_key, new.seq);
  end if;
  if new.finished_at is not null then
    delete from sequence_member where queue = new.queue and sequence_key = member_key and seq = new.seq;
    -- Without this, cancelling B of A, B, C would let C overtake A.
    update job_dependency
       set after_id = previous_id, ended_as = null, unsettled = false
     where previous_id is not null
       and after_id = new.job_id
       and job_id = (select job_id from sequence_member where queue = new.queue and sequence_key = member_key and seq > new.seq order by seq limit 1);
    -- Detaches its own edge, which an older server's rerun of the predecessor would treat as a dependency.
    update job_dependency set after_id = '' where job_id = new.job_id and new.blocked and new.options->'after' is null and not has_waited;
  else
    insert into sequence_member values (new.queue, member_key, new.seq, new.job_id, new.updated_at);
    -- The edge of a retried job was not maintained while the job was finished.
    update job_dependency
       set after_id = coalesce(previous_id, after_id),
           ended_as = case when previous_id is null then coalesce(ended_as, 'cancelled') end,
           unsettled = previous_id is null
     where job_id = new.job_id
       and new.blocked
       and new.options->'after' is null and not has_waited;
  end if;
  return null;
end
$$;
