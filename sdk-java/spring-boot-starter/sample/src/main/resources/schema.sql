create table if not exists orders (id uuid primary key, cents bigint not null);
create table if not exists invoices (order_id uuid primary key references orders, document text not null);

create table if not exists agwp_outbox (
  position bigint generated always as identity,
  id uuid primary key default gen_random_uuid(),
  request text not null,
  created_at timestamptz not null default now(),
  error text
);
create index if not exists agwp_outbox_unsent on agwp_outbox (position) where error is null;
create index if not exists agwp_outbox_halts on agwp_outbox (substring(error, 1, 24)) where error is not null;
