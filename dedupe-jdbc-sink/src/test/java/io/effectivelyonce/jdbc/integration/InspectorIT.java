package io.effectivelyonce.jdbc.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.jdbc.JdbcInspector;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.inspect.Effect;
import io.effectivelyonce.sink.inspect.Evidence;
import io.effectivelyonce.sink.inspect.Finding;
import io.effectivelyonce.sink.inspect.SinkInspector;
import io.effectivelyonce.sink.testing.FakeCluster;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the sink's answers for the command-line tool with what its task then does. */
class InspectorIT {
    private static final String ORDERS = "SELECT array(SELECT orders FROM orders)::text";

    @RegisterExtension
    static final PostgresExtension postgres = new PostgresExtension(JdbcSinkProperties.TABLES);

    @ParameterizedTest
    @ValueSource(strings = {"plain", "daily"})
    void aDismissedEventIsADuplicateAndOneBeforeTheRetentionIsTooOld(String layout) {
        JdbcSinkProperties sink = JdbcSinkProperties.payments(postgres)
                .set("dedupe.table.layout", layout)
                .set("event.time.from", "value.at")
                .set("dedupe.retention.ms", Long.toString(Duration.ofDays(10).toMillis()));
        try (SinkTaskHarness task = sink.start();
                SinkInspector<?> inspector = inspect(sink)) {
            task.write(paid(0, 1));
            assertThat(inspector.lookUp(List.of(paid(0, 1), paid(1, 5), paid(2, 20))))
                    .extracting(Evidence::finding)
                    .containsExactly(Finding.APPLIED, Finding.NOT_APPLIED, Finding.STOPS_TASK);

            inspector.table().orElseThrow().dismiss(SinkRecords.id(1).toString(), paid(1, 5));

            assertThat(task.write(paid(1, 5)).count(Outcome.DUPLICATE)).isEqualTo(1);
            assertThatThrownBy(() -> task.write(paid(2, 20))).hasMessageContaining("no longer kept");
        }
    }

    @Test
    void reportsLostCutoffTable() {
        JdbcSinkProperties sink = JdbcSinkProperties.payments(postgres)
                .set("event.time.from", "value.at")
                .set("dedupe.retention.ms", Long.toString(Duration.ofDays(10).toMillis()));
        try (SinkTaskHarness task = sink.start()) {
            task.write(paid(0, 1));
        }
        postgres.run("DROP TABLE processed_events_horizon");

        try (SinkInspector<?> inspector = inspect(sink)) {
            assertThatThrownBy(() -> inspector.lookUp(List.of(paid(1, 20))))
                    .hasMessageContaining("processed_events_horizon");
            assertThatThrownBy(() -> inspector
                            .table()
                            .orElseThrow()
                            .dismiss(SinkRecords.id(1).toString(), paid(1, 20)))
                    .hasMessageContaining("processed_events_horizon");
        }
    }

    @Test
    void anEventBeforeTheFirstClaimOfItsPartitionIsTooOld() {
        JdbcSinkProperties sink = JdbcSinkProperties.payments(postgres).set("behavior.on.too.old", "apply");
        try (SinkTaskHarness task = sink.start(new FakeCluster(), 5);
                SinkInspector<?> inspector = inspect(sink)) {
            task.write(paid(5, 0));

            assertThat(inspector.lookUp(List.of(paid(4, 0), paid(6, 0))))
                    .extracting(Evidence::finding)
                    .containsExactly(Finding.UNPROTECTED, Finding.NOT_APPLIED);
        }
    }

    @Test
    void thePreviewSaysThatEventsGetATransactionEachAndWhy() {
        postgres.run("CREATE TABLE prices (amount int, at timestamptz DEFAULT now() UNIQUE)");
        JdbcSinkProperties sink = JdbcSinkProperties.oneStatement(postgres)
                .set("statements.one.sql", "INSERT INTO prices VALUES (:amount) ON CONFLICT DO NOTHING");
        try (SinkInspector<?> inspector = inspect(sink)) {
            assertThat(inspector.preview(paid(0, 0)).orElseThrow().get(0).remark())
                    .contains("Each event commits separately", "column at gets the time of the transaction");
        }
    }

    @Test
    void previewsFasterOptionForTrigger() {
        postgres.run("CREATE TABLE prices (amount int);"
                + "CREATE FUNCTION wake() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN NOTIFY prices; RETURN NULL; END';"
                + "CREATE TRIGGER wake AFTER INSERT ON prices FOR EACH ROW EXECUTE FUNCTION wake()");
        for (JdbcSinkProperties sink : List.of(
                JdbcSinkProperties.oneStatement(postgres)
                        .set("statements.one.sql", "INSERT INTO prices VALUES (:amount)"),
                JdbcSinkProperties.rows(postgres).set("table.name.format", "prices"))) {
            try (SinkInspector<?> inspector = inspect(sink)) {
                assertThat(inspector
                                .preview(SinkRecords.row(0, null, Map.of("amount", 1)))
                                .orElseThrow()
                                .get(0)
                                .remark())
                        .contains("prices has trigger wake. transaction.per.event=never is faster", "can lose rows");
            }
        }
    }

