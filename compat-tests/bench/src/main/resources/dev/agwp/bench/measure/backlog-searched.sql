insert into job (job_id, queue, state, claimable, priority, run_at, max_attempts, created_at, updated_at, finished_at, outcome,
                 claimed_by, summary, labels, payload)
select 'backlog-' || n, 'searched', 'succeeded', false, 0, n, 5, n * 1000, n, n, 'passed',
       'local|w' || n % 50, n || ' tests passed', 'commit=' || n / 10, '{}'
  from generate_series(1, :jobs) as numbers (n)
