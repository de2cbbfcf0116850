-- JDBC sink with preserve.key.order=true: the dead letters that block their key.
-- Never drop or empty this table: docs/reference/tables.md says why.

create table if not exists held_records (
    consumer         varbinary(255) not null,
    topic            varbinary(249) not null,
    key_hash         bigint not null,
    key_position     bigint not null,
    record_partition int not null,
    record_offset    bigint not null,
    event_id         varbinary(1024),
    state            varbinary(8) not null,
    reported         tinyint not null,
    held_at_ms       bigint not null,
    primary key (consumer, topic, key_hash, key_position),
    key (consumer, topic, key_hash, record_offset, key_position)
) engine=InnoDB;

-- The user of the sink needs these privileges. To grant them here, remove the dashes and replace connect with your user.
-- grant select, insert, update, delete on held_records to connect;
