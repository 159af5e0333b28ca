-- Release 1.8.0 (ADR-0059). While a snapshot is held, claims begin at a bookmark in job_claim_order, and must hear of each job that takes a place
-- before it. An expansion: the trigger notes those of servers of every release, when a server has asked for it, or may have.

-- Until when a server wants that. Rows are added and never changed: under a snapshot the trigger would read each version.
create table late_job_watch (
  until bigint not null
);
create index late_job_watch_until on late_job_watch (until);

create table late_job (
  queue text not null,
  priority integer not null,
  noted_at bigint not null,
  run_at bigint not null,
  seq bigint not null
);
create index late_job_of_priority on late_job (queue, priority, noted_at);

-- They have no key, without which a database that publishes all of its tables would refuse to delete a row.
alter table late_job_watch replica identity full;
alter table late_job replica identity full;

create function note_late_job() returns trigger language plpgsql as $$
declare
  now_ms bigint := extract(epoch from clock_timestamp()) * 1000;
begin
  -- A transaction with one snapshot for all its statements cannot know whether a watch has begun.
  if current_setting('transaction_isolation') <> 'read committed' or exists (select from late_job_watch where until >= now_ms) then
    insert into late_job (queue, priority, noted_at, run_at, seq) values (new.queue, new.priority, now_ms, new.run_at, new.seq);
  end if;
  return null;
end
$$;

-- A job that is claimable within 100 ms of its run_at, as nearly all are, is not late: bookmarks stay further behind than that.
create trigger job_late after insert or update of claimable, queue, priority, run_at on job for each row
  when (new.claimable and new.run_at < date_part('epoch', clock_timestamp()) * 1000 - 100) execute function note_late_job();
