create table outbox (
    id            uuid   primary key,
    aggregatetype text   not null,
    aggregateid   text   not null,
    version       bigint not null,
    type          text   not null,
    payload       jsonb  not null,
    -- The source connector publishes the rows in the order of seq, and then sets published_at.
    seq           bigint generated always as identity,
    published_at  timestamptz,
    -- A transaction that forgot the aggregate's lock fails, instead of writing a version twice.
    unique (aggregatetype, aggregateid, version)
);
create index on outbox (seq) where published_at is null;
create index on outbox (published_at) where published_at is not null;
alter table outbox set (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 100000);
