package io.effectivelyonce.benchmarks.jdbc;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.effectivelyonce.benchmarks.jdbc.JdbcBench.Length;
import io.effectivelyonce.benchmarks.jdbc.OrderEvents.Form;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * All candidates. Those of one comparison are next to each other, because the speed of the machine changes over time.
 */
final class Candidates {
    /** The candidates of the most important ratios. A short run has no time for the others. */
    static final Set<String> QUICK = Set.of(
            "copy-into-both",
            "ours-insert",
            "ours-insert-3ms",
            "ours-redelivery",
            "ours-accumulate",
            "ours-schemaless",
            "debezium-unnest",
            "debezium-rewrite",
            "debezium-default",
            "per-event",
            "per-event-3ms");

    private static final String OURS = "io.effectivelyonce.jdbc.DedupeJdbcSinkConnector";
    private static final String PEER = "io.debezium.connector.jdbc.JdbcSinkConnector";
    private static final String OUR_CONVERTER = "io.effectivelyonce.sink.json.ExactJsonConverter";
    private static final String KAFKAS_CONVERTER = "org.apache.kafka.connect.json.JsonConverter";
    private static final String COLUMNS = "(id, customer, status, total, placed_at, lines)";
    private static final String VALUES = "(:id, :customer, :status, :total, :placed_at, :lines)";
    private static final String INSERT = "insert into orders " + COLUMNS + " values " + VALUES;
    private static final String UPDATE = "update stock set reserved = reserved + :item.quantity where sku = :item.sku";
    private static final String BALANCE = "insert into balances values (:customer, :total)"
            + " on conflict (customer) do update set owed = balances.owed + excluded.owed";
    private static final Map<String, String> UNNEST = Map.of("dialect.postgres.unnest.insert.enabled", "true");
    private static final Map<String, String> LARGE_POLLS = Map.of(
            "consumer.override.max.poll.records", "5000",
            "consumer.override.max.partition.fetch.bytes", "8388608",
            "consumer.override.fetch.max.bytes", "67108864");

    private final Length length;
    private final Path samples;
    private final CreditListener credit;

    Candidates(Length length, Path root) {
        this.samples = root.resolve("connect-configs");
        this.credit = new CreditListener(root.resolve("docs/recipes/stored-function.md"));
        this.length = length;
    }

    List<Candidate> all() throws IOException {
        List<Candidate> all = new ArrayList<>(alone());
        all.addAll(ledgers());
        all.addAll(payouts());
        all.addAll(otherShapes());
        all.addAll(reservingCredit());
        for (int tasks : List.of(1, 4)) {
            String ending = tasks == 1 ? "" : "-" + tasks + "-tasks";
            for (SinkConnector sink : onArticles("application", Application.TABLE, tasks, ending)) {
                all.add(new BesideApplication(sink, Application.Kind.SORTED));
            }
            for (SinkConnector sink : onArticles("application", Application.TABLE, tasks, ending + "-any-order")) {
                all.add(new BesideApplication(sink, Application.Kind.ANY_ORDER));
            }
            for (SinkConnector sink :
                    onArticles("application", BesideApplication.OTHER_TABLE, tasks, ending + "-apart")) {
                all.add(new BesideApplication(sink, Application.Kind.SORTED));
            }
            for (SinkConnector sink : onArticles("busy-rows", Application.TABLE, tasks, ending)) {
                all.add(new BesideApplication(sink, Application.Kind.NONE));
            }
        }
        return all;
    }

    /** Each event changes its customer's balance and adds an entry. With a query, the entry has the running balance. */
    private List<Candidate> ledgers() {
        String cte = "with balance as (" + BALANCE + " returning customer, owed)"
                + " insert into entries select customer, :id::uuid, :total::numeric, owed from balance";
        String select = "insert into entries select customer, :id::uuid, :total::numeric, owed from balances"
                + " where customer = :customer";
        return List.of(
                fewer(3, ledger("ours-insert-select", select)),
                fewer(3, ours("ours-cte", Form.BY_CUSTOMER, 1, cte)),
                ledgerWithQueue("ours-ledger", false),
                ledgerWithQueue("ours-ledger-key-order", true));
    }

