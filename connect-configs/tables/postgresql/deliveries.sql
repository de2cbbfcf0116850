-- HTTP sink and SMTP sink: the result of each request or email. The name must match delivery.table.
-- Never drop or empty this table: docs/reference/tables.md says why.

create table if not exists deliveries (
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

-- The role of the sink needs these privileges. To grant them here, remove the dashes and replace connect with your role.
-- grant select, insert, update, delete on deliveries to connect;
