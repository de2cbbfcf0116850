package io.effectivelyonce.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.effectivelyonce.database.Sql;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Compares a table and an index with the table that they follow through Debezium. */
class VerifyRowsIT extends AbstractVerifyIT {
    private static final Map<String, String> WITH_SCHEMAS = Map.of(
            "key.converter", "org.apache.kafka.connect.json.JsonConverter",
            "value.converter", "org.apache.kafka.connect.json.JsonConverter",
            "value.converter.replace.null.with.default", "false");

    @BeforeEach
    void followATable() throws SQLException {
        sql("""
                create table NAME (tenant text, id int, total numeric(12,2) default 10.50, ratio real default 0.1,
                  paid boolean default true, day date default '2026-03-04', at time default '10:00:00.5',
                  placed timestamptz default '2026-03-04 10:00:00.123456+02', seen timestamp default '2026-03-04 10:00',
                  doc jsonb default '{"b": 1.0, "a": ["x", "ü"]}', raw bytea default '\\x00ff', tags text[] default '{a}',
                  token uuid default gen_random_uuid(), note text, primary key (tenant, id));
                insert into NAME (tenant, id) select 'a|' || n % 3, n from generate_series(1, 1200) n""");
        stack.servers.kafka().createTopic(name + ".public." + name, 2);
        config.putAll(WITH_SCHEMAS);
        set(
                "topics=NAME.public.NAME",
                "version.from=offset",
                "transforms=unwrap",
                "transforms.unwrap.type=io.debezium.transforms.ExtractNewRecordState",
                "transforms.unwrap.delete.tombstone.handling.mode=tombstone");
        Map<String, String> source = debezium();
        source.putAll(WITH_SCHEMAS);
        connect().put(source(), source);
    }

    @Test
    void aTableIsEqualWhileItIsWrittenAndATruncateAndAChangedValueAreFound() throws Exception {
        useDatabase("connection.");
        set(
                "connector.class=DedupeJdbcSink",
                "table.name.format=NAME_copy",
                "insert.mode=upsert",
                "pk.mode=record_key");
        set("delete.enabled=true", "auto.create=true", "version.column=kafka_offset", "dedupe.mode=none");
        deploy();
        await().atMost(LIMIT).untilAsserted(() -> verify("NAME --rows", 0, "equal=1200"));

        AtomicBoolean writing = new AtomicBoolean(true);
        FutureTask<Integer> application = new FutureTask<>(() -> write(writing));
        new Thread(application).start();
        try {
            run("verify NAME --rows").exits(0);
        } finally {
            writing.set(false);
        }
        assertThat(application.get()).isPositive();

        sql("update NAME_copy set total = 99.99 where id = 700; delete from NAME_copy where id = 701");
        verify("NAME --rows", 1, "equal=1198 missing=1 different=1")
                .prints("it differs in total", "/offsets")
                .hides("99.99");
        run("verify NAME --rows --values").exits(1).prints("a|1, 700", "copy.total = 99.99", "source.total = 10.50");
        connect().stop(source());
        verify("NAME --rows", 1, "equal=1198 cannot-know=2").prints(source() + " hasn't caught up");
        takeASnapshot();
        await().atMost(LIMIT).untilAsserted(() -> verify("NAME --rows", 0, "equal=1200"));

        sql("truncate NAME");
        verify("NAME --rows", 1, "extra=1200");

        set("when.in=a");
        run("verify " + configFile() + " --rows").exits(1).prints("can't be compared", "when.in");
    }

    @Test
    void aDeletedDocumentAndWhatALostSlotHasMissedAreFoundInAnIndex() throws Exception {
        set("connector.class=VersionedElasticsearchSinkConnector", "index.name.format=${topic.table}");
        set("connection.url=" + stack.servers.elasticsearch().url(), "behavior.on.null.values=delete");
        deploy();
        await().atMost(LIMIT)
                .untilAsserted(() -> verify("NAME --rows", 0, "equal=1200").prints("Not compared: tags"));

        connect().stop(source());
        await().atMost(LIMIT).ignoreExceptions().untilAsserted(() -> sql("select pg_drop_replication_slot('NAME')"));
        sql(
                "insert into NAME (tenant, id) values ('b', 1); update NAME set note = 'x' where id = 2; delete from NAME where id = 3");
        deleteDocument("4%7Ca%5C%7C1");
        verify("NAME --rows", 1, "equal=1197 missing=2 extra=1 different=1").prints("it differs in note");

        takeASnapshot();
        deleteDocument("3%7Ca%5C%7C0");
        await().atMost(LIMIT).untilAsserted(() -> verify("NAME --rows", 0, "equal=1200"));
    }

    /** Leaves as many rows as it has found. */
    private int write(AtomicBoolean writing) throws SQLException {
        int rounds = 0;
        try (Connection connection = stack.database.connection()) {
            for (; writing.get(); rounds++) {
                Sql.run(connection, "update " + name + " set paid = not paid where id < 4");
                Sql.run(connection, "delete from " + name + " where id = 9");
                Sql.run(connection, "select pg_sleep(0.01)");
                Sql.run(connection, "insert into " + name + " (tenant, id) values ('a|0', 9)");
            }
        }
        return rounds;
    }

    private void takeASnapshot() {
        connect().resetOffsets(source());
        connect().resume(source());
    }
}
