package io.effectivelyonce.endtoend.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.endtoend.Folder;
import io.effectivelyonce.endtoend.environment.CommandRun;
import io.effectivelyonce.endtoend.environment.Connector;
import io.effectivelyonce.endtoend.environment.Pipeline;
import io.effectivelyonce.endtoend.support.CommandLineTools;
import io.effectivelyonce.endtoend.support.PageConfig;
import io.effectivelyonce.endtoend.support.PageShell;
import io.effectivelyonce.endtoend.support.RawTopic;
import io.effectivelyonce.endtoend.support.SharedPipeline;
import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.database.Database;
import io.effectivelyonce.localstack.postgres.PostgresServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Follows the runbook after PostgreSQL has invalidated Debezium's slot. That needs a database server of its own. */
@ExtendWith(SharedPipeline.class)
@Tag("slow") // CI follows the runbook's new snapshot in RestoreRunbookIT and SnapshotOrderIT.
class LostSlotIT {
    private static final Duration LIMIT = Duration.ofMinutes(3);
    private static final String SOURCE = "lost-slot";
    private static final String INSERT = "insert into outbox (aggregatetype, aggregateid, type, version, payload)"
            + " values ('order', 'o-1', 'Changed', %1$d, '%1$d')";

    private final Checkout checkout = Checkout.find();
    private final Pipeline pipeline;

    LostSlotIT(Pipeline pipeline) {
        this.pipeline = pipeline;
    }

    @Test
    void publishesOutboxAgainInOrder() throws Exception {
        CommandLineTools.require("psql", "curl", "jq");
        Path folder = Folder.emptied(checkout.target().resolve("tests/lost-slot"));
        RawTopic topic = new RawTopic(pipeline.stack().kafka().bootstrapServers(), SOURCE);
        pipeline.stack().kafka().createTopic(SOURCE, 1);
        try (LocalStack own = LocalStack.in(folder).postgres().start()) {
            Database shop = own.postgres().database("shop");
            shop.run(Files.readString(checkout.configs().resolve("sql/shop.sql")), INSERT.formatted(1));
            register(own.postgres());
            try {
                topic.records(1);
                pipeline.rest().stop(SOURCE);
                // Rows lie in this order when new ones fill the space of deleted ones.
                shop.run(INSERT.formatted(3), INSERT.formatted(2));
                invalidateSlot(shop);
                assertThat(CommandRun.on(pipeline.stack().connect(), "status " + SOURCE)
                                .output())
                        .contains("has invalidated", "failover.md#if-debezium-reads-the-database");
                pipeline.rest().requestResume(SOURCE);

                followRunbook(own.postgres(), folder);

                topic.records(4);
                shop.run(INSERT.formatted(4));
                assertThat(topic.records(5))
                        .map(record -> RawTopic.text(record.value()))
                        .containsExactly("1", "1", "2", "3", "4");
            } finally {
                pipeline.rest().delete(SOURCE);
            }
        }
    }

    private void register(PostgresServer server) {
        Map<String, String> config = checkout.config(Connector.SOURCE_OUTBOX);
        config.putAll(Map.of(
                "database.hostname", server.host(),
                "database.port", Integer.toString(server.port()),
                "database.user", server.user(),
                "database.password", server.password(),
                "topic.prefix", SOURCE,
                "transforms.outbox.route.topic.replacement", SOURCE));
        pipeline.rest().put(SOURCE, config);
    }

    private static void invalidateSlot(Database shop) throws SQLException {
        shop.run("alter system set max_slot_wal_keep_size = 0", "select pg_reload_conf()");
        await().atMost(LIMIT).until(() -> {
            shop.run("select pg_logical_emit_message(true, 'heartbeat', '')", "select pg_switch_wal()", "checkpoint");
            return shop.rows("select wal_status from pg_replication_slots").equals(List.of("lost"));
        });
        shop.run("alter system reset max_slot_wal_keep_size", "select pg_reload_conf()");
    }

    private void followRunbook(PostgresServer server, Path folder) throws Exception {
        ProcessBuilder bash = new ProcessBuilder().directory(folder.toFile());
        bash.environment()
                .putAll(Map.of(
                        "PATH",
                        checkout.root().resolve("cli/src/main/sh") + ":" + System.getenv("PATH"),
                        "CONNECT",
                        pipeline.stack().connect().url(),
                        "PGHOST",
                        server.host(),
                        "PGPORT",
                        Integer.toString(server.port()),
                        "PGUSER",
                        server.user(),
                        "PGPASSWORD",
                        server.password()));
        try (PageShell shell = new PageShell(bash)) {
            shell.follow(PageConfig.text("runbook/failover.md#If Debezium reads the database")
                    .replace("source-outbox", SOURCE));
        }
    }
}
