-- JDBC sink: the dedupe table with dedupe.retention.ms and dedupe.table.layout=daily, for event IDs that are UUIDs.
-- Use only one of the claims*.sql files, because their tables have the same name.
-- Never drop or empty these tables: docs/reference/tables.md says why.
--
-- To convert an existing dedupe table:
-- 1. Pause Strimzi or your deployment job, and stop every connector that uses the table.
-- 2. Rename the table to old_claims, and run this file, or claims-daily-text.sql for IDs that are strings.
-- 3. Create a partition for each day in the old table. The sink's role must own the table and its partitions.
--      create table processed_events_20260304 partition of processed_events for values from ('2026-03-04') to ('2026-03-05')
-- 4. Copy each row with the UTC day of its event, not the day on which it was processed. With a different day, a replay
--    applies the event again. The old table has the right day only if the sink has always had a retention period and the same
--    event.time.from. Otherwise take the day from your own data.
--      insert into processed_events (consumer, event_id, event_day, processed_at)
--      select consumer, event_id, event_day, processed_at from old_claims
-- 5. Set dedupe.table.layout=daily, dedupe.retention.ms and event.time.from in each connector, and resume it.
-- 6. Check with effectively-once verify that earlier events still count as applied.

create table if not exists processed_events (
    consumer     text not null,
    event_id     uuid not null,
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
