-- An empty line ends a statement.
begin immediate;

-- On expressions that only a search names: no other statement is planned with these indexes, and a search with no other (ADR-0052).
create index job_by_worker on job ((substr(claimed_by, length(rtrim(claimed_by, replace(claimed_by, '|', ''))) + 1)), (seq + 0))
 where substr(claimed_by, length(rtrim(claimed_by, replace(claimed_by, '|', ''))) + 1) is not null;

create index job_by_outcome on job ((outcome || ''), (seq + 0)) where outcome || '' is not null;

create index job_by_reason on job ((error_reason || ''), (seq + 0)) where error_reason || '' is not null;

-- TextIndex maintains this table.
create virtual table job_text using fts5 (told, content = '', contentless_delete = 1, tokenize = 'trigram case_sensitive 1');

insert into job_text (rowid, told)
select seq, lower(coalesce(summary, '') || ' ' || coalesce(error_reason, '') || ' ' || coalesce(error_message, ''))
  from job
 where coalesce(summary, error_reason, error_message) is not null;

commit;
