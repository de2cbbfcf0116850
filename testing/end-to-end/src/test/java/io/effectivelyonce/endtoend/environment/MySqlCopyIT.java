package io.effectivelyonce.endtoend.environment;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.endtoend.Folder;
import io.effectivelyonce.endtoend.Limit;
import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.Prerequisites;
import io.effectivelyonce.localstack.database.Database;
import io.effectivelyonce.localstack.mysql.MySqlVersion;
import io.effectivelyonce.localstack.server.ManagedServer;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Copies tables of MySQL through Debezium, with the samples of connect-configs/mysql. */
@Tag("slow")
class MySqlCopyIT {
    private static final MySqlVersion VERSION = MySqlVersion.MYSQL_8_4;
    private static final String TABLES = """
            create table orders (id bigint unsigned primary key, paid boolean, note varchar(9) default 'none', total decimal(20, 2),
              took time(6), placed datetime(6), changed timestamp null, made year, tags set('a', 'b'), flags bit(9), doc json) charset utf8mb4;
            create table items (id int primary key, order_id bigint unsigned, foreign key (order_id) references orders (id) on delete cascade)""";
    private static final String ORDER = """
            insert into orders values (%s, true, '😀', 12345678901234567.89, '-25:00:00.000001', '2040-01-01 10:00:00.5',
              '2018-11-08 02:00:00', 2026, 'a,b', 257, '{"a": 1}')""";
    private static final String ORDERS =
            "select id, paid, note, total, concat(took), concat(placed), concat(changed), made + 0, tags, flags + 0, doc from %s.orders order by id";

    private final Checkout checkout = Checkout.find();
    private final MailProvider mail = MailProvider.withKeys();
    private LocalStack stack;
    private final Operator operator = new Operator(() -> stack.connect().rest(), Set.of());
    private Database shop;

    @AfterEach
    void stopServers() {
        if (stack != null) {
            stack.servers().forEach(ManagedServer::kill);
        }
        mail.close();
    }

    @Test
    void theCopyEqualsItsSourceExceptForRowsThatACascadeHasRemoved() throws Exception {
        Prerequisites.require(VERSION.isAvailable(), VERSION.missing());
        stack = LocalStack.in(Folder.emptied(checkout.target().resolve("tests/mysql-copy")))
                .mysql(VERSION)
                .kafka()
                .connect(worker -> {
                    Pipeline.equip(worker, checkout, mail);
                    worker.plugin("debezium-mysql").longTimeouts();
                })
                .start();
        shop = stack.mysql().database("shop");
        shop.run(TABLES, ORDER.formatted("~0"), ORDER.formatted(1), "insert into items values (1, 1), (2, ~0)");
        stack.mysql().database("business").run(TABLES);

        MySqlSampleUser.create(checkout, shop);
        stack.kafka().createTopic("dead-letters.tables", 1, Map.of("retention.ms", "-1"));
        register();
        awaitEqual(ORDERS);
        awaitEqual("select id, order_id from %s.items order by id");
        NightlyScript.awaitSilence(stack.connect());

        shop.run(
                ORDER.formatted("~0 - 1"),
                "update orders set note = null, paid = false where id = ~0",
                "delete from orders where id = 1");
        awaitEqual(ORDERS);
        assertThat(rows("select id from shop.items")).containsExactly("2");
        assertThat(rows("select id from business.items order by id")).containsExactly("1", "2");

        assertThatVerifyFindsDifferencesButNoneInWhatIsBeingWritten();
        assertThatAPartialRowImageStopsTheSource();
    }

    private void assertThatVerifyFindsDifferencesButNoneInWhatIsBeingWritten() throws Exception {
        assertThat(verify()).containsExactly("", "extra=1");
        shop.run("delete from business.items where id = 1");

        AtomicBoolean writing = new AtomicBoolean(true);
        FutureTask<Integer> application = new FutureTask<>(() -> {
            int rounds = 0;
            for (; writing.get(); rounds++) {
                shop.run(
                        ORDER.formatted(7),
                        "update orders set total = " + rounds + " where id = ~0",
                        "do sleep(0.05)",
                        "delete from orders where id = 7");
            }
            return rounds;
        });
        new Thread(application).start();
        try {
            assertThat(verify()).containsExactly("", "");
        } finally {
            writing.set(false);
        }
        assertThat(application.get()).isPositive();
        awaitEqual(ORDERS);

        shop.run("update business.orders set note = 'wrong' where id = ~0", "delete from business.items");
        assertThat(verify()).containsExactly("different=1", "missing=1");
        stack.connect().rest().stop("source-tables");
        stack.connect().rest().resetOffsets("source-tables");
        stack.connect().rest().resume("source-tables");
        awaitEqual(ORDERS);
        assertThat(verify()).containsExactly("", "");
    }

    /** For each table, what is not accounted for. */
    private List<String> verify() {
        CommandRun run = CommandRun.on(stack.connect(), "verify sink-tables --rows --json");
        assertThat(run.accounts())
                .as(run.output())
                .allMatch(table -> table.path("total").asInt() > 0);
        return run.accounts().stream()
                .map(table -> Stream.of("missing", "extra", "different", "cannot-know")
                        .filter(outcome -> table.path(outcome).asInt() > 0)
                        .map(outcome -> outcome + "=" + table.path(outcome))
                        .collect(Collectors.joining(" ")))
                .toList();
    }

    /** The copy would otherwise get null for each column that the image lacks. */
    private void assertThatAPartialRowImageStopsTheSource() throws SQLException {
        List<String> before = rows(ORDERS.formatted("business"));
        shop.run("set session binlog_row_image = minimal", "update orders set note = 'partial'");

        Limit.ofSeconds(300)
                .await(
                        () -> stack.connect()
                                .rest()
                                .status("source-tables")
                                .at("/tasks/0/state")
                                .asText()
                                .equals("FAILED"),
                        () -> "the source still runs, and the copy has " + rows(ORDERS.formatted("business")));
        assertThat(rows(ORDERS.formatted("business"))).isEqualTo(before);
    }

    private void register() {
        Map<String, String> source = MySqlSampleUser.config(checkout, "source-tables");
        source.put("table.include.list", "shop.orders,shop.items");
        stack.connect().rest().put("source-tables", source);

        Map<String, String> sink = Checkout.creatingTables(MySqlSampleUser.config(checkout, "sink-tables"));
        sink.put("topics", "tables.shop.orders,tables.shop.items");
        sink.put("errors.tolerance", "none");
        sink.put("consumer.override.metadata.max.age.ms", "1000");
        stack.connect().rest().put("sink-tables", sink);
    }

    private void awaitEqual(String query) {
        List<String> expected = rows(query.formatted("shop"));
        Limit.ofSeconds(300)
                .await(
                        () -> {
                            operator.requireNoFailure();
                            return rows(query.formatted("business")).equals(expected);
                        },
                        () -> "the copy has " + rows(query.formatted("business")) + " instead of " + expected
                                + "; the logs are in " + stack.logs());
    }

    private List<String> rows(String query) {
        try {
            return shop.rows(query);
        } catch (SQLException e) {
            throw new IllegalStateException(query, e);
        }
    }
}
