-- Detects restores and failovers (ADR-0032).
create table restore_guard (
  id integer primary key check (id = 1),
  -- SQLite: the number of transactions that changed something, which the high-water mark beside the file repeats.
  commits integer not null default 0,
  -- PostgreSQL: the cluster, the OIDs of the database and of this table, and the timeline. Null until a server records them.
  system_id text,
  object_ids text,
  timeline integer,
  -- PostgreSQL: after a failover, claims of the jobs up to floor_job_seq get fencing tokens above token_floor.
  token_floor integer not null default 0,
  floor_job_seq integer not null default 0
) strict;

insert into restore_guard (id) values (1);
