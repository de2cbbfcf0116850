package io.effectivelyonce.source;

import static io.effectivelyonce.sink.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.localstack.MySqlExtension;
import io.effectivelyonce.localstack.MySqlOutage;
import io.effectivelyonce.localstack.mysql.MySqlVersion;
import io.effectivelyonce.localstack.proxy.TcpProxy;
import io.effectivelyonce.sink.testing.LogCapture;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Adds what can go wrong only on MySQL and MariaDB. */
abstract class AbstractMySqlSourceIT extends AbstractSourceIT {
    private static final String TABLE = """
            create table outbox_event (id binary(16) default (unhex(left(sha2(uuid(), 256), 32))) primary key, aggregate_id varchar(255), type text,
              payload json, created_at timestamp(6) not null default now(6), published_at datetime(6))""";

    AbstractMySqlSourceIT(MySqlExtension server) {
        super(server);
    }

    static MySqlExtension server(MySqlVersion version) {
        return new MySqlExtension(version, TABLE);
    }

    @Override
    String sequenceType() {
        return "bigint not null auto_increment unique";
    }

    @Override
    String url(int port) {
        return super.url(port) + "?sslMode=DISABLED&allowPublicKeyRetrieval=true";
    }

    @Override
    String idLiteral(String digits) {
        return "x'" + digits + "'";
    }

    @Override
    String dropThatTrigger() {
        return "drop trigger undo_mark";
    }

    @Override
    String triggerThatUndoesTheMark() {
        return "create trigger undo_mark before update on outbox_event for each row"
                + " set new.published_at = null, new.aggregate_id = uuid()";
    }

