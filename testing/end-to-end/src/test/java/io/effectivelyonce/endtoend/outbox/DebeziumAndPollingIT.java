package io.effectivelyonce.endtoend.outbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.endtoend.Folder;
import io.effectivelyonce.endtoend.support.PageConfig;
import io.effectivelyonce.endtoend.support.RawTopic;
import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.Prerequisites;
import io.effectivelyonce.localstack.connect.ConnectRest;
import io.effectivelyonce.localstack.database.Database;
import io.effectivelyonce.localstack.mysql.MySqlVersion;
import io.effectivelyonce.localstack.server.ManagedServer;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Sends the same rows through the samples for Debezium and for polling, and compares their keys, headers and values.
 */
@Tag("slow") // PollingOutboxIT compares the records of both sources in CI.
class DebeziumAndPollingIT {
    private static final String MANUAL = "reference/outbox-rules.md#How the records differ from Debezium's";
    private static final String PLACEMENT = "transforms.outbox.table.fields.additional.placement";
    private static final String DEFAULTS = "a null in a key or payload column that has a default";
    private static final Checkout CHECKOUT = Checkout.find();

    /**
     * Each line has a type, the words by which the manual's table names its difference, and values. The first value is
     * also the default.
     */
    private static final String POSTGRES_TYPES = """
            text             | | 'Grüße 🙂' | '' | ' "a" '
            varchar(9)       | | 'a' | ' b '
            char(4)          | | 'ab' | 'abcd'
            mood             | | 'fine'
            uuid             | | '3F6C2A1E-7F60-4B3E-9D58-0B7B8F6F0A11' | '00000000-0000-0000-0000-000000000000'
            json             | | '{"b":1,  "a":1.10}' | 'null'
            jsonb            | | '{"b":1,  "a":1.123456789012345678}' | '[]'
            xml              | | '<a/>'
            inet             | `inet` | '10.0.0.0/8' | '::1'
            bytea            | | '\\x00ff' | ''
            boolean          | | true | false
            smallint         | | 1 | -32768 | 32767
            integer          | | 1 | -2147483648 | 2147483647
            bigint           | | 1 | -9223372036854775808 | 9223372036854775807
            real             | | 0.1 | 'NaN' | 3.4e38
            double precision | | 0.1 | '-Infinity' | 5e-324
            date             | | '2026-01-02' | '1500-01-01' | '9999-12-31'
            timestamp        | | '2026-01-02 03:04:05.123456' | '1969-12-31 23:59:59.999999' | 'infinity' | '-infinity'
            timestamp(3)     | | '2026-01-02 03:04:05.12' | '1969-12-31 23:59:59.999' | '1500-01-01'
            timestamptz      | | '2026-01-02 03:04:05.12+02' | 'infinity' | '-infinity' | '9999-12-31Z'
            timestamptz(0)   | | '2026-01-02 03:04:05+02' | '1900-01-01Z'
            date             | `infinity` | '2026-01-02' | 'infinity' | '-infinity'
            timestamptz      | after 9999 | '2026-01-02Z' | '0001-01-01Z BC' | '10000-01-01Z'
            numeric(30,10)   | `numeric` | 1.5 | -99999999999999999999.9999999999 | 0
            numeric          | `numeric` | 1.50 | 'NaN'
            money            | `money` | '1.50'
            time             | `time` | '03:04:05.12' | '24:00'
            timetz           | `timetz` | '03:04:05+02'
            interval         | `interval` | '1 day 02:00'
            bit(3)           | `bit` | B'101'
            text[]           | array | '{a,"b c"}' | '{}'""";

    private static final String MYSQL_TYPES = """
            varchar(9)        | | 'Grüße 🙂' | '' | ' b '
            varchar(9) charset latin1 | | 'ü'
            char(4)           | | 'a ' | 'abcd'
            longtext          | | ('Grüße 🙂') | ''
            enum('a', 'b')    | | 'b'
            set('a', 'b')     | | 'a,b' | ''
            json              | | ('{"b":1,  "a":[1.10, null, "x, y: ü"]}') | 'null'
            binary(16)        | | 'a' | x'ff6c2a1e7f604b3e9d580b7b8f6f0a00'
            varbinary(9)      | | 'a' | x'00ff00' | ''
            blob              | | (x'00ff') | ''
            bit(1)            | | 1 | 0
            boolean           | `boolean` | true | false
            tinyint           | | 1 | -128 | 127
            tinyint unsigned  | | 1 | 255
            smallint unsigned | | 1 | 65535
            mediumint         | | 1 | -8388608
            int               | | 1 | -2147483648 | 2147483647
            int unsigned      | | 1 | 4294967295
            bigint            | | 1 | -9223372036854775808 | 9223372036854775807
            bigint unsigned   | | 1 | 9223372036854775807
            float             | | 0.1 | 1.2345678e30
            double            | | 0.1 | -1.7976931348623157e308
            date              | | '2026-01-02' | '1000-01-01' | '9999-12-31'
            datetime          | | '2026-01-02 03:04:05' | '1000-01-01'
            datetime(6)       | | '2026-01-02 03:04:05.123456' | '9999-12-31 23:59:59.999999'
            timestamp(3)      | | '2026-01-02 03:04:05.12' | '2038-01-01'
            decimal(30,10)    | `decimal` | 1.5 | -99999999999999999999.9999999999 | 0
            time(6)           | `time` | '03:04:05.12' | '-838:59:59'
            year              | `year` | 2026 | 1901
            bit(9)            | `bit` | 1 | 258""";

