-- Release 1.8.0 (ADR-0050). A job that is retried waits again, also where no server had looked yet at how those before it ended.
create trigger job_blocked_retried after update of state on job
  when new.blocked and new.state = 'queued' and old.state <> 'queued' and new.options->>'on_dependency_failure' <> 'run'
begin
  update job_dependency set unsettled = false where job_id = new.job_id and unsettled and ended_as <> 'passed';
end;