    private SinkConnector ledger(String name, String entry) {
        SinkConnector sink = ours(name, Form.BY_CUSTOMER, 1, BALANCE);
        sink.config().put("statements", "order,entry");
        sink.config().put("statements.entry.sql", entry);
        sink.config().put("statements.entry.rows", "one");
        return sink;
    }

    private SinkConnector ledgerWithQueue(String name, boolean preservesKeyOrder) {
        SinkConnector sink = ledger(name, "insert into entries values (:customer, :id, :total)");
        sink.config().putAll(BadRecords.QUEUE);
        sink.config().put("preserve.key.order", Boolean.toString(preservesKeyOrder));
        return sink;
    }

    /** A ledger that declines none, 1% and 10% of its events, and one that has no fallback statement. */
    private List<Candidate> payouts() {
        Payouts.Events approved = new Payouts.Events(0);
        return List.of(
                new Payouts(payoutSink("ours-ledger-without-fallback", approved, Payouts.WITHOUT_FALLBACK), approved),
                payouts(0, 1),
                payouts(1, 4),
                payouts(10, 16));
    }

    private Candidate payouts(int percentDeclined, int divisor) {
        Payouts.Events events = new Payouts.Events(percentDeclined);
        String name = "ours-ledger-" + percentDeclined + "-percent-declined";
        return new OnlyThisBuild(new Payouts(fewer(divisor, payoutSink(name, events, Payouts.STATEMENTS)), events));
    }

    private SinkConnector payoutSink(String name, Payouts.Events events, Map<String, String> statements) {
        Map<String, String> config = base(OURS, events, 1);
        config.putAll(statements);
        return new SinkConnector(name, Payouts.REPLIES, topic(events, 1), 0, config);
    }

    /** Upserts with deletes among them, into a table of many columns, and into many tables. */
    private List<Candidate> otherShapes() {
        List<Candidate> all = new ArrayList<>();
        for (SinkConnector sink : upsertsOf("deletes", new Deletes.Events(), "orders_keyed")) {
            if (sink.config().get("connector.class").equals(PEER)) {
                // Without the buffer, the peer writes what it has collected before each delete.
                sink.config().putAll(Map.of("primary.key.mode", "record_key", "use.reduction.buffer", "true"));
            }
            sink.config().put("key.converter", sink.config().get("value.converter"));
            sink.config().put("key.converter.schemas.enable", "true");
            sink.config().put("delete.enabled", "true");
            all.add(new Deletes(sink));
        }
        for (SinkConnector sink : upsertsOf("80-columns", new WideRows(), WideRows.TABLE)) {
            all.add(new WithTables(fewer(4, sink), WideRows::createTable));
        }
        for (SinkConnector sink : upsertsOf("30-tables", new ManyTables(), "${topic}")) {
            all.add(new WithTables(counting(ManyTables.VIEW, sink), ManyTables::createTables));
        }
        return all;
    }

    /** Our sink in table mode and the peer, with the same events and the same table. */
    private List<SinkConnector> upsertsOf(String work, EventFormat form, String table) {
        return Stream.of(tableUpsert("ours-" + work), peerUpsert("debezium-" + work))
                .map(sink -> into(table, new SinkConnector(sink.name(), table, topic(form, 1), 0, sink.config())))
                .toList();
    }

    /** The stored function of the manual's recipe, and a listener that does the same, with the database 1 ms away. */
    private List<Candidate> reservingCredit() {
        SinkConnector near = ours(
                "ours-function", Form.CREDIT, 1, "select reserve_credit(:event.id, :orderId, :customerId, :cents)");
        near.config().put("connection.url", "?currentSchema=credit");
        SinkConnector function = away(fewer(4, counting(credit.table(), near)), "ours-function-1ms", 1);
        return List.of(
                new WithTables(function, credit::createTables),
                new PerEventConsumer("listener-1ms", function.topic(), length.perEvent() / 5, 1, credit));
    }

