-- Null: 50.
alter table queue add column retry_jitter_percent integer;
