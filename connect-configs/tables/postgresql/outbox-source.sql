-- outbox-source: which connector publishes an outbox, and which rows are in flight. Create the tables in the schema of the outbox.
-- Never drop or empty these tables: docs/reference/tables.md says why.

create table if not exists outbox_source_owners (
    outbox    text primary key,
    connector text not null
);

create table if not exists outbox_source_batches (
    id      text primary key,
    outbox  text not null,
    keys    text[] not null,
    read_at timestamptz not null default now()
);

-- The role of the source needs these privileges. To grant them here, remove the dashes and replace connect with your role.
-- grant select, insert, delete on outbox_source_owners to connect;
-- grant select, insert, delete on outbox_source_batches to connect;
