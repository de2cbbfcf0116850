package io.effectivelyonce.source;

import static io.effectivelyonce.sink.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.source.table.OutboxRowState;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the source tells the operator through validation, warnings, metrics and the CLI. */
abstract class AbstractSourceDiagnosticsIT extends SourceFixture {
    private final AbstractSourceIT server;

    AbstractSourceDiagnosticsIT(AbstractSourceIT server) {
        super(server.database);
        this.server = server;
    }

    @Test
    void aBatchIsBoundedInBytesAndALargerRowIsNamedAndStaysUnmarked() throws Exception {
        insert("a".repeat(400), "b".repeat(400), "c".repeat(400));
        String id = "0123456789abcdef0123456789abcdef";
        database.run("insert into outbox_event (id, type) values (" + server.idLiteral(id) + ", repeat('ü', 500))");
        insert("e");
        try (SourceHarness source = start("batch.max.bytes", "1000")) {
            assertThat(source.confirm(source.poll())).hasSize(2);
            assertThat(source.confirm(source.poll())).hasSize(1);
            assertThatThrownBy(source::poll)
                    .hasMessageFindingMatch("01234567.+abcdef] .+ has 10.. bytes, more than batch.max.bytes");
        }
        assertThat(unpublished()).containsExactly("e", "ü".repeat(500));
        try (SourceHarness raised = start("batch.max.bytes", "2000")) {
            assertThat(raised.drain()).containsExactly("ü".repeat(500), "e");
        }
    }

    @Test
    void reportsAgeAndLockedRow() throws Exception {
        try (SourceHarness source = start();
                OutboxInspector inspector = OutboxInspector.open(SourceHarness.config(database));
                Connection other = database.connection()) {
            source.drain();
            database.run("insert into outbox_event (type, created_at) values ('a', now() - interval '1' hour)");
            await().until(() -> source.metric("oldest-unpublished-age-ms") > 3_599_000);
            assertThat(inspector.stall()).isEmpty();

            source.confirm(source.poll());
            other.setAutoCommit(false);
            Sql.run(other, "select * from outbox_event for update");
            source.poll();
            await().until(() -> inspector.stall().isPresent());
            assertThat(inspector.stall().orElseThrow().reason()).containsIgnoringCase("lock");

            other.rollback();
            await().pollInSameThread()
                    .until(() -> source.poll().isEmpty() && inspector.stall().isEmpty());
            assertThat(unpublished()).isEmpty();
        }
    }

    @Test
    void theInspectorFindsRowsByTheirIdsOverSeveralPages() throws Exception {
        List<String> ids =
                IntStream.range(0, 450).mapToObj(i -> new UUID(1, i).toString()).toList();
        database.run("insert into outbox_event (id, type) values "
                + String.join(
                        ", ",
                        ids.stream()
                                .map(each -> "(" + server.idLiteral(each.replace("-", "")) + ", 'new')")
                                .toList()));
        database.run("insert into outbox_event (id, type, published_at) values (" + server.idLiteral("ab".repeat(16))
                + ", 'old', now())");
        List<OutboxInspector.Entry> all = new ArrayList<>();
        List<OutboxInspector.Entry> chosen = new ArrayList<>();
        String id = "abababab-abab-abab-abab-abababababab";
        try (OutboxInspector inspector = OutboxInspector.open(SourceHarness.config(database))) {
            inspector.withIds(ids, all::add);
            inspector.withIds(List.of(id.toUpperCase(Locale.ROOT), "no uuid"), chosen::add);
        }
        assertThat(all).map(OutboxInspector.Entry::id).containsExactlyInAnyOrderElementsOf(ids);
        assertThat(all).filteredOn(row -> row.state() == OutboxRowState.WAITING).hasSize(450);
        assertThat(chosen).map(row -> row.id() + " " + row.state()).containsExactly(id + " MARKED");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            table.name           | missing  | no such table
            order.column         | seq      | specify one of id, aggregate_id
            published.column     | type     | must be a boolean or a timestamp
            published.column     | ''       | published.retention.ms=0
            published.colum      | x        | did you mean
            connection.password  | wrong    | rejected the credentials
            connection.sslmod    | require  | no such
            errors.tolerance     | all      | quarantine
            transaction.boundary | interval | poll
            """)
    void aProblemIsReportedForItsOption(String option, String value, String message) {
        assertThat(problems(option, value).get(option)).contains(message);
    }

    @Test
    void namesTopicsOfUnconfirmedRecords() throws Exception {
        insert("a", "b", "c", "d");
        try (LogCapture log = new LogCapture()) {
            try (SourceHarness source = start()) {
                List<SourceRecord> records = source.poll();
                for (int i = 0; i < 3; i++) {
                    routed(routed(records.get(i), "between"), "topic-" + i);
                }
                source.confirm(records.subList(0, 1));
            }
            assertThat(log.text()).contains("has not confirmed 3 rows for the topics [topic-1, topic-2]");
        }
    }

    private static SourceRecord routed(SourceRecord record, String topic) {
        return record.newRecord(topic, null, null, null, record.valueSchema(), record.value(), null);
    }
}
