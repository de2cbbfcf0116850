package io.effectivelyonce.endtoend.outbox;

import static io.effectivelyonce.endtoend.support.RawTopic.text;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.endtoend.environment.Connector;
import io.effectivelyonce.endtoend.environment.Pipeline;
import io.effectivelyonce.endtoend.support.PageConfig;
import io.effectivelyonce.endtoend.support.RawTopic;
import io.effectivelyonce.endtoend.support.SharedPipeline;
import io.effectivelyonce.localstack.connect.SampleConverters;
import io.effectivelyonce.localstack.database.Database;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.header.Header;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Tests outbox-source on a worker with exactly-once support, with the table, configuration and cut-overs of the manual.
 */
@ExtendWith(SharedPipeline.class)
class PollingOutboxIT {
    private static final String GUIDE = "guides/outbox-polling.md#Take over an existing outbox";
    private static final String EXAMPLE = "../examples/existing-outbox/README.md";
    private static final String TO_DEBEZIUM = "guides/outbox-debezium.md#Take over an existing outbox";
    private static final String TO_POLLING = "guides/migrating.md#Between polling and Debezium";
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final String TRANSFORM = "transforms.outbox.";
    private static final String INSERT = """
            insert into outbox_event (id, aggregate_id, type, payload, created_at)
            select id, '%s', '%s', jsonb_build_object('eventId', id), clock_timestamp() from gen_random_uuid() id""";

    /** Each supported type, with a usual and an extreme value. */
    private static final String TYPES = """
            text|Grüße 🙂|
            varchar(9)|a| b
            char(4)|ab|abcd
            uuid|3F6C2A1E-7F60-4B3E-9D58-0B7B8F6F0A11|00000000-0000-0000-0000-000000000000
            json|{"b":1,  "a":1.10}|null
            jsonb|{"b":1,  "a":1.10}|[]
            bytea|\\x00ff|
            boolean|true|false
            smallint|1|-32768
            integer|1|-2147483648
            bigint|1|9223372036854775807
            real|0.1|NaN
            double precision|0.1|-Infinity
            date|2026-01-02|1500-01-01
            timestamp|2026-01-02 03:04:05.123456|1969-12-31 23:59:59.999999
            timestamp|infinity|-infinity
            timestamp(0)|2026-01-02 03:04:05|1500-01-01
            timestamp(3)|2026-01-02 03:04:05.12|1969-12-31 23:59:59.999
            timestamptz|2026-01-02 03:04:05.12+02|infinity
            timestamptz(0)|2026-01-02 03:04:05+02|1900-01-01Z
            timestamptz(3)|2026-01-02 03:04:05.12+02|2026-01-02Z""";

    private final Pipeline pipeline;
    private final Set<String> registered = new HashSet<>();
    private Database shop;

    PollingOutboxIT(Pipeline pipeline) {
        this.pipeline = pipeline;
    }

    @AfterEach
    void deleteConnectorsAndSlots() {
        registered.forEach(pipeline.rest()::delete);
        await().atMost(LIMIT)
                .ignoreExceptions()
                .untilAsserted(
                        () -> shop.run(
                                "select pg_drop_replication_slot(slot_name) from pg_replication_slots where database = current_database()"));
    }

