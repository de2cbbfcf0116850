package io.effectivelyonce.jdbc.postgres.statement;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.database.IdentifierSyntax;
import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.jdbc.postgres.encoding.PostgresType;
import io.effectivelyonce.jdbc.sql.NotCombinableException;
import io.effectivelyonce.jdbc.sql.ParsedSql;
import io.effectivelyonce.jdbc.sql.TableStatement;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.localstack.Sampled;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Adding a sum has the same result as adding one value after the other. */
@Sampled
class IncrementAggregatorIT {
    private static final String ADDING =
            "INSERT INTO stock (sku, reserved, worth) VALUES (:item.sku, :item.n, :item.worth)"
                    + " ON CONFLICT (sku) DO UPDATE SET reserved = stock.reserved + excluded.reserved,"
                    + " worth = stock.worth + excluded.worth";

    @RegisterExtension
    static final PostgresExtension postgres = new PostgresExtension();

    private static IncrementAggregator sums(String table) throws SQLException, NotCombinableException {
        postgres.run(table);
        try (Connection connection = postgres.connection()) {
            StatementFootprint footprint = StatementFootprint.of(
                    new CatalogCache(connection),
                    TableStatement.of(parse(ADDING)),
                    new TargetTableReader(connection, TableStatement.of(parse(ADDING)), false).read(),
                    Stream.of("text", "int4", "numeric")
                            .map(PostgresType::named)
                            .toList());
            return new IncrementAggregator(footprint, RowKey.ofIndependentRows(footprint));
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "true|sku text PRIMARY KEY, reserved int, worth numeric",
                "true|sku text PRIMARY KEY CHECK (sku <> ''), reserved bigint CHECK (reserved >= 0), worth numeric(8, 2) CHECK (worth >= 0)",
                "false|sku text PRIMARY KEY, reserved int CHECK (reserved <> 13), worth numeric",
                "false|sku text PRIMARY KEY, reserved int CHECK (reserved >= 5), worth numeric",
                "false|sku text PRIMARY KEY, reserved int, worth double precision",
                "false|sku text PRIMARY KEY, reserved int, worth numeric, half int GENERATED ALWAYS AS (1 / reserved) STORED",
            })
    void onlyIfNothingReadsTheIntermediateValues(boolean together, String columns) {
        postgres.run("CREATE TABLE stock (" + columns + ")");
        for (String setting : List.of("on", "off")) {
            postgres.run("ALTER DATABASE " + postgres.name() + " SET standard_conforming_strings = " + setting);
            assertThat(Explanations.of(postgres, ADDING.replace("item.", "")).summed())
                    .as(setting)
                    .isEqualTo(together);
        }
    }

    @Test
    void oneRowIsLeftForEachKeyAndDirection() throws SQLException, NotCombinableException {
        IncrementAggregator sums = sums("CREATE TABLE stock (sku text PRIMARY KEY, reserved int, worth numeric(8, 2))");
        assertThat(sums.aggregate(List.of(
                        List.of("a", "1", "0.5"),
                        List.of("b", "7", "0"),
                        List.of("a", "2", "1.25"),
                        List.of("a", "-2", "1"),
                        List.of("a", "-3", "1"))))
                .contains(List.of(
                        List.of("a", "3", "1.75", "2"), List.of("b", "7", "0", "1"), List.of("a", "-5", "2", "2")));
        for (List<String> odd : List.of(
                List.of("a", "1.5", "0"),
                List.of("a", "1", "0.005"),
                List.of("a", " 1", "0"),
                Arrays.asList("a", null, "0"),
                Arrays.asList(null, "1", "0"))) {
            assertThat(sums.aggregate(List.of(List.of("a", "1", "0"), odd))).isEmpty();
        }
    }

    /** The result of a log. */
    record End(List<String> rows, Map<Long, String> letters) {}

    private static End write(String sql, List<SinkRecord> log) {
        postgres.newDatabase();
        postgres.run("CREATE TABLE stock (sku text PRIMARY KEY, reserved smallint NOT NULL CHECK (reserved >= 0),"
                + " worth numeric(6, 2))");
        Map<Long, String> letters = new TreeMap<>();
        try (SinkTaskHarness task = JdbcSinkProperties.oneStatement(postgres)
                .set("statements.one.for.each", "value.lines")
                .set("statements.one.sql", sql)
                .start()) {
            task.write(log);
            task.deadLetters().forEach(letter -> letters.put(letter.record().originalKafkaOffset(), letter.reason()));
        }
        return new End(postgres.rows("SELECT sku, reserved, worth FROM stock ORDER BY sku"), letters);
    }

    static LongStream seeds() {
        return new Random(Long.getLong("seed", 22)).longs(2);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void valuesThatAreRefusedOneByOneAreRefusedTogether(long seed) {
        Random random = new Random(seed);
        List<SinkRecord> log = new ArrayList<>();
        for (int i = 0; i < 120; i++) {
            List<Map<String, Object>> lines = new ArrayList<>();
            for (int line = random.nextInt(4); line >= 0; line--) {
                Map<String, Object> item = new HashMap<>();
                item.put("sku", "sku-" + random.nextInt(5));
                item.put("n", random.nextInt(30) == 0 ? 20_000 - random.nextInt(2) * 20_001 : random.nextInt(9));
                item.put("worth", random.nextInt(30) == 0 ? "0.005" : random.nextInt(10_000) / 100.0 - 20);
                lines.add(item);
            }
            log.add(SinkRecords.event(i, SinkRecords.id(i), "Reserved", Map.of("lines", lines)));
        }
        assertThat(write(ADDING, log)).isEqualTo(write(ADDING + " RETURNING 1", log));
    }

    private static ParsedSql parse(String sql) {
        return ParsedSql.parse(sql, IdentifierSyntax.POSTGRES);
    }
}
