package io.effectivelyonce.source;

import static io.effectivelyonce.sink.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.database.ConnectionConfig;
import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.localstack.Prerequisites;
import io.effectivelyonce.localstack.Sampled;
import io.effectivelyonce.localstack.postgres.PgBouncerServer;
import io.effectivelyonce.localstack.proxy.TcpProxy;
import io.effectivelyonce.source.config.SourceConfig;
import io.effectivelyonce.source.postgres.PostgresDialect;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Sampled
class PostgresSourceIT extends AbstractSourceIT {
    private static final String TABLE = """
            create table outbox_event (id uuid primary key default gen_random_uuid(), aggregate_id varchar(255), type text,
              payload jsonb, created_at timestamptz not null default now(), published_at timestamptz)""";

    @RegisterExtension
    static final PostgresExtension postgres = new PostgresExtension(TABLE);

    PostgresSourceIT() {
        super(postgres);
    }

    @Override
    String sequenceType() {
        return "bigint generated always as identity";
    }

    @Override
    String idLiteral(String digits) {
        return "'" + digits + "'";
    }

    @Override
    String dropThatTrigger() {
        return "drop trigger skip on outbox_event";
    }

    @Override
    String triggerThatUndoesTheMark() {
        return """
                create function skip() returns trigger language plpgsql as 'begin return null; end';
                create trigger skip before update on outbox_event for each row execute function skip()""";
    }

    @Test
    void refusesUnloggedStateTable() throws Exception {
        postgres.run("create unlogged table outbox_source_owners (outbox text primary key, connector text not null)");

        assertThat(tableProblem()).contains("outbox_source_owners", "SET LOGGED");
        try (SourceHarness source = start()) {
            assertThatThrownBy(source::poll).hasMessageContaining("SET LOGGED");
        }
        postgres.run("alter table outbox_source_owners set logged");
        assertThat(tableProblem()).isNull();
    }

    @ParameterizedTest
    @CsvSource({
        "6, 294276-12-31 23:59:59.999999, 9223372036854775807",
        "6, 0001-02-29 00:00:00.5 BC, -62162121599500000",
        "3, infinity, 9223372036854775807",
        "3, -infinity, -9223372036854775808"
    })
    void publishesExtremeTimestamp(int digits, String time, long published) throws Exception {
        postgres.run("alter table outbox_event add valid_to timestamp(" + digits + ")");
        postgres.run("insert into outbox_event (type, valid_to) values ('a', '" + time + "')");
        try (SourceHarness source = start()) {
            assertThat(source.awaitRecords().get(0).value().toString()).contains("valid_to=" + published);
        }
    }

