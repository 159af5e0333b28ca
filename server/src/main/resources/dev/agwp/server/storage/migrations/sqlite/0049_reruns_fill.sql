-- Lists the reruns that were enqueued before the upgrade.
insert into job_rerun (seq)
select seq from job where options->>'rerun_of' is not null
    on conflict do nothing;
