-- Release 1.8.0 (ADR-0059). These stay empty: what SQLite keeps for a reader is in nobody's way.
create table late_job_watch (
  until integer not null
) strict;

create table late_job (
  queue text not null,
  priority integer not null,
  noted_at integer not null,
  run_at integer not null,
  seq integer not null
) strict;
