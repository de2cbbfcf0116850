package io.effectivelyonce.cli.verify;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.time.DayOfWeek.MONDAY;
import static java.time.DayOfWeek.SUNDAY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.effectivelyonce.cli.Run;
import io.effectivelyonce.cli.SecuredStack;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.Prerequisites;
import io.effectivelyonce.localstack.database.Database;
import io.effectivelyonce.localstack.elasticsearch.ElasticsearchVersion;
import io.effectivelyonce.localstack.mysql.MySqlVersion;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.DayOfWeek;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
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

    /** A type, a value in which # is a seeded number, and the smallest change of the column $. */
    private static final String TYPES = """
            smallint | # | $ + 1
            bigint | 9007199254740992 + # | $ + 1
            numeric(30,12) | #.5 | $ + 0.000000000001
            numeric | #.10 | $ + 1e-20
            real | 1230000 + # | $ + 1
            real | 'Infinity' | 3e38
            double precision | # / 7.0 | $ * 1.0000000000000003
            double precision | '-Infinity' | 'Infinity'
            boolean | # % 2 = 0 | not $
            text | 'ü #' | $ || ' '
            varchar(9) | 'a#' | upper($)
            char(8) | 'a#' | ' ' || $
            uuid | md5('#')::uuid | md5('')::uuid
            bytea | int4send(#) | $ || '\\x00'::bytea
            date | date '2000-01-01' + # | $ + 1
            date | 'infinity' | '2020-01-01'
            time | time '00:00' + interval '# ms' | $ + interval '1 us'
            timetz | timetz '10:00+05:30' + interval '# ms' | $ + interval '1 us'
            timestamp | timestamp '1969-12-31' + interval '# min' | $ + interval '1 us'
            timestamp | 'infinity' | '2020-01-01'
            timestamptz | timestamptz '2026-03-29 02:00+02' + interval '# ms' | $ + interval '1 us'
            timestamptz | '-infinity' | 'infinity'
            interval | interval '1 mon 2 days # s' | $ + interval '1 us'
            json | '{"a": #, "b": [1.0]}' | '{"a": "1", "b": [1.0]}'
            jsonb | '{"a": #}' | $ || '{"b": null}'
            inet | '10.0.0.1'::inet + # | $ + 1
            int[] | array[#, null] | $ || 0
            text | null | ''""";

    /** Keeps the application from writing faster than this machine can copy. */
    private static final String AWAIT_THE_COPY = """
            do $$ begin
              while exists (select from NAME s join NAME_copy c using (tenant, id) where s.count <> c.count) loop
                perform pg_sleep(0.05);
              end loop;
            end $$""";

    @TempDir
    private Path folder;

    @BeforeEach
    void configureTheSink() {
        config.putAll(WITH_SCHEMAS);
        set(
                "topics=NAME.public.NAME",
                "version.from=offset",
                "transforms=unwrap",
                "transforms.unwrap.type=io.debezium.transforms.ExtractNewRecordState",
                "transforms.unwrap.delete.tombstone.handling.mode=tombstone");
    }

    /** Creates the source table and starts Debezium. The CLI reads 1,000 rows at a time. */
    private void captureATable(int rows) throws SQLException {
        sql("""
                create table NAME (tenant text, id int, total numeric(12,2) default 10.50, ratio real default 0.1,
                  paid boolean default true, day date default '2026-03-04', at time default '10:00:00.5',
                  placed timestamptz default '2026-03-04 10:00:00.123456+02', seen timestamp default '2026-03-04 10:00',
                  doc jsonb default '{"b": 1.0, "a": ["x", "ü"]}', raw bytea default '\\x00ff', tags text[] default '{a}',
                  token uuid default gen_random_uuid(), note text, count bigint default 0, primary key (tenant, id));
                insert into NAME (tenant, id) select 'a|' || n % 3, n from generate_series(1, ROWS) n""".replace("ROWS", Integer.toString(rows)));
        stack.servers.kafka().createTopic(name + ".public." + name, 2);
        Map<String, String> source = debezium();
        source.putAll(WITH_SCHEMAS);
        connect().put(source(), source);
    }

    @Test
    void findsAndRepairsChangedTable() throws Exception {
        captureATable(1200);
        useDatabase("connection.");
        followIntoATable();
        differencesAreFoundAndRepaired(stack.database);
        anIncrementalSnapshotIsAdvisedIfDebeziumTakesNoOther();

        set("when.in=a");
        run("verify " + configFile() + " --rows").exits(1).prints("can't be compared", "when.in");
    }

    @Test
    void acceptsEmptyTableWhoseCopyHasYetToBeCreated() throws Exception {
        captureATable(0);
        useDatabase("connection.");
        followIntoATable();

        run("verify NAME --rows").exits(0).prints("No problems were found.", "because the table is empty");
    }

    @Test
    void failsIfOnlyTableIsLeftOut() throws Exception {
        captureATable(3);
        useDatabase("connection.");
        // The CLI must also log in with the spelling of psql.
        config.put("connection.url", config.get("connection.url").replace("jdbc:postgresql:", "postgres:"));
        followIntoATable();
        awaitEqual(3);
        run("verify NAME").exits(0);

        sql("alter table NAME_copy alter id type real");

        run("verify NAME").exits(1).prints("Nothing was checked.", "all of it, because a key of the type");

        String second = name + "-second";
        Map<String, String> other = new HashMap<>(config);
        other.putAll(Map.of("name", second, "table.name.format", name + "_second"));
        connect().put(second, other);
        try {
            awaitCommand().untilAsserted(() -> verify(second + " --rows", 0, "equal=3"));

            run("verify NAME " + second).exits(1).prints("all of it, because a key of the type");
        } finally {
            connect().delete(second);
        }

        Map<String, String> source = debezium();
        source.putAll(WITH_SCHEMAS);
        source.put("message.key.columns", "public." + name + ":tenant,id");
        connect().put(source(), source);

        run("verify NAME").exits(0).prints("all of it, because message.key.columns");
        run("verify NAME --rows").exits(1).prints("add: --leave-out public." + name);
    }

    @Test
    void nightlyScriptReportsOnlyFrozenCopy() throws Exception {
        captureATable(20);
        useDatabase("connection.");
        followIntoATable();
        awaitEqual(20);
        awaitStatus("idle");
        assertThat(nightlyScript(MONDAY)).isEqualTo("exit 0");
        sql("insert into NAME_copy (tenant, id) values ('extra', 0)");
        assertThat(nightlyScript(SUNDAY)).contains("1 extra").endsWith("exit 1");
        sql("delete from NAME_copy where id = 0");
        assertThat(conclusion(run("verify NAME --rows").exits(0)))
                .isEqualTo("20 correct, 0 wrong, 0 not checked. The replica matches its source.");
        assertThat(conclusion(run("verify --since " + Instant.now()).exits(0)))
                .contains("the table public." + name + ", whose rows without a record in the period")
                .doesNotContain("no known sink");

        sql("alter table NAME add region text default 'eu'");
        assertThat(run("verify").exits(1).out())
                .contains("why: the replica lacks the column region", "first: add region to " + name + "_copy")
                .contains("don't continue, but follow \"Reused offsets\"")
                .containsPattern("(?m)^" + name + " +different");
        sql("alter table NAME_copy add region text default 'eu'");
        verify("NAME --rows", 0, "equal=20");
        sql("alter table NAME drop region; alter table NAME_copy drop region");

        whileWriting(
                () -> verify("NAME --rows", 0, "equal=20"),
                "update NAME set count = count + 1",
                AWAIT_THE_COPY,
                "select pg_sleep(0.1)");
        awaitStatus("idle");
        sql("alter publication NAME drop table NAME");
        awaitEqual(20);
        sql("delete from NAME_copy where id > 10");
        whileWriting(
                () -> verify("NAME --rows", 1, "missing=10 different=10"),
                "update NAME set count = count + 1",
                "select pg_sleep(0.05)");
        assertThat(nightlyScript(MONDAY)).contains("20 wrong").endsWith("exit 1");
    }

    /**
     * Debezium and the sink make the copy, so this also shows that the values of each type arrive as they are compared.
     */
    @Test
    void comparesValuesOfEveryType() throws Exception {
        Random random = new Random(Long.getLong("seed", 22));
        List<String[]> types =
                TYPES.lines().map(line -> line.split(" +\\| ", -1)).toList();
        sql("create table NAME_types (code char(8), at timetz, row int, "
                + IntStream.range(0, types.size())
                        .mapToObj(i -> "c" + i + " " + types.get(i)[0])
                        .collect(Collectors.joining(", "))
                + ", primary key (code, at))");
        for (int row = 0; row < types.size(); row++) {
            String number = Integer.toString(1 + random.nextInt(9_999));
            sql("insert into NAME_types values ('k" + row + "', '10:00+02', " + row + ", "
                    + types.stream().map(type -> type[1].replace("#", number)).collect(Collectors.joining(", ")) + ")");
        }
        Map<String, String> source = debezium();
        source.putAll(WITH_SCHEMAS);
        source.putAll(Map.of("table.include.list", "public." + name + "_types", "interval.handling.mode", "string"));
        List.of("topic.prefix", "slot.name", "publication.name").forEach(option -> source.put(option, name + "_types"));
        connect().put(source(), source);
        sql(
                "create table NAME_copy (like NAME_types including indexes, kafka_offset bigint); alter table NAME_copy alter code type text");
        useDatabase("connection.");
        config.remove("topics");
        set("topics.regex=NAME_types[.]public[.].*", "consumer.override.metadata.max.age.ms=500");
        // JsonConverter would read an infinite float as 0
        set("value.converter=io.effectivelyonce.sink.json.ExactJsonConverter", "value.converter.schemas.enable=true");
        followIntoATable();
        awaitEqual(types.size());

        for (int i = 0; i < types.size(); i++) {
            sql("update NAME_copy set c" + i + " = " + types.get(i)[2].replace("$", "c" + i) + " where row = " + i);
        }
        verify("NAME --rows", 1, "different=" + types.size()).hides("the column");

        sql("create table NAME_unseen (id int primary key); insert into NAME_unseen values (1)");
        connect().stop(source());
        source.put("table.include.list", "public." + name + "_(types|unseen)");
        connect().put(source(), source);
        run("verify NAME --rows").exits(1).prints("public." + name + "_unseen");
        set("topics.regex=NAME_types[.]public[.]NAME_types");
        deploy();
        assertThat(conclusion(run("verify --since " + Instant.now())))
                .contains(name + "_unseen, which no known sink reads");
    }

    /**
     * Runs the manual's script where two versions of the command are unpacked, and returns its output and exit code.
     */
    private String nightlyScript(DayOfWeek day) throws Exception {
        Path opt = Files.createTempDirectory(folder, "opt");
        Files.createDirectories(opt.resolve("effectivelyonce-cli-0.9.0/bin/effectively-once"));
        Files.createSymbolicLink(opt.resolve("effectivelyonce-cli-0.10.0"), stack.cliHome());
        String page = Files.readString(SecuredStack.ROOT.resolve("docs/operating/monitoring.md"));
        String weekly = page.lines()
                .filter(line -> line.contains("$(date +%u)"))
                .findFirst()
                .orElseThrow();
        int begin = page.indexOf("#!/bin/sh");
        String script = page.substring(begin, page.indexOf("```", begin))
                .replace("exit $failed", weekly.replace("sink-tables", name) + "\nexit $failed")
                .replace("$(date +%u)", Integer.toString(day.getValue()))
                .replace("http://localhost:8083", stack.connectUrl())
                .replace("/opt/kafka/config/connect-distributed.properties", stack.securedWorkerConfig())
                .replace("/opt/effectivelyonce", opt + "/effectivelyonce");
        ProcessBuilder cron = new ProcessBuilder("sh", stack.file(script)).redirectErrorStream(true);
        cron.environment().keySet().retainAll(Set.of("PATH", "JAVA_HOME"));
        cron.environment()
                .putAll(Map.of(
                        "EFFECTIVELY_ONCE_USER",
                        SecuredStack.USER,
                        "EFFECTIVELY_ONCE_PASSWORD",
                        SecuredStack.PASSWORD,
                        "TZ",
                        "Asia/Tokyo",
                        "JAVA_OPTS",
                        stack.javaOptions()));
        Process process = cron.start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8) + "exit " + process.waitFor();
        Files.delete(opt.resolve("effectivelyonce-cli-0.10.0"));
        return output;
    }

    /** The build has MariaDB in {@link VerifyTablesIT}. */
    @Test
    @Tag("slow")
    void theSameHoldsForATableInMariaDb() throws Exception {
        Prerequisites.require(MySqlVersion.MARIADB.isAvailable(), MySqlVersion.MARIADB.missing());
        captureATable(1200);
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
    void findsAndRepairsChangedIndex() throws Exception {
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

    /** Together the documents exceed what the CLI reads of one response. */
    @Test
    void comparesLargeDocuments() throws Exception {
        compareDocumentsOfOneMegabyte(20, this::run);
    }

    @Test
    @Tag("slow")
    void comparesMoreThanHeapHolds() throws Exception {
        compareDocumentsOfOneMegabyte(300, line -> stack.runWithOptions(line, SecuredStack.SHORT_LIVED + " -Xmx256m"));
    }

    private void compareDocumentsOfOneMegabyte(int rows, Function<String, Run> cli) throws Exception {
        sql("create table NAME (id int primary key, body text); insert into NAME select n, repeat(md5(n::text), 31250)"
                + " from generate_series(1, " + rows + ") n");
        stack.servers.kafka().createTopic(name + ".public." + name, 2);
        Map<String, String> source = debezium();
        source.putAll(WITH_SCHEMAS);
        source.putAll(Map.of("snapshot.fetch.size", "10", "max.batch.size", "10", "max.queue.size", "20"));
        connect().put(source(), source);
        set("connector.class=VersionedElasticsearchSinkConnector", "index.name.format=${topic.table}");
        set("connection.url=" + stack.servers.elasticsearch().url(), "behavior.on.null.values=delete");
        inIndex("PUT", "", "{\"mappings\":{\"enabled\":false}}");
        deploy();
        awaitCommand().untilAsserted(() -> {
            inIndex("POST", "/_refresh", "");
            assertThat(get(name + "/_count")).contains("\"count\":" + rows + ",");
        });

        String verify = "verify --json " + name;
        assertThat(counts(cli.apply(verify).exits(0))).isEqualTo("applied=" + rows);
        assertThat(counts(cli.apply(verify + " --rows").exits(0))).isEqualTo("equal=" + rows);
        // Debezium doesn't publish this, so only the index has large values.
        sql("truncate NAME");
        assertThat(counts(cli.apply(verify + " --rows").exits(1))).isEqualTo("extra=" + rows);
    }

    private void followIntoATable() {
        set(
                "connector.class=DedupeJdbcSink",
                "table.name.format=NAME_copy",
                "insert.mode=upsert",
                "pk.mode=record_key");
        set("delete.enabled=true", "auto.create=true", "version.column=kafka_offset", "dedupe.mode=none");
        set("event.id.from=topic,partition,offset,"); // the sink ignores a trailing comma, so the CLI must too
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
        copy.run("insert into " + table + " (tenant, id) values ('ü''', 0)");
        verify("NAME --rows", 1, "equal=1 extra=1201")
                .prints("only if the source has deleted it, take a backup and delete it")
                .hides("DELETE FROM");
        List<String> deletes = run("verify NAME --rows --values --json").json().findValuesAsText("delete");
        copy.run(deletes.toArray(String[]::new));
        awaitEqual(1);
    }

    private void anIncrementalSnapshotIsAdvisedIfDebeziumTakesNoOther() throws SQLException {
        sql("create table NAME_signals (id text primary key, type text, data text)");
        sql("alter publication NAME add table NAME_signals; delete from NAME_copy");
        Map<String, String> source = debezium();
        source.putAll(WITH_SCHEMAS);
        source.putAll(Map.of("snapshot.mode", "no_data", "signal.data.collection", "public." + name + "_signals"));
        connect().stop(source());
        connect().put(source(), source);
        connect().resume(source());

        awaitCommand()
                .untilAsserted(() -> verify("NAME --rows", 1, "missing=1")
                        .prints("take an incremental snapshot of public." + name)
                        .hides("DELETE"));
        sql("insert into NAME_signals values ('1', 'execute-snapshot', '{\"data-collections\": [\"public.NAME\"]}')");
        awaitEqual(1);
    }

    private void differencesAreFoundAndRepairedInAnIndex(String url) throws Exception {
        captureATable(1200);
        set("connector.class=VersionedElasticsearchSinkConnector", "index.name.format=${topic.table}");
        set("connection.url=" + url, "behavior.on.null.values=delete");
        deploy();
        awaitEqual(1200);
        whileWriting(() ->
                run("verify NAME --rows").exits(0).prints("the column tags").hides("matches its source"));
        awaitEqual(1200);

        connect().stop(source());
        await().atMost(LIMIT).ignoreExceptions().untilAsserted(() -> sql("select pg_drop_replication_slot('NAME')"));
        sql(
                "insert into NAME (tenant, id) values ('b', 1); update NAME set note = 'x' where id = 2; delete from NAME where id = 3");
        deleteDocument("4%7Ca%5C%7C1");
        Run found = verify("NAME --rows --values", 1, "equal=1197 missing=2 extra=1 different=1")
                .prints("it differs in note", "take a backup and delete it from " + name, "a|0, 3");

        connect().requestResume(source());
        awaitCommand()
                .untilAsserted(() -> run("status " + source())
                        .exits(1)
                        .prints("slot " + name + " is gone", "#after-a-failover-of-the-source"));
        takeTheSnapshotAdvisedBy(found);
        deleteDocument("3%7Ca%5C%7C0");
        awaitEqual(1200);

        sql("delete from NAME where id = 9");
        awaitEqual(1199);
        sql("insert into NAME (tenant, id) values ('a|0', 9)");
        awaitEqual(1200);

        inIndex("POST", "/_update/4%7Ca%5C%7C1", "{\"doc\":{\"note\":\"outdated\"}}");
        // An ingest pipeline that doesn't name a column hides no difference in it.
        inIndex("PUT", "/_settings", "{\"index.default_pipeline\":\"notes\"}");
        verify("NAME --rows", 1, "equal=1199 different=1").prints("whether an ingest pipeline changes");

        // The sink has deleted this row before the source inserted it again.
        deleteDocument("9%7Ca%5C%7C0");
        verify("NAME --rows", 1, "equal=1198 missing=1 different=1")
                .prints("effectively-once-deletes/_doc/", "remove that entry");
    }

    private void awaitEqual(int rows) {
        awaitCommand().untilAsserted(() -> verify("NAME --rows", 0, "equal=" + rows));
    }

    /** The statements leave as many rows as they have found. */
    private void whileWriting(Runnable check) throws Exception {
        whileWriting(
                check,
                "update NAME set paid = not paid where id < 4",
                "delete from NAME where id = 9",
                "select pg_sleep(0.1)",
                "insert into NAME (tenant, id) values ('a|0', 9)");
    }

    private void whileWriting(Runnable check, String... statements) throws Exception {
        AtomicBoolean writing = new AtomicBoolean(true);
        FutureTask<Void> application = new FutureTask<>(() -> {
            try (Connection connection = stack.database.connection()) {
                Sql.run(connection, "set statement_timeout = " + LIMIT.toMillis());
                do {
                    for (String statement : statements) {
                        Sql.run(connection, statement.replace("NAME", name));
                    }
                } while (writing.get());
            }
            return null;
        });
        new Thread(application).start();
        try {
            check.run();
        } finally {
            writing.set(false);
        }
        application.get();
    }

    private void takeTheSnapshotAdvisedBy(Run found) {
        found.prints("PUT %1$s/stop, DELETE %1$s/offsets, PUT %1$s/resume".formatted("/connectors/" + source()))
                .prints("deleted meanwhile stay in the replica");
        connect().stop(source());
        connect().resetOffsets(source());
        connect().resume(source());
    }
}