    /** The sinks that change the same 200 articles again and again. */
    private List<SinkConnector> onArticles(String beginning, String table, int tasks, String ending) {
        String update = "update " + table + " set reserved = reserved + :reserved where id = :id";
        SinkConnector summed = ours(beginning + "-summed" + ending, StockEvents.RESERVATIONS, tasks, update);
        SinkConnector guarded = ours(
                beginning + "-guarded" + ending,
                StockEvents.RESERVATIONS,
                tasks,
                update + " and reserved + cast(:reserved as decimal) <= on_hand");
        // The sink doesn't recognise the key in this form, so it can't sort the batch.
        SinkConnector unsorted = ours(
                beginning + "-unsorted" + ending, StockEvents.RESERVATIONS, tasks, update.replace("= :id", "in (:id)"));

        Topic totals = topic(StockEvents.TOTALS, tasks);
        Map<String, String> upsert = base(OURS, StockEvents.TOTALS, tasks);
        upsert.putAll(Map.of(
                "table.name.format", table, "insert.mode", "upsert", "pk.mode", "record_value", "pk.fields", "id"));
        upsert.put("behavior.on.unmatched", "reject");
        SinkConnector peer = into(table, peer(beginning + "-debezium" + ending, tasks, tuned(UNNEST)));
        // One statement can't change a row twice, so the peer has to keep only the last event of each key.
        peer.config().putAll(Map.of("insert.mode", "upsert", "use.reduction.buffer", "true"));

        return List.of(
                counting(table, summed),
                counting(table, guarded),
                fewer(3, counting(table, unsorted)),
                new SinkConnector(beginning + "-upsert" + ending, table, totals, 0, upsert),
                new SinkConnector(peer.name(), table, totals, 0, peer.config()));
    }

