-- Indexes for searching by type and by the end of a job's ID.

-- With seq + 0, a search cannot walk the primary key to get its order.
create index job_definition_type on job_definition ((options->>'type'), (seq + 0)) where options->>'type' is not null;

-- The ends of IDs are random. Grouped in blocks of jobs, new entries change few pages however large the table is. A search probes each block.
create index job_definition_id_end on job_definition ((seq / 65536), (substr(job_id, length(job_id) - 3)));
