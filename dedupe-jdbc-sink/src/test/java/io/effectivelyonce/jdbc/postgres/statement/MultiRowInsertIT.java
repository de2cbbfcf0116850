package io.effectivelyonce.jdbc.postgres.statement;

import static io.effectivelyonce.sink.testing.SinkRecords.event;
import static io.effectivelyonce.sink.testing.SinkRecords.id;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.lifecycle.AfterContainer;
import net.jqwik.api.lifecycle.BeforeContainer;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Many runs in one statement have the same result as one by one: the same rows in the same order, and the same errors.
 */
class MultiRowInsertIT {
    /** Each type with strings that it accepts, and after the bar strings that it doesn't. */
    private static final String[][] COLUMNS = {
        {"a_json", "jsonb", "{\"a\": \"x'y\\\\z\", \"b\": [1, null]}", "null", "[1, 2]", "|", "{"},
        {
            "a_text",
            "text",
            "",
            "NULL",
            "null",
            "a,b",
            "{}",
            "\"",
            "\\",
            "'; --",
            "ünï ☃",
            " x ",
            "line\nbreak",
            "|",
            "\0"
        },
        {"a_uuid", "uuid", "3f2504e0-4f89-41d3-9a0c-0305e82c3301", "3F2504E04F8941D39A0C0305E82C3301", "|", "nothing"},
        {"an_enum", "mood", "it's \"ok\" {here}", "NULL", "|", "bad"},
        {"an_odd", "app.\"Odd Type\"", "x", "y", "|", "z"},
        {"a_citext", "citext", "MiXeD", "mixed"},
        {"an_inet", "inet", "192.168.0.0/24", "::1", "|", "300.1.1.1"},
        {"a_range", "int4range", "[1,10)", "empty", "|", "[5,1]"},
        {"a_multi", "int4multirange", "{[1,10),[20,30)}"},
        {"a_numeric", "numeric(38,18)", "12345678901234567890.123456789012345678", "1e-19", "|", "NaN", "1e30"},
        {"a_money", "numeric(6,2)", "1.005", "-9999.99", "|", "99999", "a"},
        {"a_time", "timestamptz", "2026-11-30 21:00:00.123456+02", "infinity", "2026-11-30", "|", "2026-02-30"},
        {"a_timestamp", "timestamp(3)", "2026-11-30 21:00:00.1236"},
        {"a_date", "date", "2026-02-28", "|", "2026-02-31"},
        {"an_interval", "interval", "1 day 02:03:04"},
        {"a_varchar", "varchar(5)", "abc", "abc       ", "|", "abcdef"},
        {"a_char", "char(4)", "ab", "abcd  ", "|", "abcde"},
        {"a_byte_char", "\"char\"", "x", ""},
        {"a_name", "name", "n".repeat(63), "|", "n".repeat(70)},
        {"some_bytes", "bytea", "\\xdeadbeef", "", "|", "\\xg0"},
        {"a_bool", "boolean", "t", "off", "yes", "|", "maybe"},
        {"a_small", "smallint", "-7", " 8 ", "|", "40000", "1.5"},
        {"a_double", "double precision", "0.1", "1e300", "|", "-Infinity", "1e400"},
        {"a_real", "real", "0.1"},
        {"some_bits", "bit(3)", "101", "|", "1011"},
        {"more_bits", "varbit", "1011"},
        {"a_point", "point", "(1,2)"},
        {"a_vector", "tsvector", "fat:1 'rat''s':2"},
    };

    /** A statement that returns rows is never combined. */
    private static final String ONE_BY_ONE = " RETURNING 1";

    private static final int NEVER = Integer.MAX_VALUE;

    private static PostgresExtension postgres;

    enum OnConflict {
        FAIL,
        SKIP,
        UPDATE;

        String sql() {
            return switch (this) {
                case FAIL -> "";
                case SKIP -> " ON CONFLICT (id) DO NOTHING";
                case UPDATE ->
                    " ON CONFLICT (id) DO UPDATE SET parent = excluded.parent, a_json = EXCLUDED.a_json,"
                            + " a_varchar = excluded.a_varchar, a_small = excluded.a_small";
            };
        }
    }

    /** The result of a log. */
    record End(List<String> rows, Map<Long, String> deadLetters) {}

    @BeforeContainer
    static void start() {
        postgres = new PostgresExtension().start();
    }

    @AfterContainer
    static void stop() {
        postgres.close();
    }

