package io.effectivelyonce.endtoend.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.endtoend.support.RawTopic;
import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.Prerequisites;
import io.effectivelyonce.localstack.database.Database;
import io.effectivelyonce.localstack.mysql.MySqlServer;
import io.effectivelyonce.localstack.mysql.MySqlVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Repeats the runbook's moves on MySQL, where Debezium has no slot, and needs its offsets and its schema history. */
abstract class AbstractMySqlMoveIT {
    private static final String SOURCE = "mysql-source";
    private static final String SINK = "mysql-sink";
    private static final String TOPIC = "mysql-payments";

    private final TwoClusters clusters;
    private Database shop;
    private int payments;

    AbstractMySqlMoveIT(TwoClusters clusters) {
        this.clusters = clusters;
    }

    @Test
    @Tag("slow")
    void movesAndFailsOver() throws Exception {
        MySqlVersion version = MySqlVersion.MYSQL_8_4;
        Prerequisites.require(version.isAvailable(), version.missing());
        try (LocalStack stack =
                LocalStack.in(clusters.folder().resolve("mysql")).mysql(version).start()) {
            ClusterMove move = clusters.move(SOURCE, SINK, TOPIC);
            startPipeline(stack.mysql());
            payAndAssertBookedOnce(move.oldTopic(TOPIC));

            move.startMirror();
            move.saveConfigs();
            move.follow("A planned move", 0);
            pay();
            shop.run("delete from outbox");
            move.awaitMirror();
            move.follow("A planned move", 2);
            move.paste(ClusterMove.block("A planned move", "sh", 3).replace("source-outbox", SOURCE));
            move.startConnectors();
            payAndAssertBookedOnce(move.newTopic(TOPIC));

            ClusterMove back = move.back();
            back.startMirror();
            back.awaitMirror();
            List.of(SOURCE, SINK).forEach(back.oldConnect()::stop);
            pay();
            back.follow("An unplanned failover", 1);
            back.startConnectors();
            payAndAssertBookedOnce(back.newTopic(TOPIC));
        } finally {
            clusters.deleteConnectors();
        }
    }

    private void startPipeline(MySqlServer server) throws IOException, SQLException {
        Checkout checkout = Checkout.find();
        shop = server.database("shop");
        shop.run(Files.readString(checkout.configs().resolve("mysql/shop.sql")), "create table bookings (number int)");
        clusters.first().kafka().createTopic(TOPIC, 1);

        Map<String, String> source = checkout.config("mysql/source-outbox");
        source.put("topic.prefix", "mysql");
        source.put("database.hostname", server.host());
        source.put("database.port", Integer.toString(server.port()));
        source.put("database.user", server.user());
        source.put("database.password", server.password());
        source.put("transforms.outbox.route.topic.replacement", TOPIC);
        clusters.pipeline().rest().put(SOURCE, source);

        Map<String, String> sink = checkout.config("mysql/sink-business");
        sink.keySet().removeIf(option -> option.startsWith("statements") || option.endsWith(".table.create"));
        sink.put("topics", TOPIC);
        sink.put("connection.url", shop.jdbcUrl());
        sink.put("connection.user", server.user());
        sink.put("connection.password", server.password());
        sink.put("statements", "book");
        sink.put("statements.book.sql", "insert into bookings (number) values (:number)");
        clusters.pipeline().rest().put(SINK, sink);
    }

    private void pay() throws SQLException {
        payments++;
        shop.run("""
                insert into outbox (aggregatetype, aggregateid, type, version, payload)
                values ('payment', %1$d, 'Paid', 1, '{"number": %1$d}')""".formatted(payments));
    }

    /** The second payment follows any snapshot, so Debezium reads it from the binary log. */
    private void payAndAssertBookedOnce(RawTopic topic) throws SQLException {
        for (int i = 0; i < 2; i++) {
            pay();
            ClusterMove.eventually(() -> assertThat(shop.rows("select distinct number from bookings"))
                    .hasSize(payments));
        }
        topic.awaitReadBy(SINK);
        assertThat(shop.rows("select number from bookings")).hasSize(payments);
    }
}
