-- The revisions of each queue's contract. They outlive the contract's removal, so that no revision number is used twice.
create table queue_contract (
  queue text not null,
  revision integer not null,
  principal text not null,
  created_at bigint not null,
  document text not null,
  primary key (queue, revision)
);

-- The current revision, or null if the queue has no contract.
alter table queue add column contract_revision integer;

-- The queue's revision when the job was enqueued.
alter table job add column contract_revision integer;
