package io.effectivelyonce.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.Prerequisites;
import io.effectivelyonce.localstack.database.Database;
import io.effectivelyonce.localstack.elasticsearch.ElasticsearchVersion;
import io.effectivelyonce.localstack.mysql.MySqlVersion;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares a table and an index with the table that they follow through Debezium. */
class VerifyRowsIT extends AbstractVerifyIT {
    private static final Map<String, String> WITH_SCHEMAS = Map.of(
            "key.converter", "org.apache.kafka.connect.json.JsonConverter",
            "value.converter", "org.apache.kafka.connect.json.JsonConverter",
            "value.converter.replace.null.with.default", "false");

    @TempDir
    private Path folder;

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
    void aTableIsEqualWhileItIsWrittenAndAChangedValueAndATruncateAreFoundAndRepaired() throws Exception {
        useDatabase("connection.");
        followIntoATable();
        differencesAreFoundAndRepaired(stack.database);

        set("when.in=a");
        run("verify " + configFile() + " --rows").exits(1).prints("can't be compared", "when.in");
    }

    /** The build has MariaDB in {@link VerifyTablesIT}. */
    @Test
    @Tag("slow")
    void theSameHoldsForATableInMariaDb() throws Exception {
        Prerequisites.require(MySqlVersion.MARIADB.isAvailable(), MySqlVersion.MARIADB.missing());
        try (LocalStack own = LocalStack.in(folder).mysql(MySqlVersion.MARIADB).start()) {
            Database copy = own.mysql().database("copy");
            set(
                    "connection.url=" + copy.jdbcUrl(),
                    "connection.user=" + own.mysql().user(),
                    "connection.password=" + own.mysql().password());
            set("fields.whitelist=tenant,id,total,ratio,paid,day,placed,seen,doc,raw,token,note");
            followIntoATable();
            differencesAreFoundAndRepaired(copy);
            connect().delete(name);
        }
    }

    @Test
    void anIndexIsEqualWhileItIsWrittenAndADeletedDocumentAndALostSlotAreFoundAndRepaired() throws Exception {
        differencesAreFoundAndRepairedInAnIndex(stack.servers.elasticsearch().url());
    }

    @Test
    @Tag("slow")
    void theSameHoldsForOpenSearch() throws Exception {
        try (LocalStack own = LocalStack.in(folder)
                .elasticsearch(node -> node.line(ElasticsearchVersion.OPENSEARCH_2))
                .start()) {
            differencesAreFoundAndRepairedInAnIndex(own.elasticsearch().url());
            connect().delete(name);
        }
    }

    private void followIntoATable() {
        set(
                "connector.class=DedupeJdbcSink",
                "table.name.format=NAME_copy",
                "insert.mode=upsert",
                "pk.mode=record_key");
        set("delete.enabled=true", "auto.create=true", "version.column=kafka_offset", "dedupe.mode=none");
        deploy();
    }

    private void differencesAreFoundAndRepaired(Database copy) throws Exception {
        String table = name + "_copy";
        awaitEqual(1200);
        whileWriting(() -> run("verify NAME --rows").exits(0));

        copy.run("update " + table + " set total = 99.99 where id = 700", "delete from " + table + " where id = 701");
        Run found = verify("NAME --rows", 1, "equal=1198 missing=1 different=1")
                .prints("it differs in total")
                .hides("99.99");
        run("verify NAME --rows --values").exits(1).prints("a|1, 700", "copy.total = 99.99", "source.total = 10.50");
        connect().stop(source());
        verify("NAME --rows", 1, "equal=1198 cannot-know=2").prints(source() + " hasn't caught up");
        takeTheSnapshotAdvisedBy(found);
        awaitEqual(1200);

        sql("truncate NAME; insert into NAME (tenant, id) values ('b', 1)");
        await().atMost(LIMIT).until(() -> copy.rows("select id from " + table).size() == 1201);
        found = verify("NAME --rows", 1, "equal=1 extra=1200").prints("delete all of the copy's rows");
        copy.run("delete from " + table);
        takeTheSnapshotAdvisedBy(found);
        awaitEqual(1);
    }

    private void differencesAreFoundAndRepairedInAnIndex(String url) throws Exception {
        set("connector.class=VersionedElasticsearchSinkConnector", "index.name.format=${topic.table}");
        set("connection.url=" + url, "behavior.on.null.values=delete");
        deploy();
        awaitEqual(1200);
        whileWriting(() -> run("verify NAME --rows").exits(0).prints("Not compared: tags"));
        awaitEqual(1200);

        connect().stop(source());
        await().atMost(LIMIT).ignoreExceptions().untilAsserted(() -> sql("select pg_drop_replication_slot('NAME')"));
        sql(
                "insert into NAME (tenant, id) values ('b', 1); update NAME set note = 'x' where id = 2; delete from NAME where id = 3");
        deleteDocument("4%7Ca%5C%7C1");
        Run found = verify("NAME --rows --values", 1, "equal=1197 missing=2 extra=1 different=1")
                .prints("it differs in note", "delete it from " + name, "a|0, 3");

        takeTheSnapshotAdvisedBy(found);
        deleteDocument("3%7Ca%5C%7C0");
        awaitEqual(1200);
    }

    private void awaitEqual(int rows) {
        await().atMost(LIMIT).untilAsserted(() -> verify("NAME --rows", 0, "equal=" + rows));
    }

    private void whileWriting(Runnable check) throws Exception {
        AtomicBoolean writing = new AtomicBoolean(true);
        FutureTask<Integer> application = new FutureTask<>(() -> write(writing));
        new Thread(application).start();
        try {
            check.run();
        } finally {
            writing.set(false);
        }
        assertThat(application.get()).isPositive();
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

    private void takeTheSnapshotAdvisedBy(Run found) {
        found.prints("PUT %1$s/stop, DELETE %1$s/offsets, PUT %1$s/resume".formatted("/connectors/" + source()));
        connect().stop(source());
        connect().resetOffsets(source());
        connect().resume(source());
    }
}
