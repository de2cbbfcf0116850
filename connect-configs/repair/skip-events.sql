-- Makes a stopped JDBC sink skip the events whose IDs are in the file wrong-ids.txt, by recording them as applied.
-- The runbook's page on dead letters has the steps. Pass the sink's dedupe.consumer to psql with -v consumer=NAME.
--
-- With event.id.type=text, replace uuid with text.
-- With dedupe.retention.ms, also fill the column event_day with the day of each event's event.time.from, in UTC.
-- On MySQL and MariaDB, select the outbox's IDs with hex(id), and insert the same rows with your own client.
-- The dedupe table stores a UUID there as unhex(replace(id, '-', '')).
create temporary table wrong (id uuid);
\copy wrong from wrong-ids.txt
insert into processed_events (consumer, event_id) select :'consumer', id from wrong on conflict do nothing;
