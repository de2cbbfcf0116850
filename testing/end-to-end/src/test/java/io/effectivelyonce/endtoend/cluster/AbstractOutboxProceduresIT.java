package io.effectivelyonce.endtoend.cluster;

import static io.effectivelyonce.endtoend.cluster.ClusterMove.eventually;
import static java.time.temporal.ChronoUnit.DAYS;
import static java.time.temporal.ChronoUnit.HOURS;
import static java.time.temporal.ChronoUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.endtoend.environment.CommandRun;
import io.effectivelyonce.endtoend.support.CommandLineTools;
import io.effectivelyonce.endtoend.support.PageConfig;
import io.effectivelyonce.endtoend.support.RawTopic;
import io.effectivelyonce.localstack.connect.ConnectRest;
import io.effectivelyonce.localstack.postgres.PostgresServer;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Follows the procedures that delete outbox rows or move offsets, with set-ups that differ from the samples. Where a
 * step is a sentence and not a block, the test checks that the page has the sentence, and then does what it says.
 */
@Tag("slow")
abstract class AbstractOutboxProceduresIT {
    private static final String TAKE_OVER = "guides/outbox-debezium.md#Take over an existing outbox";
    private static final String TO_POLLING = "guides/migrating.md#Between polling and Debezium";
    private static final String HAND_OVER = "runbook/failover.md#Wait until Debezium has published everything";
    private static final String SNAPSHOT = "runbook/failover.md#If Debezium reads the database";
    private static final String REMOVAL = "runbook/failover.md#Remove outbox rows that a sink would repeat";
    private static final String QUARANTINE = "runbook/dead-letters.md#Quarantined outbox rows";
    private static final String FAILOVER = "An unplanned failover";

    private final TwoClusters clusters;
    private final ConnectRest connect;
    private Outbox outbox;

    AbstractOutboxProceduresIT(TwoClusters clusters) {
        this.clusters = clusters;
        this.connect = clusters.pipeline().rest();
    }

    @BeforeEach
    void requirePsql() throws Exception {
        CommandLineTools.require("psql");
    }

    @AfterEach
    void deleteConnectorsAndSlot() {
        clusters.deleteConnectors();
        if (outbox != null) {
            eventually(() -> outbox.database.run("select pg_drop_replication_slot(slot_name)"
                    + " from pg_replication_slots where database = current_database()"));
        }
    }

    @Test
    void movesDeletingApplicationToPolling() throws Exception {
        outbox = new Outbox(clusters, "deleting");
        outbox.prepareForPolling();
        outbox.startDebezium();
        String sink = outbox.startRecorder("ids", "header.id");
        awaitStreaming();
        outbox.database.run(
                "begin; " + outbox.insert("order", "o-1", "deleted", Instant.now()) + "; delete from outbox; commit");
        outbox.awaitRecorded(sink, "deleted");

        assertThat(PageConfig.text(TO_POLLING))
                .containsSubsequence("If the application deletes each row", "turn that off", "```sql");
        Instant rowsStay = Instant.now();
        outbox.write("kept");
        outbox.database.run(PageConfig.blocks(TO_POLLING, "sql").get(0).replace("outbox_event", "outbox"));
        outbox.write("unpublished");
        paste(PageConfig.blocks(HAND_OVER, "shell").get(0));
        outbox.write("without slot");
        connect.delete(outbox.name);
        outbox.startPolling(Map.of());
        outbox.write("polled");

        outbox.awaitRecorded(sink, "deleted", "kept", "unpublished", "without slot", "polled");
        assertThat(topic().records()).hasSize(5);
        assertThat(outbox.labelsIn("outbox")).containsExactly("kept", "unpublished", "without slot", "polled");
        awaitSuccess("verify " + outbox.name + " --since " + rowsStay);
    }

