package io.effectivelyonce.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.effectivelyonce.localstack.PostgresExtension;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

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

    /** A session reports its counts when it ends. */
    @Override
    long rowsReadBy(String table, Work poll) throws Exception {
        poll.run();
        await().atMost(Duration.ofSeconds(50))
                .until(() ->
                        postgres.count("pg_stat_user_tables where relname = '" + table + "' and n_tup_upd > 0") == 1);
        return Long.parseLong(postgres.rows(
                        "select seq_tup_read + idx_tup_fetch from pg_stat_user_tables where relname = '" + table + "'")
                .get(0));
    }

    @Test
    void aNameWhoseCapitalsWereFoldedGetsItsSpelling() {
        run("create table \"OutboxEvent\" (id int primary key, created_at timestamp, published_at timestamp)");

        String spelling = tableProblem("table.name", "OutboxEvent").replaceFirst(".*set table.name=", "");

        assertThat(spelling).isEqualTo("public.\"OutboxEvent\"");
        assertThat(problems("table.name", spelling)).isEmpty();
    }

    @Test
    void allAdviceCanBeFollowedOnAPartitionedTableWhoseApplicationMayOnlyInsert() throws Exception {
        run("""
                create table outbox_event (id {uuid} primary key, type text, created_at timestamptz default clock_timestamp(),
                  published_at timestamptz) partition by hash (id);
                create table even partition of outbox_event for values with (modulus 2, remainder 0);
                create table odd partition of outbox_event for values with (modulus 2, remainder 1);
                insert into outbox_event (type) select generate_series(1, 8);
                create role shop; grant insert on outbox_event to shop""");
        String[] options = follow("out of order", "published.retention.ms", "60000");
        assertThat(advice(options)).hasSize(2).allSatisfy(postgres::run);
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
        assertThat(advice(options)).singleElement().asString().endsWith("(\"created_at\") WHERE (status = 'new')");

        run("create index on outbox_event (status, created_at)");
        assertThat(advice(options)).isEmpty();
    }
}
