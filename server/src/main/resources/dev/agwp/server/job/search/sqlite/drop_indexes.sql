-- An empty line ends a statement.
begin immediate;

drop table if exists job_text;

drop index if exists job_by_worker;

drop index if exists job_by_outcome;

drop index if exists job_by_reason;

commit;
