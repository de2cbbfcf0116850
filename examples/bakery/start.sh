#!/usr/bin/env bash
# Starts the pipeline that README.md changes. It needs the quickstart's servers and variables.
# Its sinks have no dead letter queues, so a task stops at the first invalid record.
set -euo pipefail
source effectively-once-functions.sh

psql -q -c 'create database bakery'
psql -q bakery -v ON_ERROR_STOP=1 <<'END'
create table outbox (
  aggregatetype text not null,
  aggregateid   text not null,
  type          text not null,
  version       int not null,
  payload       jsonb not null,
  id            uuid primary key default gen_random_uuid(),
  seq           bigint generated always as identity,
  published_at  timestamptz);
create index on outbox (seq) where published_at is null;

create table invoices (order_id text, customer text, cents int, coupon text);
create table totals (customer text primary key, cents int not null);
create table last_orders (customer text primary key, "orderId" text, version bigint not null);

-- This procedure stands for the application. Ten customers take turns, and each one's version counts their orders.
create sequence orders minvalue 0;
create procedure place_order(fields jsonb default '{"coupon": "WELCOME"}') language sql as $$
  insert into outbox
  select 'orders', 'c-' || n % 10, 'OrderPaid', n / 10 + 1,
    jsonb_build_object('orderId', 'o-' || n, 'customer', 'c-' || n % 10, 'totalCents', 250) || fields
  from nextval('orders') n $$;

call place_order();
insert into outbox values ('preorders', 'c-0', 'OrderPaid', 1, '{"orderId": "p-0"}');
END

for topic in bakery.orders bakery.preorders; do
  kafka-topics.sh --bootstrap-server "$KAFKA" --create --topic $topic --partitions 1
done

# create NAME: creates a connector with the options on the standard input
create() {
  connect PUT "/connectors/$1/config" "$(jq '{"key.converter": "StringConverter",
    "value.converter": "ExactJsonConverter", "header.converter": "StringConverter"} + .')"
}

create bakery-outbox <<END
{
  "connector.class": "io.effectivelyonce.source.PollingOutboxSourceConnector",
  "connection.url": "jdbc:postgresql://$POSTGRES/bakery",
  "connection.user": "$PGUSER",
  "connection.password": "$PGPASSWORD",
  "table.name": "outbox",
  "order.column": "seq",
  "errors.retry.timeout": "-1",
  "producer.override.acks": "all",
  "value.converter": "StringConverter",
  "transforms": "outbox",
  "transforms.outbox.type": "io.effectivelyonce.outbox.OutboxEventRouter",
  "transforms.outbox.route.topic.replacement": "bakery.\${routedByValue}",
  "transforms.outbox.event.type.header": "eventType",
  "transforms.outbox.table.field.event.version": "version"
}
END

create bakery-invoices <<END
{
  "connector.class": "io.effectivelyonce.jdbc.DedupeJdbcSinkConnector",
  "topics": "bakery.orders",
  "consumer.override.isolation.level": "read_committed",
  "connection.url": "jdbc:postgresql://$POSTGRES/bakery",
  "connection.user": "$PGUSER",
  "connection.password": "$PGPASSWORD",
  "dedupe.consumer": "invoices",
  "statements": "invoice,total",
  "statements.invoice.when.in": "OrderPaid",
  "statements.invoice.sql": "insert into invoices (order_id, customer, cents, coupon) values (:orderId, :customer, :totalCents, :coupon)",
  "statements.total.when.in": "OrderPaid",
  "statements.total.sql": "insert into totals (customer, cents) values (:customer, :totalCents) on conflict (customer) do update set cents = totals.cents + excluded.cents"
}
END

create bakery-latest <<END
{
  "connector.class": "io.effectivelyonce.jdbc.DedupeJdbcSinkConnector",
  "topics": "bakery.orders",
  "consumer.override.isolation.level": "read_committed",
  "connection.url": "jdbc:postgresql://$POSTGRES/bakery",
  "connection.user": "$PGUSER",
  "connection.password": "$PGPASSWORD",
  "dedupe.consumer": "latest",
  "table.name.format": "last_orders",
  "fields.whitelist": "orderId",
  "insert.mode": "upsert",
  "pk.mode": "record_key",
  "pk.fields": "customer",
  "delete.enabled": "true",
  "delete.when.from": "header.eventType",
  "delete.when.in": "CustomerDeleted",
  "version.from": "offset",
  "version.column": "version"
}
END

create bakery-search <<END
{
  "connector.class": "io.effectivelyonce.elasticsearch.VersionedElasticsearchSinkConnector",
  "topics": "bakery.orders",
  "consumer.override.isolation.level": "read_committed",
  "connection.url": "$ELASTICSEARCH_URL",
  "index.name.format": "bakery",
  "delete.when.from": "header.eventType",
  "delete.when.in": "CustomerDeleted",
  "version.from": "offset"
}
END

create bakery-mails <<END
{
  "connector.class": "io.effectivelyonce.smtp.SmtpSinkConnector",
  "topics": "bakery.orders",
  "consumer.override.isolation.level": "read_committed",
  "when.in": "OrderPaid",
  "smtp.host": "$SMTP_HOST",
  "smtp.port": "$SMTP_PORT",
  "smtp.security": "$SMTP_SECURITY",
  "mail.from": "bakery@example.com",
  "mail.to": "\${key}@bakery.example",
  "mail.subject": "Order \${orderId}",
  "template.text": "Thank you for your order.",
  "delivery.table": "deliveries",
  "delivery.consumer": "mails",
  "delivery.connection.url": "jdbc:postgresql://$POSTGRES/bakery",
  "delivery.connection.user": "$PGUSER",
  "delivery.connection.password": "$PGPASSWORD",
  "behavior.on.unknown": "fail",
  "behavior.on.too.old": "fail"
}
END

for name in outbox invoices latest search mails; do
  await_status "bakery-$name" '.tasks[0].state == "RUNNING"'
done
