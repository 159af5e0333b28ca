-- Fair queues. The index job_by_key costs every job some time, so the server builds it only when a queue first becomes fair.

-- One row for each fair queue. last_key had the latest turn. The current round serves the keys whose next job has a seq of at most round_seq.
create table queue_fairness (
  queue text not null primary key,
  key_rate_limit integer,
  key_rate_period_seconds integer not null,
  last_key text,
  round_seq integer
) strict, without rowid;

-- The latest claims of queues with a rate limit per key.
create table key_claims (
  queue text not null,
  concurrency_key text not null,
  claimed_at integer not null,
  jobs integer not null,
  primary key (queue, concurrency_key, claimed_at)
) strict, without rowid;

create index key_claims_by_time on key_claims (queue, claimed_at);
