-- Fair queues. The index job_by_key costs every job some time, so the server builds it only when a queue first becomes fair.

-- One row for each fair queue. last_key had the latest turn. The current round serves the keys whose next job has a seq of at most round_seq.
create table queue_fairness (
  queue text not null primary key,
  key_rate_limit bigint,
  key_rate_period_seconds bigint not null,
  last_key text,
  round_seq bigint
);

-- The latest claims of queues with a rate limit per key.
create table key_claims (
  queue text not null,
  concurrency_key text not null,
  claimed_at bigint not null,
  jobs bigint not null,
  primary key (queue, concurrency_key, claimed_at)
);

create index key_claims_by_time on key_claims (queue, claimed_at);
