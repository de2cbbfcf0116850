package io.effectivelyonce.source;

import static io.effectivelyonce.sink.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.localstack.Sampled;
import io.effectivelyonce.sink.testing.LogCapture;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.modulith.events.IncompleteEventPublications;
import org.springframework.transaction.support.TransactionTemplate;

@Sampled
class PostgresExistingOutboxIT extends AbstractExistingOutboxIT {
    @RegisterExtension
    static final PostgresExtension postgres =
            new PostgresExtension("create type \"Status\" as enum ('PENDING', 'SENT', 'FAILED')");

    PostgresExistingOutboxIT() {
        super(postgres);
    }

    @Override
    String sql(String text) {
        return text.replace("{serial}", "bigserial")
                .replace("{time}", "timestamp(3)")
                .replace("{uuid}", "uuid default gen_random_uuid()")
                .replace("{enum}", "\"Status\"");
    }

    @Override
    String fileOf(String table) {
        return postgres.rows("select pg_relation_filenode('" + table + "')").get(0);
    }

    @Override
    String triggerThatMarksNewRows() {
        return """
                create function stamp() returns trigger language plpgsql as $$ begin new.published_at = '2020-01-01'; return new; end $$;
                create trigger stamp before insert on outbox_event for each row execute function stamp()""";
    }

    @Override
    String dropPrimaryKey(String name) {
        return "drop constraint " + name;
    }

    /** A session reports its counts when it ends. */
    @Override
    long rowsReadBy(String table, Work poll) throws Exception {
        poll.run();
        await().until(() ->
                postgres.count("pg_stat_user_tables where relname = '" + table + "' and n_tup_upd > 0") == 1);
        return Long.parseLong(postgres.rows(
                        "select seq_tup_read + idx_tup_fetch from pg_stat_user_tables where relname = '" + table + "'")
                .get(0));
    }

    @Test
    void refusesRowsThatAreDeletedAtOnce() throws Exception {
        run("create table outbox_event (id bigserial primary key, type text, published_at timestamptz)");
        assertThat(problems("order.column", "id")).isEmpty();

        run("insert into outbox_event (type) select 'gone' from generate_series(1, 5000); delete from outbox_event");
        await().until(() ->
                postgres.count("pg_stat_user_tables where relname = 'outbox_event' and n_tup_del > 0") == 1);
        run("insert into outbox_event (type) select 'kept' from generate_series(1, 101)");
        assertThat(problems("order.column", "id")).isEmpty();

        run("delete from outbox_event");
        assertTakeoverRefused("about as many deletes as inserts", "order.column", "id");
    }

    @Test
    void acceptsRoleThatCannotReadStatistics() {
        run("""
                create table outbox_event (id bigserial primary key, type text, published_at timestamptz);
                create role no_statistics login password 'secret'; grant all on outbox_event to no_statistics;
                grant all on schema public to no_statistics; revoke select on pg_stat_user_tables from public""");

        assertThat(problems("order.column", "id", "connection.user", "no_statistics", "connection.password", "secret"))
                .isEmpty();
    }

    @Test
    void aMarkFromTheDefaultOfADomainDeletesNothing() throws Exception {
        run("""
                create domain stamp as timestamptz default '2020-01-01';
                create table outbox_event (id bigserial primary key, type text, published_at stamp);
                insert into outbox_event (type) values ('never sent')""");

        cleanUp("order.column", "id");

        assertThat(postgres.count("outbox_event")).isOne();
    }

    @Test
    void aRowOfAnInheritingTableIsNotDeletedForAnotherWithTheSameKey() throws Exception {
        run("""
                create table outbox_event (id bigint primary key, type text, published_at timestamptz);
                create table one () inherits (outbox_event); create table other () inherits (outbox_event);
                insert into one values (1, 'old', '2020-01-01'), (2, 'new', null);
                insert into other values (1, 'held', null), (2, 'held', null)""");
        String[] options = {"order.column", "id", "pending.condition", "type <> 'held'", "published.retention.ms", "0"};

        cleanUp(options);
        try (SourceHarness source = start(options)) {
            assertThat(source.drain()).containsExactly("new");
        }

        assertThat(postgres.rows("select type from outbox_event")).containsExactly("held", "held");
    }

    @Test
    void anIndexWhoseBuildHasFailedIsNamedUntilItIsDropped() {
        run("""
                create table outbox_event (id bigserial primary key, type text, published_at timestamptz);
                create index on outbox_event (id) where published_at is null; insert into outbox_event (type) values ('a'), ('a')""");
        assertThatThrownBy(() -> run("create unique index concurrently broken on outbox_event (type)"))
                .rootCause()
                .hasMessageContaining("broken");

        assertThat(advice("order.column", "id"))
                .containsExactly("DROP INDEX CONCURRENTLY public.broken;")
                .allSatisfy(postgres::run);

        assertThat(advice("order.column", "id")).isEmpty();
    }

    @Test
    void aNameWhoseCapitalsWereFoldedGetsItsSpelling() {
        run("create table \"OutboxEvent\" (id int primary key, created_at timestamp, published_at timestamp)");

        String spelling = tableProblem("table.name", "OutboxEvent").replaceFirst(".*set table.name=", "");

        assertThat(spelling).isEqualTo("public.\"OutboxEvent\"");
        assertThat(problems("table.name", spelling)).isEmpty();
    }