    /** The condition alone would also choose the published row. */
    @Test
    void movesToDebeziumWithoutCancelledRow() throws Exception {
        String condition = "not cancelled";
        outbox = new Outbox(clusters, "cancelling");
        outbox.prepareForPolling();
        outbox.write("cancelled");
        outbox.database.run(
                "alter table outbox add cancelled boolean not null default false",
                "update outbox set cancelled = true");
        outbox.write("polled");
        outbox.startPolling(Map.of("pending.condition", condition));
        String sink = outbox.startRecorder("offsets", "topic,partition,offset");
        eventually(() ->
                assertThat(outbox.labelsIn("outbox where published_at is null")).containsExactly("cancelled"));

        connect.stop(outbox.name);
        connect.resetOffsets(outbox.name);
        connect.delete(outbox.name);
        outbox.write("unpublished");
        assertThat(PageConfig.text(TO_POLLING)).contains("add it to the `where`", "Keep `published_at is null`");
        String query = PageConfig.blocks(TAKE_OVER, "properties")
                .get(0)
                .replaceFirst("(?s).*=select", "select")
                .replace("outbox_event", "outbox")
                .replace(" where ", " where " + condition + " and ");
        outbox.startDebezium(Map.of("snapshot.select.statement.overrides.public.outbox", query));
        awaitStreaming();
        outbox.write("streamed");

        outbox.awaitRecorded(sink, "polled", "unpublished", "streamed");
    }

    /** Debezium has failed three days ago, and the alias has rolled over since. */
    @Test
    void publishesRowsOfFailedDebezium() throws Exception {
        Instant failure = Instant.now().minus(3, DAYS);
        outbox = new Outbox(clusters, "weekend");
        outbox.write("old", failure.minus(7, DAYS));
        outbox.write("recent", failure.minus(10, MINUTES));
        outbox.startDebezium();
        String sink = outbox.startRecorder("ids", "header.id");
        String alias = outbox.startLog();
        outbox.awaitIndexed(alias, "old", "recent");
        awaitStreaming();
        outbox.database.run(outbox.insert("order form", "o-1", "friday", failure));
        eventually(() -> assertThat(taskState(outbox.name)).isEqualTo("FAILED"));
        outbox.write("saturday", failure.plus(1, DAYS));
        outbox.rollOver(alias);
        invalidateSlots();
        outbox.database.run("update outbox set aggregatetype = 'order'");

        removeRowsBefore(failure.minus(1, HOURS));
        for (String block : PageConfig.blocks(SNAPSHOT, "shell")) {
            paste(block);
        }

        outbox.awaitRecorded(sink, "old", "recent", "friday", "saturday");
        outbox.write("monday");
        outbox.awaitRecorded(sink, "old", "recent", "friday", "saturday", "monday");
        // As the page says, a sink repeats the kept events that it has forgotten.
        outbox.awaitIndexed(alias, "old", "recent", "recent", "friday", "saturday", "monday");
        assertThat(outbox.labelsIn("removed_outbox")).containsExactly("old");
        assertThat(outbox.labelsIn("outbox")).containsExactly("recent", "friday", "saturday", "monday");
        // Kafka has got even the removed event today, so verify also objects to a deleted row.
        String verify = "verify " + outbox.name + " --since " + failure.minus(1, HOURS);
        assertThat(CommandRun.on(clusters.first().connect(), verify).output()).contains("4 correct, 0 wrong");
    }

