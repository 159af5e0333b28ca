-- Release 1.8.0 (ADR-0034). The jobs from before there was anything that counts them.
delete from job_ended where state = 'all';
insert into job_ended (queue, state, jobs)
select queue, 'all', count(*) from job group by queue;
