package io.effectivelyonce.endtoend.outbox;

import static io.effectivelyonce.endtoend.support.EarlierEvents.COUNT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.endtoend.environment.Connector;
import io.effectivelyonce.endtoend.environment.Pipeline;
import io.effectivelyonce.endtoend.support.CommandLineTools;
import io.effectivelyonce.endtoend.support.EarlierEvents;
import io.effectivelyonce.endtoend.support.PageConfig;
import io.effectivelyonce.endtoend.support.PageShell;
import io.effectivelyonce.endtoend.support.RawTopic;
import io.effectivelyonce.endtoend.support.SharedPipeline;
import io.effectivelyonce.localstack.database.Database;
import io.effectivelyonce.localstack.postgres.PostgresServer;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Debezium's connectors for PostgreSQL, as users copy them, on an outbox that has rows before they exist. */
@ExtendWith(SharedPipeline.class)
class SnapshotOrderIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final Pattern OUTBOX = Pattern.compile("(?s)create table outbox .*?'insert'\\);");

    private final Checkout checkout = Checkout.find();
    private final String name = "snapshot_" + UUID.randomUUID().toString().substring(0, 8);
    private final Pipeline pipeline;
    private final PostgresServer postgres;
    private Database database;

    SnapshotOrderIT(Pipeline pipeline) {
        this.pipeline = pipeline;
        this.postgres = pipeline.stack().postgres();
    }

    @BeforeEach
    void createDatabase() throws SQLException {
        database = postgres.database(name);
    }

    @AfterEach
    void removeConnectorAndSlot() {
        pipeline.rest().delete(name);
        String slot = " from pg_replication_slots where slot_name = '" + name + "'";
        await().atMost(LIMIT).until(() -> {
            database.run("select pg_drop_replication_slot(slot_name)" + slot + " and not active");
            return database.rows("select slot_name" + slot).isEmpty();
        });
    }

    @Test
    void keepsOrderWithSample() throws SQLException {
        database.run(checkout.sql("shop"));
        EarlierEvents.insert(database, "outbox", "order");

        RawTopic topic = register(checkout.config(Connector.SOURCE_OUTBOX));

        assertThat(EarlierEvents.outOfOrder(topic.records(COUNT))).isEmpty();
    }

    @Test
    void keepsOrderWithPage() throws Exception {
        String page = "guides/outbox-debezium.md";
        database.run(OUTBOX.matcher(PageConfig.text(page))
                .results()
                .findFirst()
                .orElseThrow()
                .group());
        EarlierEvents.insert(database, "outbox", "order");

        RawTopic topic = register(PageConfig.of(page).get(0).options());

        assertThat(EarlierEvents.outOfOrder(topic.records(COUNT))).isEmpty();
    }

    /** The user has renamed the table in the sample, but not in the snapshot's options, which Debezium then ignores. */
    @Test
    void sortsRenamedTableInRepair(@TempDir Path folder) throws Exception {
        CommandLineTools.require("psql", "curl", "jq");
        database.run(checkout.sql("shop"), "alter table outbox rename to events");
        EarlierEvents.insert(database, "events", "order");
        Map<String, String> config = checkout.config(Connector.SOURCE_OUTBOX);
        config.replaceAll((option, value) -> option.endsWith("table.include.list") ? "public.events" : value);
        RawTopic topic = register(config);
        assertThat(EarlierEvents.outOfOrder(topic.records(COUNT))).isNotEmpty();

        ProcessBuilder bash = CommandLineTools.shell(pipeline).directory(folder.toFile());
        bash.environment()
                .merge("PATH", checkout.root().resolve("cli/src/main/sh").toString(), (path, own) -> own + ":" + path);
        try (PageShell shell = new PageShell(bash)) {
            shell.follow(PageConfig.text("runbook/failover.md#If Debezium reads the database")
                    .replaceAll("source-outbox|outbox_slot|(?<=psql )shop", name)
                    .replace("public.outbox", "public.events"));
        }

        assertThat(EarlierEvents.outOfOrder(topic.records(2 * COUNT).subList(COUNT, 2 * COUNT)))
                .isEmpty();
    }

    private RawTopic register(Map<String, String> config) {
        List.of("database.dbname", "topic.prefix", "slot.name", "transforms.outbox.route.topic.replacement")
                .forEach(option -> config.put(option, name));
        config.putAll(Map.of(
                "database.hostname", postgres.host(),
                "database.port", Integer.toString(postgres.port()),
                "database.user", postgres.user(),
                "database.password", postgres.password()));
        pipeline.stack().kafka().createTopic(name, 1);
        pipeline.rest().put(name, config);
        return new RawTopic(pipeline.stack().kafka().bootstrapServers(), name);
    }
}
