with added as (
  insert into job (job_id, queue, state, claimable, priority, run_at, max_attempts, created_at, updated_at)
  select 'backlog-' || n, ?, 'queued', true, 0, n, 5, n, n
    from generate_series(1, ?) as numbers (n)
  returning seq, job_id, queue
),
counted as (
  insert into job_count_change (queue, jobs, succeeded, failed, dead, cancelled) select queue, count(*), 0, 0, 0, 0 from added group by queue
)
insert into job_definition (seq, job_id, payload)
select seq, job_id, '{"path":"' || repeat('p', 88) || '"}' from added
