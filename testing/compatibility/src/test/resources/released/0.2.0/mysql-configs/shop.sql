-- The outbox of the database shop. The application inserts each event in the transaction of its change.

create table outbox (
    -- a UUID; those of version 7, made by the application, keep indexes smaller than this default
    id            binary(16)   not null default (unhex(replace(uuid(), '-', ''))) primary key,
    aggregatetype varchar(255) not null,
    aggregateid   varchar(255) not null,
    type          varchar(255) not null,
    version       bigint       not null,
    -- not json, in which MySQL rounds long decimals
    payload       longtext     not null,
    -- two changes of one aggregate can't take the same version
    unique (aggregatetype, aggregateid, version)
) engine InnoDB collate utf8mb4_bin;