    @Test
    void failsOverWithForgetfulSinks() throws Exception {
        outbox = new Outbox(clusters, "forgetful");
        outbox.write("old", Instant.now().minus(20, DAYS));
        outbox.write("mirrored");
        outbox.startDebezium();
        String ids = outbox.startRecorder("ids", "header.id");
        String offsets = outbox.startRecorder("offsets", "topic,partition,offset");
        String alias = outbox.startLog();
        outbox.awaitRecorded(offsets, "old", "mirrored");
        outbox.awaitIndexed(alias, "old", "mirrored");
        outbox.rollOver(alias);
        ClusterMove move = mirrorUntilNow(ids, offsets, alias);
        Instant behind = Instant.now();
        outbox.write("not mirrored");
        outbox.awaitRecorded(offsets, "old", "mirrored", "not mirrored");
        shutDownOldConnectors();
        outbox.write("not published");

        move.followFromColdStart(FAILOVER, 1);
        assertThat(PageConfig.text(ClusterMove.PAGE + "#" + FAILOVER))
                .contains("failover.md#remove-outbox-rows-that-a-sink-would-repeat");
        removeRowsBefore(behind.minus(1, HOURS));
        move.paste("begin_at " + alias + " " + behind);
        move.beginAnew(behind.toString(), List.of(offsets));
        move.resumeRepaired(List.of(offsets));
        move.followFromColdStart(FAILOVER, 2);

        outbox.awaitRecorded(ids, "old", "mirrored", "not mirrored", "not published");
        outbox.write("last");
        String[] kept = {"mirrored", "not mirrored", "not published", "last"};
        outbox.awaitRecorded(ids, "old", "mirrored", "not mirrored", "not published", "last");
        eventually(() -> {
            assertThat(outbox.recordedBy(offsets)).contains(kept).containsOnlyOnce("old");
            assertThat(outbox.indexedIn(alias)).contains(kept).containsOnlyOnce("old");
        });
        assertThat(outbox.labelsIn("removed_outbox")).containsExactly("old");
        assertThat(outbox.labelsIn("outbox")).containsExactly(kept);
    }

    @Test
    void failsOverWithScheduledRow() throws Exception {
        outbox = new Outbox(clusters, "scheduled");
        outbox.prepareForPolling();
        // The reminder's id is lower than that of the manual's examples, so a delete by id would remove it.
        outbox.write("reminder", Instant.parse("2020-01-01T00:00:00Z"));
        outbox.database.run(
                "alter table outbox add available_at timestamptz",
                "update outbox set available_at = now() + interval '7 days'");
        outbox.write("mirrored");
        outbox.startPolling(Map.of("due.column", "available_at"));
        String sink = outbox.startRecorder("ids", "header.id");
        outbox.awaitRecorded(sink, "mirrored");
        ClusterMove move = mirrorUntilNow(sink);
        connect.stop(sink);
        outbox.write("not mirrored");
        eventually(() ->
                assertThat(outbox.labelsIn("outbox where published_at is null")).containsExactly("reminder"));
        shutDownOldConnectors();

        move.followFromColdStart(FAILOVER, 1);
        assertThat(PageConfig.text(ClusterMove.PAGE + "#" + FAILOVER)).contains("| outbox-source | Remove nothing");
        for (String sql : PageConfig.blocks(ClusterMove.PAGE + "#" + FAILOVER, "sql")) {
            outbox.database.run(sql);
        }
        move.followFromColdStart(FAILOVER, 2);

        assertThat(outbox.labelsIn("outbox")).containsExactly("reminder", "mirrored", "not mirrored");
        outbox.awaitRecorded(sink, "mirrored", "not mirrored");
        outbox.database.run("update outbox set available_at = now() where available_at is not null");
        outbox.awaitRecorded(sink, "mirrored", "not mirrored", "reminder");
    }

