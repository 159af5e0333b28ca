-- Gates are stored only by createGate. A gate that was derived from the labels of its jobs gets those checks for good.
drop trigger gate_labelled;

-- How many checks of a converted gate had no job, according to the label gate-checks=N. Such a gate cannot pass.
alter table gate add column missing_checks integer not null default 0;

-- The oldest job of each name defines a check, because anyone can enqueue a copy later.
create table labelled_job as
select gate_id, job.seq, job_id, options->>'name' as name, min(job.seq) over (partition by gate_id, options->>'name') as check_seq
  from gate
 cross join job_label
 cross join job
 where checks is null and label = 'gate=' || gate_id and job.seq = job_label.seq
   and options->>'subject' = 'gitCommit:' || commit_id and options->>'name' is not null;

create index labelled_job_by_id on labelled_job (job_id, gate_id);

-- The JSON is concatenated, so that payloads keep their bytes.
with defined as (
  select named.gate_id, job.seq, queue,
         '{"name":' || json_quote(name) || ',"queue":' || json_quote(queue)
           || ',"after":' || (select json_group_array(earlier.name order by edge.key)
                                from json_each(options, '$.after') as edge
                               cross join labelled_job as earlier
                               where earlier.job_id = edge.value and earlier.gate_id = named.gate_id and earlier.check_seq < named.seq)
           || ',"optional":' || case when instr(',' || labels || ',', ',gate-optional=true,') > 0 then 'true' else 'false' end
           || ',"payload":' || payload
           || coalesce(',"type":"' || (options->>'type') || '"', '')
           || coalesce(',"subject_digest":"' || subject_digest || '"', '')
           || case when options->>'after' is null then ''
                   else ',"on_dependency_failure":"' || coalesce(options->>'policy_before_wait', options->>'on_dependency_failure', 'cancel') || '"'
              end
           || '}' as definition
    from labelled_job as named
   cross join job
   where named.seq = check_seq and job.seq = named.seq
),
converted as materialized (
  select gate_id, '[' || string_agg(definition, ',' order by seq) || ']' as definitions, group_concat(distinct queue) as queue_names,
         count(*) as check_count, min(seq) as first_seq
    from defined
   group by gate_id
)
update gate
   set checks = definitions,
       queues = queue_names,
       reused_job_ids = '',
       missing_checks = max(0, (select coalesce(max(cast(substr(value, 13) as integer)), 0)
                                 from job
                                cross join json_each('[' || replace(json_quote(labels), ',', '","') || ']')
                                where seq = first_seq and value glob 'gate-checks=[0-9]*' and length(value) <= 21
                                  and substr(value, 13) not glob '*[^0-9]*') - check_count)
  from converted
 where gate.gate_id = converted.gate_id;

drop table labelled_job;

-- These have no job left, so the API did not return them.
delete from gate where checks is null;
