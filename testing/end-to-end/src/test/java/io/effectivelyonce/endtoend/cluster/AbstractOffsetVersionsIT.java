package io.effectivelyonce.endtoend.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.endtoend.support.PageConfig;
import io.effectivelyonce.localstack.database.Database;
import java.io.IOException;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The samples that copy a table meet another topic of the same name, and the operator follows their advice. */
abstract class AbstractOffsetVersionsIT {
    private static final String PROCEDURE = "Repair a CDC replica";

    private static final String ROWS = "select id, total from orders order by id";

    private final TwoClusters clusters;
    private String name;
    private String topic;
    private List<String> sinks;
    private Database source;
    private Database copy;
    private ClusterMove move;
    private Map<String, String> tableOptions = Map.of();
    private boolean mapsIndex;

    /** Selects the rows of the copy that must equal those of the source. */
    private String copiedRows = ROWS;

    AbstractOffsetVersionsIT(TwoClusters clusters) {
        this.clusters = clusters;
    }

    @AfterEach
    void deleteConnectors() {
        clusters.deleteConnectors();
    }

    @Test
    void repairsCopiesOnMirror() throws Exception {
        copyOnOldCluster("mirrored_rows");
        move.expire(topic, 50);
        move.startMirror();
        move.awaitMirror();
        move.translateOffsets(topic, sinks);
        redeployUntilStopped();

        repair();
        for (String sink : sinks) {
            move.paste(ClusterMove.block(PROCEDURE, "sh", 3).replace("sink-tables", sink));
        }
    }

    @Test
    @Tag("slow")
    void repairsCopiesOnEmptyTopic() throws Exception {
        // The test on the mirror has the sample's index.name.format instead.
        mapsIndex = true;
        copyOnOldCluster("empty_rows");
        move.to().kafka().createTopic(topic, 1);
        redeployUntilStopped();

        repair();
    }

    @Test
    @Tag("slow")
    void keepsSoftDeletedRows() throws Exception {
        tableOptions = Map.of("delete.mode", "soft");
        copiedRows = "select id, total from orders where not deleted order by id";
        copyOnOldCluster("soft_rows");
        source.run("delete from orders where id = 5");
        assertCopied(name);
        move.to().kafka().createTopic(topic, 1);
        redeployUntilStopped();

        // The page leaves out the statement that is only for hard deletes.
        takeSnapshot(clearing().replaceAll("delete from .*", ""));
        copy.run(ClusterMove.block(PROCEDURE, "sql", 1));

        assertCopiesChanges();
        assertThat(copy.rows("select id, total from orders where deleted order by id"))
                .containsExactly("2 10", "4 50", "5 10");
    }

    @Test
    @Tag("slow")
    void keepsRowsOfSecondWriter() throws Exception {
        copiedRows = "select id, total from orders where id < 100 order by id";
        copyOnOldCluster("shared_rows");
        copy.run("insert into orders (id, total) values (100, 7)");
        move.to().kafka().createTopic(topic, 1);
        redeployUntilStopped();

        takeSnapshot(clearing());
        assertThat(PageConfig.text(ClusterMove.PAGE + "#" + PROCEDURE))
                .containsSubsequence(
                        "If anything else writes the table", "skip this step", "remove obsolete rows manually");
        copy.run("delete from orders where id = 2");

        assertCopiesChanges();
        assertThat(copy.rows("select id, total from orders where id >= 100")).containsExactly("100 7");
    }

    private void copyOnOldCluster(String name) throws Exception {
        this.name = name;
        topic = name + ".public.orders";
        sinks = List.of(name + "-table", name + "-index");
        move = clusters.move(name, String.join(" ", sinks), topic);
        source = clusters.postgres().database(name);
        copy = clusters.postgres().database(name + "_copy");
        source.run(
                "create table orders (id int primary key, total int not null)",
                "insert into orders select generate_series(1, 5), 0");
        move.from().kafka().createTopic(topic, 1);
        register(name, "source-tables", Map.of("database.dbname", name, "topic.prefix", name, "slot.name", name));
        Map<String, String> table = new HashMap<>(tableOptions);
        table.putAll(Map.of("topics", topic, "connection.url", copy.jdbcUrl()));
        register(sinks.get(0), "sink-tables", table);
        register(
                sinks.get(1),
                "sink-indices",
                mapsIndex
                        ? Map.of("topics", topic, "topic.index.map", topic + ":" + name)
                        : Map.of("topics", topic, "index.name.format", name));
        assertCopied(name);
        for (int round = 0; round < 10; round++) {
            source.run("update orders set total = total + 1");
        }
        source.run("delete from orders where id = 1");
        assertCopied(name);
        sinks.forEach(move.oldTopic(topic)::awaitReadBy);
    }

    private void register(String connector, String sample, Map<String, String> changes) {
        Map<String, String> config = Checkout.creatingTables(Checkout.find().config(sample));
        config.putAll(changes);
        config.putAll(Map.of("name", connector, "tasks.max", "1"));
        move.oldConnect().put(connector, config);
    }

    /**
     * Neither topic gets a record of the delete, and the new row has the key of a row whose delete the sinks remember.
     */
    private void redeployUntilStopped() throws SQLException {
        move.oldConnect().stop(name);
        source.run(
                "delete from orders where id = 2", "insert into orders values (1, 0)", "update orders set total = 50");
        move.redeploy(name);
        sinks.forEach(move::redeploy);
        sinks.forEach(move::awaitStop);
    }

    private void repair() throws Exception {
        takeSnapshot(clearing());
        copy.run(ClusterMove.block(PROCEDURE, "sql", 2), ClusterMove.block(PROCEDURE, "sql", 3));
        assertThat(copy.rows("select id, total from removed_orders")).containsExactly("2 10");
        assertCopiesChanges();
    }

    private static String clearing() throws IOException {
        return ClusterMove.block(ClusterMove.REPAIR, "sql", 0);
    }

    /** Takes the steps up to the snapshot, and waits until the sinks have read the snapshot. */
    private void takeSnapshot(String clearing) throws Exception {
        move.newConnect().stop(name);
        move.beginAnew("end", sinks);
        int beforeSnapshot = move.newTopic(topic).records().size();
        copy.run(clearing);
        move.resumeRepaired(sinks);
        move.paste(ClusterMove.block(PROCEDURE, "sh", 2).replace("source-tables", name));
        move.newTopic(topic).records(beforeSnapshot + source.rows(ROWS).size());
        sinks.forEach(move.newTopic(topic)::awaitReadBy);
    }

    private void assertCopiesChanges() throws SQLException {
        source.run("update orders set total = 60 where id = 3", "delete from orders where id = 4");
        assertCopied(name + "-v2");
    }

    private void assertCopied(String index) throws SQLException {
        List<String> rows = source.rows(ROWS);
        ClusterMove.eventually(() -> {
            assertThat(copy.rows(copiedRows)).isEqualTo(rows);
            clusters.pipeline().search().request("POST", "/" + index + "/_refresh");
            assertThat(clusters.pipeline()
                            .search()
                            .request("GET", "/" + index + "/_search")
                            .findValues("_source"))
                    .map(document -> document.path("id") + " " + document.path("total"))
                    .containsExactlyInAnyOrderElementsOf(rows);
        });
    }
}
