-- Claims and completions copy only a narrow row, and the server applies the rules that triggers applied.

drop function count_stored_job, count_ended_job, count_revived_job, count_removed_jobs, count_job_of_another_queue, forget_ended_jobs,
  follow_ended_jobs, add_job_labels, remove_job_labels, note_linked_job, lock_previous_member, remove_job_dependencies, note_late_job,
  record_attempt_error, record_expired_attempt, delete_job_logs, delete_job_artifacts, delete_reusable_result, delete_job_steps, note_rerun
  cascade;

-- A sequence no longer consists of edges, and a job that has waited for children gets its own failure policy back.
delete from job_dependency
 where (select options->'after' is null and options->'policy_before_wait' is null from job where job.job_id = job_dependency.job_id);
create index job_dependency_open on job_dependency (job_id) where ended_as is null;
create index job_dependency_failed on job_dependency (job_id) where ended_as <> 'passed';

-- What a producer sent. seq is the job's.
create table job_definition (
  seq bigint not null,
  job_id text not null,
  labels text,
  options jsonb,
  payload text not null
) with (autovacuum_vacuum_scale_factor = 0.02);

insert into job_definition (seq, job_id, labels, options, payload)
select seq, job_id, labels,
       case when options->'policy_before_wait' is null then options
            else jsonb_set(options, '{on_dependency_failure}', options->'policy_before_wait') - 'policy_before_wait' end,
       payload
  from job
 order by seq;

alter table job_definition add primary key (seq), add unique (job_id);
create index job_definition_rerun on job_definition (seq) where options->>'rerun_of' is not null;
drop table job_rerun;

-- The columns that have moved are converted into the new ones, so that one pass rewrites the table.
alter table job
  drop constraint if exists job_job_id_key,
  drop column payload,
  alter column blocked type text
    using case when blocked is null then null
               when options->'policy_before_wait' is not null then 'children'
               when options->'after' is not null then 'after'
               else 'sequence' end,
  alter column labels type boolean using options->'sequence' is not null,
  alter column labels set not null,
  alter column labels set default false,
  alter column options type bigint using cast(options->>'timeout_seconds' as bigint),
  -- The fencing token of the expired claim that the latest claim replaced.
  add column expired_attempt bigint;

alter table job rename column blocked to blocked_by;
alter table job rename column labels to in_sequence;
alter table job rename column options to timeout_seconds;

-- place orders the members of a key: it is the job's seq, or that of the halting job which a rerun replaced. status is unfinished, halted, or
-- finished until the next member has been unblocked.
alter table sequence_member
  drop constraint if exists sequence_member_pkey,
  drop column job_id,
  add column place bigint,
  add column halt_on_failure boolean not null default false,
  add column status text not null default 'unfinished',
  add primary key (seq);
update sequence_member set place = seq;
alter table sequence_member
  alter column place set not null,
  set (autovacuum_vacuum_scale_factor = 0.02, autovacuum_vacuum_cost_delay = 0);

create index sequence_member_order on sequence_member (queue, sequence_key, place) where status <> 'finished';
create index sequence_member_finished on sequence_member (seq) where status = 'finished';
create index sequence_member_halted on sequence_member (seq) where status = 'halted';
create index sequence_member_halted_by_key on sequence_member (queue, sequence_key, place) where status = 'halted';

-- The jobs whose predecessor had just finished.
update job
   set blocked_by = null, recheck_at = run_at
 where blocked_by = 'sequence'
   and seq in (select min(seq) from sequence_member group by queue, sequence_key);

drop view job_count_now, job_ended_now;
drop table job_count, job_ended, job_ended_change;

-- The jobs of each queue, and how many of them have finished in each way. succeeded includes failed.
create table job_count (
  queue text primary key,
  jobs bigint not null,
  succeeded bigint not null,
  failed bigint not null,
  dead bigint not null,
  cancelled bigint not null
) with (fillfactor = 50);

-- The changes that are not added to job_count yet. Transactions append here, so that they do not contend for a queue's row.
create table job_count_change (
  queue text not null,
  jobs bigint not null,
  succeeded bigint not null,
  failed bigint not null,
  dead bigint not null,
  cancelled bigint not null
) with (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 5000, autovacuum_vacuum_cost_delay = 0);

alter table job_count_change replica identity full;

insert into job_count (queue, jobs, succeeded, failed, dead, cancelled)
select queue, count(*), count(*) filter (where state = 'succeeded'), count(*) filter (where state = 'succeeded' and outcome = 'failed'),
       count(*) filter (where state = 'dead'), count(*) filter (where state = 'cancelled')
  from job
 group by queue;

delete from job_deadline where not exists (select 1 from job_definition where job_definition.job_id = job_deadline.job_id);