    private static LocalStack stack;

    /** The converters of the guides, of the sample worker with an envelope, and of the page on binary payloads. */
    private enum Converters {
        TEXT,
        JSON,
        BYTES;

        boolean takes(String type) {
            return this == JSON || (this == BYTES) == type.matches("bytea|.*binary.*|blob|bit\\(9\\)");
        }

        Map<String, String> options(String bytesConverter) {
            Map<String, String> options = new HashMap<>(Map.of(PLACEMENT, "plain:header,preset:header"));
            options.put("header.converter", this == TEXT ? "StringConverter" : "SimpleHeaderConverter");
            if (this == JSON) {
                options.put(PLACEMENT, "plain:header,preset:header,plain:envelope,preset:envelope");
                options.put("value.converter", "org.apache.kafka.connect.json.JsonConverter");
                options.put("value.converter.schemas.enable", "false");
                options.put("value.converter.replace.null.with.default", "false");
            } else if (this == BYTES) {
                options.put("value.converter", bytesConverter);
                options.put("value.converter.delegate.converter.type", "org.apache.kafka.connect.json.JsonConverter");
            }
            return options;
        }
    }

    @BeforeAll
    static void start() throws IOException {
        stack = LocalStack.in(Folder.emptied(CHECKOUT.target().resolve("tests/debezium-and-polling")))
                .postgres()
                .kafka()
                .connect(worker -> worker.samplesWithTransactions(CHECKOUT.configs())
                        .longTimeouts()
                        .debeziumPostgres()
                        .plugin("debezium-mysql")
                        .plugin(CHECKOUT.bundle()))
                .start();
    }

    @AfterAll
    static void stop() {
        if (stack != null) {
            stack.servers().forEach(ManagedServer::kill);
        }
    }

    @Test
    void comparesTypesOfPostgres() throws Exception {
        Map<Converters, ComparedOutbox> outboxes = new EnumMap<>(Converters.class);
        for (Converters converters : Converters.values()) {
            Database shop = postgresOutbox("postgres_" + converters.name().toLowerCase(Locale.ROOT));
            Map<String, String> debezium = CHECKOUT.config("source-outbox");
            List.of("database.dbname", "topic.prefix", "slot.name").forEach(key -> debezium.put(key, shop.name()));
            if (converters == Converters.BYTES) {
                shop.run("alter table outbox alter payload type bytea using null");
            }
            outboxes.put(converters, outbox(shop, converters, debezium, polling("", shop)));
        }
        compare(outboxes, POSTGRES_TYPES);
    }

    @Test
    @Tag("slow")
    void comparesTypesOfMySql() throws Exception {
        MySqlVersion version = MySqlVersion.MYSQL_8_4;
        Prerequisites.require(version.isAvailable(), version.missing());
        try (LocalStack own = LocalStack.in(Folder.emptied(CHECKOUT.target().resolve("tests/compared-mysql")))
                .mysql(version)
                .start()) {
            Map<Converters, ComparedOutbox> outboxes = new EnumMap<>(Converters.class);
            for (Converters converters : Converters.values()) {
                Database shop =
                        own.mysql().database("mysql_" + converters.name().toLowerCase(Locale.ROOT));
                shop.run(
                        CHECKOUT.text("mysql/shop.sql"),
                        CHECKOUT.text("mysql/polling/outbox.sql"),
                        "alter table outbox add plain text, add preset text");
                if (converters == Converters.BYTES) {
                    shop.run("alter table outbox modify payload blob");
                }
                Map<String, String> debezium = CHECKOUT.config("mysql/source-outbox");
                Map<String, String> polling = polling("mysql/", shop);
                debezium.put("database.server.id", Integer.toString(5401 + outboxes.size()));
                for (Map<String, String> config : List.of(debezium, polling)) {
                    config.replaceAll((option, value) -> value.replace("shop", shop.name())
                            .replace("${env:MYSQL_HOST}", "127.0.0.1")
                            .replace(
                                    "${env:MYSQL_PORT}",
                                    Integer.toString(own.mysql().port()))
                            .replace("${env:MYSQL_USER}", own.mysql().user())
                            .replace("${env:MYSQL_PASSWORD}", own.mysql().password()));
                }
                outboxes.put(converters, outbox(shop, converters, debezium, polling));
            }
            compare(outboxes, MYSQL_TYPES);
        }
    }

