-- Seconds that each attempt may run; null for no limit. A job gets its own value or its queue's default when it is enqueued.
alter table queue add column timeout_seconds bigint;
alter table job add column timeout_seconds bigint;

alter table queue add column keep_key_after_cancel boolean not null default false;

-- Concurrency keys of cancelled claims whose workers may still be running.
create table kept_key (
  queue text not null,
  job_id text not null,
  attempts bigint not null,
  concurrency_key text not null,
  holder text not null,
  expires_at bigint not null,
  primary key (queue, job_id, attempts)
);