    @Test
    void repairsVersionsAfterAddedPartition() throws Exception {
        outbox = new Outbox(clusters, "partitioned");
        outbox.database.run("create table latest_orders (id text primary key, label text, version bigint)");
        List<String> keys =
                IntStream.range(0, 12).mapToObj(number -> "o-" + number).toList();
        outbox.write("quiet");
        writeEach(keys, "first");
        outbox.startDebezium();
        String sink = outbox.startJdbcSink(
                "partitioned-latest",
                Map.of(
                        "table.name.format", "latest_orders",
                        "insert.mode", "upsert",
                        "pk.mode", "record_key",
                        "pk.fields", "id",
                        "fields.whitelist", "label",
                        "dedupe.mode", "none",
                        "preserve.key.order", "false",
                        "version.from", "offset",
                        "version.column", "version"));
        awaitStreaming();
        writeEach(keys, "second");
        writeEach(keys, "before");
        awaitReadBy(sink, "before", keys.size());
        // The nightly deletion leaves the quiet aggregate without an event.
        outbox.database.run("delete from outbox where aggregateid = 'quiet'");
        addPartition(sink);
        writeEach(keys, "after");
        awaitPublished("after", keys.size());
        eventually(() ->
                assertThat(connect.status(sink).at("/tasks/0/trace").asText()).contains("more partitions"));
        List<String> moved = outbox.database.rows("select id from latest_orders where label = 'before' order by id");
        assertThat(moved).hasSizeGreaterThan(1);

        ClusterMove shell = shell();
        connect.stop(outbox.name);
        shell.beginAnew("end", List.of(sink));
        // The sink has no hard deletes, so the page leaves out that statement.
        outbox.database.run(ClusterMove.block(ClusterMove.REPAIR, "sql", 0)
                .replace("orders set kafka_offset", "latest_orders set version")
                .replaceAll("delete from .*", ""));
        shell.resumeRepaired(List.of(sink));
        connect.resume(outbox.name);
        writeEach(moved, "published again");
        writeEach(moved.subList(0, 1), "later");

        List<String> expected = outbox.database.rows(
                "select distinct on (aggregateid) aggregateid, payload ->> 'label' from outbox order by 1, version desc");
        eventually(() -> assertThat(outbox.database.rows("select id, label from latest_orders"))
                .hasSize(keys.size() + 1)
                .contains("quiet quiet")
                .containsAll(expected));
    }

    @Test
    void publishesQuarantinedRowWithStatus() throws Exception {
        outbox = new Outbox(clusters, "quarantined");
        outbox.prepareForPolling();
        outbox.database.run(
                "alter table outbox add status text not null default 'pending'",
                outbox.insert("order form", "o-1", "invalid", Instant.now()));
        outbox.write("valid");
        Map<String, String> options = createQuarantine();
        options.putAll(Map.of("pending.condition", "status = 'pending'", "published.assignments", "status = 'sent'"));
        outbox.startPolling(options);
        String sink = outbox.startRecorder("ids", "header.id");
        outbox.awaitRecorded(sink, "valid");
        eventually(() ->
                assertThat(outbox.labelsIn("outbox where status <> 'sent'")).isEmpty());

        List<String> blocks = PageConfig.blocks(QUARANTINE, "shell");
        assertThat(paste(blocks.get(0))).contains("order form");
        Matcher reset = Pattern.compile("as with `(status = '\\w+')`").matcher(PageConfig.text(QUARANTINE));
        assertThat(reset.find()).as("the page resets the status").isTrue();
        outbox.database.run(PageConfig.blocks(QUARANTINE, "sql")
                .get(0)
                .replace("sales order", "order form")
                .replace(" where ", ", " + reset.group(1) + " where "));
        outbox.awaitRecorded(sink, "valid", "invalid");
        paste(blocks.get(1));

        assertThat(outbox.labelsIn("outbox")).containsExactly("invalid", "valid");
        awaitSuccess("status " + outbox.name);
    }

    @Test
    void insertsQuarantinedRowAgain() throws Exception {
        outbox = new Outbox(clusters, "reinserted");
        outbox.database.run(outbox.insert("sales order", "o-1", "invalid", Instant.now()));
        outbox.write("valid");
        outbox.startDebezium(createQuarantine());
        String sink = outbox.startRecorder("ids", "header.id");
        outbox.awaitRecorded(sink, "valid");

        List<String> blocks = PageConfig.blocks(QUARANTINE, "sql");
        outbox.database.run(blocks.get(1), blocks.get(2));

        outbox.awaitRecorded(sink, "valid", "invalid");
        assertThat(outbox.labelsIn("outbox")).containsExactly("invalid", "valid");
        assertThat(outbox.labelsIn("repaired")).containsExactly("invalid");
    }

    /** Creates a topic for invalid rows, and returns the source's options that name it. */
    private Map<String, String> createQuarantine() {
        String topic = outbox.name + ".quarantine";
        clusters.first().kafka().createTopic(topic, 1);
        return new HashMap<>(Map.of(
                "transforms.outbox.behavior.on.invalid.row",
                "quarantine",
                "transforms.outbox.quarantine.topic",
                topic));
    }

