-- Gates are stored only by createGate. A gate that was derived from the labels of its jobs gets those checks for good.
drop trigger gate_labelled on job_label;
drop function note_gate();

-- How many checks of a converted gate had no job, according to the label gate-checks=N. Such a gate cannot pass.
alter table gate add column missing_checks integer not null default 0;

-- The oldest job of each name defines a check, because anyone can enqueue a copy later.
create table labelled_job as
select gate_id, job.seq, job_id, options->>'name' as name, min(job.seq) over (partition by gate_id, options->>'name') as check_seq
  from gate
 cross join job_label
 cross join job
 where checks is null and label = ('gate=' || gate_id) collate "default" and job.seq = job_label.seq
   and options->>'subject' = 'gitCommit:' || commit_id and options->>'name' is not null;

create index labelled_job_by_id on labelled_job (job_id, gate_id);
analyze labelled_job;

-- The JSON is concatenated, so that payloads keep their bytes.
with defined as (
  select named.gate_id, job.seq, queue,
         '{"name":' || to_json(name) || ',"queue":' || to_json(queue)
           || ',"after":' || (select coalesce(json_agg(earlier.name order by edge.place), '[]')
                                from jsonb_array_elements_text(options->'after') with ordinality as edge (value, place)
                               cross join labelled_job as earlier
                               where earlier.job_id = edge.value and earlier.gate_id = named.gate_id and earlier.check_seq < named.seq)
           || ',"optional":' || case when strpos(',' || labels || ',', ',gate-optional=true,') > 0 then 'true' else 'false' end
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
  select gate_id, '[' || string_agg(definition, ',' order by seq) || ']' as definitions, string_agg(distinct queue, ',') as queue_names,
         count(*) as check_count, min(seq) as first_seq
    from defined
   group by gate_id
)
update gate
   set checks = definitions,
       queues = queue_names,
       reused_job_ids = '',
       missing_checks = greatest(0, (select coalesce(max(cast(substr(value, 13) as integer)), 0)
                                      from job
                                     cross join unnest(string_to_array(labels, ',')) as value
                                     where seq = first_seq and value ~ '^gate-checks=[0-9]{1,9}$') - check_count)
  from converted
 where gate.gate_id = converted.gate_id;

drop table labelled_job;

-- These have no job left, so the API did not return them.
delete from gate where checks is null;
