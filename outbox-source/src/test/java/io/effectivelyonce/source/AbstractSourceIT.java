package io.effectivelyonce.source;

import static io.effectivelyonce.sink.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.localstack.DatabaseExtension;
import io.effectivelyonce.localstack.proxy.CrashPointProxy;
import io.effectivelyonce.localstack.proxy.TcpProxy;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.source.config.SourceConfig;
import io.effectivelyonce.source.table.Outbox;
import io.effectivelyonce.source.table.OutboxRowStatus;
import io.effectivelyonce.source.table.Row;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the source guarantees on every database. Each test has an outbox as JPA would make it. */
@Timeout(120)
abstract class AbstractSourceIT extends SourceFixture {
    AbstractSourceIT(DatabaseExtension database) {
        super(database);
    }

    /** The type of a column that numbers the rows. */
    abstract String sequenceType();

    /** The id with these hexadecimal digits, in SQL. */
    abstract String idLiteral(String digits);

    @Test
    void aRowIsMarkedOnlyWhenConfirmedAndAMarkedOneIsNeverPublished() throws Exception {
        database.run("insert into outbox_event (type, published_at) values ('old', now())");
        insert("a", "b", "c");
        try (SourceHarness source = start()) {
            List<SourceRecord> records = source.poll();
            assertThat(source.confirm(List.of(records.get(0), records.get(2)))).containsExactly("a", "c");
            CompletableFuture.runAsync(source.task::commit).get();

            assertThat(source.poll()).isEmpty();
            assertThat(unpublished()).containsExactly("a", "b", "c");
            assertNoTransactionHoldsTheTable();
            source.task.commit();
        }
        assertThat(unpublished()).containsExactly("b", "c");
    }

    private void assertNoTransactionHoldsTheTable() throws SQLException {
        try (Connection connection = database.connection();
                Statement change = connection.createStatement()) {
            change.setQueryTimeout(8); // before the server ends an idle transaction
            change.execute("alter table outbox_event add note text");
        }
    }

    @Test
    void aDroppedRowIsMarkedUnlessTheTaskIsStopping() throws Exception {
        insert("filtered");
        Map<String, Object> offset;
        try (SourceHarness source = start()) {
            source.task.commitRecord(source.poll().get(0), null);
            insert("given up", "sent");
            List<SourceRecord> records = source.poll();
            source.task.commitRecord(records.get(0), null);
            source.confirm(records.subList(1, 2));
            offset = source.offset(BatchOffset.PARTITION);
        }
        try (SourceHarness next = new SourceHarness(SourceHarness.config(database), offset)) {
            assertThat(next.drain()).containsExactly("given up");
        }
    }

    @Test
    void theOffsetOfALaterRecordMarksNoDroppedRowAlsoBeforeTheOldTaskHasEnded() throws Exception {
        insert("dropped first", "a", "dropped", "dropped too", "b", "dropped last");
        try (SourceHarness cancelled = start()) {
            List<SourceRecord> records = cancelled.poll();
            // with exactly-once support, Connect commits the offset before it reports any record
            cancelled.store(records.get(1));
            cancelled.store(records.get(4));
            try (SourceHarness next =
                    new SourceHarness(SourceHarness.config(database), cancelled.offset(BatchOffset.PARTITION))) {
                assertThat(next.drain()).containsExactly("dropped first", "dropped", "dropped too", "dropped last");
            }
        }
    }

    @Test
    void aRecordThatIsReportedAsDroppedStaysOutOfTheOffsetAlthoughATransformHasReadItsOwn() throws Exception {
        insert("dropped", "sent");
        try (SourceHarness cancelled = start()) {
            List<SourceRecord> records = cancelled.poll();
            assertThat(records.get(0).sourceOffset()).isNotEmpty();
            cancelled.task.commitRecord(records.get(0), null);
            cancelled.confirm(records.subList(1, 2));
            try (SourceHarness next =
                    new SourceHarness(SourceHarness.config(database), cancelled.offset(BatchOffset.PARTITION))) {
                assertThat(next.drain()).containsExactly("dropped");
            }
        }
    }

    @Test
    void aRowThatIsCommittedLateIsNeitherSkippedNorMarkedWithOthers() throws Exception {
        try (SourceHarness source = start();
                Connection slow = database.connection()) {
            slow.setAutoCommit(false);
            Sql.execute(slow, "insert into outbox_event (type) values ('slow')");
            insert("quick");
            assertThat(source.confirm(source.poll())).containsExactly("quick");
            slow.commit();

            assertThat(source.drain()).containsExactly("slow");
        }
    }