    @Test
    void aBacklogOfLargeRowsIsReadAboutOnce() throws Exception {
        database.run("create index unpublished on outbox_event (published_at, created_at)");
        for (int i = 0; i < 60; i++) {
            database.run("insert into outbox_event (type, payload) values ('a', json_quote(repeat('x', 700000)))");
        }
        long before = rowsRead();
        try (SourceHarness source = start()) {
            assertThat(source.drain()).hasSize(60);
        }
        // a few steps for each row, its mark and the source's own tables; looking ahead would add 30 for each
        assertThat(rowsRead() - before).isBetween(60L, 60L * 15);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            binary(16)      | x'ff275c00'            | x'fe275c00'
            char(36)        | uuid()                 | uuid()
            varchar(9)      | 'a,\\n''%🙂'           | ''
            bigint unsigned | 9223372036854775806    | 9223372036854775807
            decimal(20)     | 9007199254740992       | 9007199254740993
            datetime(6)     | '2026-01-02 03:04:05'  | '2026-01-02 03:04:05.000001'
            """)
    void aStoredKeyFindsOnlyItsRowWithEitherDriver(String type, String first, String second) throws Exception {
        database.run("create table `Out?box` (`I'd` " + type
                + ", part int default 0, type text, primary key (`I'd`, part))");
        for (String scheme : List.of("jdbc:mariadb:", "jdbc:mysql:")) {
            database.run("insert into `Out?box` (`I'd`, type) values (" + first + ", 'a'), (" + second + ", 'b')");
            Map<String, String> config =
                    SourceHarness.config(database, "table.name", "`Out?box`", "order.column", "type");
            config.putAll(Map.of("published.column", "", "published.retention.ms", "0"));
            config.put("connection.url", database.url().replace("jdbc:mariadb:", scheme));
            try (SourceHarness frozen = new SourceHarness(config, Map.of())) {
                List<SourceRecord> records = frozen.poll();
                try (SourceHarness next =
                        new SourceHarness(config, records.get(0).sourceOffset())) {
                    assertThat(next.drain()).containsExactly("b");
                }
                assertThat(database.count("`Out?box`")).isZero();
                frozen.confirm(records);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"jdbc:mariadb:", "jdbc:mysql:"})
    void valuesAreThoseOfDebeziumWithEitherDriver(String scheme) throws Exception {
        database.run("""
                create table typed (id binary(2) primary key, type text, a bit(1), b boolean, c int unsigned, d float, e date, f datetime,
                  g datetime(6), h timestamp(3) null, i json, published_at datetime);
                set sql_mode = '', time_zone = '+02:00';
                insert into typed values (x'ff00', 'ü🙂', 1, true, 4294967295, 1.2345678, '1970-01-03', '0000-00-00',
                  '1969-12-31 23:59:59.999999', '2026-01-02 03:04:00.12', '{"a":[1,"b, c"]}', null)""");
        try (SourceHarness source = start(
                "connection.url",
                database.url().replace("jdbc:mariadb:", scheme),
                "table.name",
                "typed",
                "order.column",
                "id")) {
            List<SourceRecord> records = source.poll();
            source.confirm(records);
            Struct row = ((Struct) records.get(0).value()).getStruct("after");

            assertThat(row.schema().fields().stream().map(row::get))
                    .containsExactly(
                            ByteBuffer.wrap(new byte[] {-1, 0}),
                            "ü🙂",
                            true,
                            (byte) 1,
                            4294967295L,
                            1.2345678f,
                            2,
                            null,
                            -1L,
                            "2026-01-02T01:04:00.120Z",
                            "{\"a\":[1,\"b, c\"]}",
                            null);
        }
    }

    @Test
    void anUnsignedNumberThatWouldBecomeNegativeStopsTheTask() {
        database.run("alter table outbox_event add total bigint unsigned default 9223372036854775808");
        insert("a");
        try (SourceHarness source = start()) {
            assertThatThrownBy(source::poll).hasMessageContainingAll("column total", "decimal(20)");
        }
        assertThat(unpublished()).containsExactly("a");
    }

    @Test
    void storedBatchesAndOffsetsMarkOnlyTheCommittedRows() throws Exception {
        database.run("""
                insert into outbox_event (id, type) values (x'0a', 'a'), (x'0b', 'b');
                create table outbox_source_owners (outbox varbinary(255) primary key, connector varbinary(4096) not null);
                create table outbox_source_batches (id varbinary(36) primary key, outbox varbinary(255) not null,
                  `keys` longblob not null, read_at datetime not null default current_timestamp);
                insert into outbox_source_owners values ('outbox_event', 'relay');
                insert into outbox_source_batches values ('b-1', 'outbox_event',
                  '0a000000000000000000000000000000\n0b000000000000000000000000000000\n', '2020-01-01')""");
        try (SourceHarness source =
                new SourceHarness(SourceHarness.config(database), Map.of("batch", "b-1", "rows", 1L))) {
            assertThat(source.drain()).containsExactly("b");
        }
        assertThat(database.count("outbox_source_batches")).isZero();
    }

    @Test
    void aStoredBatchWithDigestsMarksOnlyTheRowsThatStillHaveThem() throws Exception {
        try (SourceHarness first = start()) {
            first.drain();
        }
        insert("same", "changed");
        database.run("""
                insert into outbox_source_batches (id, outbox, `keys`)
                select 'b-1', 'outbox_event', concat(group_concat(lower(hex(id)), ',',
                  left(sha2(concat(sha2(id, 256), ',', sha2('same', 256), ','), 256), 24), char(10) separator ''),
                  ',id%2Ctype%2Cpublished_at', char(10))
                from outbox_event""");
        try (SourceHarness source =
                new SourceHarness(SourceHarness.config(database), Map.of("batch", "b-1", "rows", 2L))) {
            assertThat(source.drain()).containsExactly("changed");
        }
    }

    @ParameterizedTest
    @CsvSource({"datetime(6), now()", "bit(1) not null default 0, 1"})
    void avoidsScanAfterRecommendedStatements(String type, String mark) throws Exception {
        database.run("alter table outbox_event drop published_at, add published_at " + type);
        assertThat(advice()).hasSize(2).first().satisfies(database::run);
        assertThat(advice("order.column", "seq")).singleElement().satisfies(database::run);
        assertThat(advice("order.column", "seq")).isEmpty();
        database.run("insert into outbox_event (type) values " + String.join(", ", Collections.nCopies(2000, "('a')"))
                + "; update outbox_event set published_at = " + mark
                + " order by seq limit 1000; analyze table outbox_event");
        try (SourceHarness source = start("order.column", "seq", "batch.size", "10")) {
            source.confirm(source.poll());
            long before = rowsRead();

            assertThat(source.confirm(source.poll())).hasSize(10);
            assertThat(rowsRead() - before).isBetween(10L, 100L);
        }
        assertThat(SourceHarness.status(SourceHarness.config(database)).unpublished())
                .isEqualTo(980);
    }

    /** Counts the steps through indexes. MySQL's global counters would include those through its data dictionary. */
    private long rowsRead() {
        if (!database.rows("select version()").get(0).contains("MariaDB")) {
            return Long.parseLong(database.rows("""
                    select coalesce(sum(count_fetch), 0) from performance_schema.table_io_waits_summary_by_table
                    where object_schema = database()""").get(0));
        }
        return database
                .rows("show global status where variable_name in ('Handler_read_key', 'Handler_read_next')")
                .stream()
                .mapToLong(row -> Long.parseLong(row.replaceFirst(".* ", "")))
                .sum();
    }

    @Test
    void aConnectionThatWasClosedWhileIdleIsNoOutage() throws Exception {
        try (TcpProxy proxy = new TcpProxy(database.server().port());
                SourceHarness source = start("connection.url", url(proxy.port()), "retry.timeout.ms", "0")) {
            source.drain();
            // A connection counts as idle after a second, and the server counts whole seconds.
            await().until(() -> database.count(
                            "information_schema.processlist WHERE db = database() AND id <> connection_id() AND time < 2")
                    == 0);
            proxy.disconnect();
            proxy.restore();
            insert("a");

            assertThat(source.drain()).containsExactly("a");
        }
        assertThat(unpublished()).isEmpty();
    }

    @Test
    void migrationsOfTheTableStopNothing() throws Exception {
        database.run("create index unpublished on outbox_event (published_at, created_at)");
        try (SourceHarness source = start()) {
            source.drain();
            for (String change :
                    List.of("modify created_at timestamp(6) null", "drop payload", "drop index unpublished")) {
                database.run("alter table outbox_event " + change
                        + "; insert into outbox_event (type, created_at) values ('a', null)");
                List<String> published = source.drain();
                published.addAll(source.drain());
                assertThat(published).containsExactly("a");
            }
        }
    }

    @Test
    void aRestrictedUserLearnsWhatItLacksAndThenPublishes() throws Exception {
        insert("a");
        database.run("create user app identified by 'app'; grant insert on outbox_event to app");
        String[] user = {"connection.user", "app", "connection.password", "app"};
        followRemedy(
                user,
                "lacks SELECT on `outbox_event`, UPDATE (`published_at`) on",
                "GRANT UPDATE (`published_at`) ON `outbox_event` TO `app`@`%`");
        followRemedy(user, "may not create it", "GRANT SELECT, INSERT, DELETE");
        database.run("revoke select, insert on outbox_source_owners from app");
        followRemedy(user, "lacks SELECT on", "`outbox_source_owners`, INSERT on");
        database.run("revoke insert on outbox_event from app");
        try (SourceHarness source = start(user)) {
            assertThat(source.drain()).containsExactly("a");
        }
        assertThat(problems(user)).isEmpty();
        followRemediesOfARunningTask(user);
        database.run("revoke select on outbox_event from app");
        followRemedy(user, "lacks SELECT on `outbox_event`; run");
        assertThat(tableProblem("name", "Relay")).contains("connector relay publishes");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            engine = MyISAM  | InnoDB
            drop primary key | no primary key
            modify id float  | can't be found again by column id
            """)
    void aTableWithoutTransactionsOrExactKeysIsRefused(String change, String message) {
        database.run("alter table outbox_event " + change);

        assertThat(tableProblem()).contains(message);
        try (SourceHarness source = start()) {
            assertThatThrownBy(source::poll).hasMessageContaining(message);
        }
    }

