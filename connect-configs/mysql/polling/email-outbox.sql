-- Prepares the email_outbox of mysql/business.sql for outbox-source, while it is empty. Any existing rows would be published.
-- For a table with rows, or without the column seq, run the SQL that the connector's validation returns instead.
alter table email_outbox
    add published_at datetime(6),
    add index (published_at, seq);
