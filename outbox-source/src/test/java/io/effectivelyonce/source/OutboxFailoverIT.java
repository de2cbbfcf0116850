package io.effectivelyonce.source;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.localstack.DatabaseExtension;
import io.effectivelyonce.localstack.MySqlExtension;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.localstack.database.Standby;
import io.effectivelyonce.localstack.mysql.MySqlVersion;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The source while a real standby takes over. */
@Timeout(600)
class OutboxFailoverIT {
    enum Server {
        POSTGRESQL("bigserial", "uuid default gen_random_uuid()", "timestamptz"),
        MARIADB("bigint auto_increment", "char(36) default (uuid())", "datetime(6)");

        final String serial;
        final String uuid;
        final String time;

        Server(String serial, String uuid, String time) {
            this.serial = serial;
            this.uuid = uuid;
            this.time = time;
        }

        DatabaseExtension start() {
            DatabaseExtension database =
                    (this == POSTGRESQL ? new PostgresExtension() : new MySqlExtension(MySqlVersion.MARIADB)).start();
            database.newDatabase();
            return database;
        }

        String table(String name, String key) {
            return "create table " + name + " (id " + key + " primary key, type text, published_at " + time + ")";
        }
    }

    /** More rows than PostgreSQL's sequences skip in a failover. */
    private static final int ROWS = 100;

    /** One failover meets four outboxes, each with a batch that Kafka has confirmed and that the standby never got. */
    @ParameterizedTest
    @EnumSource
    void newRowsUnderTheKeysOfLostOnesArePublished(Server server) throws Exception {
        Map<String, SourceHarness> sources = new LinkedHashMap<>();
        try (DatabaseExtension database = server.start();
                Standby standby = database.server().startStandby("standby")) {
            List<String> tables = List.of("serial_marked", "serial_deleted", "uuid_marked", "uuid_deleted");
            for (String table : tables) {
                database.run(server.table(table, table.startsWith("serial") ? server.serial : server.uuid));
                insert(database, table, "kept", 1);
            }
            standby.fallBehind();
            Map<String, String> lostUuids = new LinkedHashMap<>();
            for (String table : tables) {
                String retention = table.endsWith("deleted") ? "0" : "-1";
                SourceHarness source = new SourceHarness(
                        SourceHarness.config(
                                database,
                                "table.name",
                                table,
                                "order.column",
                                "id",
                                "published.retention.ms",
                                retention),
                        Map.of());
                sources.put(table, source);
                assertThat(source.drain()).containsExactly("kept 0");
                insert(database, table, "lost", ROWS);
                lostUuids.put(
                        table,
                        database.rows("select id from " + table + " where type = 'lost 0'")
                                .get(0));
                assertThat(source.confirm(source.poll())).hasSize(ROWS);
            }

            standby.replacePrimary();

            for (String table : tables) {
                List<String> expected = insert(database, table, "new", ROWS);
                if (table.startsWith("uuid")) { // an application that derives its ids writes one again
                    database.run("update " + table + " set id = '" + lostUuids.get(table) + "' where type = 'new 0'");
                } else {
                    assertThat(database.count(table + " where id between 2 and " + ROWS))
                            .isGreaterThan(50);
                }
                expected.add("kept 0"); // its mark is lost
                SourceHarness source = sources.get(table);
                List<String> published = new ArrayList<>(source.confirm(source.awaitRecords()));
                published.addAll(source.drain());

                assertThat(published).as(table).containsExactlyInAnyOrderElementsOf(expected);
                assertThat(database.count(table)).isEqualTo(table.endsWith("deleted") ? 0 : ROWS + 1);
                assertThat(database.count(table + " where published_at is null"))
                        .isZero();
            }
        } finally {
            sources.values().forEach(SourceHarness::close);
        }
    }

    @ParameterizedTest
    @EnumSource
    void leavesReadOnlyPrimaryWhileIdle(Server server) throws Exception {
        try (DatabaseExtension database = server.start();
                Standby standby = database.server().startStandby("standby")) {
            database.run(server.table("outbox_event", server.serial));
            String url = database.url()
                            .replace(
                                    "/" + database.name(),
                                    ",127.0.0.1:" + standby.server().port() + "/")
                    + database.name()
                    + (server == Server.POSTGRESQL ? "?targetServerType=primary&hostRecheckSeconds=0" : "");
            try (SourceHarness source = new SourceHarness(
                    SourceHarness.config(database, "connection.url", url, "order.column", "id"), Map.of())) {
                assertThat(source.drain()).isEmpty();

                standby.fallBehind();
                if (server == Server.POSTGRESQL) {
                    database.run("alter system set default_transaction_read_only = on");
                    database.run("select pg_reload_conf()");
                } else {
                    database.run("set global read_only = on");
                }
                standby.promote();
                standby.server()
                        .database(database.name())
                        .run("insert into outbox_event (type) values ('on the new primary')");

                assertThat(source.confirm(source.awaitRecords())).containsExactly("on the new primary");
            }
        }
    }

    private static List<String> insert(DatabaseExtension database, String table, String label, int rows) {
        List<String> types =
                IntStream.range(0, rows).mapToObj(i -> label + " " + i).toList();
        database.run(types.stream().collect(joining("'), ('", "insert into " + table + " (type) values ('", "')")));
        return new ArrayList<>(types);
    }
}
