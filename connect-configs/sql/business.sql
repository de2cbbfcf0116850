-- The tables that change when an order is paid or cancelled. Invoices, ledger and inventory deliberately have no unique key
-- per order, so only the event ID in processed_events prevents an event from being applied twice.

create table processed_events (
    consumer     text        not null,
    event_id     uuid        not null,
    processed_at timestamptz not null default now(),
    primary key (event_id, consumer)
);

-- The stored offset of each partition. After a failover that loses commits, the sink rewinds to this offset.
create table processed_offsets (
    consumer    text        not null,
    topic       text        not null,
    partition   int         not null,
    next_offset bigint      not null,
    updated_at  timestamptz not null default now(),
    primary key (consumer, topic, partition)
);

-- The dead letters of sink-business. Each blocks the later events of its order until it is repaired.
create table held_records (
    consumer         text not null,
    topic            text not null,
    key_hash         bigint not null,
    key_position     bigint not null,
    record_partition int not null,
    record_offset    bigint not null,
    event_id         text,
    state            text not null,
    reported         boolean not null,
    held_at_ms       bigint not null,
    primary key (consumer, topic, key_hash, key_position),
    unique (consumer, topic, key_hash, record_offset, key_position)
);

-- The last version of each row that sink-tables has deleted, so that an older change can't restore it.
create table deleted_rows (
    table_name text not null,
    row_key    jsonb not null,
    version    bigint not null,
    deleted_at timestamptz not null default now(),
    primary key (table_name, row_key)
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

-- An external side effect is written as a row in the transaction, and a separate connector publishes it.
-- The ID comes from the order's event. If a failover loses the row, it is rewritten with the same ID, so no second email is sent.
-- Each order has one email, so the table needs no version by which a snapshot could be sorted.
create table email_outbox (
    id            uuid         primary key,
    aggregatetype varchar(255) not null,
    aggregateid   varchar(255) not null,
    type          varchar(255) not null,
    payload       jsonb        not null,
    created_at    timestamptz  not null default now()
);
create index on email_outbox (created_at);

create publication email_outbox_publication for table email_outbox with (publish = 'insert');

-- For comparison: the same events, without deduplication.
create table invoices_naive (
    id           bigint generated always as identity primary key,
    order_id     text   not null,
    customer     text   not null,
    amount_cents bigint not null
);

-- The result of each request or email. The sinks never create this table, so that an empty table can't replace a lost one.
create table deliveries (
    consumer       text not null,
    event_id       text not null,
    status         text not null check (status in ('sending', 'sent', 'not_done', 'unknown', 'rejected')),
    attempt        int not null,
    claim          uuid not null,
    lease_until    timestamptz not null,
    in_doubt_since timestamptz,
    request        bytea,
    updated_at     timestamptz not null default now(),
    response       jsonb,
    primary key (consumer, event_id)
) with (fillfactor = 70);
