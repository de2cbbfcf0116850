-- JDBC sink with preserve.key.order=true: the dead letters that block their key.
-- Never drop or empty this table: docs/reference/tables.md says why.

create table if not exists held_records (
    consumer         text not null,
    topic            text not null,
    key_hash         bigint not null,
    key_position     bigint not null,
    record_partition int not null,
    record_offset    bigint not null,
    event_id         text,
    state            text not null,
    reported         boolean not null,
    held_at_ms       bigint not null,
    primary key (consumer, topic, key_hash, key_position),
    unique (consumer, topic, key_hash, record_offset, key_position)
);

-- The role of the sink needs these privileges. To grant them here, remove the dashes and replace connect with your role.
-- grant select, insert, update, delete on held_records to connect;