    private static String tables(boolean partitioned) {
        StringBuilder columns = new StringBuilder();
        for (String[] column : COLUMNS) {
            columns.append(", ").append(column[0]).append(' ').append(column[1]);
        }
        return "CREATE EXTENSION citext; CREATE SCHEMA app; CREATE TYPE app.\"Odd Type\" AS ENUM ('x', 'y');"
                + "CREATE TYPE mood AS ENUM ('it''s \"ok\" {here}', 'NULL'); CREATE TABLE parents (id int PRIMARY KEY);"
                + "INSERT INTO parents SELECT generate_series(0, 3);"
                + "CREATE TABLE held (seen serial, id int PRIMARY KEY, parent int REFERENCES parents CHECK (parent <> 3)"
                + columns + ")"
                + (partitioned
                        ? " PARTITION BY RANGE (id); CREATE TABLE low PARTITION OF held FOR VALUES FROM (MINVALUE) TO (50);"
                                + "CREATE TABLE high PARTITION OF held DEFAULT"
                        : "");
    }

    private static End write(String ending, boolean partitioned, List<SinkRecord> log) {
        postgres.newDatabase();
        postgres.logStatements();
        postgres.run(tables(partitioned));
        StringBuilder names = new StringBuilder("id, parent");
        StringBuilder parameters = new StringBuilder(":id, :parent");
        for (String[] column : COLUMNS) {
            names.append(", ").append(column[0]);
            parameters.append(", :").append(column[0]);
        }
        JdbcSinkProperties setup = JdbcSinkProperties.oneStatement(postgres)
                .set("foreign.key.wait.ms", "0")
                .set("statements.one.may.be.missing", "*")
                .set("accept.risks", "rounded-numbers")
                .set("db.timezone", "UTC")
                .set("statements.one.sql", "INSERT INTO held (" + names + ") VALUES (" + parameters + ")" + ending);
        Map<Long, String> deadLetters = new TreeMap<>();
        try (SinkTaskHarness task = setup.start()) {
            task.write(log);
            task.deadLetters()
                    .forEach(letter -> deadLetters.put(letter.record().originalKafkaOffset(), letter.reason()));
        }
        return new End(postgres.rows("SELECT row(" + names + ")::text FROM held ORDER BY seen"), deadLetters);
    }

    @Property(tries = 8, seed = "22", shrinking = ShrinkingMode.OFF)
    void oneStatementForAllHasTheSameResultAsOneForEach(
            @ForAll("logs") List<Map<String, Object>> values,
            @ForAll OnConflict onConflict,
            @ForAll boolean partitioned) {
        List<SinkRecord> log = new ArrayList<>();
        for (Map<String, Object> value : values) {
            log.add(event(log.size(), id(log.size()), "Held", value));
        }
        End together = write(onConflict.sql(), partitioned, log);
        End oneByOne = write(onConflict.sql() + ONE_BY_ONE, partitioned, log);
        assertThat(together).isEqualTo(oneByOne);
        assertThat(postgres.server().log()).content().contains("FROM (SELECT unnest($1::");
    }

    @Property(seed = "22")
    void aCopyForManyHasTheSameResultAsOneStatementForEach(@ForAll boolean partitioned) {
        Random random = new Random(Long.getLong("seed", 22));
        List<SinkRecord> log = new ArrayList<>();
        for (int i = 0; i < 3 * CopyInsert.FEW; i++) {
            Map<String, Object> value = value(random, NEVER);
            value.put("id", i);
            value.put("parent", i % 3);
            log.add(event(i, id(i), "Held", value));
        }
        Map<String, Object> faulty = value(random, NEVER);
        faulty.put("a_small", "40000");
        log.add(event(log.size(), id(log.size()), "Held", faulty));
        End together = write("", partitioned, log);
        assertThat(postgres.server().log()).content().contains("COPY held (");
        assertThat(together).isEqualTo(write(ONE_BY_ONE, partitioned, log));
        assertThat(together.rows()).hasSize(3 * CopyInsert.FEW);
        assertThat(together.deadLetters()).hasSize(1);
    }

    @Provide
    Arbitrary<List<Map<String, Object>>> logs() {
        return Arbitraries.randomValue(random -> value(random, 400))
                .list()
                .ofMinSize(2)
                .ofMaxSize(60);
    }

    private static Map<String, Object> value(Random random, int faultOneIn) {
        Map<String, Object> value = new HashMap<>();
        value.put("id", spelt(random, random.nextInt(100)));
        value.put("parent", random.nextInt(40) == 0 ? 3 + random.nextInt(2) : random.nextInt(3));
        for (String[] column : COLUMNS) {
            if (random.nextInt(4) > 0) {
                value.put(column[0], text(random, column, faultOneIn));
            }
        }
        return value;
    }

    /** One number may be written in several ways. */
    private static Object spelt(Random random, int number) {
        return random.nextInt(20) == 0 ? "0" + number : number;
    }

    private static String text(Random random, String[] column, int faultOneIn) {
        int bar = List.of(column).indexOf("|");
        if (bar > 0 && random.nextInt(faultOneIn) == 0) {
            return column[bar + 1 + random.nextInt(column.length - bar - 1)];
        }
        return column[2 + random.nextInt((bar > 0 ? bar : column.length) - 2)];
    }
}