    /** Follows the steps that remove rows, with the id of the oldest row since this time. */
    private void removeRowsBefore(Instant time) throws IOException, SQLException {
        assertThat(PageConfig.text(REMOVAL)).contains("Keep every row since the cutoff");
        String oldestKept = outbox.database
                .rows("select id from outbox where created_at >= '" + time + "' order by id")
                .get(0);
        for (String sql : PageConfig.blocks(REMOVAL, "sql")) {
            outbox.database.run(sql.replaceFirst("'[0-9a-f-]{36}'", "'" + oldestKept + "'"));
        }
    }

    /** Prepares the second cluster, and then lets the mirror fall behind. */
    private ClusterMove mirrorUntilNow(String... sinks) throws Exception {
        ClusterMove move = clusters.move(outbox.name, String.join(" ", sinks), outbox.name);
        List.of(sinks).forEach(topic()::awaitReadBy);
        move.startMirror();
        move.saveConfigs();
        move.awaitMirror();
        move.newConnect().pause("mirror");
        return move;
    }

    /** Stands for the shutdown of the old workers, which the next test still needs. */
    private void shutDownOldConnectors() {
        connect.connectors().forEach(connect::stop);
    }

    private void invalidateSlots() throws SQLException {
        outbox.database.run("alter system set max_slot_wal_keep_size = 0", "select pg_reload_conf()");
        try {
            eventually(() -> {
                outbox.database.run(
                        "select pg_logical_emit_message(true, 'heartbeat', '')",
                        "select pg_switch_wal()",
                        "checkpoint");
                assertThat(outbox.database.rows(
                                "select wal_status from pg_replication_slots where database = current_database()"))
                        .containsExactly("lost");
            });
        } finally {
            outbox.database.run("alter system reset max_slot_wal_keep_size", "select pg_reload_conf()");
        }
    }

    /** Stops the connectors meanwhile, because running ones would notice the partition only after five minutes. */
    private void addPartition(String sink) throws Exception {
        List<String> connectors = List.of(outbox.name, sink);
        connectors.forEach(connect::stop);
        try (Admin admin = clusters.first().kafka().admin()) {
            admin.createPartitions(Map.of(outbox.name, NewPartitions.increaseTo(2)))
                    .all()
                    .get();
        }
        connectors.forEach(connect::resume);
    }

    private void writeEach(List<String> keys, String label) throws SQLException {
        for (String key : keys) {
            outbox.database.run(outbox.insert("order", key, label, Instant.now()));
        }
    }

    private void awaitReadBy(String sink, String label, int events) {
        awaitPublished(label, events);
        topic().awaitReadBy(sink);
    }

    private void awaitPublished(String label, int events) {
        topic().records(records -> records.stream()
                        .filter(record -> RawTopic.text(record.value()).contains(label))
                        .count()
                >= events);
    }

    /** Waits until Debezium has finished its snapshot, and has stored that. */
    private void awaitStreaming() {
        eventually(() -> assertThat(connect.offsets(outbox.name).toString()).contains("lsn_commit"));
    }

    private RawTopic topic() {
        return new RawTopic(clusters.first().kafka().bootstrapServers(), outbox.name);
    }

    private String taskState(String connector) {
        return connect.status(connector).at("/tasks/0/state").asText();
    }

    private void awaitSuccess(String arguments) {
        eventually(() -> CommandRun.on(clusters.first().connect(), arguments).succeeded());
    }

    /** Pastes a block with this outbox's names in place of the samples'. */
    private String paste(String block) throws IOException, InterruptedException {
        return shell().paste(block.replaceAll(
                "source-outbox|outbox_slot|outbox(?=\\.quarantine)|(?<=psql )shop", outbox.name));
    }

    /** Returns a shell whose commands act on the first cluster and its database server. */
    private ClusterMove shell() {
        PostgresServer server = clusters.postgres();
        return clusters.move("", "", "")
                .back()
                .with("PGHOST", server.host())
                .with("PGPORT", Integer.toString(server.port()))
                .with("PGUSER", server.user())
                .with("PGPASSWORD", server.password());
    }
}
