-- Logs and errors per attempt. Triggers record the errors and delete both with their job, so older servers and operators need not know the tables.

-- seq is the job's, and attempt is the fencing token. start_offset counts all output before the chunk, including gaps. weight_before counts
-- only what was stored, and decides which chunks are kept.
create table job_log_chunk (
  seq bigint not null,
  attempt bigint not null,
  start_offset bigint not null,
  weight_before bigint not null,
  data bytea not null,
  primary key (seq, attempt, start_offset)
);

create table job_attempt_error (
  seq bigint not null,
  attempt bigint not null,
  error_reason text not null,
  error_message text,
  error_at bigint not null,
  primary key (seq, attempt)
);

create function record_attempt_error() returns trigger language plpgsql as $$
begin
  insert into job_attempt_error (seq, attempt, error_reason, error_message, error_at)
  values (old.seq, old.attempts, new.error_reason, new.error_message, coalesce(new.error_at, new.updated_at))
  on conflict do nothing;
  return null;
end
$$;

create function record_expired_attempt() returns trigger language plpgsql as $$
begin
  insert into job_attempt_error (seq, attempt, error_reason, error_message, error_at)
  values (old.seq, old.attempts, 'lease_expired', 'The lease expired.', coalesce(old.lease_expires_at, new.updated_at))
  on conflict do nothing;
  return null;
end
$$;

create function delete_job_logs() returns trigger language plpgsql as $$
begin
  delete from job_log_chunk where seq = old.seq;
  delete from job_attempt_error where seq = old.seq;
  return null;
end
$$;

-- An error of a job that was not claimed, such as dependency_failed, belongs to no attempt.
create trigger job_attempt_failed after update of error_at on job for each row
  when (old.state = 'claimed' and new.state in ('queued', 'dead') and new.error_reason is not null) execute function record_attempt_error();
-- A claim that replaces an expired claim sets no error on the job.
create trigger job_attempt_replaced after update of attempts on job for each row
  when (old.state = new.state and old.state = 'claimed' and old.attempts < new.attempts) execute function record_expired_attempt();
create trigger job_logs_deleted after delete on job for each row when (old.attempts > 0) execute function delete_job_logs();
