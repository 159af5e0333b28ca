-- Release 1.9.0. Under the state 'failed', job_ended also counts the succeeded jobs with that outcome; the others have passed. An expansion: earlier
-- servers add these rows up with the others, and read none of them.
create trigger job_stored_failed after insert on job when new.outcome = 'failed' and new.state = 'succeeded' begin
  insert into job_ended (queue, state, jobs) values (new.queue, 'failed', 1)
      on conflict (queue, state) do update set jobs = jobs + 1;
end;

create trigger job_failed after update of state, queue on job when new.outcome = 'failed' or old.outcome = 'failed' begin
  update job_ended set jobs = jobs - 1 where queue = old.queue and state = 'failed' and old.outcome = 'failed' and old.state = 'succeeded';
  insert into job_ended (queue, state, jobs) select new.queue, 'failed', 1 where new.outcome = 'failed' and new.state = 'succeeded'
      on conflict (queue, state) do update set jobs = jobs + 1;
end;

create trigger job_removed_failed after delete on job when old.outcome = 'failed' and old.state = 'succeeded' begin
  update job_ended set jobs = jobs - 1 where queue = old.queue and state = 'failed';
end;
