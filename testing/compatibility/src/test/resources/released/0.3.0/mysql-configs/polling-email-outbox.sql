-- Prepares the email_outbox of mysql/business.sql for outbox-source, while it is empty. Rows that it has would be published, in no certain order.
-- For a table with rows, run the SQL that the connector's validation gives you instead.
alter table email_outbox
    add seq bigint not null auto_increment unique,
    add created_at timestamp(6) not null default now(6),
    add published_at datetime(6),
    add index (published_at, seq);