    @Test
    void previewsWhyTableIsWrittenRowByRow() {
        postgres.run("CREATE TABLE tree (id int PRIMARY KEY, parent int REFERENCES tree)");
        try (SinkInspector<?> inspector =
                inspect(JdbcSinkProperties.rows(postgres).set("table.name.format", "tree"))) {
            assertThat(inspector
                            .preview(SinkRecords.row(0, null, Map.of("id", 1)))
                            .orElseThrow()
                            .get(0)
                            .remark())
                    .contains("the table is written row by row, because it has a foreign key to itself.");
        }
    }

    @Test
    void thePreviewedStatementsGiveTheRowsOfTheTask() throws SQLException {
        JdbcSinkProperties sink = JdbcSinkProperties.payments(postgres);
        String rows = "SELECT payments::text FROM payments UNION SELECT accounts::text FROM accounts ORDER BY 1";
        try (SinkInspector<?> inspector = inspect(sink);
                Connection connection = postgres.connection()) {
            for (Effect effect : inspector.preview(paid(0, 0)).orElseThrow()) {
                PreparedStatement statement = connection.prepareStatement(effect.sql());
                int index = 0;
                for (String value : effect.values().values()) {
                    statement.setObject(++index, value, Types.OTHER);
                }
                statement.execute();
            }
        }
        List<String> previewed = postgres.rows(rows);
        postgres.run("DROP TABLE payments, accounts; " + JdbcSinkProperties.TABLES);

        try (SinkTaskHarness task = sink.start()) {
            task.write(paid(0, 0));
        }

        assertThat(postgres.rows(rows)).hasSize(3).isEqualTo(previewed);
    }

    @ParameterizedTest
    @ValueSource(strings = {"hard", "soft"})
    void thePreviewedSqlOfTableModeGivesTheRowsOfTheTask(String deleteMode) throws SQLException {
        postgres.run("CREATE TABLE orders (id int PRIMARY KEY, item text NOT NULL, tags text[], version bigint,"
                + " deleted boolean DEFAULT false)");
        JdbcSinkProperties sink = JdbcSinkProperties.rows(postgres)
                .set("insert.mode", "upsert")
                .set("pk.mode", "record_key")
                .set("pk.fields", "id")
                .set("delete.enabled", "true")
                .set("delete.mode", deleteMode)
                .set("version.from", "header.version")
                .set("version.column", "version");
        try (SinkTaskHarness task = sink.start();
                SinkInspector<?> inspector = inspect(sink)) {
            for (SinkRecord record : List.of(
                    SinkRecords.versionedRow(0, 1, 7, Map.of("item", "tea")),
                    SinkRecords.versionedRow(1, 2, 7, Map.of("tags", List.of("a,b", "c"))),
                    SinkRecords.versionedRow(2, 3, 7, null))) {
                List<String> before = postgres.rows(ORDERS);
                String previewed =
                        ordersAfter(inspector.preview(record).orElseThrow().get(0));
                assertThat(postgres.rows(ORDERS)).isEqualTo(before);

                task.write(record);

                assertThat(postgres.rows(ORDERS)).containsExactly(previewed).isNotEqualTo(before);
                assertThat(inspector.preview(record).orElseThrow().get(0).remark())
                        .contains("would not run");
            }
            assertThatThrownBy(() -> inspector.preview(SinkRecords.versionedRow(3, 4, 7, Map.of("colour", "red"))))
                    .hasMessageContaining("has no column");
        }
    }

    @Test
    void aPreviewCreatesNoTable() {
        Struct value = new Struct(SchemaBuilder.struct()
                        .field("item", Schema.STRING_SCHEMA)
                        .build())
                .put("item", "tea");
        try (SinkInspector<?> inspector =
                inspect(JdbcSinkProperties.rows(postgres).set("auto.create", "true"))) {
            Effect effect = inspector
                    .preview(SinkRecords.row(0, 7, value))
                    .orElseThrow()
                    .get(0);

            assertThat(effect.values()).containsEntry("item", "tea");
            assertThat(effect.remark()).contains("would first create");
        }
        assertThat(postgres.rows("SELECT 1 FROM pg_tables WHERE tablename = 'orders'"))
                .isEmpty();
    }

    /** Runs the statement in a transaction that is never committed. */
    private static String ordersAfter(Effect effect) throws SQLException {
        try (Connection connection = postgres.connection()) {
            connection.setAutoCommit(false);
            PreparedStatement statement = connection.prepareStatement(effect.sql());
            int index = 0;
            for (String value : effect.values().values()) {
                statement.setObject(++index, new String[] {value});
            }
            statement.execute();
            ResultSet row = connection.createStatement().executeQuery(ORDERS);
            row.next();
            return row.getString(1);
        }
    }

    private static SinkInspector<?> inspect(JdbcSinkProperties sink) {
        return new JdbcInspector.Provider().inspect(sink.config());
    }

    private static SinkRecord paid(int offset, int daysAgo) {
        String at = Instant.now().minus(Duration.ofDays(daysAgo)).toString();
        return SinkRecords.event(offset, SinkRecords.id(offset), "Paid", Map.of("account", 1, "amount", 7, "at", at));
    }
}