    /** The second connector skips validation, as one does that an upgrade restarts. */
    @Test
    void publishesOnlyWithoutPredicateForDebezium() throws Exception {
        Database shop = postgresOutbox("kept_predicate");
        shop.run("insert into outbox (aggregatetype, aggregateid, type, version, payload)"
                + " values ('kept', 'k-1', 'Paid', 1, '{}')");
        Map<String, String> config = polling("", shop);
        config.putAll(Map.of(
                "name", shop.name(),
                "transforms.outbox.predicate", "outbox",
                "predicates", "outbox",
                "predicates.outbox.type", "org.apache.kafka.connect.transforms.predicates.TopicNameMatches",
                "predicates.outbox.pattern", "shop\\.public\\.outbox"));
        ConnectRest rest = stack.connect().rest();
        assertThat(rest.validate(config.get("connector.class"), config).toString())
                .contains("transforms.outbox.predicate", "public.outbox");

        config.put("connection.validate", "false");
        rest.put(shop.name(), config);
        await().atMost(Duration.ofMinutes(3))
                .untilAsserted(() -> assertThat(rest.status(shop.name()).toString())
                        .contains("FAILED", "transforms.outbox.predicate"));
        assertThat(shop.rows("select count(published_at) from outbox")).containsExactly("0");

        config.remove("transforms.outbox.predicate");
        rest.put(shop.name(), config);
        assertThat(new RawTopic(stack.kafka().bootstrapServers(), "outbox.event.kept").records(1))
                .map(record -> RawTopic.text(record.key()))
                .containsExactly("k-1");
        rest.delete(shop.name());
    }

    private static Database postgresOutbox(String name) throws SQLException {
        Database shop = stack.postgres().database(name);
        shop.run(
                CHECKOUT.sql("shop"),
                CHECKOUT.text("polling/outbox.sql"),
                "create type mood as enum ('fine'); alter table outbox add plain text, add preset text");
        return shop;
    }

    private static Map<String, String> polling(String folder, Database shop) {
        Map<String, String> config = CHECKOUT.config(folder + "polling/source-outbox");
        config.put("connection.url", shop.jdbcUrl());
        return config;
    }

    private static ComparedOutbox outbox(
            Database shop, Converters converters, Map<String, String> debezium, Map<String, String> polling)
            throws SQLException {
        debezium.putAll(converters.options("io.debezium.converters.BinaryDataConverter"));
        debezium.put("transforms.outbox.accept.risks", "raw-columns");
        polling.putAll(converters.options("org.apache.kafka.connect.converters.ByteArrayConverter"));
        return new ComparedOutbox(stack, shop, debezium, polling);
    }

    private static void compare(Map<Converters, ComparedOutbox> outboxes, String types) throws Exception {
        Map<String, String> stated = new LinkedHashMap<>(Map.of(DEFAULTS, DEFAULTS));
        for (String line : types.lines().toList()) {
            List<String> cells = List.of(line.strip().split(" *\\| *", -1));
            String label = (cells.get(0) + " " + cells.get(1)).strip();
            List<String> values = new ArrayList<>(cells.subList(2, cells.size()));
            values.addAll(List.of("null", "default"));
            for (Converters converters : outboxes.keySet()) {
                if (converters.takes(cells.get(0))) {
                    outboxes.get(converters).changeType(cells.get(0), values.get(0));
                    outboxes.get(converters).publish(label, values);
                }
            }
            if (!cells.get(1).isEmpty()) {
                stated.put(label, cells.get(1));
            }
        }
        outboxes.get(Converters.TEXT).changeType("varchar(9)", "'preset'");
        outboxes.get(Converters.TEXT).setDefaultOfKeyAndPayload();
        outboxes.get(Converters.TEXT).publish(DEFAULTS, List.of("null"));

        Map<String, List<String>> differences = new LinkedHashMap<>();
        outboxes.forEach((converters, outbox) -> outbox.differences()
                .forEach((label, parts) -> parts.forEach(part -> differences
                        .computeIfAbsent(label, first -> new ArrayList<>())
                        .add(converters + " " + part))));
        outboxes.values().forEach(ComparedOutbox::close);

        assertThat(differences).containsOnlyKeys(stated.keySet());
        assertThat(differences.get(DEFAULTS))
                .containsExactly("TEXT key: 'default' or null", "TEXT value: 'default' or null");
        assertThat(PageConfig.text(MANUAL)).contains(stated.values());
    }
}
