-- An empty line ends a statement.
begin immediate;

-- On expressions that only a search names: no other statement is planned with these indexes, and a search with no other (ADR-0052).
create index job_by_worker on job ((substr(claimed_by, length(rtrim(claimed_by, replace(claimed_by, '|', ''))) + 1)), (seq + 0))
 where substr(claimed_by, length(rtrim(claimed_by, replace(claimed_by, '|', ''))) + 1) is not null;

create index job_by_outcome on job ((outcome || ''), (seq + 0)) where outcome || '' is not null;

create index job_by_reason on job ((error_reason || ''), (seq + 0)) where error_reason || '' is not null;

create virtual table job_text using fts5 (told, content = '', columnsize = 0, tokenize = 'trigram case_sensitive 1');

insert into job_text (rowid, told)
select seq, lower(coalesce(summary, '') || ' ' || coalesce(error_reason, '') || ' ' || coalesce(error_message, ''))
  from job
 where coalesce(summary, error_reason, error_message) is not null;

create trigger job_text_added after insert on job when coalesce(new.summary, new.error_reason, new.error_message) is not null begin
  insert into job_text (rowid, told)
  values (new.seq, lower(coalesce(new.summary, '') || ' ' || coalesce(new.error_reason, '') || ' ' || coalesce(new.error_message, '')));
end;

create trigger job_text_changed after update of summary, error_reason, error_message on job
when (old.summary, old.error_reason, old.error_message) is not (new.summary, new.error_reason, new.error_message) begin
  insert into job_text (job_text, rowid, told)
  select 'delete', old.seq, lower(coalesce(old.summary, '') || ' ' || coalesce(old.error_reason, '') || ' ' || coalesce(old.error_message, ''))
   where coalesce(old.summary, old.error_reason, old.error_message) is not null;
  insert into job_text (rowid, told)
  select new.seq, lower(coalesce(new.summary, '') || ' ' || coalesce(new.error_reason, '') || ' ' || coalesce(new.error_message, ''))
   where coalesce(new.summary, new.error_reason, new.error_message) is not null;
end;

create trigger job_text_removed after delete on job begin
  insert into job_text (job_text, rowid, told)
  select 'delete', old.seq, lower(coalesce(old.summary, '') || ' ' || coalesce(old.error_reason, '') || ' ' || coalesce(old.error_message, ''))
   where coalesce(old.summary, old.error_reason, old.error_message) is not null;
end;

commit;
