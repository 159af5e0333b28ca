-- An empty line ends a statement.
begin immediate;

drop trigger if exists job_text_added;

drop trigger if exists job_text_changed;

drop trigger if exists job_text_removed;

drop table if exists job_text;

drop index if exists job_by_worker;

drop index if exists job_by_outcome;

drop index if exists job_by_reason;

commit;
