-- Release 1.8.0 (ADR-0034). The jobs from before there was anything that counts them, while others go on writing: all of this statement sees one
-- moment, so it adds just what is missing.
insert into job_ended_change (queue, state, jobs)
select queue, 'all', sum(jobs)
  from (
    select queue, count(*) as jobs from job group by queue
     union all
    select queue, -jobs from job_ended_now where state = 'all'
  ) as missing
 group by queue;