    @Test
    void overlappingWritersLoseNothingAndAggregatesKeepTheirOrder() throws Exception {
        database.run("alter table outbox_event add seq " + sequenceType()
                + "; create table account (id int primary key, version int);"
                + " insert into account values (0, 0), (1, 0), (2, 0), (3, 0), (4, 0)");
        List<String> published = new ArrayList<>();
        ExecutorService pool = Executors.newCachedThreadPool();
        try (SourceHarness source = start("order.column", "seq")) {
            List<Future<Void>> writers = Stream.generate(() -> pool.submit(this::writeFiftyEvents))
                    .limit(8)
                    .toList();
            while (!writers.stream().allMatch(Future::isDone)) {
                published.addAll(source.drain());
            }
            published.addAll(source.drain());
        } finally {
            pool.shutdown();
        }
        IntStream.range(0, 5)
                .forEach(id -> assertThat(published)
                        .filteredOn(event -> event.startsWith(id + "-"))
                        .isEqualTo(IntStream.rangeClosed(1, 80)
                                .mapToObj(version -> id + "-" + version)
                                .toList()));
    }

    private Void writeFiftyEvents() throws SQLException, InterruptedException {
        try (Connection connection = database.connection()) {
            connection.setAutoCommit(false);
            for (int i = 0; i < 50; i++) {
                Sql.execute(connection, "update account set version = version + 1 where id = ?", i % 5);
                Sql.execute(
                        connection,
                        "insert into outbox_event (type) values ((select concat(id, '-', version) from account where id = ?))",
                        i % 5);
                Thread.sleep(i % 7); // lets later transactions commit first
                connection.commit();
            }
        }
        return null;
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "1"})
    void theSourceAndTheApplicationsInsertsNeverWaitForEachOther(String retention) throws Exception {
        database.run("create index unpublished on outbox_event (published_at, created_at);"
                + " insert into outbox_event (type, published_at) values ('old', '2020-01-01'), ('old', '2020-01-01')");
        insert("a", "b", "c");
        SourceConfig config = SourceConfig.of(SourceHarness.config(database, "published.retention.ms", retention));
        try (Connection source = ConnectionFactory.connect(config.connection());
                Connection application = database.connection()) {
            application.setAutoCommit(false);
            Sql.execute(application, "insert into outbox_event (type) values ('before')");

            Dialects.of(config).begin(source);
            Outbox outbox = Dialects.of(config).describe(source, config);
            List<Row> rows = outbox.read(source, new ChangeEvents("relay", outbox).rowSchema(), 10);
            assertThat(outbox.deleteExpired(source, 10)).isEqualTo(2);
            assertThat(outbox.marker()
                            .mark(source, new Batch(outbox.table().key(), outbox.digestColumns(), rows).rows()))
                    .isEqualTo(3);

            Sql.execute(application, "insert into outbox_event (type) values ('meanwhile')");
            application.commit();
            source.commit();
        }
        assertThat(unpublished()).containsExactly("before", "meanwhile");
    }

    @Test
    void afterACrashAtAnyPointEachRowIsPublishedOnce() throws Exception {
        int point = 0;
        for (boolean crashed = true; crashed; point++) {
            database.run("delete from outbox_event");
            insert("a", "b", "c");
            List<String> published = new ArrayList<>();
            Map<String, Object> offset;
            try (CrashPointProxy proxy = new CrashPointProxy(database.server().port(), "octet_length", point);
                    SourceHarness source = start("connection.url", url(proxy.port()), "batch.size", "2")) {
                published.addAll(source.drain());
                offset = source.offset(BatchOffset.PARTITION);
                crashed = proxy.crashed();
            }
            try (SourceHarness next = new SourceHarness(SourceHarness.config(database), offset)) {
                published.addAll(next.drain());
            }
            assertThat(published).as("crash at point %d", point).containsExactly("a", "b", "c");
        }
        assertThat(point).isGreaterThan(20);
    }

    @Test
    void aBatchIsBoundedInBytesAndALargerRowIsNamedAndStaysUnmarked() throws Exception {
        insert("a".repeat(400), "b".repeat(400), "c".repeat(400));
        String id = "0123456789abcdef0123456789abcdef";
        database.run("insert into outbox_event (id, type) values (" + idLiteral(id) + ", repeat('ü', 500))");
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

    @ParameterizedTest
    @ValueSource(strings = {"-1", "0"})
    void aRowThatIsNoLongerAsItWasReadIsPublishedAgainAlsoAfterACrash(String retention) throws Exception {
        Map<String, String> config = SourceHarness.config(database, "published.retention.ms", retention);
        for (boolean crash : List.of(false, true)) {
            database.run("delete from outbox_event; insert into outbox_event (id, type) values ("
                    + idLiteral("1".repeat(32)) + ", 'moved')");
            insert("same", "updated", "rewritten");
            try (SourceHarness first = new SourceHarness(config, Map.of())) {
                first.confirm(first.poll());
                database.run("update outbox_event set id = " + idLiteral("2".repeat(32)) + " where type = 'moved';"
                        + " insert into outbox_event (id, type) values (" + idLiteral("1".repeat(32)) + ", 'new');"
                        + " update outbox_event set aggregate_id = '' where type = 'updated';"
                        + " update outbox_event set type = type where type = 'rewritten';"
                        + " alter table outbox_event add added_" + crash + " int default 1");
                try (SourceHarness next = new SourceHarness(config, first.offset(BatchOffset.PARTITION))) {
                    assertThat((crash ? next : first).drain()).containsExactlyInAnyOrder("moved", "new", "updated");
                }
            }
            assertThat(unpublished()).isEmpty();
        }
    }

    /** A trigger that keeps every row of the outbox unmarked. */
    abstract String triggerThatUndoesTheMark();

    abstract String dropThatTrigger();

    @Test
    void aMarkThatDoesNotWorkStopsTheTaskAndItsSuccessorRepeatsNothing() throws Exception {
        insert("a", "b");
        database.run(triggerThatUndoesTheMark());
        Map<String, Object> offset;
        try (SourceHarness source = start()) {
            assertThat(source.confirm(source.poll())).containsExactly("a", "b");
            assertThatThrownBy(source::poll)
                    .hasMessageContainingAll("are still pending after SET", "Remove the trigger");
            offset = source.offset(BatchOffset.PARTITION);
        }
        try (SourceHarness next = new SourceHarness(SourceHarness.config(database), offset)) {
            assertThatThrownBy(next::poll).hasMessageContaining("are still pending");
        }
        database.run(dropThatTrigger());
        insert("c");
        try (SourceHarness restarted = new SourceHarness(SourceHarness.config(database), offset)) {
            assertThat(restarted.drain()).containsExactly("c");
        }
    }

    @Test
    void recordsWithoutOffsetsMarkNoRowNotEvenByTheirCommittedSourceOffset() throws Exception {
        insert("a");
        Map<String, Object> offset;
        try (SourceHarness source = start()) {
            SourceRecord record = source.poll().get(0);
            source.store(record);
            source.task.commitRecord(record, new RecordMetadata(new TopicPartition("t", 0), -1, 0, -1, 0, 0));
            assertThatThrownBy(source::poll).hasMessageContaining("producer.override.acks=all");
            offset = source.offset(BatchOffset.PARTITION);
        }
        try (SourceHarness next = new SourceHarness(SourceHarness.config(database), offset)) {
            assertThat(next.drain()).containsExactly("a");
        }
    }

    @Test
    void theAgeRisesWhileTheTaskIsPausedAndALockedRowIsNotedUntilItIsFree() throws Exception {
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
                                .map(each -> "(" + idLiteral(each.replace("-", "")) + ", 'new')")
                                .toList()));
        database.run("insert into outbox_event (id, type, published_at) values (" + idLiteral("ab".repeat(16))
                + ", 'old', now())");
        List<OutboxInspector.Entry> all = new ArrayList<>();
        List<OutboxInspector.Entry> chosen = new ArrayList<>();
        String id = "abababab-abab-abab-abab-abababababab";
        try (OutboxInspector inspector = OutboxInspector.open(SourceHarness.config(database))) {
            inspector.withIds(ids, all::add);
            inspector.withIds(List.of(id.toUpperCase(Locale.ROOT), "no uuid"), chosen::add);
        }
        assertThat(all).map(OutboxInspector.Entry::id).containsExactlyInAnyOrderElementsOf(ids);
        assertThat(all)
                .filteredOn(row -> row.state() == OutboxRowStatus.WAITING)
                .hasSize(450);
        assertThat(chosen).map(row -> row.id() + " " + row.state()).containsExactly(id + " MARKED");
    }

    @Test
    void rowsWhoseMarksAreRemovedArePublishedAgainInTheirOrder() throws Exception {
        insert("a");
        insert("b");
        try (SourceHarness source = start()) {
            source.drain();
            insert("waiting");
            database.run(
                    "update outbox_event set published_at = null where published_at between '2020-01-01 09:31' and '2037-01-01 09:32'");

            assertThat(source.drain()).containsExactly("a", "b", "waiting");
        }
    }

    @Test
    void aBooleanCanBeTheMark() throws Exception {
        database.run("alter table outbox_event add sent boolean;"
                + " insert into outbox_event (type, sent) values ('a', null), ('b', true), ('c', false)");
        try (SourceHarness source = start("published.column", "sent")) {
            assertThat(source.drain()).containsExactlyInAnyOrder("a", "c");
        }
        assertThat(database.count("outbox_event where sent")).isEqualTo(3);
    }

    @Test
    void onlyRowsThatWereMarkedBeforeTheRetentionAreRemoved() throws Exception {
        database.run("insert into outbox_event (type, published_at) values "
                + String.join(", ", Collections.nCopies(5001, "('old', now() - interval '61' minute)")));
        database.run("""
                insert into outbox_event (type, created_at, published_at)
                values ('recent', '2020-01-01', now() - interval '50' minute), ('waiting', '2020-01-01', null)""");
        try (SourceHarness source = start("published.retention.ms", "3600000")) {
            List<SourceRecord> records = source.poll();
            await().until(() -> database.count("outbox_event where type = 'old'") == 0);
            assertThat(database.count("outbox_event")).isEqualTo(2);
            source.confirm(records);
        }
    }

    @Test
    void aSecondConnectorIsRefusedUntilTheOutboxIsHandedOver() throws Exception {
        try (SourceHarness first = start();
                SourceHarness second = start("name", "second");
                SourceHarness successor = start("name", "successor")) {
            first.drain();
            insert("a");
            assertThatThrownBy(second::poll).hasMessageContaining("connector relay publishes outbox_event");

            database.run("delete from outbox_source_owners");
            assertThatThrownBy(first::poll).hasMessageContaining("no longer names this connector");
            assertThat(successor.drain()).containsExactly("a");
        }
    }

    @Test
    void anOutageIsWaitedOutAndShown() throws Exception {
        database.run("insert into outbox_event (type, created_at) values ('a', now() - interval '1' hour)");
        try (TcpProxy proxy = new TcpProxy(database.server().port());
                SourceHarness source = start("connection.url", url(proxy.port()))) {
            proxy.disconnect();
            assertThat(source.poll()).isEmpty();
            proxy.restore();
            assertThat(source.confirm(source.poll())).containsExactly("a");
            proxy.disconnect();
            insert("b");
            assertThat(source.poll()).isEmpty();
            assertThat(source.metric("waiting")).isOne();
            assertThat(source.metric("oldest-unpublished-age-ms")).isBetween(3_600_000L, 3_700_000L);
            assertThat(SourceHarness.status(SourceHarness.config(database)).line())
                    .matches("2 unpublished rows in \\w+.outbox_event, the oldest for 36.. s");

            proxy.restore();
            assertThat(source.drain()).containsExactly("b");
            assertThat(source.metric("waiting")).isZero();
            assertThat(source.metric("oldest-unpublished-age-ms")).isZero();
            assertThat(source.metric("rows-published-total")).isEqualTo(2);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            table.name           | missing  | no such table
            order.column         | seq      | name one of id, aggregate_id
            published.column     | type     | must be a boolean or a timestamp
            published.column     | ''       | published.retention.ms=0
            published.colum      | x        | did you mean
            connection.password  | wrong    | refused
            connection.sslmod    | require  | no such
            errors.tolerance     | all      | quarantine
            transaction.boundary | interval | poll
            """)
    void aProblemIsReportedForItsOption(String option, String value, String message) {
        assertThat(problems(option, value).get(option)).contains(message);
    }

    @Test
    void theWarningNamesTheTopicsThatTheTransformsHaveGivenTheUnconfirmedRecords() throws Exception {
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

    /** Expects the same problem from validation and from a task that starts, and runs the statements that end it. */
    final void followRemedy(String[] options, String... expected) {
        String problem = tableProblem(options).replaceFirst("^table.name: ", "");
        assertThat(problem).contains(expected);
        try (SourceHarness source = start(options)) {
            assertThatThrownBy(source::poll).hasMessageEndingWith(problem);
        }
        database.run(problem.replaceFirst(".*?(; run|create it with:) ", ""));
    }

    /** Takes each privilege from a running task of the user app, whose log must then have the statement that lets it continue. */
    final void followRemediesOfARunningTask(String[] options) throws Exception {
        for (String privilege : List.of(
                "select on outbox_event", "update (published_at) on outbox_event", "insert on outbox_source_batches")) {
            try (SourceHarness source = start(options);
                    LogCapture log = new LogCapture()) {
                source.drain();
                database.run("revoke " + privilege + " from app");
                insert("b");
                List<String> published = source.drain();
                assertThat(log.text()).as(privilege).containsOnlyOnce("GRANT ");
                database.run(log.text().replaceFirst("(?s).*; run (GRANT [^\n]+).*", "$1"));
                published.addAll(source.drain());
                assertThat(published).containsExactly("b");
                assertThat(unpublished()).isEmpty();
            }
        }
        String[] deleting = Stream.concat(Stream.of(options), Stream.of("published.retention.ms", "1"))
                .toArray(String[]::new);
        assertThat(tableProblem(deleting)).contains("lacks DELETE on", "run GRANT DELETE ON");
        try (SourceHarness source = start(deleting);
                LogCapture log = new LogCapture()) {
            source.drain();
            await().until(() -> log.text().contains("run GRANT DELETE ON"));
        }
    }
}
