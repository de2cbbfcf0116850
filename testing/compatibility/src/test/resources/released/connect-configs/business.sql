-- What happens because an order was paid or cancelled. Nothing here is unique per order, on purpose: only the claim in
-- processed_events keeps an effect from happening twice.

create table processed_events (
    consumer     text        not null,
    event_id     uuid        not null,
    processed_at timestamptz not null default now(),
    primary key (event_id, consumer)
);

-- How far each partition has been written: after a failover to a server that knows less, the sink goes back to this.
create table processed_offsets (
    consumer    text        not null,
    topic       text        not null,
    partition   int         not null,
    next_offset bigint      not null,
    updated_at  timestamptz not null default now(),
    primary key (consumer, topic, partition)
);

create table invoices (
    id           bigint generated always as identity primary key,
    order_id     text   not null,
    customer     text   not null,
    amount_cents bigint not null
);

create table ledger (
    id           bigint generated always as identity primary key,
    order_id     text   not null,
    entry        text   not null check (entry in ('sale', 'reversal')),
    amount_cents bigint not null
);

create table inventory (
    sku       text   primary key,
    reserved  bigint not null,
    movements bigint not null
);

-- Ids that begin with the time keep indexes small. PostgreSQL has them from version 18 on; for older ones:
do $$ begin
  if to_regproc('uuidv7') is null then
    create function uuidv7() returns uuid language sql volatile as $uuid$
      -- the milliseconds in front, then the 7 in place of a random UUID's 4
      select encode(set_bit(set_bit(overlay(uuid_send(gen_random_uuid())
        placing substring(int8send((extract(epoch from clock_timestamp()) * 1000)::bigint) from 3) from 1 for 6), 52, 1), 53, 1), 'hex')::uuid
    $uuid$;
  end if;
end $$;

-- An effect outside of the database leaves the transaction as a row, and is captured by a connector of its own.
create table email_outbox (
    id            uuid         primary key default uuidv7(),
    aggregatetype varchar(255) not null,
    aggregateid   varchar(255) not null,
    type          varchar(255) not null,
    payload       jsonb        not null
);

create publication email_outbox_publication for table email_outbox with (publish = 'insert');

-- The control: the same events, without claims.
create table invoices_naive (
    id           bigint generated always as identity primary key,
    order_id     text   not null,
    customer     text   not null,
    amount_cents bigint not null
);
