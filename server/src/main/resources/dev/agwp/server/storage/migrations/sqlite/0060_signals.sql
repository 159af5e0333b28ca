-- A step that sleeps or waits for a signal. signal is waiting, received or timed_out, and null for a sleep.
alter table job_step add column wake_at integer;
alter table job_step add column signal text;

-- True once the job has released a claim in such a step.
alter table job add column has_waited integer;

create table job_signal (
  seq integer not null,
  name text not null,
  principal text not null,
  request_id text,
  sent_at integer not null,
  value text not null,
  primary key (seq, name)
) strict;

create unique index job_signal_by_request on job_signal (request_id, principal) where request_id is not null;