    private List<Candidate> alone() throws IOException {
        SinkConnector insert = ours("ours-insert", Form.SCHEMA, 1, INSERT);
        SinkConnector plain = orderAndStock("ours-order-and-stock", INSERT, UPDATE);
        SinkConnector guard = fewer(4, orderAndStock("ours-stock-with-guard", INSERT, UPDATE + " and reserved >= 0"));
        SinkConnector trigger = stockWith("trigger");
        return List.of(
                new CopyBoth("copy-into-both", length.events()),
                new Conversion("bare-converter", topic(Form.SCHEMA, 1)),
                new BareLoop("bare-arrays", length.events(), BareLoop.Way.ARRAYS),
                new BareLoop("bare-copy", length.events(), BareLoop.Way.COPY),
                insert,
                insertInto("orders_stamped", "ours-stamped-insert"),
                ours("ours-stamped-schemaless", Form.SCHEMALESS, 1, INSERT.replace("orders", "orders_stamped")),
                badRecords(100, fewer(8, insertInto(BadRecords.TABLE, "ours-bad-records"))),
                badRecords(100, fewer(8, into(BadRecords.TABLE, tableUpsert("ours-table-bad-records")))),
                badRecords(10_000, insertInto(BadRecords.TABLE, "ours-rare-bad-records")),
                fewer(3, insertInto("orders_audited", "ours-audited-insert")),
                sharedTransactions(insertInto("orders_audited", "ours-audited-insert-shared")),
                WithTables.after(fillStock("stock"), plain),
                WithTables.after(fillStock("stock_with_trigger"), trigger),
                WithTables.after(fillStock("stock"), guard),
                WithTables.after(fillStock("stock_with_notify"), perEventCommits(stockWith("notify"))),
                WithTables.after(fillStock("stock_with_audit"), perEventCommits(stockWith("audit"))),
                peer("debezium-unnest", 1, tuned(UNNEST)),
                into("orders_stamped", peer("debezium-stamped-insert", 1, tuned(UNNEST))),
                into("orders_audited", peer("debezium-audited-insert", 1, tuned(UNNEST))),
                peer("debezium-rewrite", 1, tuned(Map.of("connection.url", "?reWriteBatchedInserts=true"))),
                fewer(4, peer("debezium-default", 1, Map.of())),
                perEvent("per-event", 0),
                new Redelivery("ours-redelivery", insert),
                ours("ours-schemaless", Form.SCHEMALESS, 1, INSERT),
                writers(ours("ours-insert-2-writers", Form.SCHEMA, 1, INSERT), 2),
                writers(ours("ours-schemaless-2-writers", Form.SCHEMALESS, 1, INSERT), 2),
                ours("ours-upsert", Form.SCHEMA, 1, guardedUpsert()),
                peerUpsert("debezium-upsert"),
                tableUpsert("ours-table-upsert"),
                withOffsetIds(tableUpsert("ours-table-upsert-offset-ids")),
                follow("ours-follow"),
                evolving("ours-evolving"),
                copy("ours-copy"),
                into("orders_with_domain", copy("ours-copy-with-domain")),
                into("orders_with_domain", peerUpsert("debezium-copy-with-domain")),
                fewer(8, into("orders_with_function", copy("ours-copy-with-function"))),
                WithTables.mostlyExisting(
                        counting("orders_versioned", ours("ours-upsert-existing", Form.SCHEMA, 1, guardedUpsert()))),
                WithTables.mostlyExisting(peerUpsert("debezium-upsert-existing")),
                WithTables.mostlyExisting(tableUpsert("ours-table-upsert-existing")),
                WithTables.mostlyExisting(into("orders_stamped", tableUpsert("ours-stamped-upsert"))),
                WithTables.mostlyExisting(into("orders_keyed", tableUpsert("ours-keyed-upsert"))),
                WithTables.mostlyExisting(into("orders_keyed", peerUpsert("debezium-keyed-upsert"))),
                WithTables.mostlyExisting(into("orders_stamped", peerUpsert("debezium-stamped-upsert"))),
                WithTables.mostlyExisting(fewer(3, into("orders_with_history", tableUpsert("ours-audited-upsert")))),
                WithTables.mostlyExisting(
                        sharedTransactions(into("orders_with_history", tableUpsert("ours-audited-upsert-shared")))),
                WithTables.mostlyExisting(into("orders_with_history", peerUpsert("debezium-audited-upsert"))),
                WithTables.mostlyExisting(follow("ours-follow-existing")),
                table("ours-table-insert", "orders", Map.of("insert.mode", "insert")),
                new OnlyThisBuild(business()),
                accumulate(),
                ours("ours-insert-4-tasks", Form.SCHEMA, 4, INSERT),
                largePolls(ours("ours-large-polls-4-tasks", Form.SCHEMA, 4, INSERT)),
                kafkasConverter(ours("ours-kafkas-converter-4-tasks", Form.SCHEMA, 4, INSERT)),
                peer("debezium-unnest-4-tasks", 4, tuned(UNNEST)),
                away(insert, "ours-insert-1ms", 1),
                perEvent("per-event-1ms", 1),
                WithTables.after(fillStock("stock"), away(plain, "ours-order-and-stock-1ms", 1)),
                WithTables.after(fillStock("stock"), away(guard, "ours-stock-with-guard-1ms", 1)),
                WithTables.after(fillStock("stock_with_trigger"), away(trigger, "ours-stock-with-trigger-1ms", 1)),
                away(insert, "ours-insert-3ms", 3),
                perEvent("per-event-3ms", 3),
                counting("orders", ours("ours-time-ordered", Form.TIME_ORDERED, 1, INSERT)),
                full(Form.TIME_ORDERED, FullClaims.Layout.TIME_ORDERED),
                full(Form.SCHEMA, FullClaims.Layout.RANDOM),
                full(Form.SCHEMA, FullClaims.Layout.DAILY));
    }

