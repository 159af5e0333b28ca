-- Release 1.8.0 (ADR-0066). An expansion: servers before it neither read nor write what is added here.

-- Whether a server has had an archive. Those without one then remove nothing, unless they are told to.
alter table retention_turn add column archived integer not null default 0;
