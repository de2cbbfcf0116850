package io.effectivelyonce.endtoend.copy;

import static io.effectivelyonce.endtoend.copy.LendingLibrary.TABLES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.endtoend.audit.Fact;
import io.effectivelyonce.endtoend.audit.FieldFacts;
import io.effectivelyonce.endtoend.environment.Connector;
import io.effectivelyonce.endtoend.environment.Pipeline;
import io.effectivelyonce.endtoend.support.RawTopic;
import io.effectivelyonce.endtoend.support.SharedPipeline;
import io.effectivelyonce.localstack.database.Database;
import io.effectivelyonce.localstack.postgres.PostgresServer;
import io.effectivelyonce.localstack.server.ProcessorTime;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.function.Executable;

/**
 * Follows a database into two copies of its own schema and into indices, with the connectors of connect-configs. The
 * role of one copy may set session_replication_role. {@code -Dcopy.rows} and {@code -Dseed} change the run, which
 * prints its times and the worker's memory.
 */
@ExtendWith(SharedPipeline.class)
@Tag("slow") // ChangeCaptureIT copies tables to tables and indices in CI.
class CopiedSchemaIT {
    private static final int ROWS = Integer.getInteger("copy.rows", 1_200);
    private static final long SEED = Long.getLong("seed", 22);
    private static final int CHANGES = Math.clamp(ROWS / 50, 60, 1_000);
    private static final int PAGE = 10_000;
    private static final String SOURCE = "library_source";
    private static final String REPLICA = "library_replica";
    private static final String PLAIN = "library_plain";
    private static final String INDICES = "library_indices";
    private static final List<String> SINKS = List.of(REPLICA, PLAIN, INDICES);
    private static final String REJECTED = "dead-letters.library";

    private final Checkout checkout = Checkout.find();
    private final Pipeline pipeline;
    private final PostgresServer server;
    private final Database source;
    /** Measuring the heap costs a full garbage collection, so only a run with chosen rows does it. */
    private Instant nextSample = System.getProperty("copy.rows") == null ? Instant.MAX : Instant.MIN;

    private long maxHeap;

    CopiedSchemaIT(Pipeline pipeline) {
        this.pipeline = pipeline;
        this.server = pipeline.stack().postgres();
        this.source = server.database(SOURCE);
    }

    @AfterEach
    void cleanUp() {
        pipeline.rest().connectors().stream()
                .filter(name -> name.startsWith("library_"))
                .forEach(pipeline.rest()::delete);
        await().atMost(Duration.ofMinutes(3))
                .ignoreExceptions()
                .untilAsserted(
                        () -> source.run(
                                "select pg_drop_replication_slot(slot_name) from pg_replication_slots where database = current_database()"));
    }

    @Test
    void copiesEqualTheirSourceAfterLoadChangesMigrationsAndReplay() throws Throwable {
        LendingLibrary library = new LendingLibrary(source, ROWS, SEED);
        TABLES.forEach(table -> pipeline.stack().kafka().createTopic("library.public." + table, 4));
        startSinks();
        step("first load", this::startSource);
        step("changes and migrations", () -> {
            library.changeAtRandom(CHANGES);
            library.migrate();
            library.changeAtRandom(CHANGES);
        });
        step("replay", this::replay);
        assertThat(new RawTopic(pipeline.stack().kafka().bootstrapServers(), REJECTED).records())
                .isEmpty();
    }

    private void startSinks() throws SQLException, IOException {
        Map<String, String> replica = newCopy(REPLICA);
        source.run("grant set on parameter session_replication_role to " + REPLICA);
        pipeline.rest().put(REPLICA, replica);

        // the other copy gets the SQL that validation names, and keeps five of its seven foreign keys
        Map<String, String> plain = newCopy(PLAIN);
        String problem = pipeline.rest()
                .validate(plain.get("connector.class"), plain)
                .get("session.replication.role")
                .get(0);
        assertThat(problem)
                .contains("led_by", "items_loan_fkey", "loans_clerk_fkey", "loans_member_fkey", "TRIGGER revise");
        server.database(PLAIN).run(problem.replaceFirst(".*run: ", ""));
        assertThat(server.database(PLAIN)
                        .rows("select conname from pg_constraint where contype = 'f' and conparentid = 0"))
                .hasSize(5);
        pipeline.rest().put(PLAIN, plain);

        // A migration gives the zip codes a leading zero, and their field stays a long.
        Map<String, String> indices = sink(INDICES, Connector.SINK_INDICES);
        indices.put("accept.risks", "rounded-numbers");
        pipeline.rest().put(INDICES, indices);
    }

