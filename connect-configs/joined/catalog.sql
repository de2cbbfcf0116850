-- One row for each product. For each topic it holds the newest value and that value's version, under the topic's name.
create table catalog (
    sku      text  primary key,
    parts    jsonb not null,
    versions jsonb not null
);

-- The documents to index. Define their structure here.
create view catalog_documents as
select sku,
       -- The sum increases with every newer part, regardless of the order of arrival. Adding 1 makes version 0 count.
       (select sum(value::bigint + 1) from jsonb_each_text(versions))::bigint as version,
       -- A price or a stock level alone does not produce a document.
       case when jsonb_typeof(parts -> 'products') = 'object' then 'Changed' else 'Removed' end as type,
       jsonb_build_object('name', parts #> '{products,name}', 'cents', parts #> '{prices,cents}', 'stock', parts #> '{stock,quantity}') as document
from catalog;

create table catalog_outbox (
    id           uuid   primary key,
    aggregateid  text   not null,
    version      bigint not null,
    type         text   not null,
    payload      jsonb  not null,
    seq          bigint generated always as identity,
    published_at timestamptz
);
create index on catalog_outbox (seq) where published_at is null;
create index on catalog_outbox (published_at) where published_at is not null;
alter table catalog_outbox set (autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 100000);

-- The IDs of the events that catalog-join has applied. It also needs processed_offsets, from tables/postgresql/offsets.sql.
create table catalog_events (
    consumer     text not null,
    event_id     text not null,
    processed_at timestamptz not null default now(),
    primary key (event_id, consumer)
);
