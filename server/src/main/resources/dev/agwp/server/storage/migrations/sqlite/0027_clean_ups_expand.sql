-- Release 1.7.0 (ADR-0050). A clean-up that was cancelled as it waited is looked at anew once it is retried, by whichever server.
create trigger job_clean_up_retried after update of state on job
  when new.blocked and new.state = 'queued' and new.options->>'on_dependency_failure' = 'run'
begin
  update job_dependency set unsettled = ended_as is not null where job_id = new.job_id;
end;
