package io.effectivelyonce.endtoend.copy;

import static io.effectivelyonce.endtoend.copy.SampleCopy.GUIDE;
import static io.effectivelyonce.endtoend.copy.SampleCopy.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.endtoend.Folder;
import io.effectivelyonce.endtoend.environment.Pipeline;
import io.effectivelyonce.endtoend.support.CommandLineTools;
import io.effectivelyonce.endtoend.support.PageConfig;
import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.Prerequisites;
import io.effectivelyonce.localstack.postgres.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Follows the guide to copies through migrations and repairs. The class has servers of its own, because its broker
 * creates missing topics with four partitions.
 */
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow") // CI follows copies in ChangeCaptureIT, and repairs them in VerifyRowsIT.
class CopiesGuideIT {
    private static final String OLDEST_POSTGRES = "13.23";
    private static final String REPAIR = GUIDE + "#Find and repair missing, wrong or extra rows";

    /** The first two keys are the same if their columns are joined with commas. */
    private static final String ORDERS = """
            create table orders (customer varchar(20), item varchar(20), n int, primary key (customer, item));
            insert into orders values ('a', 'b, c', 0), ('a, b', 'c', 0), ('o''neil|', e'\\\\ü\\n', 0), ('back', 'again', 0);
            insert into orders select 'c', g, g from generate_series(1, 100) g""";

    private static final String COPY_WITH_CASCADE = """
            create table orders (customer text, item text, n int, kafka_offset bigint, primary key (customer, item));
            create table notes (customer text, item text, foreign key (customer, item) references orders on delete cascade)""";

    private static final String REPLACE_ORDERS = """
            create table rebuilt (like orders including all);
            insert into rebuilt select customer, item, n + (n % 10 = 1)::int from orders where customer in ('a', 'c') and n < 90;
            insert into rebuilt values ('new', 'row', 0);
            drop table orders;
            alter table rebuilt rename to orders""";

    /** Debezium writes to the signal table before each chunk, so this stops a snapshot at its third one. */
    private static final String STOP_SNAPSHOT = """
            create sequence chunks;
            create function stop() returns trigger language plpgsql as $$ begin
              if nextval('chunks') = 3 then
                insert into debezium_signal (type, data) values ('stop-snapshot', '{"type": "incremental"}');
              end if;
              return null;
            end $$;
            create trigger stop after insert on debezium_signal for each row
              when (new.type = 'snapshot-window-open') execute function stop()""";

    private static Pipeline pipeline;

    @TempDir
    private Path folder;

    @BeforeAll
    static void startServers() throws Exception {
        CommandLineTools.require("psql", "curl", "jq");
        Checkout checkout = Checkout.find();
        pipeline = Pipeline.start(
                checkout,
                Folder.emptied(checkout.target().resolve("tests/copies")),
                worker -> worker.set("offset.flush.interval.ms", 500).longTimeouts(),
                plan -> plan.kafka(
                        broker -> broker.set("auto.create.topics.enable", true).set("num.partitions", 4)));
        pipeline.createQueues();
    }

    @AfterAll
    static void stopServers() {
        if (pipeline != null) {
            pipeline.close();
        }
    }

    private SampleCopy samples(String name) throws IOException {
        return new SampleCopy(pipeline, pipeline.stack().postgres(), name, folder);
    }

    @Test
    void tellsEmptyTableFromMisspeltOne() throws Exception {
        try (SampleCopy samples = samples("empty")) {
            for (String table : List.of("stores", "invoices", "invoice")) {
                samples.source.run("create table " + table + " (id int primary key, n int)");
            }
            samples.source.run("insert into stores values (1, 1)", "insert into invoices values (1, 1)");
            samples.list("stores", "invoices", "invoice");
            samples.startSource();
            samples.startSinks("stores", "invoice");
            samples.awaitCopied("stores", "n");
            String status = samples.named("effectively-once status source-tables sink-tables sink-indices");

            samples.shell.awaitOutput(status + " >status.txt && echo healthy || cat status.txt", "healthy");
            samples.verify();

            samples.source.run("drop table invoice");
            samples.shell.pasteFailing(status, "did you mean empty.public.invoices?");
        }
    }

