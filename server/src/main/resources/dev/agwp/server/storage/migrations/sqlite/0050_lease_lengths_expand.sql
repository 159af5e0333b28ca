-- The length that a renewal uses if it specifies none. Adding a column to lease would have to wait for a running backup on PostgreSQL.
create table lease_ttl (
  lease_id text not null primary key,
  ttl_seconds integer not null
) strict, without rowid;

-- Setting a timeout also stored false, so false is taken as the queue's own choice only in a row without a timeout.
update queue_option set keep_key_after_cancel = true where timeout_seconds is not null;
