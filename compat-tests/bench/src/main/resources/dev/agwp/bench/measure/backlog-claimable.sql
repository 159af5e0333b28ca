insert into job (job_id, queue, state, claimable, priority, run_at, max_attempts, created_at, updated_at, payload)
select 'backlog-' || n, ?, 'queued', true, 0, n, 5, n, n, '{"path":"' || repeat('p', 88) || '"}'
  from generate_series(1, ?) as numbers (n)
