-- Release 1.8.0 (ADR-0066). An expansion: servers before it neither read nor write what is added here.

-- One row once a server has had an archive. Those without one then remove nothing, unless they are told to.
create table had_archive (
  id integer primary key check (id = 1)
);