    @Test
    @Execution(ExecutionMode.SAME_THREAD)
    void keepsCopiesThroughWidenedKey() throws Exception {
        try (SampleCopy samples = samples("widened");
                Admin admin = pipeline.stack().kafka().admin()) {
            List<String> groups = List.of("connect-widened-sink-tables", "connect-widened-sink-indices");
            samples.startSinks("orders", "stores");
            for (String group : groups) {
                await().atMost(LIMIT)
                        .ignoreExceptions()
                        .until(() -> partitionsOfTasks(admin, group).size() == 2);
            }
            samples.source.run("create table stores (id int primary key, n int); insert into stores values (1, 1)");
            samples.list("orders", "stores");
            copyAndWidenKey(samples);

            samples.source.run("update orders set n = n + 1", "delete from orders where id < 9");
            samples.source.run("insert into orders values (5000000000, 0)");

            samples.awaitCopied("orders", "n");
            samples.verify();
            for (String group : groups) {
                await().atMost(LIMIT)
                        .untilAsserted(() ->
                                assertThat(partitionsOfTasks(admin, group)).containsExactly(1, 1));
            }
        }
    }

    @Test
    @Execution(ExecutionMode.SAME_THREAD)
    void stopsAtTruncateUntilItIsListed() throws Exception {
        try (SampleCopy samples = samples("truncated")) {
            samples.source.run("create table orders (id int primary key, n int); insert into orders values (1, 1)");
            samples.startSource();
            samples.startSinks("orders");
            samples.awaitCopied("orders", "n");

            samples.source.run("truncate orders", "insert into orders values (1, 2)");

            for (String sink : List.of(samples.named("sink-tables"), samples.named("sink-indices"))) {
                String status = await().atMost(LIMIT)
                        .until(
                                () -> samples.shell.paste("connect GET /connectors/" + sink + "/status"),
                                text -> text.contains("was truncated"));
                String entry = status.replaceFirst("(?s).*?and add (\\S+) to truncates.followed.*", "$1");
                samples.shell.paste(
                        "connect PUT /connectors/%1$s/config \"$(config_of %1$s | jq '.[\"truncates.followed\"] = \"%2$s\"')\""
                                .formatted(sink, entry));
            }
            samples.awaitCopied("orders", "n");
        }
    }

    private static List<Integer> partitionsOfTasks(Admin admin, String group)
            throws ExecutionException, InterruptedException {
        return admin.describeConsumerGroups(List.of(group)).all().get().get(group).members().stream()
                .map(task -> task.assignment().topicPartitions().size())
                .toList();
    }

    private static void copyAndWidenKey(SampleCopy samples) throws SQLException {
        samples.source.run(
                "create table orders (id int primary key, n int)",
                "insert into orders select g, g from generate_series(1, 200) g");
        samples.startSource();
        samples.awaitCopied("orders", "n");
        // One busy row would let its partition run ahead of the others.
        samples.source.run("do $$ begin for i in 1..300 loop update orders set n = i where id = 1; end loop; end $$");
        samples.source.run("update orders set n = n + 1");
        samples.awaitCopied("orders", "n");
        samples.source.run("alter table orders alter id type bigint");
    }

    /** {@code AbstractOffsetVersionsIT} follows the same procedure after a move to another cluster. */
    @Test
    @Execution(ExecutionMode.SAME_THREAD)
    @Tag("slow")
    void repairsWidenedKeyOnFourPartitions() throws Exception {
        try (SampleCopy samples = samples("moved")) {
            samples.options.put("topic.creation.default.partitions", "4");
            samples.startSinks("orders");
            copyAndWidenKey(samples);
            samples.source.run("delete from orders where id < 9");
            // The sinks allow for clocks that differ, so they don't warn in their first seconds.
            await().atMost(LIMIT).pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
                samples.source.run("update orders set n = n + 1 where id < 40");
                assertThat(Files.readAllLines(pipeline.stack().connect().log()))
                        .filteredOn(line -> line.contains("the record is new, but the target has a higher offset"))
                        .anyMatch(line -> line.contains("moved-sink-tables"))
                        .anyMatch(line -> line.contains("moved-sink-indices"));
            });
            // verify names the cause only once the sink has committed its offsets.
            await().atMost(LIMIT)
                    .untilAsserted(() -> samples.shell.pasteFailing(
                            samples.named("effectively-once verify sink-indices --rows"),
                            "type or default of a key column"));

            String procedure = "runbook/another-cluster.md#Reused offsets";
            List<String> steps = samples.blocks(procedure);
            List<String> statements = PageConfig.blocks(procedure, "sql");
            samples.shell.paste(samples.named("stop_connector source-tables"));
            samples.shell.paste(steps.get(0).replace("TIME", "end"));
            samples.copy.run(statements.get(0));
            samples.shell.paste(steps.get(1) + steps.get(2));
            await().atMost(LIMIT)
                    .until(() -> samples.copy
                                    .rows("select from orders where kafka_offset >= 0")
                                    .size()
                            == 192);
            samples.copy.run(statements.get(2), statements.get(3));

