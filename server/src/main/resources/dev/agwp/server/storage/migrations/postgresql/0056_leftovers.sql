-- Removes what only the servers of release 1.x needed.

-- All settings of a queue are in its row.
alter table queue add column timeout_seconds bigint;
alter table queue add column keep_key_after_cancel boolean not null default true;
alter table queue add column fair boolean not null default false;
alter table queue add column key_rate_limit bigint;
alter table queue add column key_rate_period_seconds bigint not null default 1;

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
alter index queue_fairness_pkey rename to fair_cursor_pkey;
