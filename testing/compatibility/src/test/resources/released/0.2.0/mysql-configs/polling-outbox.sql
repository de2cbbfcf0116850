-- Prepares the outbox of mysql/shop.sql for outbox-source. Rows that it has already will be published, in the order of their ids.
alter table outbox
    add seq bigint not null auto_increment unique,
    add created_at timestamp(6) not null default now(6),
    add published_at datetime(6),
    add index (published_at, seq);
