package io.effectivelyonce.cli.verify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.effectivelyonce.cli.AbstractCommandIT;
import io.effectivelyonce.cli.Run;
import io.effectivelyonce.cli.SecuredStack;
import io.effectivelyonce.localstack.MySqlExtension;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.localstack.database.Standby;
import io.effectivelyonce.localstack.mysql.MySqlVersion;
import io.effectivelyonce.localstack.server.TestCertificates;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares equal tables of PostgreSQL and MariaDB, in both directions and in a small heap. There is no Kafka, so a row
 * that seems to differ fails the command. {@code -Dverify.rows} makes the tables larger.
 */
class VerifyTablesIT {
    private static final int ROWS = Integer.getInteger("verify.rows", 1_200);

    @RegisterExtension
    static final PostgresExtension postgres = new PostgresExtension();

    @TempDir
    private Path folder;

    @Test
    void keysAndValuesAreTheSameWhateverTheServersOrderAndSpelling() throws Exception {
        TestCertificates certificates = new TestCertificates(folder);
        Path store = certificates.signed("server", "ip:127.0.0.1");
        Path chain = Files.writeString(folder.resolve("chain.pem"), TestCertificates.chainPem(store, "server"));
        Path key = Files.writeString(folder.resolve("key.pem"), TestCertificates.keyPem(store, "server"));
        try (MySqlExtension mariadb = new MySqlExtension(
                MySqlVersion.MARIADB, settings -> settings.tls(certificates.authorityPem(), chain, key))) {
            mariadb.start().newDatabase();
            compareInBothDirections(mariadb, certificates);
            readAllRowsOfEachKey(mariadb);
        }
    }

    /** The table is compared with itself, so only the way of reading it can make rows disappear or differ. */
    private void readAllRowsOfEachKey(MySqlExtension mariadb) throws Exception {
        String login = login(mariadb.server().user(), mariadb.server().password());
        configure("mysql.MySqlConnector", mariadb.url(), login, database(mariadb.url()), mariadb.url(), login);
        String kinds = "elt(1 + (seq % 11 = 0), 'user', 'group')";
        Map<String, String> keys = Map.of(
                "a enum('user', 'group'), b int, primary key (a, b)",
                kinds + ", seq",
                "a set('user', 'group'), b int, primary key (a, b)",
                kinds + ", seq",
                "a enum('z', 'y', 'x'), b int, primary key (b, a)",
                "1 + seq % 3, seq div 3",
                "a enum('3', '2', '1'), b int, primary key (b, a)",
                "1 + seq % 3, seq div 3",
                "a bit(16), b int, primary key (a)",
                "seq, 0",
                "a int, b int, c int invisible auto_increment primary key",
                "0, 0");
        SoftAssertions.assertSoftly(softly -> keys.forEach((columns, values) -> {
            mariadb.run("create or replace table orders (" + columns + ")");
            mariadb.run("insert into orders select " + values + " from seq_1_to_" + ROWS);
            softly.assertThat(verify().out()).as(columns).contains(ROWS + " correct", "matches its source");
        }));
    }

    private void compareInBothDirections(MySqlExtension mariadb, TestCertificates certificates) throws Exception {
        postgres.run("""
                create table orders (tenant text collate "C", id numeric(20), total numeric, paid boolean, ratio real,
                  placed timestamptz, doc jsonb, raw bytea, note char(8), primary key (tenant, id));
                insert into orders select (array['a', 'B', 'ü'])[n % 3 + 1], 18446744073000000000 + n, 10.5, true, 1234567,
                  '2026-03-04 12:00:00.5+02', '{"a": 1, "b": 2}', '\\x00ff', 'padded' from generate_series(1, ROWS) n""".replace("ROWS", Integer.toString(ROWS)));
        mariadb.run("""
                create table orders (tenant varchar(9), id bigint unsigned, total decimal(9,2), paid boolean, ratio float,
                  placed datetime(6), doc json, raw blob, note char(8), primary key (tenant, id))""");
        mariadb.run("""
                insert into orders select elt(seq % 3 + 1, 'a', 'B', 'ü'), 18446744073000000000 + seq, 10.5, true, 1234567,
                  '2026-03-04 10:00:00.5', '{"b":2,"a":1}', x'00ff', 'padded' from seq_1_to_""" + ROWS);
        String inPostgres = login(postgres.server().user(), postgres.server().password());
        String inMariaDb = login(mariadb.server().user(), mariadb.server().password());

        configure("postgresql.PostgresConnector", postgres.url(), inPostgres, "public", mariadb.url(), inMariaDb);
        awaitEqual(start());
        String withTls = inMariaDb + """

                database.ssl.mode=verify_identity
                database.ssl.truststore=%s
                database.ssl.truststore.password=%s""".formatted(certificates.trustStore(), TestCertificates.PASSWORD);
        configure("mysql.MySqlConnector", mariadb.url(), withTls, database(mariadb.url()), postgres.url(), inPostgres);
        mariadb.run("set global read_only = on"); // Debezium may read a replica
        try {
            awaitEqual(start());
            Run.of("status", folder.resolve("source.properties").toString()).exits(0);
        } finally {
            mariadb.run("set global read_only = off");
        }
    }

