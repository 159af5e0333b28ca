insert into queue (name, created_at) values ('old', 1);
with recursive numbers (n) as (select 1000001 union all select n + 1 from numbers where n < 2000000)
insert into job (job_id, queue, state, claimable, priority, run_at, max_attempts, created_at, updated_at, finished_at, outcome, payload)
select '00-' || n, 'old', 'succeeded', false, 0, n, 5, n, n, n, 'passed', (select payload from job limit 1)
  from numbers;
insert into attestation (job_id, attempts, media_type, digest, body, stored_at)
select job_id, 1, media_type, digest, body, finished_at
  from (select media_type, digest, body from attestation limit 1) as one cross join job
 where job.queue = 'old'
