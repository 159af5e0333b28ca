-- Removes what only the servers of release 1.x needed.

-- All settings of a queue are in its row.
alter table queue add column timeout_seconds integer;
alter table queue add column keep_key_after_cancel integer not null default true;
alter table queue add column fair integer not null default false;
alter table queue add column key_rate_limit integer;
alter table queue add column key_rate_period_seconds integer not null default 1;

update queue
   set timeout_seconds = old.timeout_seconds, keep_key_after_cancel = old.keep_key_after_cancel
  from queue_option as old
 where old.queue = name;
drop table queue_option;

update queue
   set fair = true, key_rate_limit = old.key_rate_limit, key_rate_period_seconds = old.key_rate_period_seconds
  from queue_fairness as old
 where old.queue = name;

-- Every fair claim moves the cursor. In the queue's row, which every enqueue reads, the dead versions would slow all calls during a long snapshot.
alter table queue_fairness drop column key_rate_limit;
alter table queue_fairness drop column key_rate_period_seconds;
alter table queue_fairness rename to fair_cursor;

-- Unsealed events keep their IDs, and so their order. The triggers have kept one of the two tables empty.
drop trigger audit_segment_after_pending;
insert into audit_segment (event_id, created_at, preimages) select event_id, created_at, json_array(hex(preimage)) from audit_pending;
drop view audit_unsealed;
drop table audit_pending;

-- The length that a renewal uses if it specifies none.
alter table lease add column ttl_seconds integer not null default 60;
update lease set ttl_seconds = old.ttl_seconds from lease_ttl as old where old.lease_id = lease.lease_id and old.ttl_seconds <> 60;
drop table lease_ttl;

-- These marks hid rows from older servers.
update schedule set time_zone = replace(time_zone, ' (needs AGWP 1.9)', '') where time_zone like '% (needs AGWP 1.9)';
update job_change set state = 'running' where state = 'running_by_type';
