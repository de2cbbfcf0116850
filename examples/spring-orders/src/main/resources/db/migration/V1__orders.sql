create table orders (
    id            uuid           primary key,
    customer      text           not null,
    paid          numeric(14, 2) not null,
    event_version bigint         not null
);

create table order_lines (
    id       bigint        generated always as identity primary key,
    order_id uuid          not null references orders,
    product  text          not null,
    quantity int           not null,
    price    numeric(8, 2) not null
);
create index on order_lines (order_id);
