-- Claims park the jobs of keys that are at a limit. A parked job is queued but not claimable, and has a recheck_at that never comes.
create index job_parked on job (queue, concurrency_key, priority desc, run_at, seq) where recheck_at = 9000000000000000000;
create index job_parked_by_age on job (queue, run_at) where recheck_at = 9000000000000000000;

-- Every key that has parked jobs. opens_at is the time before which its rate limit allows no claim, or 0.
create table parked_key (
  queue text not null,
  concurrency_key text not null,
  opens_at bigint not null,
  primary key (queue, concurrency_key)
) with (autovacuum_vacuum_scale_factor = 0.02);

-- The expression keeps the database from choosing between this index and the primary key.
create index parked_key_by_opening on parked_key ((queue || ''), opens_at, concurrency_key) where queue || '' is not null;

-- Likewise. Without statistics, PostgreSQL chose the plain index to look up one key, and read the claims of all keys.
drop index key_claims_by_time;
create index key_claims_by_time on key_claims ((queue || ''), claimed_at) where queue || '' is not null;
