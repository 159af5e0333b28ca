vacuum analyze job, job_definition;
checkpoint