    /** The candidates on MySQL, where {@code lines} is a reserved word. */
    List<Candidate> onMySql() {
        String order = INSERT.replace(" lines", " `lines`");
        String adding = "insert into stock (sku, reserved) values (:item.sku, :item.quantity)"
                + " on duplicate key update reserved = reserved + values(reserved)";
        SinkConnector insert = fewer(4, counting("orders", ours("ours-insert", Form.SCHEMA, 1, order)));
        SinkConnector update = fewer(4, counting("orders", orderAndStock("ours-order-and-stock", order, UPDATE)));
        SinkConnector upsert = fewer(4, counting("orders", orderAndStock("ours-order-and-upsert", order, adding)));
        String checked = order.replace("orders", BadRecords.TABLE);
        Map<String, String> rewrite =
                tuned(Map.of("connection.url", "&rewriteBatchedStatements=true", "quote.identifiers", "true"));
        Map<String, String> rewriteUpserts = new HashMap<>(rewrite);
        rewriteUpserts.put("insert.mode", "upsert");
        List<Candidate> others = List.of(
                insert,
                badRecords(
                        100, fewer(16, counting(BadRecords.TABLE, ours("ours-bad-records", Form.SCHEMA, 1, checked)))),
                badRecords(
                        10_000,
                        fewer(4, counting(BadRecords.TABLE, ours("ours-rare-bad-records", Form.SCHEMA, 1, checked)))),
                fewer(4, peer("debezium-rewrite", 1, rewrite)),
                largePolls(fewer(4, counting("orders", ours("ours-large-polls", Form.SCHEMA, 1, order)))),
                WithTables.after(fillStock("stock"), update),
                WithTables.after(fillStock("stock"), upsert),
                fewer(4, table("ours-table-insert", "orders", Map.of("insert.mode", "insert"))),
                fewer(4, table("ours-table-upsert", "orders", Map.of())),
                fewer(4, peer("debezium-upsert", 1, rewriteUpserts)),
                WithTables.mostlyExisting(fewer(4, table("ours-table-upsert-existing", "orders", Map.of()))),
                WithTables.mostlyExisting(
                        fewer(4, writers(table("ours-table-upsert-existing-2-writers", "orders", Map.of()), 2))),
                WithTables.mostlyExisting(fewer(4, table("ours-keyed-upsert", "orders_keyed", Map.of()))),
                WithTables.mostlyExisting(
                        fewer(4, writers(table("ours-keyed-upsert-2-writers", "orders_keyed", Map.of()), 2))),
                WithTables.mostlyExisting(
                        fewer(4, into("orders_keyed", peer("debezium-keyed-upsert", 1, rewriteUpserts)))),
                new Redelivery("ours-redelivery", insert),
                // with a round trip for each execution, a round would take minutes
                new OnlyThisBuild(WithTables.after(fillStock("stock"), away(update, "ours-order-and-stock-1ms", 1))),
                new OnlyThisBuild(WithTables.after(fillStock("stock"), away(upsert, "ours-order-and-upsert-1ms", 1))));
        return Stream.concat(others.stream(), payouts().stream()).toList();
    }

    private static String guardedUpsert() {
        return "insert into orders_versioned " + COLUMNS.replace(")", ", version)") + " values "
                + VALUES.replace(")", ", :header.version)")
                + " on conflict (id) do update set status = excluded.status, total = excluded.total,"
                + " version = excluded.version where orders_versioned.version < excluded.version";
    }

    /** An order, and a statement for each of its two lines. */
    private SinkConnector orderAndStock(String name, String order, String stock) {
        SinkConnector sink = ours(name, Form.TREE, 1, order);
        sink.config().put("statements", "order,stock");
        sink.config().put("statements.stock.for.each", "value.lines");
        sink.config().put("statements.stock.sql", stock);
        sink.config().put("statements.stock.rows", "any");
        return sink;
    }

    /** The same on the table {@code stock_with_KIND}, which has a trigger. */
    private SinkConnector stockWith(String kind) {
        return orderAndStock("ours-stock-with-" + kind, INSERT, UPDATE.replace("stock", "stock_with_" + kind));
    }

    private static String fillStock(String table) {
        return IntStream.range(0, OrderEvents.SKUS)
                .mapToObj(sku -> "('sku-" + sku + "', 0)")
                .collect(Collectors.joining(", ", "insert into " + table + " values ", ""));
    }

