-- Again where the server was adding up counts at that moment. On one line, since the end of one ends a statement here.
do $$ begin loop begin truncate job, attestation cascade; exit; exception when deadlock_detected then null; end; end loop; end $$;
checkpoint
