-- Release 1.9.0. An expansion: earlier servers neither read nor write this table.

-- The workers that recently contacted a replica.
create table worker (
  holder text primary key,
  -- A JSON array of the queues that the worker claims from, or null if no claim was seen.
  queues text,
  last_seen_at integer not null,
  written_at integer not null
) strict;
