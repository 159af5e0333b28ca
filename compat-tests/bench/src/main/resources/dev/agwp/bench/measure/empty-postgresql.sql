-- Retries a deadlock with the server's background work. A semicolon at the end of a line would end the statement.
do $$ begin loop begin truncate job, job_definition, job_count, job_count_change, attestation cascade; exit; exception
  when deadlock_detected then null; end; end loop; end $$;
checkpoint
