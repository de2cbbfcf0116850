package io.effectivelyonce.endtoend.copy;

import static io.effectivelyonce.endtoend.copy.SampleCopy.GUIDE;
import static io.effectivelyonce.endtoend.copy.SampleCopy.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.endtoend.Folder;
import io.effectivelyonce.endtoend.environment.CommandRun;
import io.effectivelyonce.endtoend.environment.Connector;
import io.effectivelyonce.endtoend.environment.MySqlSampleUser;
import io.effectivelyonce.endtoend.environment.Pipeline;
import io.effectivelyonce.endtoend.support.CommandLineTools;
import io.effectivelyonce.endtoend.support.PageConfig;
import io.effectivelyonce.localstack.Prerequisites;
import io.effectivelyonce.localstack.database.Database;
import io.effectivelyonce.localstack.mysql.MySqlVersion;
import io.effectivelyonce.localstack.server.ManagedServer;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Puts today's samples over running copies that the samples of 0.15.0 have made, and repairs what those have left. */
@Tag("slow")
class UpgradedCopiesIT {

    private static final MySqlVersion MYSQL = MySqlVersion.MYSQL_8_4;
    private static final String COMPRESSION = "producer.override.compression.type";

    private static final String TABLES = """
            create table places (id int primary key, latitude float, since date, facts json);
            insert into places values (1, 48.137154, '0001-01-01', '{"a": 1, "b": "long enough for a partial update"}');
            create table days (day date primary key, n int);
            insert into days values ('0001-01-01', 1), ('2024-02-29', 2);
            create table notes (my_row_id bigint unsigned auto_increment invisible primary key, n int);
            insert into notes (n) values (1);
            create table debezium_signal (id varchar(42) primary key default (uuid()), type varchar(32) not null, data text)""";

    private static final String PLACES = "select cast(latitude as double), concat(since), facts ->> '$.a' from places";
    private static final String DAYS = "select concat(day), n from days order by 1";
    private static final String NOTES = "select my_row_id, n from notes";

    private static Pipeline pipeline;

    private final Database shop = pipeline.stack().mysql().database("shop");
    private final Database business = pipeline.stack().mysql().database("business");

    @BeforeAll
    static void startServers() throws Exception {
        Prerequisites.require(MYSQL.isAvailable(), MYSQL.missing());
        CommandLineTools.require("psql", "curl", "jq");
        Checkout checkout = Checkout.find();
        pipeline = Pipeline.start(
                checkout,
                Folder.emptied(checkout.target().resolve("tests/upgraded-copies")),
                worker -> worker.plugin("debezium-mysql")
                        .set("offset.flush.interval.ms", 500)
                        .longTimeouts(),
                plan -> plan.mysql(MYSQL));
        pipeline.createQueues();
    }

    @AfterAll
    static void stopServers() {
        if (pipeline != null) {
            pipeline.stack().servers().forEach(ManagedServer::kill);
            pipeline.close();
        }
    }

    @Test
    void continuesCopyFromPostgres(@TempDir Path folder) throws Exception {
        try (SampleCopy samples = new SampleCopy(pipeline, pipeline.stack().postgres(), "compressed", folder)) {
            samples.source.run(
                    "create table orders (id int primary key, n int); insert into orders values (1, 1), (2, 2)");
            String compression = samples.options.remove(COMPRESSION);
            samples.startSource();
            samples.startSinks("orders");
            samples.awaitCopied("orders", "n");

            samples.options.put(COMPRESSION, compression);
            samples.startSource();
            samples.source.run("update orders set n = 3 where id = 1; delete from orders where id = 2");
            samples.awaitCopied("orders", "n");
        }
    }

