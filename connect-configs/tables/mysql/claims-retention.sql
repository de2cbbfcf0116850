-- JDBC sink: the dedupe table with dedupe.retention.ms, for event IDs that are UUIDs.
-- Use only one of the claims*.sql files, because their tables have the same name.
-- Never drop or empty these tables: docs/reference/tables.md says why.

create table if not exists processed_events (
    consumer     varbinary(255) not null,
    event_id     binary(16) not null,
    event_day    date not null,
    processed_at datetime(6) not null default current_timestamp(6),
    primary key (event_id, consumer)
) engine=InnoDB;

create table if not exists processed_events_horizon (
    consumer         varbinary(255) primary key,
    forgotten_before date not null
) engine=InnoDB;

-- The user of the sink needs these privileges. To grant them here, remove the dashes and replace connect with your user.
-- grant select, insert, delete on processed_events to connect;
-- grant select, insert, update on processed_events_horizon to connect;
