-- The toolchain that each worker last reported. The newest row of a queue is kept at any age.
create table worker_toolchain (
  queue text not null,
  holder text not null,
  toolchain text not null,
  -- When the worker first reported this toolchain.
  changed_at integer not null,
  reported_at integer not null,
  primary key (queue, holder)
) strict;
