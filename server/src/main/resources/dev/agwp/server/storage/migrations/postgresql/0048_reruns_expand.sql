-- The jobs that rerunJob made, so that searches find them without reading other jobs. Building an index on job would block its writers.
create table job_rerun (
  seq bigint primary key
);

-- Triggers maintain it, because older servers rerun and delete jobs too.
create function note_rerun() returns trigger language plpgsql as $$
begin
  if tg_op = 'INSERT' then
    insert into job_rerun (seq) values (new.seq) on conflict do nothing;
  else
    delete from job_rerun where seq = old.seq;
  end if;
  return null;
end
$$;

create trigger rerun_inserted after insert on job for each row
  when (new.options->>'rerun_of' is not null) execute function note_rerun();

create trigger rerun_deleted after delete on job for each row
  when (old.options->>'rerun_of' is not null) execute function note_rerun();
