package io.effectivelyonce.benchmarks.jdbc;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.UUID;
import java.util.function.IntFunction;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Small order events as JSON with and without a schema, each with a unique id in a header. */
final class OrderEvents {
    static final int SKUS = 200;
    static final long SEED = 7;
    private static final List<String> STATES = List.of("placed", "paid", "packed", "sent");

    /** The type names are Debezium's, so that its sink recognises the types of the columns. */
    private static final String SCHEMA = """
            {"type":"struct","optional":false,"fields":[\
            {"field":"id","type":"string","optional":false,"name":"io.debezium.data.Uuid","version":1},\
            {"field":"customer","type":"int64","optional":false},\
            {"field":"status","type":"string","optional":false},\
            {"field":"total","type":"double","optional":false},\
            {"field":"placed_at","type":"string","optional":false,"name":"io.debezium.time.ZonedTimestamp","version":1},\
            {"field":"lines","type":"string","optional":false,"name":"io.debezium.data.Json","version":1}]}""";

    private OrderEvents() {}

    /** One event. */
    record Order(UUID id, long customer, String status, double total, String placedAt, String lines) {
        private String payload() {
            return """
                    {"id":"%s","customer":%d,"status":"%s","total":%s,"placed_at":"%s","lines":"%s"}""".formatted(id, customer, status, total, placedAt, lines.replace("\"", "\\\""));
        }

        private String tree() {
            return """
                    {"id":"%s","customer":%d,"status":"%s","total":%s,"placed_at":"%s","lines":%s}""".formatted(id, customer, status, total, placedAt, lines);
        }
    }

    /** The format of events. */
    enum Form implements EventFormat {
        SCHEMA {
            @Override
            String text(Order order) {
                return "{\"schema\":" + OrderEvents.SCHEMA + ",\"payload\":" + order.payload() + "}";
            }
        },
        /** With a schema, and with the customer as the key, as a ledger needs it. */
        BY_CUSTOMER {
            @Override
            String text(Order order) {
                return SCHEMA.text(order);
            }
        },
        SCHEMALESS {
            @Override
            String text(Order order) {
                return order.payload();
            }
        },
        /** With a schema, and with ids that contain their time (version 7). */
        TIME_ORDERED {
            @Override
            String text(Order order) {
                return SCHEMA.text(order);
            }

            @Override
            UUID id(Random random, int number) {
                long millis = FIRST_MADE + number / 10;
                return new UUID(
                        millis << 16 | 7L << 12 | random.nextInt(1 << 12), Long.MIN_VALUE | random.nextLong() >>> 2);
            }
        },
        /** Without a schema, and with the lines as an array for the option {@code for.each}. */
        TREE {
            @Override
            String text(Order order) {
                return order.tree();
            }
        },
        /** The events of the recipe on stored functions. */
        CREDIT {
            @Override
            String text(Order order) {
                return """
                        {"orderId":"%s","customerId":%d,"cents":%d}""".formatted(order.id(), order.customer(), 1 + Math.round(100 * order.total()));
            }
        },
        /** The events of the sample sink-business.json. One in ten is a cancellation. */
        BUSINESS {
            @Override
            String text(Order order) {
                return """
                        {"orderId":"%s","customer":"customer-%d@example.com","totalCents":%d,"lines":%s}""".formatted(order.id(), order.customer(), Math.round(100 * order.total()), order.lines());
            }
        };

        /** The time of the first time-ordered id, which is later than all old claims. */
        private static final long FIRST_MADE = System.currentTimeMillis();

        abstract String text(Order order);

        /** A random id (version 4), as most producers create them. */
        UUID id(Random random, int number) {
            return new UUID((random.nextLong() & ~0xF000L) | 4L << 12, Long.MIN_VALUE | random.nextLong() >>> 2);
        }

        @Override
        public boolean withSchema() {
            return this == SCHEMA || this == BY_CUSTOMER || this == TIME_ORDERED;
        }

        @Override
        public String title() {
            return "orders-" + name().toLowerCase(Locale.ROOT).replace('_', '-');
        }

        @Override
        public IntFunction<ProducerRecord<String, String>> records(String topic, int partitions) {
            Random random = new Random(SEED);
            return number -> {
                Order order = order(this, random, number);
                String key = this == BY_CUSTOMER
                        ? Long.toString(order.customer())
                        : order.id().toString();
                ProducerRecord<String, String> record =
                        new ProducerRecord<>(topic, number % partitions, key, text(order));
                record.headers().add("id", utf8(order.id().toString()));
                record.headers().add("version", utf8("1"));
                if (this == BUSINESS) {
                    record.headers().add("eventType", utf8(number % 10 == 9 ? "OrderCancelled" : "OrderPaid"));
                }
                return record;
            };
        }
    }

    /** Creates an event, which is the same for the same seed. */
    static Order order(Form form, Random random, int number) {
        String lines = """
                [{"sku":"sku-%d","quantity":%d},{"sku":"sku-%d","quantity":1}]""".formatted(random.nextInt(SKUS), 1 + random.nextInt(5), random.nextInt(SKUS));
        return new Order(
                form.id(random, number),
                random.nextInt(100_000),
                STATES.get(random.nextInt(STATES.size())),
                random.nextInt(100_000) / 100.0,
                "2026-11-30T10:%02d:%02d.%03dZ".formatted(random.nextInt(60), random.nextInt(60), random.nextInt(1000)),
                lines);
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