            samples.awaitCopied("orders", "n", "moved-orders-v2");
            samples.shell.paste(steps.get(3) + steps.get(3).replace("sink-tables", "sink-indices"));
        }
    }

    @Test
    @Execution(ExecutionMode.SAME_THREAD)
    void preparesTables() throws Exception {
        try (SampleCopy samples = samples("checked")) {
            new UnpreparedTables(samples, folder).prepareAndCopy();
        }
    }

    @Test
    @Execution(ExecutionMode.SAME_THREAD)
    @Tag("slow")
    void preparesTablesOnOldestPostgres(@TempDir Path data) throws Exception {
        Prerequisites.require(PostgresServer.isAvailable(OLDEST_POSTGRES), "PostgreSQL 13 needs micromamba");
        try (LocalStack own = LocalStack.in(data)
                        .postgres(settings -> settings.version(OLDEST_POSTGRES))
                        .start();
                SampleCopy samples = new SampleCopy(pipeline, own.postgres(), "oldest", folder)) {
            new UnpreparedTables(samples, folder).prepareAndCopy();
        }
    }

    @Test
    @Execution(ExecutionMode.SAME_THREAD)
    void repairsReplacedTable() throws Exception {
        try (SampleCopy samples = samples("repaired")) {
            samples.source.run(ORDERS);
            samples.copy.run(COPY_WITH_CASCADE);
            samples.options.put("topic.creation.default.partitions", "4");
            samples.options.put("incremental.snapshot.chunk.size", "20");
            samples.startSource();
            samples.startSinks("orders");
            samples.awaitCopied("orders", "n");
            samples.copy.run("insert into notes values ('a, b', 'c')");
            samples.shell.paste(
                    samples.blocks(GUIDE + "#Create the signal table").get(0));

            samples.source.run(REPLACE_ORDERS);
            samples.shell.paste(
                    samples.named("stop_connector source-tables; connect PUT /connectors/source-tables/resume"));
            await().atMost(LIMIT)
                    .until(() -> samples.source
                                    .rows("select from pg_publication_tables")
                                    .size()
                            == 2);
            repairWhileWriting(samples);
            samples.awaitCopied("orders", "n");
            assertThat(samples.copy.rows("select from notes")).hasSize(1);

            assertInterruptedSnapshotLosesNoRow(samples);
        }
    }

    private static void repairWhileWriting(SampleCopy samples) throws Exception {
        List<String> steps = samples.blocks(REPAIR);
        AtomicBoolean writing = new AtomicBoolean(true);
        FutureTask<Void> application = new FutureTask<>(() -> {
            try (Connection connection = samples.source.connection();
                    Statement statement = connection.createStatement()) {
                for (int round = 0; writing.get(); round++) {
                    statement.execute("update orders set n = n + 1 where item = '" + (2 + round % 5) + "'");
                    statement.execute("select pg_sleep(0.5)");
                }
            }
            return null;
        });
        new Thread(application).start();
        try {
            samples.shell.paste(steps.get(0));
            await().atMost(LIMIT)
                    .until(() -> samples.copy
                                    .rows("select from orders where customer = 'new'")
                                    .size()
                            == 1);
            samples.shell.pasteFailing(steps.get(1), "");
            samples.source.run("insert into orders values ('back', 'again', -7)");
            samples.shell.awaitOutput(
                    samples.named("psql business -Atc \"select n from orders where customer = 'back'\"\n")
                            + "curl -s \"$ELASTICSEARCH_URL/repaired-orders/_doc/back%7Cagain\" | jq ._source.n",
                    "-7\n-7");
            samples.shell.paste(steps.get(2));
            assertThat(samples.shell.paste(steps.get(3))).contains("version_conflict", "back|again");
            samples.shell.paste(steps.get(4));
        } finally {
            writing.set(false);
        }
        application.get();
    }

    private static void assertInterruptedSnapshotLosesNoRow(SampleCopy samples) throws Exception {
        List<String> steps = samples.blocks(REPAIR);
        samples.source.run(STOP_SNAPSHOT);
        samples.copy.run("create table before as table orders");
        String unread = "select from orders join before using (customer, item, kafka_offset)";
        int rows = samples.copy.rows(unread).size();

        samples.shell.paste(steps.get(0));
        await().atMost(LIMIT).until(() -> samples.copy.rows(unread).size() < rows);
        for (String step : steps.subList(1, steps.size())) {
            samples.shell.paste(step);
        }

        assertThat(samples.copy.rows(unread)).isNotEmpty();
        samples.awaitCopied("orders", "n");
    }
}