    /** The sample with its tables, in a schema of their own. An invalid record ends the run. */
    private Candidate business() throws IOException {
        Map<String, String> config = base(OURS, Form.BUSINESS, 1);
        new ObjectMapper()
                .readTree(samples.resolve("sink-business.json").toFile()).path("config").properties().stream()
                        .filter(option -> !option.getKey().matches("(connection|errors)[.].*|topics"))
                        .forEach(option -> config.putIfAbsent(
                                option.getKey(), option.getValue().asText()));
        config.put("connection.url", "?currentSchema=business");
        return WithTables.after(
                "drop publication if exists email_outbox_publication; drop schema if exists business cascade;"
                        + " create schema business; set search_path = business;\n"
                        + Files.readString(samples.resolve("sql/business.sql")) + "\nreset search_path",
                new SinkConnector("ours-business", "business.processed_events", topic(Form.BUSINESS, 1), 0, config));
    }

    private SinkConnector tableUpsert(String name) {
        return table(name, "orders", Map.of());
    }

    private static SinkConnector withOffsetIds(SinkConnector plain) {
        plain.config().putAll(Map.of("event.id.from", "topic,partition,offset", "dedupe.table.name", "offset_claims"));
        return plain;
    }

    private SinkConnector follow(String name) {
        return table(
                name,
                "orders_versioned",
                Map.of(
                        "dedupe.mode",
                        "none",
                        "delete.enabled",
                        "true",
                        "version.from",
                        "header.version",
                        "version.column",
                        "version"));
    }

    /** With these options, the sink compares each value with its column's type, and each version with the last one. */
    private SinkConnector evolving(String name) {
        SinkConnector sink = follow(name);
        sink.config().putAll(Map.of("auto.evolve", "true", "version.from", "timestamp"));
        return sink;
    }

    /** A copy that switches triggers and foreign keys off, as the sample sink-tables.json does. */
    private SinkConnector copy(String name) {
        SinkConnector sink = follow(name);
        sink.config().put("session.replication.role", "replica");
        return sink;
    }

    private static Candidate badRecords(int oneIn, SinkConnector sink) {
        sink.config().putAll(BadRecords.QUEUE);
        return new BadRecords(sink, oneIn);
    }

    private SinkConnector insertInto(String table, String name) {
        return ours(name, Form.SCHEMA, 1, INSERT.replace("orders", table));
    }

    /** Lets the peer, or our sink in table mode, write another table. */
    private static SinkConnector into(String table, SinkConnector plain) {
        plain.config().replace("table.name.format", table);
        plain.config().replace("collection.name.format", table);
        return counting(table, plain);
    }

    private SinkConnector table(String name, String table, Map<String, String> changes) {
        Map<String, String> config = base(OURS, Form.SCHEMA, 1);
        config.putAll(Map.of(
                "table.name.format", table, "insert.mode", "upsert", "pk.mode", "record_key", "pk.fields", "id"));
        config.putAll(changes);
        return new SinkConnector(name, table, topic(Form.SCHEMA, 1), 0, config);
    }

    private SinkConnector peerUpsert(String name) {
        SinkConnector sink = peer(name, 1, tuned(UNNEST));
        sink.config().put("insert.mode", "upsert");
        return sink;
    }

    private SinkConnector accumulate() {
        SinkConnector plain = ours(
                "ours-accumulate",
                Form.TREE,
                1,
                "insert into stock (sku, reserved) values (:item.sku, :item.quantity)"
                        + " on conflict (sku) do update set reserved = stock.reserved + excluded.reserved");
        plain.config().put("statements.order.for.each", "value.lines");
        plain.config().put("statements.order.order.by", "item.sku");
        return plain;
    }

    private SinkConnector ours(String name, EventFormat form, int tasks, String sql) {
        Map<String, String> config = base(OURS, form, tasks);
        config.put("statements", "order");
        config.put("statements.order.sql", sql);
        config.put("statements.order.rows", "any");
        return new SinkConnector(name, "processed_events", topic(form, tasks), 0, config);
    }