    @ParameterizedTest
    @EnumSource(MySqlOutage.Kind.class)
    void aTaskThatStartsDuringAnOutageWaits(MySqlOutage.Kind kind) throws Exception {
        insert("a");
        try (LogCapture log = new LogCapture();
                MySqlOutage outage = new MySqlOutage(database, kind);
                SourceHarness source = start(
                        "connection.url", url(outage.port()),
                        "connection.user", outage.user(),
                        "connection.password", MySqlOutage.PASSWORD)) {
            assertThat(source.poll()).isEmpty();
            assertThat(source.metric("waiting")).isOne();
            assertThat(log.text()).contains("error " + outage.error() + " (");
            outage.end();

            assertThat(source.confirm(source.awaitRecords())).containsExactly("a");
        }
    }

    @Nested
    class Migrations extends AbstractOutboxMigrationIT {
        Migrations() {
            super(AbstractMySqlSourceIT.this.database);
        }

        @ParameterizedTest
        @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
                int             | alter table outbox_event modify extra bigint        | 5000000000
                int             | alter table outbox_event modify extra varchar(9)    | '007'
                bigint unsigned | alter table outbox_event modify extra decimal(20)   | 9223372036854775808
                float           | alter table outbox_event modify extra decimal(12,2) | 1234567.89
                date            | alter table outbox_event modify extra datetime      | '2026-01-02 14:30'
                datetime        | alter table outbox_event modify extra datetime(6)   | '2026-01-02 14:30:00.123456'
                text            | alter table outbox_event modify extra json          | '[1, 2]'
                text            | alter table outbox_event modify extra blob          | x'ff00'
                int not null    | alter table outbox_event modify extra int null      | 7
                int             | alter table outbox_event modify id bigint           | 7
                int             | alter table outbox_event add tenant int default 1 after id | 7
                int, old int    | alter table outbox_event drop old                   | 7
                int, old int    | alter table outbox_event rename column old to renamed | 7
                int             | create table copied like outbox_event; alter table copied add tenant int default 1; \
                                  rename table outbox_event to retired, copied to outbox_event | 7
                """)
        void followsMigration(String type, String migration, String value) throws Exception {
            assertSameAsFreshTask(database.url(), type, migration, value);
        }

        @Test
        void usesWiderKey() throws Exception {
            assertUsesWiderKey("drop primary key");
        }
    }
}
