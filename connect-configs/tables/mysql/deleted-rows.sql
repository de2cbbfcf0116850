-- JDBC sink in table mode, with versions and hard deletes: the last version of each deleted row.
-- Never drop or empty this table: docs/reference/tables.md says why.

create table if not exists deleted_rows (
    table_name varbinary(400) not null,
    key_hash   varbinary(32) not null,
    row_key    text not null,
    version    bigint not null,
    deleted_at datetime(6) not null default current_timestamp(6),
    primary key (table_name, key_hash)
) engine=InnoDB default charset=utf8mb4;

-- The user of the sink needs these privileges. To grant them here, remove the dashes and replace connect with your user.
-- grant select, insert, update on deleted_rows to connect;