    @Test
    void repairsCopyFromMySql() throws Exception {
        shop.run(TABLES);
        MySqlSampleUser.create(pipeline.checkout(), shop);
        Database crm = pipeline.stack().mysql().database("crm");
        crm.run(
                "create table people (id int primary key); insert into people values (1); grant select on crm.* to connect");
        copyWithOldSample();

        assertThat(shop.rows(PageConfig.blocks(GUIDE + "#Copies from or to MySQL", "sql")
                        .get(0)))
                .map(row -> row.split(" ", -1)[1])
                .containsExactlyInAnyOrder("latitude", "my_row_id");
        shop.run("alter table notes alter my_row_id set visible");
        Map<String, String> source = source("shop.places,shop.days,shop.notes,crm.people");
        source.put("snapshot.fetch.size", "2000");
        pipeline.rest().put("source-tables", source);
        pipeline.rest().stop("source-tables");
        startSinks(Map.of("topic.index.map", "tables.shop.days:days-2"), ",tables.crm.people");
        business.run("delete from notes");
        shop.run("insert into debezium_signal (type, data) values ('execute-snapshot',"
                + " '{\"data-collections\": [\"shop.places\", \"shop.days\", \"shop.notes\", \"crm.people\"]}')");
        pipeline.rest().resume("source-tables");

        awaitRows(PLACES, shop.rows(PLACES));
        awaitRows(NOTES, shop.rows(NOTES));
        awaitRows(DAYS, List.of("0001-01-01 1", "2001-01-01 1", "2024-02-29 2"));
        awaitRows("select id from people", List.of("1"));
        crm.run("insert into people values (2)");
        awaitRows("select id from people order by id", List.of("1", "2"));
        deleteExtraRows();
        assertThat(business.rows(DAYS)).isEqualTo(shop.rows(DAYS));
        awaitDocuments("places", "since", "0001-01-01");
        awaitDocuments("places", "latitude", "48.137154");
        awaitDocuments("days-2", "day", "0001-01-01", "2024-02-29");
    }

    private void copyWithOldSample() throws SQLException {
        Map<String, String> source = source("shop.places,shop.days,shop.notes");
        source.keySet().removeAll(List.of(COMPRESSION, "enable.time.adjuster"));
        source.put("database.include.list", "shop");
        pipeline.rest().put("source-tables", source);
        startSinks(Map.of(), "");
        awaitRows(DAYS, List.of("2001-01-01 1", "2024-02-29 2"));
        awaitDocuments("days", "day", "2001-01-01", "2024-02-29");

        shop.run(
                "set session binlog_row_value_options = 'PARTIAL_JSON'",
                "update places set facts = json_set(facts, '$.a', 2)",
                "set session binlog_row_value_options = ''",
                "update notes set n = 2");
        awaitRows(NOTES, List.of("1 2"));
        awaitRows(PLACES, List.of("48.13719940185547 2001-01-01 1"));
    }

    private static Map<String, String> source(String tables) {
        Map<String, String> source = MySqlSampleUser.config(pipeline.checkout(), "source-tables");
        source.putAll(Map.of("table.include.list", tables, "signal.data.collection", "shop.debezium_signal"));
        // verify waits for heartbeats
        source.put("heartbeat.interval.ms", "500");
        return source;
    }

    private static void startSinks(Map<String, String> ofIndices, String moreTopics) {
        Map<String, String> both = Map.of(
                "topics",
                "tables.shop.places,tables.shop.days,tables.shop.notes" + moreTopics,
                "consumer.override.metadata.max.age.ms",
                "1000");
        Map<String, String> toTables = MySqlSampleUser.config(pipeline.checkout(), "sink-tables");
        toTables.putAll(both);
        pipeline.rest().put("sink-tables", toTables);
        Map<String, String> toIndices = pipeline.checkout().config(Connector.SINK_INDICES);
        toIndices.putAll(both);
        toIndices.putAll(ofIndices);
        pipeline.rest().put("sink-indices", toIndices);
    }

    private void deleteExtraRows() throws SQLException {
        CommandRun differences = CommandRun.on(pipeline.stack().connect(), "verify sink-tables --rows --values --json");
        List<String> deletes = differences.json().path("examples").findValuesAsText("delete");
        assertThat(deletes).as(differences.output()).hasSize(1);
        business.run(deletes.get(0));
        CommandRun.on(pipeline.stack().connect(), "verify sink-tables --rows").succeeded();
    }

    private void awaitRows(String query, List<String> expected) {
        await().atMost(LIMIT)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(business.rows(query)).isEqualTo(expected));
    }

    private static void awaitDocuments(String index, String field, String... expected) {
        await().atMost(LIMIT)
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(valuesIn(index, field)).containsExactlyInAnyOrder(expected));
    }

    private static List<String> valuesIn(String index, String field) throws IOException {
        JsonNode found = pipeline.search().request("GET", "/" + index + "/_search");
        return found.findValuesAsText(field);
    }
}