    @ParameterizedTest
    @CsvSource({"0001-02-29 BC, -719469", "5874897-12-31, 2145042905", "-infinity, -2147483648"})
    void publishesExtremeDate(String date, int published) throws Exception {
        postgres.run("alter table outbox_event add valid_to date default '" + date + "'");
        insert("a");
        try (SourceHarness source = start()) {
            List<SourceRecord> records = source.awaitRecords();
            source.confirm(records);

            assertThat(records.get(0).value().toString()).contains("valid_to=" + published);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            timestamp(0)   | 294276-12-31 23:59:59.999999    | id
            timestamp(0)   | 294276-12-31 23:59:59.999999    | odd
            timestamptz(5) | 294276-12-31 23:59:59.999999+00 | id, odd
            timestamp(0)[] | {294276-12-31 23:59:59.999999}  | odd
            int[]          | {1,NULL}                        | odd
            text[]         | {{a},{b}}                       | id, odd
            pair           | (1,)                            | odd
            pair           | (1,a)                           | id, odd
            """)
    void sortsAndMarksByOddColumn(String type, String value, String key) throws Exception {
        postgres.run("""
                create type pair as (n int, name text);
                alter table outbox_event drop constraint outbox_event_pkey, add odd %s, add primary key (%s);
                insert into outbox_event (type, odd) values ('a', '%s')""".formatted(type, key, value));
        try (SourceHarness source = start("order.column", "odd")) {
            assertThat(source.drain()).containsExactly("a");
        }
        assertThat(unpublished()).isEmpty();
    }

    @Test
    void refusesUnsortableOrderColumn() {
        postgres.run("alter table outbox_event alter payload type json");

        assertThat(tableProblem("order.column", "payload")).contains("ordering operator for type json");
        try (SourceHarness source = start("order.column", "payload")) {
            assertThatThrownBy(source::poll).hasMessageContaining("42883");
        }
    }

    @Test
    void usesPasswordRotatedBeforeFirstPoll() throws Exception {
        postgres.run("insert into outbox_event (type) values ('a')");
        try (SourceHarness source = start("connection.password", "outdated")) {
            source.configs().put("connection.password", postgres.server().password());

            assertThat(source.awaitRecords()).hasSize(1);
        }
    }

    /** The JDBC sink's loop commits in this way. A crash can't remove what is in the flushed part of the log. */
    @Test
    @Tag("smoke")
    void flushesRowBeforePublishing() throws Exception {
        postgres.run("alter database " + postgres.name() + " set synchronous_commit = off");
        try (SourceHarness source = start()) {
            assertThat(source.poll()).isEmpty();
            for (int round = 0; round < 10; round++) {
                postgres.run(
                        "begin; set local synchronous_commit = off; insert into outbox_event (type) values ('a'); commit");
                String written =
                        postgres.rows("select pg_current_wal_insert_lsn()").get(0);
                List<SourceRecord> records = await().until(source::poll, polled -> !polled.isEmpty());

                assertThat(postgres.rows("select pg_current_wal_flush_lsn() > '" + written + "'"))
                        .containsExactly("t");
                source.confirm(records);
            }
        }
    }

    /** Each slow poll is followed by a pause of four times its length, and a slower machine only adds to that. */
    @Test
    void pausesAfterSlowPolls() throws Exception {
        try (SourceHarness source = start(
                "poll.interval.ms", "25",
                "published.column", "published_at",
                "pending.condition", "(select pg_sleep(0.05)::text) = ''")) {
            source.poll();
            long began = System.nanoTime();
            for (int call = 0; call < 4; call++) {
                assertThat(source.poll()).isEmpty();
            }

            assertThat(Duration.ofNanos(System.nanoTime() - began)).isGreaterThan(Duration.ofMillis(400));
        }
    }

    /**
     * A pause of four round trips would outlast a call of the task, which would then return without the new row. A busy
     * machine can cause such a pause too, so one round without it is enough.
     */
    @Test
    void pollsDistantDatabaseWithoutPause() throws Exception {
        try (TcpProxy proxy = new TcpProxy(postgres.server().port()).delay(Duration.ofMillis(30));
                SourceHarness source = start("poll.interval.ms", "25", "connection.url", url(proxy.port()))) {
            await().pollInSameThread().until(() -> {
                insert("first");
                source.confirm(source.awaitRecords());
                source.poll();
                source.poll();
                insert("next");
                return !source.confirm(source.poll()).isEmpty();
            });
        }
    }

    @Test
    void aTriggerThatUpdatesARowInsteadOfDeletingItStopsTheTask() throws Exception {
        insert("a");
        postgres.run("""
                create function keep() returns trigger language plpgsql as
                  'begin update outbox_event set aggregate_id = random() where id = old.id; return null; end';
                create trigger keep before delete on outbox_event for each row execute function keep()""");
        try (SourceHarness source = start("published.retention.ms", "0")) {
            source.confirm(source.poll());
            assertThatThrownBy(source::poll).hasMessageContaining("are still pending after their DELETE");
        }
    }

    @Test
    void aRowDeepInABacklogWhoseMarkIsUndoneComesAtMostTwice() throws Exception {
        insert(IntStream.range(0, 700).mapToObj(Integer::toString).toArray(String[]::new));
        postgres.run("""
                create function undo() returns trigger language plpgsql as 'begin return old; end';
                create trigger undo before update on outbox_event for each row when (old.type = '350') execute function undo()""");
        List<String> published = new ArrayList<>();
        try (SourceHarness source = start()) {
            assertThatThrownBy(() -> {
                        for (int polls = 0; polls < 20; polls++) {
                            published.addAll(source.confirm(source.poll()));
                        }
                    })
                    .hasMessageContaining("are still pending");
        }
        assertThat(Collections.frequency(published, "350")).isBetween(1, 2);
    }

    @Test
    void aBacklogOfLargeRowsIsFetchedAboutOnce() throws Exception {
        postgres.run("""
                alter table outbox_event alter payload set storage external;
                create index on outbox_event (created_at) where published_at is null;
                insert into outbox_event (type, payload, created_at)
                select 'a', to_jsonb(repeat('x', 700000)), clock_timestamp() from generate_series(1, 80)""");
        // An open session publishes its counts with a delay, so the scans of the inserts are awaited and left out.
        long before = await().until(PostgresSourceIT::largeValueScans, scans -> scans >= 80);
        try (SourceHarness source = start()) {
            assertThat(source.drain()).hasSize(80);
        }
        // A session publishes its remaining counts when it ends.
        await().until(() -> postgres.count(
                        "pg_stat_activity where application_name like 'outbox-source%' and datname = current_database()")
                == 0);
        long fetches = await().until(() -> largeValueScans() - before, scans -> scans >= 80);
        assertThat(fetches).isLessThanOrEqualTo(100);
    }

    /** PostgreSQL scans the index of a table's large values once for each insert and each fetch of such a value. */
    private static long largeValueScans() {
        return Long.parseLong(postgres.rows(
                        "select idx_scan from pg_stat_all_tables where relid = (select reltoastrelid from pg_class where relname = 'outbox_event')")
                .get(0));
    }

    @Test
    void tiesInACoarseTimeKeepTheOrderOfTheirTransactions() throws Exception {
        postgres.run("alter table outbox_event alter created_at set default '2026-01-01'");
        insert("a", "b", "c");
        insert("d");
        insert("e", "f");
        try (SourceHarness source = start()) {
            assertThat(source.drain()).containsExactly("a", "b", "c", "d", "e", "f");
        }
    }

    @Test
    void rowsOfOneTransactionKeepTheirOrderAcrossSavepoints() throws Exception {
        postgres.run("""
                alter table outbox_event alter created_at set default '2026-01-01 00:00:00.000001';
                begin; insert into outbox_event (type) values ('a');
                savepoint inner_work; insert into outbox_event (type) values ('b'); release inner_work;
                insert into outbox_event (type) values ('c'); commit""");
        try (SourceHarness source = start()) {
            assertThat(source.drain()).containsExactly("a", "b", "c");
        }
    }

    @Test
    void droppingAColumnRepeatsNoRowOfTheBatchInFlight() throws Exception {
        insert("a");
        try (SourceHarness source = start()) {
            source.confirm(source.poll());
            postgres.run("alter table outbox_event drop payload");
            assertThat(source.drain()).isEmpty();
            assertThat(source.drain()).isEmpty();
        }
        assertThat(unpublished()).isEmpty();
    }

    @Test
    void aPartitionAndItsParentCannotHaveDifferentConnectors() throws Exception {
        postgres.run("drop table outbox_event; " + TABLE + " partition by hash (id); create schema other;"
                + " create table other.part partition of outbox_event for values with (modulus 1, remainder 0)");
        String[] partition = {"name", "second", "table.name", "other.part"};
        try (SourceHarness parent = start()) {
            parent.drain();
        }
        assertThat(tableProblem(partition))
                .contains("connector relay publishes outbox_event, which shares rows with part");
        try (SourceHarness second = start(partition)) {
            assertThatThrownBy(second::poll).hasMessageContaining("shares rows");
        }
        postgres.run(tableProblem(partition).replaceFirst(".*run: ", ""));
        try (SourceHarness second = start(partition)) {
            second.drain();
        }
        assertThat(tableProblem()).contains("connector second publishes part");
    }

    @Test
    void requestsRestartAfterDayOfSilence() throws Exception {
        AtomicReference<Instant> now = new AtomicReference<>(Instant.now());
        try (SourceHarness source = new SourceHarness(SourceHarness.config(postgres), Map.of(), now::get)) {
            for (int hours : new int[] {0, 23, 2}) {
                now.set(now.get().plus(Duration.ofHours(hours)));
                source.poll();
                source.task.commit();
                assertThat(postgres.count("outbox_source_batches")).isEqualTo(hours == 2 ? 1 : 0);
            }
        }
        try (SourceHarness next = start()) {
            next.drain();
        }
        assertThat(postgres.count("outbox_source_batches")).isZero();
    }

    @Test
    @Tag("smoke")
    void rowsOfOneTransactionKeepTheirOrderWhereverTheyAreStored() throws Exception {
        postgres.run("drop table outbox_event; " + TABLE + " partition by hash (id);"
                + " create table even partition of outbox_event for values with (modulus 2, remainder 0);"
                + " create table odd partition of outbox_event for values with (modulus 2, remainder 1)");
        String[] types = IntStream.range(0, 300).mapToObj(Integer::toString).toArray(String[]::new);
        insert(types);
        assertThat(postgres.rows("select type from outbox_event order by ctid")).isNotEqualTo(List.of(types));
        try (SourceHarness source = start()) {
            assertThat(source.drain()).containsExactly(types);
        }
    }

    @Test
    @Tag("smoke")
    void storedBatchesAndOffsetsMarkOnlyTheCommittedRowsAndOnlyOnce() throws Exception {
        insert("a", "b", "c");
        postgres.run("""
                create table outbox_source_owners (outbox text primary key, connector text not null);
                create table outbox_source_batches (id text primary key, outbox text not null, keys text[] not null,
                  read_at timestamptz not null default now());
                insert into outbox_source_owners values ('outbox_event', 'relay');
                insert into outbox_source_batches
                select 'b-1', 'outbox_event', array_agg(array[id::text] order by type), '2020-01-01' from outbox_event""");
        Map<String, Object> offset = Map.of("batch", "b-1", "rows", 2L);
        try (SourceHarness source = new SourceHarness(SourceHarness.config(postgres), offset)) {
            assertThat(source.drain()).containsExactly("c");
        }
        postgres.run("update outbox_event set published_at = null where type = 'a'");
        try (SourceHarness source = new SourceHarness(SourceHarness.config(postgres), offset)) {
            assertThat(source.drain()).containsExactly("a");
        }
        assertThat(postgres.count("outbox_source_batches")).isZero();
    }

    @Test
    void aStoredBatchWithDigestsMarksOnlyTheRowsThatStillHaveThem() throws Exception {
        try (SourceHarness first = start()) {
            first.drain();
        }
        insert("same", "changed");
        postgres.run("""
                insert into outbox_source_batches (id, outbox, keys)
                select 'b-1', 'outbox_event', array_agg(array[id::text,
                  to_hex(hashtextextended(id::text, 1) # hashtextextended('same', 2))]) || array[['', 'id,type,published_at']]
                from outbox_event""");
        try (SourceHarness source =
                new SourceHarness(SourceHarness.config(postgres), Map.of("batch", "b-1", "rows", 2L))) {
            assertThat(source.drain()).containsExactly("changed");
        }
    }

    @ParameterizedTest
    @CsvSource({"0102, 0 9", "102, 0 1 2 3 4 5 6 7 8 9 10", "no, 0 1 2 3 4 5 6 7 8 9 10"})
    void aStoredOffsetMarksNoDroppedRowAndAnUnreadableOneMarksNone(String dropped, String published) throws Exception {
        insert(IntStream.rangeClosed(0, 10).mapToObj(Integer::toString).toArray(String[]::new));
        try (SourceHarness old = start()) {
            List<SourceRecord> records = old.poll();
            Object batch = records.get(0).sourceOffset().get("batch");
            try (SourceHarness next = new SourceHarness(
                    SourceHarness.config(postgres), Map.of("batch", batch, "rows", 11L, "dropped", dropped))) {
                assertThat(next.drain()).containsExactly(published.split(" ", -1));
            }
            old.confirm(records);
        }
    }

    @Test
    void rowsOfAPartitionedTableWithACompositeKeyAreDeleted() throws Exception {
        postgres.run("""
                create schema "My App";
                create table "My App"."Out?box" ("I'd" text, type text, created_at timestamp default now(), total numeric default 1,
                  primary key ("I'd", created_at)) partition by range (created_at);
                create table rest partition of "My App"."Out?box" default;
                insert into rest values ('{"a", b}', 'a'), ('NULL', 'b')""");
        try (SourceHarness source =
                start("table.name", "\"My App\".\"Out?box\"", "published.column", "", "published.retention.ms", "0")) {
            assertThat(source.drain()).containsExactly("a", "b");
        }
        assertThat(postgres.count("rest")).isZero();
    }

    @Test
    void migrationsOfTheTableStopNothing() throws Exception {
        try (SourceHarness source = start()) {
            source.drain();
            for (String change : List.of("alter created_at drop not null", "drop payload")) {
                postgres.run("alter table outbox_event " + change
                        + "; insert into outbox_event (type, created_at) values ('a', null)");
                List<String> published = source.drain();
                published.addAll(source.drain());
                assertThat(published).containsExactly("a");
            }
        }
    }

    @Test
    void itWorksBehindPgBouncer(@TempDir Path folder) throws Exception {
        Optional<PgBouncerServer> installed = PgBouncerServer.before(postgres.server(), folder, "transaction");
        Prerequisites.require(installed.isPresent(), "PgBouncer could not be installed with Debian's tools");
        String[] types = IntStream.range(0, 20).mapToObj(Integer::toString).toArray(String[]::new);
        insert(types);
        try (PgBouncerServer pooler = installed.get();
                SourceHarness source =
                        start("connection.url", url(pooler.port()), "batch.size", "1", "retry.timeout.ms", "0")) {
            // two server connections, which the pooler hands out in turn
            ConnectionConfig pooled = SourceConfig.of(source.configs()).connection();
            try (Connection one = ConnectionFactory.connectThroughPooler(pooled);
                    Connection other = ConnectionFactory.connectThroughPooler(pooled)) {
                new PostgresDialect().begin(one);
                new PostgresDialect().begin(other);
                one.commit();
                other.commit();
            }
            assertThat(source.drain()).containsExactly(types);
        }
    }

    @Test
    void theRecommendedStatementsRunAndEndTheAdvice() throws Exception {
        insert("a", "b");
        assertThat(advice()).hasSize(2).first().satisfies(postgres::run);
        postgres.run("alter table outbox_event alter seq set cache 50");
        String[] options = {"order.column", "seq", "published.retention.ms", "1000"};
        assertThat(advice(options)).hasSize(3).allSatisfy(postgres::run);

        assertThat(advice(options)).isEmpty();
        insert("c");
        try (SourceHarness source = start(options)) {
            assertThat(source.drain()).containsExactly("a", "b", "c");
        }
    }

    @Test
    void aRestrictedRoleLearnsWhatItLacksAndThenPublishes() throws Exception {
        postgres.run("create role app login password 'app'; revoke all on schema public from public");
        insert("a");
        String[] role = {"connection.user", "app", "connection.password", "app", "table.name", "public.outbox_event"};
        followRemedy(role, "lacks USAGE on SCHEMA public; run GRANT USAGE ON SCHEMA public TO app");
        assertThat(tableProblem(role))
                .contains("lacks SELECT on \"public\".\"outbox_event\", UPDATE (\"published_at\") on");
        followRemedy(role, "GRANT UPDATE (\"published_at\") ON \"public\".\"outbox_event\" TO app");
        followRemedy(role, "may not create it", "GRANT SELECT, INSERT, DELETE");
        postgres.run("revoke all on outbox_source_owners from app");
        followRemedy(role, "lacks SELECT on \"public\".\"outbox_source_owners\", INSERT on");
        try (SourceHarness source = new SourceHarness(SourceHarness.config(postgres, role), Map.of())) {
            assertThat(source.drain()).containsExactly("a");
        }
        assertThat(problems(role)).isEmpty();
        followRemediesOfARunningTask(role);
        assertThat(tableProblem("name", "second")).contains("connector relay publishes");
        postgres.run("alter table outbox_event enable row level security");
        assertThat(tableProblem(role)).contains("BYPASSRLS");
        try (SourceHarness source = start(role)) {
            assertThatThrownBy(source::poll).hasMessageContaining("BYPASSRLS");
        }
    }

    @Test
    void aTableWhoseRowsWouldNotBecomeEventsIsRefused() {
        String router = "io.effectivelyonce.outbox.OutboxEventRouter";
        assertThat(tableProblem("transforms", "")).contains(router);
        assertThat(tableProblem("transforms.outbox.type", router)).contains("table.field.event.key", "aggregate_id");
        postgres.run(
                "alter table outbox_event add aggregateid text, add aggregatetype text, alter payload type oid using 0");
        assertThat(tableProblem("transforms.outbox.type", router)).contains("@Lob");
        postgres.run("alter table outbox_event drop constraint outbox_event_pkey");
        assertThat(tableProblem()).contains("no primary key");
    }

    @Test
    void aBinaryIdOrKeyNeedsAChoiceOfItsForm() {
        String router = "io.effectivelyonce.outbox.OutboxEventRouter";
        String mode = "transforms.outbox.binary.id.handling.mode";
        postgres.run("alter table outbox_event add aggregateid bytea, add aggregatetype text");
        assertThat(tableProblem("transforms.outbox.type", router)).contains(mode, "column aggregateid is binary");
        postgres.run("alter table outbox_event alter id drop default, alter id type bytea using uuid_send(id)");
        assertThat(tableProblem("transforms.outbox.type", router)).contains(mode, "column id is binary");
    }
}
