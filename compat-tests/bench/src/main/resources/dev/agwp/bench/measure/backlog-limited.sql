with limited as (
  insert into queue (name, created_at, concurrency_limit, limited) values (:queue || '-limited', 1, 1, true) returning name
)
insert into job (job_id, queue, state, claimable, priority, run_at, max_attempts, created_at, updated_at, concurrency_key, payload)
select 'backlog-' || n, name, 'queued', true, 0, n, 5, n, n, 'key-' || n % 100, '{}'
  from limited, generate_series(1, :jobs) as numbers (n)
