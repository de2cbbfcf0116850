-- JDBC sink: the dedupe table with dedupe.retention.ms, for event IDs that are UUIDs.
-- Use only one of the claims*.sql files, because their tables have the same name.
-- Never drop or empty these tables: docs/reference/tables.md says why.

create table if not exists processed_events (
    consumer     text not null,
    event_id     uuid not null,
    event_day    date not null,
    processed_at timestamptz not null default now(),
    primary key (event_id, consumer)
);

create table if not exists processed_events_horizon (
    consumer         text primary key,
    forgotten_before date not null
);

-- The role of the sink needs these privileges. To grant them here, remove the dashes and replace connect with your role.
-- grant select, insert, delete on processed_events to connect;
-- grant select, insert, update on processed_events_horizon to connect;
