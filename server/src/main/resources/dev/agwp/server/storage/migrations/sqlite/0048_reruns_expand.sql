-- The jobs that rerunJob made, so that searches find them without reading other jobs.
create table job_rerun (
  seq integer primary key
) strict;

-- Triggers maintain it, because older servers rerun and delete jobs too.
create trigger rerun_inserted after insert on job when new.options->>'rerun_of' is not null begin
  insert into job_rerun (seq) values (new.seq) on conflict do nothing;
end;

create trigger rerun_deleted after delete on job when old.options->>'rerun_of' is not null begin
  delete from job_rerun where seq = old.seq;
end;
