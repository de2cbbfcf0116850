package io.effectivelyonce.jdbc.integration.values;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.sink.json.ExactJsonConverter;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.lifecycle.AfterContainer;
import net.jqwik.api.lifecycle.BeforeContainer;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.json.JsonConverter;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Sends random values of every source type, also as text, through a converter and the sink. In the database, they must
 * equal the same values written in SQL. The seed is printed with a failure.
 */
class RandomValuesIT {
    /** Fifty or more rows are written with COPY. */
    private static final int ROWS = 60;

    private static PostgresExtension postgres;

    @BeforeContainer
    static void start() {
        postgres = new PostgresExtension().start();
    }

    @AfterContainer
    static void stop() {
        postgres.close();
    }

    /** How a record with a schema gets from the producer to the sink. */
    enum Way {
        AVRO,
        JSON_WITH_SCHEMA,
        JSON_WITH_NUMBERS;

        SchemaAndValue carry(Struct value) {
            if (this == AVRO) {
                return AvroFormat.carry(value);
            }
            try (JsonConverter converter = new JsonConverter()) {
                converter.configure(Map.of("decimal.format", this == JSON_WITH_NUMBERS ? "numeric" : "base64"), false);
                return converter.toConnectData("t", converter.fromConnectData("t", value.schema(), value));
            }
        }
    }

    @Property(tries = 1, seed = "22", shrinking = ShrinkingMode.OFF)
    void everyDigitAndInstantOfASchemaArrives(@ForAll long seed) throws SQLException {
        Random random = new Random(seed);
        List<SourceType> types = SourceType.all();
        Run run = new Run(types.stream().map(SourceType::column).toList());
        for (int type = 0; type < types.size(); type++) {
            Schema schema = SchemaBuilder.struct()
                    .field("no", Schema.INT32_SCHEMA)
                    .field("v", types.get(type).schema())
                    .build();
            for (int no = 0; no < ROWS; no++) {
                SourceType.Value value = types.get(type).any().apply(random);
                Struct struct = new Struct(schema).put("no", no).put("v", value.connect());
                run.add(type, no, Way.values()[random.nextInt(Way.values().length)].carry(struct), value.text());
            }
        }
        run.check();
    }

    /** A value in JSON and in SQL. */
    private record Json(String column, String json, String text) {
        static List<Json> some(Random random) {
            BigDecimal decimal = SourceType.decimal(random, random.nextInt(60) - 20);
            String whole = SourceType.decimal(random, 0).toString();
            String words = SourceType.words(random).replaceAll("[\\\\\"\\p{Cntrl}]", "");
            return List.of(
                    new Json("numeric", decimal.toString(), decimal.toPlainString()),
                    new Json("text", decimal.toString(), decimal.toPlainString()),
                    new Json("numeric", whole, whole),
                    new Json("jsonb", "{\"a\":[" + decimal + "]}", "{\"a\":[" + decimal + "]}"),
                    new Json("numeric[]", "[" + decimal + "," + whole + "]", "{" + decimal + "," + whole + "}"),
                    new Json("bigint", Long.toString(random.nextLong()), null),
                    new Json("double precision", Double.toString(random.nextGaussian()), null),
                    new Json("text", '"' + words + '"', words),
                    new Json("boolean", "true", null));
        }
    }

    @Property(tries = 1, seed = "22", shrinking = ShrinkingMode.OFF)
    void everyDigitOfJsonWithoutASchemaArrives(@ForAll long seed) throws SQLException {
        Random random = new Random(seed);
        Run run = new Run(Json.some(random).stream().map(Json::column).toList());
        ExactJsonConverter converter = new ExactJsonConverter();
        for (int no = 0; no < ROWS; no++) {
            List<Json> values = Json.some(random);
            for (int type = 0; type < values.size(); type++) {
                Json value = values.get(type);
                String record = "{\"no\":" + no + ",\"v\":" + value.json() + "}";
                run.add(
                        type,
                        no,
                        converter.toConnectData("t", record.getBytes(StandardCharsets.UTF_8)),
                        value.text() == null ? value.json() : value.text());
            }
        }
        run.check();
    }

    /** Creates a table for each type, with a second column for the same values written in SQL. */
    private static final class Run {
        private final List<String> columns;
        private final List<SinkRecord> records = new ArrayList<>();
        private final List<List<String>> expected = new ArrayList<>();

        Run(List<String> columns) {
            this.columns = columns;
            columns.forEach(column -> expected.add(new ArrayList<>()));
        }

        void add(int type, int no, SchemaAndValue value, String text) {
            int offset = records.size();
            SinkRecord record = SinkRecords.event(offset, SinkRecords.id(offset), "t" + type, value.value());
            records.add(record.newRecord(
                    record.topic(),
                    record.kafkaPartition(),
                    record.keySchema(),
                    record.key(),
                    value.schema(),
                    value.value(),
                    record.timestamp()));
            assertThat(expected.get(type)).hasSize(no);
            expected.get(type).add(text);
        }

        void check() throws SQLException {
            postgres.newDatabase();
            postgres.run("CREATE EXTENSION hstore; CREATE TYPE mood AS ENUM ('it''s \"ok\"', 'bad')");
            JdbcSinkProperties setup = JdbcSinkProperties.oneStatement(postgres).set("batch.order", "statement");
            List<String> names = new ArrayList<>();
            for (int type = 0; type < columns.size(); type++) {
                names.add("t" + type);
                postgres.run("CREATE TABLE t" + type + " (no int, v " + columns.get(type) + ")");
                setup.set("statements.t" + type + ".sql", "INSERT INTO t" + type + " (no, v) VALUES (:no, :v)")
                        .set("statements.t" + type + ".when.in", "t" + type);
            }
            try (SinkTaskHarness task =
                    setup.set("statements", String.join(",", names)).start()) {
                task.write(records);
                assertThat(task.deadLetters())
                        .allSatisfy(letter -> assertThat(letter.error()).hasMessage("none is rejected"));
            }
            List<String> wrong = new ArrayList<>();
            try (Connection connection = postgres.connection()) {
                for (int type = 0; type < columns.size(); type++) {
                    wrong.addAll(differences(connection, type));
                }
            }
            assertThat(wrong).isEmpty();
        }

        private List<String> differences(Connection connection, int type) throws SQLException {
            try (PreparedStatement ask = connection.prepareStatement("SELECT '" + columns.get(type)
                    + ": ' || coalesce(v::text, 'null') || ' for ' || s FROM unnest(?::text[]) WITH ORDINALITY AS e (s, n)"
                    + " LEFT JOIN t" + type + " ON no = n - 1 WHERE v::text IS DISTINCT FROM s::"
                    + columns.get(type)
                    + "::text")) {
                ask.setArray(
                        1, connection.createArrayOf("text", expected.get(type).toArray()));
                List<String> found = new ArrayList<>();
                ResultSet rows = ask.executeQuery();
                while (rows.next()) {
                    found.add(rows.getString(1));
                }
                return found;
            }
        }
    }
}
