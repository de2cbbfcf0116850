-- Prepares the outbox of sql/shop.sql for outbox-source, while it is empty. Any existing rows would be published, in an undefined order.
-- For a table with rows, run the SQL that the connector's validation returns instead.
alter table outbox add seq bigint generated always as identity, add published_at timestamptz;
create index on outbox (seq) where published_at is null;
-- Each published row leaves a dead row. By default, vacuum would wait until a fifth of the table is dead.
alter table outbox set (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 100000);
