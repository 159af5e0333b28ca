truncate job, attestation cascade;
checkpoint
