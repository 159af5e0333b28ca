-- Logs and errors per attempt. Triggers record the errors and delete both with their job, so older servers and operators need not know the tables.

-- seq is the job's, and attempt is the fencing token. start_offset counts all output before the chunk, including gaps. weight_before counts
-- only what was stored, and decides which chunks are kept.
create table job_log_chunk (
  seq integer not null,
  attempt integer not null,
  start_offset integer not null,
  weight_before integer not null,
  data blob not null,
  primary key (seq, attempt, start_offset)
) strict;

create table job_attempt_error (
  seq integer not null,
  attempt integer not null,
  error_reason text not null,
  error_message text,
  error_at integer not null,
  primary key (seq, attempt)
) strict;

-- An error of a job that was not claimed, such as dependency_failed, belongs to no attempt.
create trigger job_attempt_failed after update of error_at on job
when old.state = 'claimed' and new.state in ('queued', 'dead') and new.error_reason is not null begin
  insert into job_attempt_error (seq, attempt, error_reason, error_message, error_at)
  values (old.seq, old.attempts, new.error_reason, new.error_message, coalesce(new.error_at, new.updated_at))
  on conflict do nothing;
end;

-- A claim that replaces an expired claim sets no error on the job.
create trigger job_attempt_replaced after update of attempts on job
when old.state = new.state and old.state = 'claimed' and old.attempts < new.attempts begin
  insert into job_attempt_error (seq, attempt, error_reason, error_message, error_at)
  values (old.seq, old.attempts, 'lease_expired', 'The lease expired.', coalesce(old.lease_expires_at, new.updated_at))
  on conflict do nothing;
end;

create trigger job_logs_deleted after delete on job when old.attempts > 0 begin
  delete from job_log_chunk where seq = old.seq;
  delete from job_attempt_error where seq = old.seq;
end;