    @Test
    void givesWorkingAdviceForPartitionedTable() throws Exception {
        run("""
                create table outbox_event (id {uuid} primary key, type text, created_at timestamptz default clock_timestamp(),
                  published_at timestamptz) partition by hash (id);
                create table even partition of outbox_event for values with (modulus 2, remainder 0);
                create table odd partition of outbox_event for values with (modulus 2, remainder 1);
                insert into outbox_event (type) select generate_series(1, 8);
                create role shop; grant insert on outbox_event to shop""");
        String[] options = follow("out of order", "published.retention.ms", "60000");
        List<String> steps = advice(options);
        assertThat(steps).hasSize(6).allMatch(step -> step.contains("CONCURRENTLY") || step.contains("lock_timeout"));
        steps.stream().filter(step -> step.contains("CONCURRENTLY")).forEach(postgres::run);
        long built = postgres.count("pg_class where relkind = 'i'");
        steps.stream().filter(step -> !step.contains("CONCURRENTLY")).forEach(postgres::run);
        assertThat(postgres.count("pg_class where relkind = 'i'"))
                .as("the table's indexes adopt those of the partitions")
                .isEqualTo(built);
        run("set role shop; insert into outbox_event (type) values (9); reset role");

        assertThat(advice(options)).isEmpty();
        try (SourceHarness source = start(options)) {
            assertThat(String.join("", source.drain())).isEqualTo("123456789");
        }
    }

    @Test
    void anIndexCountsOnlyIfItsConditionCoversThePendingRows() {
        run("create table outbox_event (id bigserial primary key, status text, created_at timestamptz);"
                + " create index on outbox_event (created_at) where status = 'failed'");
        String[] options = {"pending.condition", "status = 'new'", "published.assignments", "status = 'sent'"};
        assertThat(advice(options)).singleElement().asString().endsWith("(\"created_at\") WHERE (status = 'new');");

        run("create index on outbox_event (status, created_at)");
        assertThat(advice(options)).isEmpty();
    }

    @Test
    void adviceThatCannotBeGivenDoesNotKeepTheTaskFromPublishing() throws Exception {
        run("""
                create table outbox_event (id bigserial primary key, type text, created_at timestamptz, published_at timestamptz);
                insert into outbox_event (type) values ('a');
                create role relay login password 'relay'; grant all on outbox_event to relay; grant all on schema public to relay;
                revoke select on pg_catalog.pg_sequence from public""");

        try (LogCapture log = new LogCapture();
                SourceHarness source = start("connection.user", "relay", "connection.password", "relay")) {
            assertThat(source.drain()).containsExactly("a");
            assertThat(log.text()).contains("could not check the outbox");
        }
    }

    @Test
    void aConditionThatFailsOnlyForPublishedRowsIsAccepted() {
        run("""
                create table outbox_event (id bigserial primary key, payload text, created_at timestamptz, published_at timestamptz);
                insert into outbox_event (payload, published_at) values ('erased', now())""");
        String[] options = {"pending.condition", "payload::jsonb ->> 'to' = 'kafka'"};

        assertThat(problems(options)).isEmpty();
        assertThat(notes(options)).anyMatch(note -> note.contains("could not be counted"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"update", "delete"})
    void publishesModulithEventsOnce(String completion) throws Exception {
        postgres.run(PollingGuide.table());
        Map<String, Object> properties = new HashMap<>(MODULITH);
        properties.put("spring.modulith.events.completion-mode", completion);
        List<String> orders = IntStream.range(0, 10).mapToObj(i -> "order-" + i).toList();

        try (ConfigurableApplicationContext shop =
                SpringApplications.start(postgres, properties, ModulithShop.class, ModulithShop.OutboxWriter.class)) {
            TransactionTemplate transactions = shop.getBean(TransactionTemplate.class);
            for (String order : orders) {
                transactions.executeWithoutResult(transaction -> {
                    shop.publishEvent(new ModulithShop.OrderPaid(order));
                    transaction.setRollbackOnly();
                });
                transactions.executeWithoutResult(transaction -> shop.publishEvent(new ModulithShop.OrderPaid(order)));
            }
            assertThat(postgres.count("event_publication where completion_date is null"))
                    .isEqualTo(orders.size());
            // Modulith completes its rows although no source has run, which is why they can't be polled.
            await().until(() -> {
                shop.getBean(IncompleteEventPublications.class).resubmitIncompletePublications(publication -> true);
                return postgres.count("event_publication where completion_date is null") == 0;
            });
        }

        try (SourceHarness source = start(PollingGuide.inTurn(PollingGuide.connector()))) {
            assertThat(source.drainThroughTransform())
                    .map(event -> event.key().toString())
                    .isEqualTo(orders);
        }
        Path listener = Path.of(
                System.getProperty("project.root"),
                "outbox-source/src/test/java/io/effectivelyonce/source/ModulithShop.java");
        assertThat(Files.readString(listener))
                .containsIgnoringWhitespaces(PollingGuide.recipe("Spring Modulith", "java"));
    }

    @Test
    void findsCacheOfUnownedSequence() {
        run("""
                create sequence numbers cache 20;
                create table outbox_event (id bigint primary key default nextval('numbers'), published_at timestamptz);
                create index on outbox_event (id) where published_at is null""");

        assertThat(tableProblem("order.column", "id")).contains("caches numbers", "CACHE 1");
        assertThat(problems("order.column", "id", "accept.risks", "existing-outbox-table"))
                .isEmpty();
        assertThat(advice("order.column", "id"))
                .singleElement()
                .satisfies(sql -> assertThat(sql).contains("ALTER SEQUENCE numbers CACHE 1"), postgres::run);
        assertThat(problems("order.column", "id")).isEmpty();
        assertThat(advice("order.column", "id")).isEmpty();
    }
}