    @Test
    void recordsEqualThoseOfDebeziumForEachSupportedType() throws Exception {
        createOutbox("polled_types");
        List<String[]> types = TYPES.lines().map(line -> line.split("\\|", -1)).toList();
        StringJoiner placed = new StringJoiner(",");
        for (int i = 0; i < types.size(); i++) {
            shop.run("alter table outbox_event add c" + i + " " + types.get(i)[0]);
            placed.add("c" + i + ":envelope");
        }
        Map<String, String> polling = polling();
        polling.put(TRANSFORM + "table.fields.additional.placement", placed.toString());
        polling.put(TRANSFORM + "table.field.event.timestamp", "created_at");
        polling.put("value.converter", "org.apache.kafka.connect.json.JsonConverter");
        polling.put("value.converter.schemas.enable", "true");
        shop.run(INSERT.formatted("nulls", "Paid"), block(TO_DEBEZIUM, "sql"));
        Map<String, String> debezium = debezium(polling);
        debezium.put(TRANSFORM + "route.topic.replacement", "captured_types");
        debezium.put(TRANSFORM + "accept.risks", "raw-columns");
        register("captured", debezium);
        topic("captured_types").records(1);
        register("polled", polling);
        for (int value : new int[] {1, 2}) {
            shop.run(types.stream()
                    .map(type -> "'" + type[value] + "'")
                    .collect(joining(
                            ", ",
                            "insert into outbox_event values (gen_random_uuid(), 'o', 'Paid', '{}', now(), null, ",
                            ")")));
        }

        assertThat(topic(shop.name()).parts(3))
                .containsExactlyElementsOf(topic("captured_types").parts(3));
    }

    @Test
    void pollsStatusTableWithoutKeyColumn() throws Exception {
        createOutbox("polled_status");
        shop.run("""
                drop table outbox_event;
                create type progress as enum ('pending', 'sent', 'cancelled');
                create table outbox_event (id uuid primary key default gen_random_uuid(), type text default 'Paid', payload jsonb,
                  status progress, attempts int, available_at timestamp, created_at timestamptz default clock_timestamp());
                insert into outbox_event (payload, status, attempts, available_at) values
                  ('{"orderId": "sent"}', 'sent', 0, null), ('{"orderId": "given up"}', 'pending', 5, null),
                  ('{"orderId": "later"}', 'pending', 0, '2100-01-01'), ('{"orderId": "cancelled"}', 'cancelled', 0, null),
                  ('{"orderId": 17}', 'pending', 4, '2020-01-01'), ('{"orderId": "last"}', 'pending', 0, null)""");
        Map<String, String> config = polling();
        config.putAll(new ObjectMapper().readValue(block(GUIDE, "json"), new TypeReference<Map<String, String>>() {}));
        config.put(TRANSFORM + "table.field.event.key", "payload.orderId");
        register("status", config);

        assertThat(keysUntilLast()).containsExactly("17", "last");
        awaitRows(
                "select payload ->> 'orderId' from outbox_event where status = 'sent' order by 1",
                "17",
                "last",
                "sent");
    }

    @Test
    void cutOversLoseAndRepeatNothingWhileTheApplicationWrites() throws Exception {
        createOutbox("polled_moves");
        shop.run(INSERT.formatted("sent by the relay", "Paid"), "update outbox_event set published_at = now()");
        AtomicInteger written = new AtomicInteger();
        ScheduledExecutorService application = Executors.newSingleThreadScheduledExecutor();
        Future<?> writing = application.scheduleWithFixedDelay(
                () -> insert(Integer.toString(written.getAndIncrement()), "Paid"), 0, 50, TimeUnit.MILLISECONDS);
        RawTopic topic = topic(shop.name());
        try {
            register("polled", polling());
            topic.records(written.get() + 2);
            pipeline.rest().stop("polled");

            shop.run(block(TO_DEBEZIUM, "sql"));
            register("moved", debezium(polling()));
            topic.records(written.get() + 2);
            // rows from now on are not in the snapshot
            topic.records(written.get() + 2);

            shop.run(block(TO_POLLING, "sql"));
            String end = shop.rows("select pg_logical_emit_message(true, 'cut-over', '')")
                    .get(0);
            awaitRows(
                    "select confirmed_flush_lsn >= '" + end
                            + "' from pg_replication_slots where slot_name = current_database()",
                    "t");
            pipeline.rest().stop("moved");
            pipeline.rest().resume("polled");
            assertThat(writing).isNotDone();
        } finally {
            application.shutdown();
        }
        await().atMost(LIMIT).until(application::isTerminated);
        insert("last", "Paid");

        assertThat(keysUntilLast())
                .isEqualTo(
                        Stream.concat(IntStream.range(0, written.get()).mapToObj(Integer::toString), Stream.of("last"))
                                .toList());
    }

