package io.effectivelyonce.source;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.effectivelyonce.database.ConnectionConfig;
import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.localstack.CrashPointProxy;
import io.effectivelyonce.localstack.PgBouncerServer;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.localstack.Prerequisites;
import io.effectivelyonce.localstack.TcpProxy;
import io.effectivelyonce.source.config.SourceConfig;
import io.effectivelyonce.source.postgres.PostgresDialect;
import io.effectivelyonce.source.table.Sql;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class PollingOutboxSourceTaskIT {
    @RegisterExtension
    static final PostgresExtension postgres = new PostgresExtension(SourceHarness.TABLE);

    @Test
    void aRowIsMarkedOnlyWhenConfirmedAndAMarkedOneIsNeverPublished() throws Exception {
        postgres.run("insert into outbox_event (type, published_at) values ('old', now())");
        insert("a", "b", "c");
        try (SourceHarness source = start()) {
            List<SourceRecord> records = source.poll();
            assertThat(source.confirm(List.of(records.get(0), records.get(2)))).containsExactly("a", "c");
            CompletableFuture.runAsync(source.task::commit).get();

            assertThat(source.poll()).isEmpty();
            assertThat(unpublished()).containsExactly("a", "b", "c");
            assertThat(postgres.count("pg_locks where relation = 'outbox_event'::regclass"))
                    .isZero();
            source.task.commit();
        }
        assertThat(unpublished()).containsExactly("b", "c");
    }

    @Test
    void aDroppedRowIsMarkedUnlessTheTaskIsStopping() throws Exception {
        insert("filtered");
        Map<String, Object> offset;
        try (SourceHarness source = start()) {
            source.task.commitRecord(source.poll().get(0), null);
            insert("given up", "sent");
            List<SourceRecord> records = source.poll();
            source.task.commitRecord(records.get(0), null);
            source.confirm(records.subList(1, 2));
            offset = source.offset(BatchOffset.PARTITION);
        }
        try (SourceHarness next = new SourceHarness(SourceHarness.config(postgres), offset)) {
            assertThat(next.drain()).containsExactly("given up");
        }
    }

    @Test
    void aRowThatIsCommittedLateIsNeitherSkippedNorMarkedWithOthers() throws Exception {
        try (SourceHarness source = start();
                Connection slow = postgres.connection()) {
            slow.setAutoCommit(false);
            Sql.execute(slow, "insert into outbox_event (type) values ('slow')");
            insert("quick");
            assertThat(source.confirm(source.poll())).containsExactly("quick");
            slow.commit();

            assertThat(source.drain()).containsExactly("slow");
        }
    }

    @Test
    void overlappingWritersLoseNothingAndAggregatesKeepTheirOrder() throws Exception {
        postgres.run("alter table outbox_event add seq bigint generated always as identity;"
                + " create table aggregate as select id, 0 as version from generate_series(0, 4) id");
        String writes = """
                do $$ declare event text; begin for i in 1..50 loop
                  update aggregate set version = version + 1 where id = i % 5 returning id || '-' || version into event;
                  insert into outbox_event (type) values (event);
                  perform pg_sleep(i % 7 / 1000.0);
                  commit;
                end loop; end $$""";
        List<String> published = new ArrayList<>();
        ExecutorService pool = Executors.newCachedThreadPool();
        try (SourceHarness source = start("order.column", "seq")) {
            List<Future<Integer>> writers = Stream.generate(() -> pool.submit(() -> {
                        try (Connection connection = postgres.connection()) {
                            return Sql.execute(connection, writes);
                        }
                    }))
                    .limit(8)
                    .toList();
            while (!writers.stream().allMatch(Future::isDone)) {
                published.addAll(source.drain());
            }
            published.addAll(source.drain());
        } finally {
            pool.shutdown();
        }
        IntStream.range(0, 5)
                .forEach(id -> assertThat(published)
                        .filteredOn(event -> event.startsWith(id + "-"))
                        .isEqualTo(IntStream.rangeClosed(1, 80)
                                .mapToObj(version -> id + "-" + version)
                                .toList()));
    }

    @Test
    void rowsOfOneTransactionKeepTheirOrderWhereverTheyAreStored() throws Exception {
        postgres.run("drop table outbox_event; " + SourceHarness.TABLE + " partition by hash (id);"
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
    void afterACrashAtAnyPointEachRowIsPublishedOnce() throws Exception {
        int point = 0;
        for (boolean crashed = true; crashed; point++) {
            postgres.run("delete from outbox_event");
            insert("a", "b", "c");
            List<String> published = new ArrayList<>();
            Map<String, Object> offset;
            try (CrashPointProxy proxy = new CrashPointProxy(postgres.server().port(), "UNBOUNDED", point);
                    SourceHarness source = start("connection.url", url(proxy.port()), "batch.size", "2")) {
                published.addAll(source.drain());
                offset = source.offset(BatchOffset.PARTITION);
                crashed = proxy.crashed();
            }
            try (SourceHarness next = new SourceHarness(SourceHarness.config(postgres), offset)) {
                published.addAll(next.drain());
            }
            assertThat(published).as("crash at point %d", point).containsExactly("a", "b", "c");
        }
        assertThat(point).isGreaterThan(20);
    }

    @Test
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
    void aBatchIsBoundedInBytesAndALargerRowIsNamedAndStaysUnmarked() throws Exception {
        insert("a".repeat(400), "b".repeat(400), "c".repeat(400), "ü".repeat(500), "e");
        String id = postgres.rows("select id from outbox_event where length(type) = 500")
                .get(0);
        try (SourceHarness source = start("batch.max.bytes", "1000")) {
            assertThat(source.confirm(source.poll())).hasSize(2);
            assertThat(source.confirm(source.poll())).hasSize(1);
            assertThatThrownBy(source::poll).hasMessageContainingAll(id, "1063 bytes", "batch.max.bytes");
        }
        assertThat(unpublished()).containsExactly("e", "ü".repeat(500));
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
    void aBooleanCanBeTheMark() throws Exception {
        postgres.run("alter table outbox_event add sent boolean;"
                + " insert into outbox_event (type, sent) values ('a', null), ('b', true), ('c', false)");
        try (SourceHarness source = start("published.column", "sent")) {
            assertThat(source.drain()).containsExactly("a", "c");
        }
        assertThat(postgres.count("outbox_event where sent")).isEqualTo(3);
    }

    @Test
    void onlyRowsThatWereMarkedBeforeTheRetentionAreRemoved() throws Exception {
        postgres.run("""
                insert into outbox_event (type, published_at) select 'old', now() - interval '61 min' from generate_series(1, 5001);
                insert into outbox_event (type, created_at, published_at)
                values ('recent', '2020-01-01', now() - interval '50 min'), ('waiting', '2020-01-01', null)""");
        try (SourceHarness source = start("published.retention.ms", "3600000")) {
            List<SourceRecord> records = source.poll();
            await().atMost(Duration.ofSeconds(50)).until(() -> postgres.count("outbox_event where type = 'old'") == 0);
            assertThat(postgres.count("outbox_event")).isEqualTo(2);
            source.confirm(records);
        }
    }

    @Test
    void aSecondConnectorIsRefusedUntilTheOutboxIsHandedOver() throws Exception {
        try (SourceHarness first = start();
                SourceHarness second = start("name", "second");
                SourceHarness successor = start("name", "successor")) {
            first.drain();
            insert("a");
            assertThatThrownBy(second::poll).hasMessageContaining("connector relay publishes outbox_event");

            postgres.run("delete from outbox_source_owners");
            assertThatThrownBy(first::poll).hasMessageContaining("no longer names this connector");
            assertThat(successor.drain()).containsExactly("a");
        }
    }

    @Test
    void anOutageIsWaitedOutAndShown() throws Exception {
        postgres.run("insert into outbox_event (type, created_at) values ('a', now() - interval '1 hour')");
        try (TcpProxy proxy = new TcpProxy(postgres.server().port());
                SourceHarness source = start("connection.url", url(proxy.port()))) {
            proxy.disconnect();
            assertThat(source.poll()).isEmpty();
            proxy.restore();
            assertThat(source.confirm(source.poll())).containsExactly("a");
            proxy.disconnect();
            insert("b");
            assertThat(source.poll()).isEmpty();
            assertThat(source.metric("waiting")).isOne();
            assertThat(source.metric("oldest-unpublished-age-ms")).isBetween(3_600_000L, 3_700_000L);
            assertThat(OutboxStatus.read(SourceHarness.config(postgres)).line())
                    .matches("2 unpublished rows in public.outbox_event, the oldest for 36.. s");

            proxy.restore();
            assertThat(source.drain()).containsExactly("b");
            assertThat(source.metric("waiting")).isZero();
            assertThat(source.metric("oldest-unpublished-age-ms")).isZero();
            assertThat(source.metric("rows-published-total")).isEqualTo(2);
        }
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

    private static SourceHarness start(String... options) {
        return new SourceHarness(SourceHarness.config(postgres, options), Map.of());
    }

    private static String url(int port) {
        return "jdbc:postgresql://127.0.0.1:" + port + "/" + postgres.name();
    }

    /** Inserts rows in one transaction, each with its own statement. */
    private static void insert(String... types) {
        postgres.run(Stream.of(types)
                .map(type -> "insert into outbox_event (type) values ('" + type + "');")
                .collect(joining("", "begin;", "commit")));
    }

    private static List<String> unpublished() {
        return postgres.rows("select type from outbox_event where published_at is null order by type");
    }
}