    /** Creates a role and a database of this name, and returns the configuration of its sink. */
    private Map<String, String> newCopy(String name) throws SQLException, IOException {
        Database copy = server.database(name);
        copy.run("create role %1$s login password '%1$s'; grant create on schema public to %1$s".formatted(name));
        server.copySchema(source, copy, name);
        Map<String, String> config = sink(name, Connector.SINK_TABLES);
        config.putAll(Map.of("connection.url", copy.jdbcUrl(), "connection.user", name, "connection.password", name));
        // a task holds two batches, so it can't hold its rows in a small run either
        config.put("batch.size", Integer.toString(Math.min(ROWS / 8, 5_000)));
        return config;
    }

    private Map<String, String> sink(String name, Connector sample) {
        Map<String, String> config = Checkout.creatingTables(checkout.config(sample));
        config.putAll(Map.of(
                "name", name, "topics", tables("library.public."), "errors.deadletterqueue.topic.name", REJECTED));
        return config;
    }

    private static String tables(String prefix) {
        return TABLES.stream().map(prefix::concat).collect(Collectors.joining(","));
    }

    private void startSource() {
        Map<String, String> config = checkout.config(Connector.SOURCE_TABLES);
        config.putAll(Map.of(
                "database.dbname",
                SOURCE,
                "topic.prefix",
                "library",
                "slot.name",
                SOURCE,
                "table.include.list",
                tables("public."),
                "column.exclude.list",
                "public.items.letters"));
        pipeline.rest().put(SOURCE, config);
    }

    private void replay() {
        Map<String, Long> ends = new HashMap<>();
        for (String sink : SINKS) {
            pipeline.rest().stop(sink);
            ends.put(sink, committed(sink));
            pipeline.rest().resetOffsets(sink);
            pipeline.rest().resume(sink);
        }
        ends.forEach((sink, end) -> eventually(
                () -> assertThat(committed(sink)).as(sink).isPositive().isGreaterThanOrEqualTo(end)));
    }

    private long committed(String sink) {
        return pipeline.rest().offsets(sink).findValues("kafka_offset").stream()
                .mapToLong(JsonNode::asLong)
                .sum();
    }

    private void step(String name, Executable work) throws Throwable {
        Instant begin = Instant.now();
        long worker = pipeline.stack().connect().pid();
        double workerBefore = ProcessorTime.of(worker);
        double serverBefore = ProcessorTime.of(server.pid());
        work.execute();
        for (String sink : SINKS) {
            for (String table : TABLES) {
                if (sink.equals(INDICES)) {
                    awaitIndex(table);
                } else {
                    awaitTable(sink, table);
                }
            }
            System.out.printf(
                    "%d rows, seed %d, %s: %s found equal after %d s; processor time of the worker %.0f s, of PostgreSQL %.0f s;"
                            + " most live heap so far %d MB%n",
                    ROWS,
                    SEED,
                    name,
                    sink,
                    Duration.between(begin, Instant.now()).toSeconds(),
                    ProcessorTime.of(worker) - workerBefore,
                    ProcessorTime.of(server.pid()) - serverBefore,
                    maxHeap >> 20);
        }
    }

    private void awaitTable(String copy, String table) throws SQLException {
        for (String summary : List.of("count(*)", "sum(jsonb_hash_extended(to_jsonb(t) - 'kafka_offset', 0))")) {
            String query = "select " + summary + " from " + table + " t";
            List<String> expected = source.rows(query);
            eventually(() -> assertThat(server.database(copy).rows(query))
                    .as("%s in %s", query, copy)
                    .isEqualTo(expected));
        }
    }

    private void awaitIndex(String table) throws SQLException, IOException {
        int last = Integer.parseInt(source.rows("select max(id) from " + table).get(0));
        for (int from = 0; from <= last; from += PAGE) {
            String range = "{\"query\": {\"range\": {\"id\": {\"gte\": %d, \"lt\": %d}}}}".formatted(from, from + PAGE);
            try (Connection connection = source.connection()) {
                Set<Fact> rows = Set.copyOf(FieldFacts.ofRows(
                        connection,
                        "select id, %s from %s t where id >= %d and id < %d"
                                .formatted(LendingLibrary.asDocument(table), table, from, from + PAGE)));
                eventually(() -> {
                    List<Fact> documents = FieldFacts.ofDocuments(pipeline.search(), table, range);
                    assertThat(documents.stream()
                                    .filter(document -> !rows.contains(document))
                                    .limit(3))
                            .as("documents of %s that differ", table)
                            .isEmpty();
                    assertThat(documents.size()).as("documents of %s", table).isEqualTo(rows.size());
                });
            }
        }
    }

    private void eventually(ThrowingRunnable check) {
        await().atMost(Duration.ofSeconds(180 + ROWS / 500))
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(200 + ROWS / 200))
                // at first an index doesn't exist
                .ignoreExceptionsInstanceOf(IOException.class)
                .untilAsserted(() -> {
                    if (Instant.now().isAfter(nextSample)) {
                        maxHeap = Math.max(
                                maxHeap, pipeline.stack().connect().metrics().liveHeap());
                        nextSample = Instant.now().plusSeconds(10);
                    }
                    check.run();
                });
    }
}