    @Test
    void debeziumTakesOverWhatTheApplicationsRelayHasNotMarked() throws Exception {
        createOutbox("relay_moves");
        insert("passed over", "Paid");
        insert("sent", "Paid");
        insert("waiting", "Paid");
        shop.run("update outbox_event set published_at = now() where aggregate_id = 'sent'", block(TO_DEBEZIUM, "sql"));
        insert("meanwhile", "Paid");
        register("after-relay", debezium(polling()));
        RawTopic topic = topic(shop.name());
        topic.records(3);
        // the application's cleanup of sent rows still runs
        shop.run("delete from outbox_event where published_at is not null");
        insert("streamed", "Paid");

        assertThat(topic.records(4))
                .map(record -> text(record.key()))
                .containsExactly("passed over", "waiting", "meanwhile", "streamed");
    }

    @Test
    void anEventInTheTeamsOwnTableOfProcessedEventsHasNoSecondEffect() throws Exception {
        createOutbox("polled_claims");
        insert("processed", "Paid");
        shop.run("""
                create table processed_event (consumer varchar(255), event_id uuid, processed_at timestamp(6) not null,
                  primary key (consumer, event_id));
                insert into processed_event select 'stock', id, now() from outbox_event;
                create table reserved (id uuid)""");
        insert("new", "Paid");
        register("polled", polling());
        Map<String, String> sink = polling();
        sink.keySet().removeIf(key -> !key.startsWith("connection."));
        sink.putAll(Map.of(
                "connector.class",
                "io.effectivelyonce.jdbc.DedupeJdbcSinkConnector",
                "topics",
                shop.name(),
                "dedupe.table.name",
                "processed_event",
                "dedupe.consumer",
                "stock",
                "event.id.from",
                "value.eventId",
                "statements",
                "reserve",
                "statements.reserve.sql",
                "insert into reserved values (:event.id)"));
        sink.put("consumer.override.isolation.level", "read_committed");
        register("polled-stock", SampleConverters.addedTo(sink));

        awaitRows("select aggregate_id from reserved join outbox_event using (id)", "new");
    }

    @Test
    void droppedAndQuarantinedRowsAreMarkedButNotOneThatKafkaRefuses() throws Exception {
        createOutbox("polled_faults");
        pipeline.stack().kafka().createTopic("polled_quarantine", 1);
        Map<String, String> config = polling();
        config.putAll(Map.of(
                TRANSFORM + "route.by.field",
                "type",
                TRANSFORM + "route.topic.replacement",
                "polled_$1",
                TRANSFORM + "behavior.on.invalid.row",
                "quarantine",
                TRANSFORM + "quarantine.topic",
                "polled_quarantine",
                "producer.override.max.request.size",
                "5000"));
        config.putAll(filterOf("polled_dropped"));
        register("refused", config);
        for (String type : List.of("dropped", "no topic")) {
            insert(type, type);
            awaitRows("select type from outbox_event where published_at is null");
        }
        assertThat(topic("polled_quarantine").records(1))
                .map(record -> text(record.key()))
                .containsExactly("no topic");

        shop.run(
                "insert into outbox_event values (gen_random_uuid(), 'o', 'faults', to_jsonb(repeat('x', 6000)), now())");
        String id =
                shop.rows("select id from outbox_event where type = 'faults'").get(0);
        awaitLog("the largest has key [" + id);
        awaitRows("select id from outbox_event where published_at is null", id);
    }

