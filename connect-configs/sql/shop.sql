-- The shop: what it sells and what it sold. Each change writes its event into the outbox, in the same transaction.

create table products (
    sku         text   primary key,
    name        text   not null,
    price_cents bigint not null,
    version     bigint not null
);

create table orders (
    id          text   primary key,
    customer    text   not null,
    status      text   not null check (status in ('paid', 'cancelled')),
    total_cents bigint not null,
    version     bigint not null
);

create table order_lines (
    order_id text   not null references orders,
    sku      text   not null references products,
    quantity int    not null check (quantity > 0),
    price_cents bigint not null,
    primary key (order_id, sku)
);

-- Time-ordered IDs keep indexes small. PostgreSQL 18 generates them natively. For older versions:
do $$ begin
  if to_regproc('uuidv7') is null then
    create function uuidv7() returns uuid language sql volatile as $uuid$
      -- the milliseconds in front, then the 7 in place of a random UUID's 4
      select encode(set_bit(set_bit(overlay(uuid_send(gen_random_uuid())
        placing substring(int8send((extract(epoch from clock_timestamp()) * 1000)::bigint) from 3) from 1 for 6), 52, 1), 53, 1), 'hex')::uuid
    $uuid$;
  end if;
end $$;

create table outbox (
    id            uuid         primary key default uuidv7(),
    aggregatetype varchar(255) not null,
    aggregateid   varchar(255) not null,
    type          varchar(255) not null,
    version       bigint       not null,
    payload       jsonb        not null,
    created_at    timestamptz  not null default now(),
    -- two changes to one aggregate can't have the same version: the second transaction fails instead of being ignored downstream
    unique (aggregatetype, aggregateid, version)
);
-- for verify, and for the nightly deletion of old rows
create index on outbox (created_at);

-- inserts only: rows may be deleted at any time, and a delete is not an event
create publication outbox_publication for table outbox with (publish = 'insert');