    /** PostgreSQL's type json can hold an escaped NUL, but the copy's jsonb can't. */
    @Test
    void comparesValuesWhoseNulWasReplaced() throws Exception {
        postgres.run("""
                create schema app; create table app.orders (id int primary key, doc json);
                create table orders (id int primary key, doc jsonb);
                insert into app.orders values (1, '["x\\u0000y"]'); insert into orders values (1, '["x\\ufffdy"]')""");
        String login = login(postgres.server().user(), postgres.server().password());
        String replacing = login + "\nbehavior.on.nul.character=replace";
        configure("postgresql.PostgresConnector", postgres.url(), login, "app", postgres.url(), replacing);

        verify().exits(0).prints("1 correct");
    }

    @Test
    void acceptsEmptyCopyOfEmptyTable() throws Exception {
        postgres.run("""
                create schema app; create table app.orders (id int primary key);
                create table orders (id int primary key)""");
        String login = login(postgres.server().user(), postgres.server().password());
        configure("postgresql.PostgresConnector", postgres.url(), login, "app", postgres.url(), login);

        verify().exits(0).prints("0 correct", "matches its source");
        verify("--leave-out", "app.orders").exits(1).prints("Nothing was checked");

        configure("postgresql.PostgresConnector", postgres.url(), login, "app", postgres.url(), login("nobody", "x"));
        verify().exits(1).prints("cannot know", "check the connector's address");
    }

    @Test
    void refusesSecondSink() throws Exception {
        String login = login(postgres.server().user(), postgres.server().password());
        configure("postgresql.PostgresConnector", postgres.url(), login, "public", postgres.url(), login);

        verify(folder.resolve("sink.properties").toString()).exits(2).prints("one sink at a time");
    }

    @Test
    void resolvesReferencesInPatterns() throws Exception {
        postgres.run("create table orders (id int primary key, secret text); insert into orders values (1)");
        String login = login(postgres.server().user(), postgres.server().password());
        Path values = Files.writeString(
                folder.resolve("values"),
                "tables=public.orders\ncolumns=.*secret\nkeys=public.lines:id\nall=.*\nsame=$0");
        Path worker = Files.writeString(folder.resolve("worker.properties"), """
                config.providers=file
                config.providers.file.class=org.apache.kafka.common.config.provider.FileConfigProvider""");
        String patterns = """

                table.include.list=${file:VALUES:tables}
                column.exclude.list=${file:VALUES:columns}
                message.key.columns=${file:VALUES:keys}""".replace("VALUES", values.toString());
        String router = """

                transforms=unwrap,route
                transforms.route.type=org.apache.kafka.connect.transforms.RegexRouter
                transforms.route.regex=${file:VALUES:all}
                transforms.route.replacement=${file:VALUES:same}""".replace("VALUES", values.toString());
        configure(
                "postgresql.PostgresConnector",
                postgres.url(),
                login + patterns,
                "public",
                postgres.url(),
                login + router);

        verify("--worker-config", worker.toString()).exits(0).prints("1 correct", "the column secret");
    }

    @Test
    void noTransactionIsHeldWhileTheRateMakesTheCommandWait() throws Exception {
        postgres.run(
                "create table orders (id int primary key); insert into orders select generate_series(1, " + ROWS + ")");
        String login = login(postgres.server().user(), postgres.server().password());
        configure("postgresql.PostgresConnector", postgres.url(), login, "public", postgres.url(), login);

        // At this rate it waits for a quarter of an hour after its first page, with one session for each side.
        Process process = start("--rate", "1");
        try {
            await().atMost(AbstractCommandIT.LIMIT)
                    .until(
                            () -> postgres.rows(
                                    "select state from pg_stat_activity where query like 'SELECT t.%' and state <> 'active' and datname = current_database()"),
                            List.of("idle", "idle")::equals);
        } finally {
            process.destroyForcibly().waitFor();
        }
    }

