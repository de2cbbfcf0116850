package io.effectivelyonce.endtoend.avro;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.endtoend.Folder;
import io.effectivelyonce.endtoend.environment.Pipeline;
import io.effectivelyonce.endtoend.support.RawTopic;
import io.effectivelyonce.endtoend.support.SharedPipeline;
import io.effectivelyonce.localstack.connect.ConnectWorker;
import io.effectivelyonce.localstack.database.Database;
import io.effectivelyonce.localstack.postgres.PostgresServer;
import io.effectivelyonce.localstack.server.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/** Follows docs/recipes/schema-registries.md with the real registry, which has the rule BACKWARD. */
@ExtendWith(SharedPipeline.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class ApicurioRegistryIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final String PREFIX = "registered_";

    private final Checkout checkout = Checkout.find();
    private final Pipeline pipeline;
    private ApicurioRegistry registry;

    ApicurioRegistryIT(Pipeline pipeline) {
        this.pipeline = pipeline;
    }

    @BeforeAll
    void startRegistry() throws IOException {
        registry =
                new ApicurioRegistry(checkout, Folder.emptied(checkout.target().resolve("tests/apicurio")));
        registry.start();
    }

    @BeforeEach
    void requireBackwardCompatibility() throws Exception {
        registry.require("BACKWARD");
    }

    @AfterAll
    void cleanUp() {
        registry.stop();
        pipeline.rest().connectors().stream()
                .filter(name -> name.startsWith(PREFIX))
                .forEach(pipeline.rest()::delete);
    }

    @Test
    void eventsMayGainAndLoseFieldsAndTheirNumbersMayGrow() throws Exception {
        Database database = outboxAndInvoices("growing");

        announce(database, "{\"cents\": 1, \"lines\": [{\"sku\": \"lamp\"}]}");
        announce(
                database,
                "{\"cents\": 2, \"lines\": [{\"sku\": \"lamp\", \"colour\": \"red\"}], \"coupon\": \"spring\"}");
        announce(database, "{\"cents\": 3}");
        announce(database, "{\"cents\": 4000000000, \"coupon\": \"large\"}");
        // the registry knows this schema already, and doesn't check it again
        announce(database, "{\"cents\": 5}");

        awaitInvoices(database, "1 null", "2 spring", "3 null", "5 null", "4000000000 large");
        assertThat(registry.versions(database.name())).isEqualTo(4);
    }

    @Test
    void aSchemaThatTheRuleRefusesStopsTheSourceAndLosesNothing() throws Exception {
        Database database = outboxAndInvoices("refused");
        String source = database.name() + "-source";

        announce(database, "{\"cents\": 4000000000}");
        awaitInvoices(database, "4000000000 null");
        announce(database, "{\"cents\": 1}");
        announce(database, "{\"cents\": 5000000000}");
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(pipeline.rest()
                                .status(source)
                                .at("/tasks/0/trace")
                                .asText())
                        .contains("RuleViolationException"));
        assertThat(database.rows("select seq from outbox where published_at is null"))
                .hasSize(2);

        registry.require("NONE");
        pipeline.rest().restartFailed(source);

        awaitInvoices(database, "1 null", "4000000000 null", "5000000000 null");
    }

    @Test
    void theCommandRedrivesADeadLetterAndAReplayRepeatsNothing() throws Exception {
        Database database = outboxAndInvoices("redriven");
        String sink = database.name() + "-sink";
        RawTopic topic = new RawTopic(pipeline.stack().kafka().bootstrapServers(), database.name());
        announce(database, "{\"cents\": 0, \"coupon\": \"free\"}");
        announce(database, "{\"cents\": 1}");
        awaitInvoices(database, "1 null");
        topic.awaitReadBy(sink);

        database.run("alter table invoices drop constraint positive");
        assertThat(command("dead-letters", "redrive", sink, "--all", "--out-of-order", "--execute"))
                .contains("applied");
        awaitInvoices(database, "0 free", "1 null");

        assertThat(command("replay", sink, "--from", "beginning", "--execute")).contains("verdict: safe");
        topic.awaitReadBy(sink);
        awaitInvoices(database, "0 free", "1 null");
    }

    @Test
    void aFollowedTableKeepsItsTypesAndMayGainColumns() throws Exception {
        String table = PREFIX + "orders";
        pipeline.shop()
                .run(
                        "create table " + table
                                + " (id int primary key, total numeric(10, 2), due date, state text default 'new')",
                        "insert into " + table
                                + " values (1, 12.50, '2026-03-04', 'paid'), (2, 1, null, 'paid'), (3, 3, null, null)");
        Map<String, String> source =
                AvroPage.with("Replicate tables in Avro", checkout.config("source-tables"), registry.url());
        source.putAll(Map.of(
                "topic.prefix",
                "registered",
                "slot.name",
                table,
                "publication.name",
                table,
                "table.include.list",
                "public." + table));
        Map<String, String> sink = AvroPage.with(
                "Replicate tables in Avro", Checkout.creatingTables(checkout.config("sink-tables")), registry.url());
        sink.putAll(Map.of("topics", "registered.public." + table, "table.name.format", table));
        sink.put("accept.risks", "replaced-nulls");
        pipeline.rest().put(table + "-source", source);
        pipeline.rest().put(table + "-sink", sink);
        // the converter makes the null of the third row the column's default
        awaitRows(
                pipeline.business(),
                "select id, total, due, state from " + table,
                "1 12.50 2026-03-04 paid",
                "2 1.00 null paid",
                "3 3.00 null new");

        pipeline.shop()
                .run(
                        "alter table " + table + " add note text",
                        "update " + table + " set note = 'gift' where id = 1",
                        "delete from " + table + " where id = 2");

        awaitRows(pipeline.business(), "select id, note from " + table, "1 gift", "3 null");
    }

    /** Creates a database with an outbox, whose events reach its table of invoices through a topic of the same name. */
    private Database outboxAndInvoices(String name) throws SQLException, IOException {
        Database database = pipeline.stack().postgres().database(PREFIX + name);
        database.run(
                checkout.sql("shop"),
                Files.readString(checkout.configs().resolve("polling/outbox.sql")),
                "create table invoices (cents bigint constraint positive check (cents > 0), coupon text)");
        pipeline.stack().kafka().createTopic(database.name(), 1);

        Map<String, String> source = AvroPage.onTheSource(checkout.config("polling/source-outbox"), registry.url());
        source.put("connection.url", database.jdbcUrl());
        source.put("transforms.outbox.route.topic.replacement", database.name());
        pipeline.rest().put(database.name() + "-source", source);

        Map<String, String> sink = AvroPage.onASink(checkout.config("sink-business"), registry.url());
        sink.keySet().removeIf(option -> option.startsWith("statements") || option.endsWith(".table.create"));
        sink.putAll(Map.of(
                "topics",
                database.name(),
                "connection.url",
                database.jdbcUrl(),
                "errors.deadletterqueue.context.headers.enable",
                "true",
                "errors.deadletterqueue.topic.name",
                "dead-letters." + database.name(),
                "statements",
                "invoice",
                "statements.invoice.sql",
                "insert into invoices values (:cents, :coupon)",
                "statements.invoice.may.be.missing",
                "coupon"));
        pipeline.rest().put(database.name() + "-sink", sink);
        return database;
    }

    private static void announce(Database database, String payload) throws SQLException {
        database.run("insert into outbox (aggregatetype, aggregateid, type, version, payload)"
                + " values ('order', gen_random_uuid(), 'OrderPaid', 1, '" + payload + "')");
    }

    private static void awaitInvoices(Database database, String... rows) {
        awaitRows(database, "select cents, coupon from invoices", rows);
    }

    private static void awaitRows(Database database, String query, String... rows) {
        await().atMost(LIMIT)
                .ignoreExceptions()
                .untilAsserted(
                        () -> assertThat(database.rows(query + " order by 1")).containsExactly(rows));
    }

    /** Runs the packaged command where the worker runs, and returns what it has printed. */
    private String command(String... arguments) throws IOException {
        ConnectWorker worker = pipeline.stack().connect();
        PostgresServer postgres = pipeline.stack().postgres();
        List<String> command = new ArrayList<>(List.of("sh", checkout.cli().toString()));
        command.addAll(List.of(arguments));
        Path log = Files.createTempFile(registry.folder(), "command-", ".log");
        ServerProcess.run(
                command,
                Map.of(
                        "JAVA_HOME", System.getProperty("java.home"),
                        "EFFECTIVELY_ONCE_CONNECT", worker.url(),
                        "EFFECTIVELY_ONCE_WORKER_CONFIG",
                                worker.folder().resolve("worker.properties").toString(),
                        "POSTGRES_SSLMODE", "disable",
                        "POSTGRES_USER", postgres.user(),
                        "POSTGRES_PASSWORD", postgres.password()),
                registry.folder(),
                log,
                LIMIT);
        return Files.readString(log);
    }
}
