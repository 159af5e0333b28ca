-- Release 1.9.0. Counts the jobs that failed before the upgrade, while other servers continue to write. The statement has one snapshot, so it adds
-- exactly the missing jobs.
insert into job_ended_change (queue, state, jobs)
select queue, 'failed', sum(jobs)
  from (
    select queue, count(*) as jobs from job where state = 'succeeded' and outcome = 'failed' group by queue
     union all
    select queue, -jobs from job_ended_now where state = 'failed'
  ) as missing
 group by queue;
