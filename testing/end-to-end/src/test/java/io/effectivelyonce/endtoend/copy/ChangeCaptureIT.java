package io.effectivelyonce.endtoend.copy;

import static io.effectivelyonce.endtoend.copy.FollowedSource.FULL;
import static io.effectivelyonce.endtoend.copy.FollowedSource.PLAIN;
import static io.effectivelyonce.endtoend.copy.FollowedSource.TABLES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.endtoend.Folder;
import io.effectivelyonce.endtoend.audit.Fact;
import io.effectivelyonce.endtoend.audit.FieldFacts;
import io.effectivelyonce.endtoend.environment.Connector;
import io.effectivelyonce.endtoend.environment.Pipeline;
import io.effectivelyonce.endtoend.environment.SearchApi;
import io.effectivelyonce.endtoend.environment.TopicWatch;
import io.effectivelyonce.endtoend.support.RawTopic;
import io.effectivelyonce.endtoend.support.SharedPipeline;
import io.effectivelyonce.localstack.database.Database;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Copies tables to other tables and to indices, with the connectors of connect-configs. */
@ExtendWith(SharedPipeline.class)
class ChangeCaptureIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final String SOURCE = "followed-source";
    private static final String TO_TABLES = "followed-tables";
    private static final String TO_INDICES = "followed-indices";
    private static final List<String> SINKS = List.of(TO_TABLES, TO_INDICES);
    private static final String REJECTED = "dead-letters.followed";

    private final ObjectMapper json = new ObjectMapper();
    private final Checkout checkout = Checkout.find();
    private final Pipeline pipeline;
    private final Database copies;
    private final SearchApi search;
    private final String kafka;
    private FollowedSource source;
    private String indexNames = "%s";

    ChangeCaptureIT(Pipeline pipeline) {
        this.pipeline = pipeline;
        this.copies = pipeline.stack().postgres().database("copies");
        this.search = new SearchApi(pipeline.stack().elasticsearch().url());
        this.kafka = pipeline.stack().kafka().bootstrapServers();
    }

    @BeforeEach
    void startSourceAndConnectors() throws SQLException, IOException {
        source = FollowedSource.start(Folder.emptied(checkout.target().resolve("tests/followed")));
        register(SOURCE, Connector.SOURCE_TABLES, source.address());
        register(TO_TABLES, Connector.SINK_TABLES, Map.of("connection.url", copies.jdbcUrl()));
        register(TO_INDICES, Connector.SINK_INDICES, Map.of());
    }

    @AfterEach
    void cleanUp() {
        pipeline.rest().connectors().stream()
                .filter(name -> name.startsWith("followed-"))
                .forEach(pipeline.rest()::delete);
        source.close();
    }

    private void register(String name, Connector sample, Map<String, String> more) throws IOException {
        Map<String, String> config = Checkout.creatingTables(checkout.config(sample));
        if (sample == Connector.SOURCE_TABLES) {
            config.put("table.include.list", "public.articles,public.notes");
            // with one partition, a later change shows that all earlier ones have arrived
            config.put("topic.creation.default.partitions", "1");
        } else {
            config.put("topics", topic(FULL) + "," + topic(PLAIN));
            config.put("errors.deadletterqueue.topic.name", REJECTED);
            config.put("errors.deadletterqueue.context.headers.enable", "true");
        }
        config.putAll(more);
        pipeline.rest().put(name, config);
    }

    private static String topic(String table) {
        return "tables.public." + table;
    }

    @Test
    void tablesAndIndicesMatchTheirSourceAfterEveryInterruption() throws Exception {
        awaitTables();
        awaitIndices();
        everyKindOfChangeArrives();
        try (TopicWatch watch = new TopicWatch(kafka)) {
            aSnapshotDuringAnOpenTransactionLosesNoUpdate(watch);
            repeatedChangesHaveNoEffect(watch);
        }
        aFailoverThatLosesChangesIsFollowedThroughANewSlot();
    }

    private void everyKindOfChangeArrives() throws Exception {
        source.runForBoth(
                "insert into %s (id, title) values (10, 'new')",
                "update %s set title = 'changed' where id = 1",
                "update %s set long = repeat('y', 2100) where id = 2",
                "delete from %s where id = 3",
                "delete from %s where id = 4",
                "insert into %s (id, title) values (4, 'again')",
                "update %s set id = 11 where id = 5",
                "alter table %s add column stock int",
                "update %s set stock = 8 where id = 2",
                "update %s set stock = 9 where id = 10");
        awaitTables();
        await().atMost(LIMIT).untilAsserted(() -> assertThat(documents(FULL)).isEqualTo(byKey(source.documents(FULL))));
        // two updates left a long text unchanged, so the source's log doesn't contain it
        Set<String> rejected = Set.of("1", "2");
        List<ConsumerRecord<byte[], byte[]>> letters =
                new RawTopic(kafka, REJECTED).records(found -> ids(found).containsAll(rejected));
        assertThat(ids(letters)).isEqualTo(rejected);
        assertThat(letters).allSatisfy(letter -> {
            assertThat(header(letter, "__connect.errors.topic")).isEqualTo(topic(PLAIN));
            assertThat(header(letter, "__connect.errors.exception.message")).contains("REPLICA IDENTITY FULL");
        });
        await().atMost(LIMIT).untilAsserted(() -> {
            Map<String, String> expected = byKey(source.documents(PLAIN));
            Map<String, String> found = documents(PLAIN);
            assertThat(found).containsOnlyKeys(expected.keySet());
            found.keySet().removeAll(rejected);
            expected.keySet().removeAll(rejected);
            assertThat(found).isEqualTo(expected);
        });
    }

    /** The ids of the rejected rows. A record that is delivered twice may be rejected twice. */
    private Set<String> ids(List<ConsumerRecord<byte[], byte[]>> letters) {
        Set<String> ids = new HashSet<>();
        for (ConsumerRecord<byte[], byte[]> letter : letters) {
            try {
                ids.add(json.readTree(letter.key()).at("/payload/id").asText());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return ids;
    }

    private static String header(ConsumerRecord<byte[], byte[]> letter, String name) {
        return new String(letter.headers().lastHeader(name).value(), StandardCharsets.UTF_8);
    }

    private void aSnapshotDuringAnOpenTransactionLosesNoUpdate(TopicWatch watch) throws Exception {
        pipeline.rest().stop(SOURCE);
        pipeline.rest().resetOffsets(SOURCE);
        source.leaveStandbyBehind();
        try (Connection open = source.connection();
                Statement statement = open.createStatement()) {
            open.setAutoCommit(false);
            for (String table : TABLES) {
                statement.execute("update " + table + " set title = 'late', long = repeat('z', 2100) where id = 1");
            }
            source.runForBoth("update %s set title = 'meanwhile' where id = 2");
            pipeline.rest().resume(SOURCE);
            // waits for the snapshot, which doesn't see the open transaction
            awaitTables();
            awaitIndices();
            open.commit();
        }
        awaitTables();
        awaitIndices();
        for (String table : TABLES) {
            await().atMost(LIMIT).untilAsserted(() -> {
                List<Long> positions = positions(watch, table, 1);
                assertThat(positions)
                        .as("log sequence numbers can decrease, so they can't be versions")
                        .hasSizeGreaterThan(2);
                assertThat(positions.get(positions.size() - 1)).isLessThan(positions.get(positions.size() - 2));
            });
        }
    }

    /** The log sequence numbers of the changes of a row, in the order of the topic. */
    private List<Long> positions(TopicWatch watch, String table, int id) throws IOException {
        List<Long> positions = new ArrayList<>();
        for (ConsumerRecord<String, String> each : watch.records(topic(table))) {
            // a deletion is followed by a tombstone
            JsonNode change = each.value() == null
                    ? json.missingNode()
                    : json.readTree(each.value()).path("payload");
            if (change.at("/after/id").asInt() == id) {
                positions.add(change.at("/source/lsn").asLong());
            }
        }
        return positions;
    }

    private void repeatedChangesHaveNoEffect(TopicWatch watch) throws Exception {
        // like a source connector that was killed before it committed its offset
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", kafka), new StringSerializer(), new StringSerializer())) {
            for (String table : TABLES) {
                List<ConsumerRecord<String, String>> sent = watch.records(topic(table));
                for (ConsumerRecord<String, String> each : sent.subList(sent.size() - 3, sent.size())) {
                    producer.send(new ProducerRecord<>(each.topic(), each.key(), each.value()))
                            .get();
                }
            }
        }
        for (String sink : SINKS) {
            pipeline.rest().stop(sink);
            pipeline.rest().resetOffsets(sink);
            pipeline.rest().resume(sink);
        }
        source.runForBoth("update %s set title = 'last' where id = 10");
        awaitTables();
        awaitIndices();
        // everything that the sinks have read is written now, and must not change any more
        SINKS.forEach(pipeline.rest()::stop);
        awaitTables();
        awaitIndices();
        SINKS.forEach(pipeline.rest()::resume);
    }

    /** Follows the instructions of docs/guides/change-data-capture.md. */
    private void aFailoverThatLosesChangesIsFollowedThroughANewSlot() throws Exception {
        source.runForBoth(
                "update %s set title = 'lost' where id = 10", "insert into %s (id, title) values (12, 'lost as well')");
        awaitTables();
        awaitIndices();
        pipeline.rest().stop(SOURCE);
        source.failOver();
        source.runForBoth("update %s set title = 'after the failover' where id = 4");
        pipeline.rest().stop(TO_INDICES);
        indexNames = "%s-2";
        register(
                TO_INDICES,
                Connector.SINK_INDICES,
                Map.of("index.name.format", "${topic.table}-2", "index.create", "true"));
        pipeline.rest().resume(TO_INDICES);
        Map<String, String> moved = new TreeMap<>(source.address());
        moved.put("slot.name", "slot_of_the_new_server");
        register(SOURCE, Connector.SOURCE_TABLES, moved);
        pipeline.rest().resetOffsets(SOURCE);
        Map<String, Long> snapshots = new TreeMap<>();
        for (String table : TABLES) {
            snapshots.put(table, number("select max(kafka_offset) + 1 from " + table));
        }
        pipeline.rest().resume(SOURCE);
        awaitIndices();
        for (String table : TABLES) {
            String untouched = " from %s where kafka_offset < %d".formatted(table, snapshots.get(table));
            await().atMost(LIMIT).until(() -> number("select count(*)" + untouched) == 1);
            copies.run("delete" + untouched);
        }
        source.runForBoth("delete from %s where id = 4");
        awaitTables();
        awaitIndices();
    }

    private long number(String query) throws SQLException {
        return Long.parseLong(copies.rows(query).get(0));
    }

    private void awaitTables() {
        for (String table : TABLES) {
            // at first the table doesn't exist
            await().atMost(LIMIT)
                    .ignoreExceptions()
                    .untilAsserted(() -> assertThat(rows(table)).isEqualTo(byKey(source.rows(table))));
        }
    }

    private void awaitIndices() {
        for (String table : TABLES) {
            await().atMost(LIMIT)
                    .ignoreExceptions()
                    .untilAsserted(() -> assertThat(documents(table)).isEqualTo(byKey(source.documents(table))));
        }
    }

    private Map<String, String> rows(String table) throws SQLException, IOException {
        try (Connection connection = copies.connection()) {
            return byKey(FieldFacts.ofRows(
                    connection, "select id, to_jsonb(t) - 'kafka_offset' from %s t".formatted(table)));
        }
    }

    private Map<String, String> documents(String table) throws IOException {
        return byKey(FieldFacts.ofDocuments(search, indexNames.formatted(table)));
    }

    private static Map<String, String> byKey(List<Fact> facts) {
        Map<String, String> byKey = new TreeMap<>();
        facts.forEach(fact ->
                assertThat(byKey.put(fact.key(), fact.content())).as(fact.key()).isNull());
        return byKey;
    }
}