    @Test
    void quarantinesRowThatFillsLimitsOfProducerAndTopic() throws Exception {
        int limit = 8000;
        createOutbox("polled_full");
        shop.run("alter table outbox_event add destination text default 'no topic', add version int default 7");
        pipeline.stack().kafka().createTopic("full_quarantine", 1, Map.of("max.message.bytes", "" + limit));
        Map<String, String> config = polling();
        config.put(TRANSFORM + "route.by.field", "destination");
        config.put(TRANSFORM + "route.topic.replacement", "polled_$1");
        config.put(TRANSFORM + "table.field.event.version", "version");
        config.put(TRANSFORM + "behavior.on.invalid.row", "quarantine");
        config.put(TRANSFORM + "quarantine.topic", "full_quarantine");
        config.put("producer.override.max.request.size", "" + limit);
        insert("o", "Paid");
        register("full", config);
        RawTopic quarantine = topic("full_quarantine");
        // The producer counts 82 bytes for a batch of one record, 4 for its lengths, and 1 for this key.
        int payload = limit - 87;
        for (Header header : quarantine.records(1).get(0).headers()) {
            if (header.key().startsWith("outbox.fault.")) {
                payload -= header.key().length() + header.value().length + (header.value().length < 64 ? 2 : 3);
            }
        }

        shop.run("insert into outbox_event values (gen_random_uuid(), 'o', 'Paid', to_jsonb(repeat('x', "
                + (payload - 2) + ")), now())");

        awaitRows("select type from outbox_event where published_at is null");
        assertThat(quarantine.records(2).get(1).value()).hasSize(payload);
        assertThat(quarantine.records(2))
                .allSatisfy(record -> assertThat(record.headers())
                        .map(header -> header.key() + "=" + text(header.value()))
                        .contains("outbox.row.type=Paid", "outbox.row.destination=no topic", "outbox.row.version=7"));
    }

    /**
     * The source can't tell a filter from a converter whose retries a stop has ended, so the filter stands for both.
     */
    @Test
    void publishesOnlyDroppedRowOnRecovery() throws Exception {
        createOutbox("polled_gap");
        insert("before", "gap");
        insert("dropped", "dropped");
        insert("after", "gap");
        // the first task ends without a mark, as if its worker had died
        shop.run("alter table outbox_event add constraint unmarked check (published_at is null)");
        Map<String, String> config = polling();
        config.putAll(Map.of(TRANSFORM + "route.by.field", "type", TRANSFORM + "route.topic.replacement", "polled_$1"));
        config.putAll(filterOf("polled_dropped"));
        register("gap", config);
        topic(shop.name()).records(2);
        pipeline.rest().stop("gap");

        shop.run("alter table outbox_event drop constraint unmarked");
        pipeline.rest().put("gap", polling());
        pipeline.rest().resume("gap");
        insert("last", "gap");

        assertThat(keysUntilLast()).containsExactly("before", "after", "dropped", "last");
    }

    @Test
    void binaryIdsAndKeysArePublishedAsText() throws Exception {
        createOutbox("polled_bytes");
        shop.run(
                "alter table outbox_event alter id type bytea using null, alter aggregate_id type bytea using null",
                "insert into outbox_event values ('\\xff6c2a1e7f604b3e9d580b7b8f6f0a11', '\\x00ff', 'Paid', '{}', now())");
        register("bytes", polling());

        assertThat(topic(shop.name()).records(1))
                .map(record -> text(record.headers().lastHeader("id").value()) + " " + text(record.key()))
                .containsExactly("ff6c2a1e-7f60-4b3e-9d58-0b7b8f6f0a11 00ff");
        awaitRows("select type from outbox_event where published_at is null");
    }

