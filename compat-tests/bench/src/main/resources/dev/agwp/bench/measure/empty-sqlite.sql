delete from attestation;
delete from job;
delete from job_definition;
delete from job_count_change;
delete from job_count
