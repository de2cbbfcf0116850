-- JDBC sink in table mode, with versions and hard deletes: the last version of each deleted row.
-- Never drop or empty this table: docs/reference/tables.md says why.

create table if not exists deleted_rows (
    table_name text not null,
    row_key    jsonb not null,
    version    bigint not null,
    deleted_at timestamptz not null default now(),
    primary key (table_name, row_key)
);

-- The role of the sink needs these privileges. To grant them here, remove the dashes and replace connect with your role.
-- grant select, insert, update on deleted_rows to connect;