    @Test
    void aStandbyThatDebeziumReadsIsASourceLikeAnyOther() throws Exception {
        postgres.run(
                "create table orders (id int primary key); insert into orders select generate_series(1, " + ROWS + ")");
        String login = login(postgres.server().user(), postgres.server().password());
        try (Standby standby = postgres.server().startStandby("standby")) {
            String url = postgres.server().jdbcUrl(standby.server().port(), database(postgres.url()));
            configure("postgresql.PostgresConnector", url, login, "public", postgres.url(), login);

            assertEqual(verify());
            Run.of("status", folder.resolve("source.properties").toString()).exits(0);
        }
    }

    @Test
    void aSourceThatIsSeenOnlyInPartIsNotGreen() throws Exception {
        postgres.run("""
                create table orders (id int primary key); insert into orders values (1);
                alter table orders enable row level security;
                create role reader login password 'reader'; grant select on orders to reader""");
        String login = login(postgres.server().user(), postgres.server().password());
        configure(
                "postgresql.PostgresConnector",
                postgres.url(),
                login("reader", "reader"),
                "public",
                postgres.url(),
                login);

        verify().exits(1)
                .prints("row-level security", "public.orders: all of it")
                .hides("delete", "matches its source");
    }

    private void configure(
            String debezium, String sourceUrl, String sourceLogin, String schema, String copyUrl, String copyLogin)
            throws Exception {
        Files.writeString(folder.resolve("source.properties"), """
                name=source
                connector.class=io.debezium.connector.%s
                topic.prefix=shop
                database.hostname=127.0.0.1
                database.port=%d
                database.dbname=%s
                %s""".formatted(
                        debezium,
                        address(sourceUrl).getPort(),
                        database(sourceUrl),
                        sourceLogin.replace("PREFIX", "database")));
        Files.writeString(folder.resolve("sink.properties"), """
                name=sink
                connector.class=DedupeJdbcSink
                consumer.override.isolation.level=read_committed
                topics=shop.%s.orders
                transforms=unwrap
                transforms.unwrap.type=io.debezium.transforms.ExtractNewRecordState
                table.name.format=orders
                insert.mode=upsert
                pk.mode=record_key
                delete.enabled=true
                dedupe.mode=none
                connection.url=%s
                %s""".formatted(
                        schema, copyUrl, copyLogin.replace("PREFIX", "connection")));
    }

    private Run verify(String... options) {
        Stream<String> files = Stream.of("sink", "source")
                .map(name -> folder.resolve(name + ".properties").toString());
        return Run.of(Stream.of(Stream.of("verify", "--rows"), files, Stream.of(options))
                .flatMap(part -> part)
                .toArray(String[]::new));
    }

    private Process start(String... options) throws IOException {
        ProcessBuilder command = new ProcessBuilder(
                        SecuredStack.ROOT
                                .resolve("cli/target/unpacked/bin/effectively-once")
                                .toString(),
                        "verify",
                        "sink.properties",
                        "source.properties",
                        "--rows")
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("output").toFile());
        command.command().addAll(List.of(options));
        command.environment().put("JAVA_OPTS", "-Xmx64m " + SecuredStack.SHORT_LIVED);
        return command.start();
    }

    private void awaitEqual(Process process) throws Exception {
        int exitCode = process.waitFor();
        assertEqual(new Run(exitCode, Files.readString(folder.resolve("output")), ""));
    }

    private static void assertEqual(Run run) {
        assertThat(run.exits(0).out())
                .containsPattern("orders +" + ROWS + " +" + ROWS + " +0")
                .endsWith("The replica matches its source.\n");
    }

    private static String login(String user, String password) {
        return "PREFIX.user=" + user + "\nPREFIX.password=" + password;
    }

    private static URI address(String jdbcUrl) {
        return URI.create(jdbcUrl.substring("jdbc:".length()));
    }

    private static String database(String jdbcUrl) {
        return address(jdbcUrl).getPath().substring(1);
    }
}
