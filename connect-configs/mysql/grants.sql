-- The privileges that the user of these samples needs. Create the user first: create user connect identified by '...';

-- The sinks write to business, where sink-tables creates the replicated tables. outbox-source marks rows, and creates its tables, in both databases.
-- The sinks create no triggers, but need the TRIGGER privilege to see whether a table has any.
grant select, insert, update, delete, create, trigger on business.* to connect;
grant select, insert, update, delete, create on shop.* to connect;

-- Only for Debezium, which takes a snapshot and then reads the binary log.
-- On Amazon RDS and Aurora, turn the snapshot's lock off instead of granting lock tables: see docs/reference/mysql-rules.md.
grant reload, show databases, replication slave, replication client on *.* to connect;

-- Only for sink-tables, which adds and widens columns.
grant alter on business.* to connect;
