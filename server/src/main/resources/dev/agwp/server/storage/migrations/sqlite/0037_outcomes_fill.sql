-- Release 1.9.0. Counts the jobs that failed before the upgrade.
delete from job_ended where state = 'failed';
insert into job_ended (queue, state, jobs)
select queue, 'failed', count(*) from job where state = 'succeeded' and outcome = 'failed' group by queue;
