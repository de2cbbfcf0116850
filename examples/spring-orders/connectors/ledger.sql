-- The tables that orders-ledger writes. Neither needs a key against duplicates: the sink records each event's id in the same transaction.
create table if not exists entries (
    customer    text           not null,
    order_id    uuid           not null,
    amount      numeric(14, 2) not null,
    occurred_at timestamptz    not null
);

create table if not exists balances (
    customer text           primary key,
    owed     numeric(14, 2) not null
);
