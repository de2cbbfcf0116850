-- outbox-source: which connector publishes an outbox, and which rows are in flight. Create the tables in the database of the outbox.
-- Never drop or empty these tables: docs/reference/tables.md says why.

create table if not exists outbox_source_owners (
    outbox    varbinary(255) primary key,
    connector varbinary(4096) not null
) engine=InnoDB;

create table if not exists outbox_source_batches (
    id      varbinary(36) primary key,
    outbox  varbinary(255) not null,
    `keys`  longblob not null,
    read_at datetime not null default current_timestamp
) engine=InnoDB;

-- The user of the source needs these privileges. To grant them here, remove the dashes and replace connect with your user.
-- grant select, insert, delete on outbox_source_owners to connect;
-- grant select, insert, delete on outbox_source_batches to connect;
