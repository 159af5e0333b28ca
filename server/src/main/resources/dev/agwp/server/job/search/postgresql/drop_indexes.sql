-- An empty line ends a statement.
drop index concurrently if exists job_text;

drop index concurrently if exists job_by_worker;

drop index concurrently if exists job_by_outcome;

drop index concurrently if exists job_by_reason;

drop function if exists jobs_with_text, job_trigrams;
