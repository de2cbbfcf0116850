-- JDBC sink: the dedupe table without a retention period, for event.id.type=text.
-- Use only one of the claims*.sql files, because their tables have the same name.
-- Never drop or empty this table: docs/reference/tables.md says why.

create table if not exists processed_events (
    consumer     varbinary(255) not null,
    event_id     varbinary(1024) not null,
    processed_at datetime(6) not null default current_timestamp(6),
    primary key (event_id, consumer)
) engine=InnoDB;

-- The user of the sink needs these privileges. To grant them here, remove the dashes and replace connect with your user.
-- grant select, insert, delete on processed_events to connect;
