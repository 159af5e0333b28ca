-- Release 1.8.0 (ADR-0034). Under the state 'all' job_ended also counts all jobs of a queue: those that have not ended are the rest. An expansion:
-- servers of 1.7.0 read none of these rows.
create trigger job_stored after insert on job begin
  insert into job_ended (queue, state, jobs) values (new.queue, 'all', 1)
      on conflict (queue, state) do update set jobs = jobs + 1;
end;

create trigger job_gone after delete on job begin
  update job_ended set jobs = jobs - 1 where queue = old.queue and state = 'all';
end;

-- No server does that, but operators may. Where the state changes as well, job_ended and job_revived count it.
create trigger job_changed_queue after update of queue on job when old.queue <> new.queue begin
  update job_ended set jobs = jobs - 1 where queue = old.queue and (state = 'all' or state = old.state and state = new.state);
  insert into job_ended (queue, state, jobs)
  select new.queue, state, 1 from job_ended where queue = old.queue and (state = 'all' or state = old.state and state = new.state)
      on conflict (queue, state) do update set jobs = jobs + 1;
end;

-- job_ended_change is always empty here, and to add it cost a sort.
drop view job_ended_now;
create view job_ended_now as select queue, state, jobs from job_ended;