    @Test
    @Tag("slow")
    void failsOnMissingPartitionInTime() throws Exception {
        createOutbox("missing_partition");
        shop.run("alter table outbox_event add part int default 11", block(TO_DEBEZIUM, "sql"));
        insert("o", "Paid");
        Map<String, String> config = debezium(polling());
        config.put(TRANSFORM + "table.fields.additional.placement", "part:partition");
        config.put("producer.override.max.block.ms", "25000");
        register("misplaced", config);

        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(pipeline.rest()
                                .status("misplaced")
                                .at("/tasks/0")
                                .toString())
                        .contains("FAILED", "Partition 11 of topic missing_partition", "after 25000 ms"));
    }

    @Test
    void theSampleForDebeziumReleasesTheLogWhileTheOutboxIsQuiet() throws Exception {
        createOutbox("quiet_outbox");
        shop.run("create table unpublished (n int)", block(TO_DEBEZIUM, "sql"));
        register("quiet", debezium(polling()));
        awaitRows(
                "select state from pg_stat_replication join pg_replication_slots on pid = active_pid"
                        + " where database = current_database()",
                "streaming");

        shop.run("insert into unpublished select generate_series(1, 1000)");
        String written = shop.rows("select pg_current_wal_lsn()").get(0);

        awaitRows(
                "select slot_name from pg_replication_slots where database = current_database()"
                        + " and confirmed_flush_lsn >= '" + written + "'",
                shop.name());
    }

    private void createOutbox(String name) throws SQLException, IOException {
        shop = pipeline.stack().postgres().database(name);
        shop.run(PageConfig.hereDocuments(EXAMPLE).get(0));
        pipeline.stack().kafka().createTopic(name, 1);
    }

    private Map<String, String> polling() throws IOException {
        Map<String, String> config =
                PageConfig.of(EXAMPLE).get(0).at(shop.jdbcUrl(), pipeline).options();
        config.replace(TRANSFORM + "route.topic.replacement", shop.name());
        return config;
    }

    /** The sample for Debezium, with the guide's snapshot and the transform and converters of a polling source. */
    private Map<String, String> debezium(Map<String, String> polling) throws IOException {
        Map<String, String> config = Checkout.find().config(Connector.SOURCE_OUTBOX);
        config.keySet().removeIf(key -> key.startsWith(TRANSFORM));
        polling.keySet().stream()
                .filter(key -> key.startsWith(TRANSFORM) || key.contains(".converter"))
                .forEach(key -> config.put(key, polling.get(key)));
        List.of("database.dbname", "topic.prefix", "slot.name").forEach(key -> config.put(key, shop.name()));
        config.putAll(Map.of(
                "table.include.list",
                "public.outbox_event",
                "heartbeat.interval.ms",
                "200",
                "status.update.interval.ms",
                "200",
                "topic.creation.default.partitions",
                "1"));
        block(TO_DEBEZIUM, "properties")
                .lines()
                .filter(line -> !line.startsWith(TRANSFORM))
                .map(line -> line.split("=", 2))
                .forEach(option -> config.put(option[0], option[1]));
        return config;
    }

    private static Map<String, String> filterOf(String topic) {
        return Map.of(
                "transforms",
                "outbox,drop",
                "transforms.drop.type",
                "org.apache.kafka.connect.transforms.Filter",
                "transforms.drop.predicate",
                "dropped",
                "predicates",
                "dropped",
                "predicates.dropped.type",
                "org.apache.kafka.connect.transforms.predicates.TopicNameMatches",
                "predicates.dropped.pattern",
                topic);
    }

    private List<String> keysUntilLast() {
        return topic(shop.name())
                .records(all ->
                        all.stream().anyMatch(record -> text(record.key()).equals("last")))
                .stream()
                .map(record -> text(record.key()))
                .toList();
    }

    /** Returns the first code block in this language of a section of the manual. */
    private static String block(String section, String language) throws IOException {
        return PageConfig.blocks(section, language).get(0);
    }

    private void register(String name, Map<String, String> config) {
        pipeline.rest().put(name, config);
        registered.add(name);
        pipeline.rest().awaitRunning(name, LIMIT);
    }

    private void insert(String aggregate, String type) {
        try {
            shop.run(INSERT.formatted(aggregate, type));
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private void awaitRows(String query, String... expected) {
        await().atMost(LIMIT).untilAsserted(() -> assertThat(shop.rows(query)).containsExactly(expected));
    }

    /** The status shows a failure of the producer only when it is closed, half a minute later. */
    private void awaitLog(String message) {
        await().atMost(LIMIT)
                .until(() -> Files.readString(pipeline.stack().connect().log(), StandardCharsets.ISO_8859_1)
                        .contains(message));
    }

    private RawTopic topic(String name) {
        return new RawTopic(pipeline.stack().kafka().bootstrapServers(), name);
    }
}
