-- JDBC sink: the stored offset of each partition, with which the sink detects lost commits.
-- Never drop or empty this table: docs/reference/tables.md says why.

create table if not exists processed_offsets (
    consumer    varbinary(255) not null,
    topic       varbinary(300) not null,
    `partition` int not null,
    next_offset bigint not null,
    updated_at  datetime(6) not null default current_timestamp(6),
    primary key (consumer, topic, `partition`)
) engine=InnoDB;

-- The user of the sink needs these privileges. To grant them here, remove the dashes and replace connect with your user.
-- grant select, insert, update, delete on processed_offsets to connect;
