-- JDBC sink: the stored offset of each partition, with which the sink detects lost commits.
-- Never drop or empty this table: docs/reference/tables.md says why.

create table if not exists processed_offsets (
    consumer    text not null,
    topic       text not null,
    partition   int not null,
    next_offset bigint not null,
    updated_at  timestamptz not null default now(),
    primary key (consumer, topic, partition)
);

-- The role of the sink needs these privileges. To grant them here, remove the dashes and replace connect with your role.
-- grant select, insert, update, delete on processed_offsets to connect;
