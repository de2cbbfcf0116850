-- HTTP sink and SMTP sink: the result of each request or email. The name must match delivery.table.
-- Never drop or empty this table: docs/reference/tables.md says why.

create table if not exists deliveries (
    consumer       varbinary(1024) not null,
    event_id       varbinary(1024) not null,
    status         enum('sending', 'sent', 'not_done', 'unknown', 'rejected') not null,
    attempt        int not null,
    claim          char(36) not null,
    lease_until    datetime(6) not null,
    in_doubt_since datetime(6),
    request        longblob,
    updated_at     datetime(6) not null,
    response       json,
    primary key (consumer, event_id)
) engine=InnoDB row_format=dynamic default charset=utf8mb4;

-- The user of the sink needs these privileges. To grant them here, remove the dashes and replace connect with your user.
-- grant select, insert, update, delete on deliveries to connect;
