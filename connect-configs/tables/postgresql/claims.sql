-- JDBC sink: the dedupe table without a retention period, for event IDs that are UUIDs.
-- Use only one of the claims*.sql files, because their tables have the same name.
-- Never drop or empty this table: docs/reference/tables.md says why.

create table if not exists processed_events (
    consumer     text not null,
    event_id     uuid not null,
    processed_at timestamptz not null default now(),
    primary key (event_id, consumer)
);

-- The role of the sink needs these privileges. To grant them here, remove the dashes and replace connect with your role.
-- grant select, insert, delete on processed_events to connect;
