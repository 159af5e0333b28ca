-- Further queue settings. Adding columns to queue would have to wait for a running backup on PostgreSQL, and block all calls meanwhile.
create table queue_option (
  queue text not null primary key,
  -- Copied into the options of each new job that has no timeout of its own.
  timeout_seconds integer,
  keep_key_after_cancel integer not null
) strict, without rowid;

-- Concurrency keys of cancelled claims whose workers may still be running.
create table kept_key (
  queue text not null,
  job_id text not null,
  attempts integer not null,
  concurrency_key text not null,
  holder text not null,
  expires_at integer not null,
  primary key (queue, job_id, attempts)
) strict, without rowid;
