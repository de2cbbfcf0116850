-- JDBC sink: the dedupe table with dedupe.retention.ms and dedupe.table.layout=daily, for event.id.type=text.
-- Use only one of the claims*.sql files, because their tables have the same name.
-- Never drop or empty these tables: docs/reference/tables.md says why.

create table if not exists processed_events (
    consumer     text not null,
    event_id     text not null,
    event_day    date not null,
    processed_at timestamptz not null default now(),
    primary key (event_id, consumer, event_day)
) partition by range (event_day);

create table if not exists processed_events_horizon (
    consumer         text primary key,
    forgotten_before date not null
);

-- The sink creates a partition for each day, so it must own the dedupe table. Only a member of its role can transfer ownership.
-- The role of the sink needs these privileges. To grant them here, remove the dashes and replace connect with your role.
-- grant select, insert, update on processed_events_horizon to connect;
-- grant usage, create on schema public to connect;
-- alter table processed_events owner to connect;
