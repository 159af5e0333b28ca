-- Claims and completions rewrite only a narrow row, and the server applies the rules that triggers applied. Those go with their tables.

drop view job_count_now;
drop view job_ended_now;
drop table job_ended;
drop table job_ended_change;
drop table job_count;
drop table job_rerun;

-- A sequence no longer consists of edges, and a job that has waited for children gets its own failure policy back.
delete from job_dependency
 where (select options->'after' is null and options->'policy_before_wait' is null from job where job.job_id = job_dependency.job_id);
create index job_dependency_open on job_dependency (job_id) where ended_as is null;
create index job_dependency_failed on job_dependency (job_id) where ended_as <> 'passed';

-- What a producer sent. seq is the job's.
create table job_definition (
  seq integer primary key,
  job_id text not null unique,
  labels text,
  options text,
  payload text not null
) strict;

insert into job_definition (seq, job_id, labels, options, payload)
select seq, job_id, labels,
       case when options->'policy_before_wait' is null then options
            else json_remove(json_set(options, '$.on_dependency_failure', options->>'policy_before_wait'), '$.policy_before_wait') end,
       payload
  from job;

create index job_definition_rerun on job_definition (seq) where options->>'rerun_of' is not null;

-- The long texts come last, because SQLite reads a row from its start.
create table narrow_job (
  seq integer primary key autoincrement,
  job_id text not null,
  queue text not null,
  state text not null,
  claimable integer not null,
  recheck_at integer,
  blocked_by text,
  priority integer not null,
  run_at integer not null,
  attempts integer not null default 0 check (attempts >= 0),
  attempts_used integer not null default 0 check (attempts_used >= 0),
  max_attempts integer not null check (max_attempts >= 1),
  timeout_seconds integer,
  claimed_by text,
  lease_expires_at integer,
  claim_request_id text,
  claim_position integer,
  claimed_at integer,
  claimed_number integer,
  expired_attempt integer,
  measured_ms integer,
  progress integer,
  created_at integer not null,
  updated_at integer not null,
  finished_at integer,
  outcome text,
  linked integer,
  in_sequence integer not null default false,
  unique_key text,
  concurrency_key text,
  subject_digest text,
  traceparent text,
  attestation_digest text,
  attestation_key_id text,
  error_reason text,
  error_at integer,
  status_message text,
  log_url text,
  error_message text,
  summary text,
  result text
) strict;

-- The numbers of deleted jobs are not used again.
insert into sqlite_sequence (name, seq) select 'narrow_job', seq from sqlite_sequence where name = 'job';

insert into narrow_job (
       seq, job_id, queue, state, claimable, priority, run_at, attempts, attempts_used, max_attempts, claimed_by, lease_expires_at,
       claim_request_id, claim_position, claimed_at, claimed_number, measured_ms, progress, created_at, updated_at, finished_at, outcome, linked,
       unique_key, concurrency_key, subject_digest, traceparent, attestation_digest, attestation_key_id, error_reason, error_at, status_message,
       log_url, error_message, summary, result, recheck_at, blocked_by, timeout_seconds, in_sequence)
select seq, job_id, queue, state, claimable, priority, run_at, attempts, attempts_used, max_attempts, claimed_by, lease_expires_at,
       claim_request_id, claim_position, claimed_at, claimed_number, measured_ms, progress, created_at, updated_at, finished_at, outcome, linked,
       unique_key, concurrency_key, subject_digest, traceparent, attestation_digest, attestation_key_id, error_reason, error_at, status_message,
       log_url, error_message, summary, result, recheck_at,
       case when blocked is null then null
            when options->'policy_before_wait' is not null then 'children'
            when options->'after' is not null then 'after'
            else 'sequence' end,
       options->>'timeout_seconds', options->'sequence' is not null
  from job;

drop table job;
alter table narrow_job rename to job;

create index job_claim_order on job (queue, priority desc, run_at, seq) where claimable;
create index job_due on job (recheck_at) where recheck_at is not null;
create index job_by_state on job (queue, state, seq);
create unique index job_unique_key on job (queue, unique_key) where unique_key is not null and state in ('queued', 'claimed');
create unique index job_claim_request on job (claimed_by, claim_request_id, claim_position)
  where claim_request_id is not null and state = 'claimed';

-- place orders the members of a key: it is the job's seq, or that of the halting job which a rerun replaced. status is unfinished, halted, or
-- finished until the next member has been unblocked.
alter table sequence_member rename to old_sequence_member;
create table sequence_member (
  seq integer primary key,
  queue text not null,
  sequence_key text not null,
  burst_started_at integer not null,
  place integer not null,
  halt_on_failure integer not null default false,
  status text not null default 'unfinished'
) strict;
insert into sequence_member (seq, queue, sequence_key, burst_started_at, place)
select seq, queue, sequence_key, burst_started_at, seq from old_sequence_member;
drop table old_sequence_member;

create index sequence_member_order on sequence_member (queue, sequence_key, place) where status <> 'finished';
create index sequence_member_finished on sequence_member (seq) where status = 'finished';
create index sequence_member_halted on sequence_member (seq) where status = 'halted';
create index sequence_member_halted_by_key on sequence_member (queue, sequence_key, place) where status = 'halted';

-- The jobs whose predecessor had just finished.
update job
   set blocked_by = null, recheck_at = run_at
 where blocked_by = 'sequence'
   and seq in (select min(seq) from sequence_member group by queue, sequence_key);

-- The jobs of each queue, and how many of them have finished in each way. succeeded includes failed.
create table job_count (
  queue text primary key,
  jobs integer not null,
  succeeded integer not null,
  failed integer not null,
  dead integer not null,
  cancelled integer not null
) strict, without rowid;

-- Stays empty, because the single writer updates job_count directly. Reads are the same as on PostgreSQL.
create table job_count_change (
  queue text not null,
  jobs integer not null,
  succeeded integer not null,
  failed integer not null,
  dead integer not null,
  cancelled integer not null
) strict;

insert into job_count (queue, jobs, succeeded, failed, dead, cancelled)
select queue, count(*), count(*) filter (where state = 'succeeded'), count(*) filter (where state = 'succeeded' and outcome = 'failed'),
       count(*) filter (where state = 'dead'), count(*) filter (where state = 'cancelled')
  from job
 group by queue;

delete from job_deadline where not exists (select 1 from job_definition where job_definition.job_id = job_deadline.job_id);
