-- Seconds that each attempt may run; null for no limit. A job gets its own value or its queue's default when it is enqueued.
alter table queue add column timeout_seconds integer;
alter table job add column timeout_seconds integer;

alter table queue add column keep_key_after_cancel integer not null default false;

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
