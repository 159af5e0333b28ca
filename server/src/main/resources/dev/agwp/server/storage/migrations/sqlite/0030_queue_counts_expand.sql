-- Release 1.8.0 (ADR-0034). What job_ended says, as one row a queue: to group it cost more than all else of a list of queues. An expansion: servers
-- of 1.7.0 go on reading job_ended.
create table job_count (
  queue text primary key,
  jobs integer not null,
  succeeded integer not null,
  dead integer not null,
  cancelled integer not null
) strict, without rowid;

insert into job_count (queue, jobs, succeeded, dead, cancelled)
select queue, sum(jobs * (state = 'all')), sum(jobs * (state = 'succeeded')), sum(jobs * (state = 'dead')), sum(jobs * (state = 'cancelled'))
  from job_ended
 group by queue;

create trigger job_ended_added after insert on job_ended begin
  insert into job_count (queue, jobs, succeeded, dead, cancelled)
  values (new.queue, new.jobs * (new.state = 'all'), new.jobs * (new.state = 'succeeded'), new.jobs * (new.state = 'dead'),
          new.jobs * (new.state = 'cancelled'))
      on conflict (queue) do update
     set jobs = jobs + excluded.jobs, succeeded = succeeded + excluded.succeeded, dead = dead + excluded.dead,
         cancelled = cancelled + excluded.cancelled;
end;

create trigger job_ended_changed after update on job_ended begin
  update job_count
     set jobs = iif(new.state = 'all', new.jobs, jobs), succeeded = iif(new.state = 'succeeded', new.jobs, succeeded),
         dead = iif(new.state = 'dead', new.jobs, dead), cancelled = iif(new.state = 'cancelled', new.jobs, cancelled)
   where queue = new.queue;
end;

create trigger job_ended_dropped after delete on job_ended begin
  update job_count
     set jobs = iif(old.state = 'all', 0, jobs), succeeded = iif(old.state = 'succeeded', 0, succeeded),
         dead = iif(old.state = 'dead', 0, dead), cancelled = iif(old.state = 'cancelled', 0, cancelled)
   where queue = old.queue;
end;

-- On PostgreSQL it has also what is not added up yet.
create view job_count_now as select queue, jobs, succeeded, dead, cancelled from job_count;