    /** A slow candidate reads a topic with a part of the events, so that its round takes no longer than the others'. */
    private static SinkConnector fewer(int divisor, SinkConnector all) {
        return new SinkConnector(
                all.name(), all.table(), all.topic().part(divisor), all.roundTripMillis(), all.config());
    }

    /** A sink that commits each event separately needs fewer events than a few batches to show its throughput. */
    private static SinkConnector perEventCommits(SinkConnector all) {
        Topic first = new Topic(all.topic().form(), all.topic().partitions(), Math.max(1, all.events() / 20));
        return new SinkConnector(all.name(), all.table(), first, all.roundTripMillis(), all.config());
    }

    private static SinkConnector sharedTransactions(SinkConnector plain) {
        plain.config().put("transaction.per.event", "never");
        return plain;
    }

    private static SinkConnector kafkasConverter(SinkConnector plain) {
        plain.config().put("value.converter", KAFKAS_CONVERTER);
        return plain;
    }

    /** Gives the sink the consumer settings that the peer has. */
    private static SinkConnector largePolls(SinkConnector plain) {
        plain.config().putAll(LARGE_POLLS);
        return plain;
    }

    private static SinkConnector writers(SinkConnector plain, int writers) {
        plain.config().put("writers", Integer.toString(writers));
        return plain;
    }

    private static SinkConnector away(SinkConnector near, String name, int roundTripMillis) {
        return new SinkConnector(name, near.table(), near.topic(), roundTripMillis, near.config());
    }

    private PerEventConsumer perEvent(String name, int roundTripMillis) {
        // fewer events with a longer round trip, because each event needs three of them
        int events = Math.max(200, length.perEvent() / (1 + 4 * roundTripMillis));
        return new PerEventConsumer(name, topic(Form.SCHEMA, 1), events, roundTripMillis, new OrderListener());
    }

    private FullClaims full(Form form, FullClaims.Layout layout) {
        SinkConnector plain = ours(layout.candidate, form, 1, INSERT);
        plain.config().putAll(layout.config());
        return new FullClaims(layout, counting("orders", plain));
    }

    /**
     * Measures a sink by the rows in its target table, for example because counting a large claims table takes long.
     */
    private static SinkConnector counting(String table, SinkConnector plain) {
        return new SinkConnector(plain.name(), table, plain.topic(), plain.roundTripMillis(), plain.config());
    }

    private SinkConnector peer(String name, int tasks, Map<String, String> changes) {
        Map<String, String> config = base(PEER, Form.SCHEMA, tasks);
        config.put("insert.mode", "insert");
        config.put("primary.key.mode", "record_value");
        config.put("primary.key.fields", "id");
        config.put("collection.name.format", "orders");
        config.putAll(changes);
        return new SinkConnector(name, "orders", topic(Form.SCHEMA, tasks), 0, config);
    }

    private static Map<String, String> tuned(Map<String, String> changes) {
        Map<String, String> tuned = new HashMap<>(changes);
        tuned.put("batch.size", "5000");
        tuned.putAll(LARGE_POLLS);
        return tuned;
    }

    /** Each sink gets the JSON converter that its own manual recommends. */
    private static Map<String, String> base(String type, EventFormat form, int tasks) {
        Map<String, String> config = new HashMap<>();
        config.put("connector.class", type);
        config.put("consumer.override.isolation.level", "read_committed");
        config.put("tasks.max", Integer.toString(tasks));
        config.put("key.converter", "org.apache.kafka.connect.storage.StringConverter");
        config.put("header.converter", "org.apache.kafka.connect.storage.StringConverter");
        config.put("value.converter", type.equals(OURS) ? OUR_CONVERTER : KAFKAS_CONVERTER);
        config.put("value.converter.schemas.enable", Boolean.toString(form.withSchema()));
        return config;
    }

    private Topic topic(EventFormat form, int partitions) {
        return new Topic(form, partitions, length.events());
    }
}
