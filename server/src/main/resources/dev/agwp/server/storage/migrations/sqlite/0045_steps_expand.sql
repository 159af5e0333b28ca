-- Steps and children. Triggers delete them with their job and record the cancellation of a waiting parent, so older servers need not know them.

-- seq is the job's, and number orders its steps. attempts and holder saved the revision. released_attempts and released_by last waited.
create table job_step (
  seq integer not null,
  name text not null,
  number integer not null,
  revision integer not null,
  value text,
  children integer not null,
  waits integer not null,
  attempts integer not null,
  holder text not null,
  saved_at integer not null,
  released_attempts integer,
  released_by text,
  primary key (seq, name)
) strict;

create table job_child (
  seq integer not null,
  step_number integer not null,
  place integer not null,
  child_id text not null,
  primary key (seq, step_number, place)
) strict, without rowid;

-- The unfinished jobs for which a cancelled parent was waiting. A server cancels them in batches, with audit events.
create table orphaned_child (
  child_id text not null,
  parent_id text not null,
  primary key (child_id, parent_id)
) strict, without rowid;

create trigger job_steps_deleted after delete on job when old.attempts > 0 begin
  delete from job_step where seq = old.seq;
  delete from job_child where seq = old.seq;
end;

create trigger job_orphaned_children after update of finished_at on job
  when new.blocked and new.state = 'cancelled' and new.options->'policy_before_wait' is not null begin
  insert or ignore into orphaned_child select after_id, job_id from job_dependency where job_id = new.job_id and ended_as is null;
end;

-- A job that has waited for children has the option policy_before_wait, and no longer an edge to its predecessor in a sequence.
drop trigger job_left_sequence;
drop trigger job_rejoined_sequence;

create trigger job_left_sequence after update of state on job
  when new.linked and old.finished_at is null and new.finished_at is not null and new.options->'sequence' is not null begin
  delete from sequence_member where queue = new.queue and sequence_key = new.options->'sequence'->>'key' and seq = new.seq;
  -- Without this, cancelling B of A, B, C would let C overtake A.
  update job_dependency
     set after_id = previous_id, ended_as = null, unsettled = false
    from (select job_id as previous_id
            from sequence_member
           where queue = new.queue and sequence_key = new.options->'sequence'->>'key' and seq < new.seq
           order by seq desc
           limit 1)
   where new.blocked
     and after_id = new.job_id
     and job_id = (select job_id
                     from sequence_member
                    where queue = new.queue and sequence_key = new.options->'sequence'->>'key' and seq > new.seq
                    order by seq
                    limit 1);
  -- Detaches its own edge, which an older server's rerun of the predecessor would treat as a dependency.
  update job_dependency set after_id = ''
   where job_id = new.job_id and new.blocked and new.options->'after' is null and new.options->'policy_before_wait' is null;
end;

create trigger job_rejoined_sequence after update of state on job
  when new.linked and old.finished_at is not null and new.finished_at is null and new.options->'sequence' is not null begin
  insert into sequence_member values (new.queue, new.options->'sequence'->>'key', new.seq, new.job_id, new.updated_at);
  -- The edge of a retried job was not maintained while the job was finished.
  update job_dependency
     set after_id = coalesce(previous_id, after_id),
         ended_as = case when previous_id is null then coalesce(ended_as, 'cancelled') end,
         unsettled = previous_id is null
    from (select (select job_id
                    from sequence_member
                   where queue = new.queue and sequence_key = new.options->'sequence'->>'key' and seq < new.seq
                   order by seq desc
                   limit 1) as previous_id)
   where job_id = new.job_id
     and new.blocked
     and new.options->'after' is null and new.options->'policy_before_wait' is null;
end;
