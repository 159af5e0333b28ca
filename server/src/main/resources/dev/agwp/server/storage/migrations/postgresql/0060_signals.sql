-- A step that sleeps or waits for a signal. signal is waiting, received or timed_out, and null for a sleep.
alter table job_step add column wake_at bigint;
alter table job_step add column signal text;

-- True once the job has released a claim in such a step.
alter table job add column has_waited boolean;

create table job_signal (
  seq bigint not null,
  name text not null,
  principal text not null,
  request_id text,
  sent_at bigint not null,
  value text not null,
  primary key (seq, name)
);

create unique index job_signal_by_request on job_signal (request_id, principal) where request_id is not null;
