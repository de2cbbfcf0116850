package io.effectivelyonce.benchmarks.memory;

import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.database.Database;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.Map;

/** Outbox tables with a source each, which publish orders of 2 to 20 kB to one topic. */
final class Outboxes {
    static final String TOPIC = "orders";

    private static final String TABLE = """
            create table outbox_%1$d (id uuid primary key default gen_random_uuid(), aggregatetype text,
                aggregateid text, type text, payload text, seq bigserial, published_at timestamptz);
            alter table outbox_%1$d alter payload set storage external;
            create index on outbox_%1$d (seq) where published_at is null""";

    /** A line has about 80 bytes, and an order has 25 to 249 lines. */
    private static final String LINES = """
            create table lines as select size - 25 as choice, string_agg(format(
                '{"sku":"sku-%s","name":"An article in size %s","quantity":%s,"priceCents":%s}',
                1000 + line, line, 1 + line % 5, 500 + line), ',') as json
            from generate_series(25, 249) size, generate_series(1, size) line group by size""";

    private static final String ORDERS = """
            insert into outbox_%1$d (aggregatetype, aggregateid, type, payload)
            select 'order', n, 'OrderPaid', '{"n":' || n || ',"lines":[' || json || ']}'
            from generate_series(%2$d + %1$d, %3$d - 1, %4$d) n join lines on choice = mod(n * 37, 225) order by n""";

    private final Database shop;
    private final int count;

    Outboxes(LocalStack stack, int count) throws SQLException {
        this.shop = stack.postgres().database("shop");
        this.count = count;
        shop.run(LINES);
        for (int outbox = 0; outbox < count; outbox++) {
            shop.run(TABLE.formatted(outbox));
        }
    }

    /** Returns the configuration of each source by its name. */
    Map<String, Map<String, String>> connectors() {
        Map<String, Map<String, String>> connectors = new LinkedHashMap<>();
        for (int outbox = 0; outbox < count; outbox++) {
            connectors.put(
                    "source-" + outbox,
                    Map.ofEntries(
                            Map.entry("connector.class", "io.effectivelyonce.source.PollingOutboxSourceConnector"),
                            Map.entry("connection.url", shop.jdbcUrl()),
                            Map.entry("connection.user", "${env:POSTGRES_USER}"),
                            Map.entry("connection.password", "${env:POSTGRES_PASSWORD}"),
                            Map.entry("table.name", "outbox_" + outbox),
                            Map.entry("order.column", "seq"),
                            Map.entry("transforms", "outbox"),
                            Map.entry("transforms.outbox.type", "io.effectivelyonce.outbox.OutboxEventRouter"),
                            Map.entry("transforms.outbox.route.topic.replacement", TOPIC),
                            Map.entry("key.converter", Targets.STRINGS),
                            Map.entry("value.converter", Targets.STRINGS)));
        }
        return connectors;
    }

    /** Spreads the orders from the first number up to, but not including, the second over the tables. */
    void insert(int from, int to) throws SQLException {
        for (int outbox = 0; outbox < count; outbox++) {
            shop.run(ORDERS.formatted(outbox, from, to, count));
        }
    }
}
