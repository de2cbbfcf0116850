package io.effectivelyonce.source;

import static io.effectivelyonce.source.table.OutboxRowState.EXCLUDED;
import static io.effectivelyonce.source.table.OutboxRowState.MARKED;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.localstack.DatabaseExtension;
import io.effectivelyonce.localstack.proxy.TcpProxy;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.source.config.SourceConfig;
import io.effectivelyonce.source.table.OutboxRowState;
import io.effectivelyonce.source.table.Retention;
import io.eventuate.tram.messaging.producer.MessageBuilder;
import io.eventuate.tram.messaging.producer.MessageProducer;
import io.eventuate.tram.spring.messaging.producer.jdbc.TramMessageProducerJdbcConfiguration;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Import;
import org.springframework.transaction.support.TransactionTemplate;

/**
 * Outboxes that other relays have filled, in the shapes that their frameworks give them. Names in double quotes keep
 * their capitals.
 */
@Timeout(600)
abstract class AbstractExistingOutboxIT extends SourceFixture {
    static final Map<String, Object> MODULITH =
            Map.of("spring.modulith.events.jdbc.schema-initialization.enabled", "true");

    private static final String RAILS = """
            create table outbox_event (id {serial} primary key, type varchar(255), status int not null default 0,
              attempts int not null default 0, available_at {time}, sent_at {time}, created_at {time})""";
    private static final String[] RAILS_OPTIONS = {
        "order.column", "id",
        "pending.condition", "status = 0 and attempts < 5",
        "published.assignments", "status = 1",
        "published.column", "sent_at",
        "due.column", "available_at"
    };

    AbstractExistingOutboxIT(DatabaseExtension database) {
        super(database);
    }

    /** Translates the quotes, and the types {serial}, {time}, {uuid} and {enum}. */
    abstract String sql(String text);

    /** How many rows of a table one poll passes, by the server's counters. */
    abstract long rowsReadBy(String table, Work poll) throws Exception;

    /** What identifies the file of a table, and changes when the table is rewritten. */
    abstract String fileOf(String table);

    /** The clause of ALTER TABLE that drops the primary key with this name. */
    abstract String dropPrimaryKey(String name);

    /** A trigger that gives each new row of the outbox an old mark. */
    abstract String triggerThatMarksNewRows();

    interface Work {
        void run() throws Exception;
    }

    final void run(String statements) {
        database.run(sql(statements));
    }

    /** Validation and each new task refuse the table, until a task has taken it over with the risk accepted. */
    final void assertTakeoverRefused(String finding, String... options) throws Exception {
        assertThat(tableProblem(options)).contains(finding, "add existing-outbox-table to accept.risks");
        for (int start = 0; start < 2; start++) {
            try (SourceHarness source = start(options)) {
                assertThatThrownBy(source::poll).hasMessageContaining(finding);
            }
        }

        String[] accepting = with(options, ACCEPTS_TABLE);
        assertThat(problems(accepting)).isEmpty();
        assertThat(notes(accepting)).noneMatch(note -> note.contains(finding));
        try (SourceHarness source = start(accepting)) {
            source.drain();
        }
        assertThat(problems(options)).as("a connector that runs already").isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            status varchar(10), published_at {time}       | status looks like a status
            cancelled boolean, published_at {time}        | has given up on a row
            published_at {time} default current_timestamp(3) | may set the published column
            """)
    void refusesTakeoverOfDoubtfulTable(String columns, String finding) throws Exception {
        run("create table outbox_event (id {serial} primary key, type text, " + columns + ")");

        assertTakeoverRefused(finding, "order.column", "id");
    }

    /** Follows the advice on indexes, which must then end, and publishes. */
    private List<String> publish(String label, String... options) throws Exception {
        assertThat(problems(options)).isEmpty();
        indexAdvice(options).forEach(database::run);
        assertThat(indexAdvice(options)).isEmpty();
        assertThat(notes(options))
                .noneMatch(note -> note.contains("looks like") || note.contains("has given up on a row"));
        try (SourceHarness source = start(options).labelledBy(label)) {
            return source.drain();
        }
    }

    /** What {@code verify} and {@code trace} take the rows for, in the order of their keys. */
    private List<OutboxRowState> states(List<String> ids, String... options) throws SQLException {
        List<OutboxRowState> states = new ArrayList<>();
        try (OutboxInspector inspector = OutboxInspector.open(SourceHarness.config(database, options))) {
            inspector.withIds(ids, row -> states.add(row.state()));
        }
        return states;
    }

    private List<String> indexAdvice(String... options) {
        return advice(options).stream().filter(sql -> sql.contains(" INDEX ")).toList();
    }

    @EnableAutoConfiguration(
            excludeName = {
                "org.springframework.modulith.events.jdbc.JdbcEventPublicationAutoConfiguration",
                "org.springframework.modulith.events.config.EventPublicationAutoConfiguration",
                "org.springframework.modulith.events.config.EventExternalizationAutoConfiguration"
            })
    @Import(TramMessageProducerJdbcConfiguration.class)
    static class EventuateShop {}

    /** Eventuate ships the definitions of its tables only in its images. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void publishesEventuateOutbox(boolean databaseIds) throws Exception {
        run("create table message ("
                + (databaseIds ? "dbid {serial} primary key, id text" : "id varchar(255) primary key") + ", "
                + "destination text not null, headers text not null, payload text not null, published smallint default 0,"
                + " message_partition smallint, creation_time bigint)");
        Map<String, String> recipe = PollingGuide.connector();
        PollingGuide.recipe("Eventuate Tram", "properties")
                .lines()
                .map(line -> line.split("=", 2))
                .forEach(option -> recipe.put(option[0], option[1]));
        recipe.remove("transforms.outbox.event.type.header");
        recipe.put("table.name", "message");
        Map<String, Object> properties = new HashMap<>(Map.of("eventuate.database.schema", "none"));
        if (databaseIds) {
            assertThat(notes(PollingGuide.inTurn(recipe))).anyMatch(note -> note.contains("table.field.event.id=dbid"));
            properties.put("eventuate.outbox.id", "1");
            recipe.putAll(Map.of("order.column", "dbid", "transforms.outbox.table.field.event.id", "dbid"));
        }
        String[] options = PollingGuide.inTurn(recipe);
        assertThat(problems(options)).isEmpty();

        try (ConfigurableApplicationContext shop =
                SpringApplications.start(database, properties, EventuateShop.class)) {
            for (String attempt : List.of("first", "rolled back", "retried", "last")) {
                shop.getBean(TransactionTemplate.class).executeWithoutResult(transaction -> {
                    shop.getBean(MessageProducer.class)
                            .send(
                                    "orders",
                                    MessageBuilder.withPayload(attempt)
                                            .withHeader("PARTITION_ID", "order-1")
                                            .withHeader("event-type", "OrderPaid")
                                            .build());
                    if (attempt.equals("rolled back")) {
                        transaction.setRollbackOnly();
                    }
                });
            }
        }

        try (SourceHarness crashed = start(options);
                SourceHarness source = start(options).labelledBy("payload")) {
            assertThat(crashed.poll()).hasSize(3);
            List<SourceRecord> events = source.drainThroughTransform();
            assertThat(events)
                    .map(event -> event.topic() + " " + event.key() + " "
                            + event.headers().lastWithName("event-type").value() + " " + event.value())
                    .containsExactly(
                            "orders order-1 OrderPaid first",
                            "orders order-1 OrderPaid retried",
                            "orders order-1 OrderPaid last");
            assertThat(events)
                    .map(event -> event.headers().lastWithName("id").value().toString())
                    .doesNotHaveDuplicates()
                    .doesNotContain("");
        }
        assertThat(database.rows("select published from message")).containsExactly("1", "1", "1");
    }

    @Test
    void refusesModulithRegistryForNewConnector() throws Exception {
        SpringApplications.start(database, MODULITH, ModulithShop.class).close();
        String table = database.url().contains("postgres") ? "event_publication" : "EVENT_PUBLICATION";
        UnaryOperator<String> spelled = table.startsWith("E") ? name -> name.toUpperCase(Locale.ROOT) : name -> name;
        String[] options = {
            "table.name",
            table,
            "order.column",
            spelled.apply("publication_date"),
            "published.column",
            spelled.apply("completion_date"),
            "pending.condition",
            "listener_id = 'ours'"
        };

        assertThat(tableProblem(options)).contains("Spring Modulith", "@EventListener");
        try (SourceHarness refused = start(with(options, ACCEPTS_TABLE))) {
            assertThatThrownBy(refused::poll).hasMessageContaining("Spring Modulith");
        }

        String[] deleting = with(options, "published.column", "", "published.retention.ms", "0");
        try (SourceHarness running = start(with(deleting, ACCEPTS_TABLE))) {
            assertThat(running.drain()).isEmpty();
        }
        assertThat(problems(options)).isEmpty();
        assertThat(notes(options)).anyMatch(note -> note.contains("Spring Modulith"));
    }

    @Test
    void theTableOfCapGetsAWarningAndItsExpiryIsRefusedAsADueTime() {
        run("""
                create table published ("Id" bigint primary key, "Version" varchar(20), "Name" varchar(200), "Content" text, "Retries" int,
                  "Added" {time}, "ExpiresAt" {time}, "StatusName" varchar(50))""");
        String[] options = {
            "table.name",
            "published",
            "order.column",
            "Id",
            "pending.condition",
            sql("\"StatusName\" in ('Scheduled', 'Failed')"),
            "published.assignments",
            sql("\"StatusName\" = 'Succeeded'")
        };

        assertThat(problems(options)).isEmpty();
        assertThat(notes(options)).anyMatch(note -> note.contains("header.cap-msg-id"));
        assertThat(tableProblem(with(options, "due.column", "ExpiresAt"))).contains("the time when CAP deletes it");
    }

    @Test
    void anEnumWithATimeBesideItAsPrismaMakesIt() throws Exception {
        run("""
                create table "OutboxEvent" (id varchar(191) primary key, type text, status {enum} not null default 'PENDING',
                  "createdAt" {time} not null, "processedAt" {time});
                insert into "OutboxEvent" values ('c', 'sent', 'SENT', '2026-01-01', null), ('b', 'failed', 'FAILED', '2026-01-02', null),
                  ('z', 'first', 'PENDING', '2026-01-03', null), ('a', 'second', 'PENDING', '2026-01-04', null)""");
        String[] options = {
            "table.name", "\"OutboxEvent\"",
            "order.column", "createdAt",
            "pending.condition", "status = 'PENDING'",
            "published.assignments", sql("status = 'SENT', \"processedAt\" = now()"),
            "published.column", "processedAt"
        };

        assertThat(publish("type", options)).containsExactly("first", "second");
        assertThat(database.rows(sql("select status from \"OutboxEvent\" where \"processedAt\" is not null")))
                .containsExactly("SENT", "SENT");
        assertThat(states(List.of("a", "b", "c", "z"), options)).containsExactly(MARKED, EXCLUDED, MARKED, MARKED);
    }

    @Test
    void skipsRowsThatAreNotDue() throws Exception {
        run(RAILS + """
                ; insert into outbox_event (type, status, attempts, available_at) values ('sent', 1, 0, null), ('given up', 0, 5, null),
                  ('cancelled', 3, 0, null), ('later', 0, 0, now() + interval '7' day), ('now', 0, 0, null)""");
        assertThat(notes(RAILS_OPTIONS).get(0)).contains("1 row of", "1 row will follow when due");

        assertThat(publish("type", RAILS_OPTIONS)).containsExactly("now");
        assertThat(SourceHarness.status(SourceHarness.config(database, RAILS_OPTIONS))
                        .unpublished())
                .isZero();

        run("update outbox_event set available_at = now() - interval '1' minute where type = 'later'");
        assertThat(SourceHarness.status(SourceHarness.config(database, RAILS_OPTIONS))
                        .line())
                .matches("1 unpublished row .*, the oldest for \\d\\d s");
        assertThat(publish("type", RAILS_OPTIONS)).containsExactly("later");
        assertThat(database.rows("select type from outbox_event where status = 1 and sent_at is not null order by id"))
                .containsExactly("later", "now");
    }

    @Test
    void withTheAdvisedIndexAPollReadsNeitherSentRowsNorTheBacklog() throws Exception {
        run(RAILS);
        indexAdvice(RAILS_OPTIONS).forEach(database::run);
        for (String row : List.of("('sent', 1, null)", "('later', 0, '9999-01-01')", "('waiting', 0, null)")) {
            run("insert into outbox_event (type, status, available_at) values "
                    + IntStream.range(0, 1000).mapToObj(i -> row).collect(joining(", ")));
        }

        assertThat(rowsReadBy("outbox_event", () -> {
                    try (SourceHarness source = start(with(RAILS_OPTIONS, "batch.size", "10"))) {
                        assertThat(source.confirm(source.poll()))
                                .containsOnly("waiting")
                                .hasSize(10);
                    }
                }))
                .as(
                        "a task that starts counts the 2,000 pending rows, and looks among all 3,000 for those that are left alone")
                .isLessThan(2000 + 3000 + 1000);
    }

    @Test
    void deletesOnlyRowsOfOneListener() throws Exception {
        run("""
                create table outbox_event (id {serial} primary key, type text, listener_id text, publication_date {time}, completion_date {time});
                insert into outbox_event (type, listener_id, publication_date, completion_date) values ('done', 'kafka', now(), now()),
                  ('other', 'mail', '2026-01-01', null), ('ours', 'kafka', '2026-01-01', null), ('early', 'kafka', '9999-01-01', null)""");
        String[] options = {"order.column", "id", "published.column", "completion_date", "published.retention.ms", "0"};
        assertThat(notes(options)).anyMatch(note -> note.contains("listener_id looks like a listener"));

        assertThat(publish(
                        "type",
                        with(options, "pending.condition", "listener_id = 'kafka' and publication_date < now()")))
                .containsExactly("ours");
        assertThat(database.rows("select type from outbox_event order by id"))
                .containsExactly("done", "other", "early");
    }

    @Test
    void reportsFateOfRowsAndIgnoredColumns() throws Exception {
        run(RAILS);
        String[] deleting = {"order.column", "id", "published.column", "", "published.retention.ms", "0"};
        assertThat(notes(deleting)).noneMatch(note -> note.contains("will be published"));
        run(
                "insert into outbox_event (type, status, sent_at) values ('a', 1, '2020-01-01'), ('b', 1, now()), ('c', 0, null)");
        String[] expected = {
            "3 rows of ",
            "outbox_event will be published now, and then deleted",
            "Column status looks like a status, but rows are published and deleted regardless of its value",
            "Column attempts may show that your relay has given up on a row",
            "Set due.column=available_at",
            "Column sent_at looks like a published column"
        };

        assertThat(String.join("\n", notes(deleting))).contains(expected);
        assertThat(tableProblem(deleting)).contains(Arrays.copyOfRange(expected, 2, expected.length));
        assertThat(notes(with(RAILS_OPTIONS, "published.retention.ms", "3600000"))
                        .get(0))
                .contains(
                        "1 row of",
                        "updated with status = 1, ",
                        "1 row published longer ago than published.retention.ms will be deleted");
        try (LogCapture log = new LogCapture();
                SourceHarness source = start(with(deleting, ACCEPTS_TABLE))) {
            List<SourceRecord> records = source.poll();
            assertThat(log.text()).contains(expected[0], expected[1]).doesNotContain("looks like");
            assertThat(log.text().lines())
                    .filteredOn(line -> line.contains(expected[1]))
                    .allMatch(line -> line.contains("INFO"));
            source.confirm(records);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            pending.condition      | statu = 0 or status = 0  | statu
            pending.condition      | status = 0) or (true     | stray )
            published.assignments  | status = 1 -- sent       | stray --
            published.assignments  | status = 1, sent = true  | sent
            published.assignments  | attempts = 1             | must set a column that pending.condition tests
            published.column       | status                   | set published.column to an empty value
            published.retention.ms | 1000                     | a status doesn't say when
            due.column             | attempts                 | is not a timestamp
            """)
    void aMistakeIsReportedForItsOption(String option, String value, String message) {
        run(RAILS);
        String[] options = {
            "order.column", "id", "pending.condition", "status = 0", "published.assignments", "status = 1"
        };

        assertThat(problems(with(options, option, value)))
                .hasEntrySatisfying(option, text -> assertThat(text).contains(message));
    }

    @Test
    void advisesOnMarkThatIsNotNull() {
        run(RAILS + "; alter table outbox_event add published_at timestamp not null default current_timestamp");
        String[] status = {
            "order.column", "id", "pending.condition", "status = 0", "published.assignments", "status = 1"
        };

        assertThat(problems(status).get("published.column"))
                .contains("drop the column's NOT NULL", "set published.column to an empty value");
        assertThat(problems(with(status, "published.column", "", "due.column", "available_at")))
                .isEmpty();
    }

    @Test
    void theAdviceOnADueColumnAndOnTheCleanupCanBeFollowed() throws Exception {
        run(RAILS + "; insert into outbox_event (type, available_at) values ('later', '9999-01-01'), ('now', null);"
                + " create index own on outbox_event (status, sent_at, id, available_at)");
        String[] options = follow(
                "when a row is due",
                "order.column",
                "id",
                "pending.condition",
                "status = 0",
                "published.assignments",
                "status = 1",
                "published.column",
                "sent_at",
                "published.retention.ms",
                "60000");
        assertThat(notes(options)).anyMatch(note -> note.startsWith("Each cleanup"));

        assertThat(publish("type", options)).containsExactly("now");
    }

    @Test
    void aMarkThatLeavesTheConditionTrueStopsTheTask() throws Exception {
        run(RAILS + "; insert into outbox_event (type) values ('a')");
        try (SourceHarness source = start(
                "order.column",
                "id",
                "pending.condition",
                "status < 2",
                "published.assignments",
                "status = 1",
                "due.column",
                "available_at")) {
            source.confirm(source.poll());
            assertThatThrownBy(source::poll).hasMessageContaining("make pending.condition false for a published row");
        }
    }

    @Test
    void theAdvisedSequenceKeepsTheOrderOfTheRowsThatWait() throws Exception {
        run(
                "create table outbox_event (id {uuid} primary key, type text, seq text, created_at {time}, published_at {time})");
        // neither the keys nor the places on the disk follow the time
        run("insert into outbox_event (type, created_at) values "
                + IntStream.range(0, 50)
                        .map(i -> i * 7 % 50)
                        .mapToObj(i -> "('" + i + "', '2026-01-01 00:00:" + i + "')")
                        .collect(joining(", ")));

        String[] options = follow("out of order");
        run("insert into outbox_event (type) values ('50')");

        assertThat(publish("type", options))
                .isEqualTo(
                        IntStream.rangeClosed(0, 50).mapToObj(Integer::toString).toList());
        assertThat(advice(options)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"__version int, __order0 int", "__n int, __table int, __row int"})
    void acceptsColumnsNamedLikeAliases(String columns) throws Exception {
        run("create table outbox_event (id int primary key, type text, created_at int, published_at {time}, " + columns
                + ")");
        run("insert into outbox_event (id, type, created_at) values (1, 'b', 2), (2, 'a', 1)");

        assertThat(publish("type", follow("out of order"))).containsExactly("a", "b");
    }

    @Test
    void refusesSerialIdsWithWorkingRemedy() throws Exception {
        run("""
                create table outbox_event (id {serial} primary key, aggregateid text, aggregatetype text, payload text,
                  created_at {time}, published_at {time});
                insert into outbox_event (payload, published_at) values ('a', now()), ('b', null)""");
        String[] options = follow("out of order", "transforms.outbox.type", ROUTER);
        assertThat(options).endsWith("order.column", "id");

        assertThat(tableProblem(options)).contains("are reused");
        assertThat(problems(with(options, "transforms.outbox.table.field.event.id", "id"))
                        .toString())
                .doesNotContain("are reused");

        options = follow("are reused", options);
        run("insert into outbox_event (payload) values ('c')");

        assertThat(notes(options)).noneMatch(note -> note.contains("are reused") || note.contains("out of order"));
        try (SourceHarness source = start(options).labelledBy("payload")) {
            List<SourceRecord> records = source.poll();
            assertThat(source.confirm(records)).containsExactly("b", "c");
            assertThat(records)
                    .map(record -> ((Struct) record.value()).getStruct("after").getString("event_id"))
                    .doesNotHaveDuplicates()
                    .allMatch(id -> id.length() == 36);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            status = 'pending'                  | status = 'sent'                          | sent,sent late
            status = 'pending' and attempts < 5 | status = 'sent', attempts = attempts + 1 | sent,sent late
            status is null                      | status = 'sent'                          | sent,sent late
            status <> 'sent'                    | status = concat('se', 'nt')              | ""
            ""                                  | status = 'sent'                          | sent,sent late
            status in ('pending', 'sent')       | ""                                       | ""
            status = 'pending'                  | ""                                       | ""
            status <> 'sent'                    | ""                                       | ""
            status = 'pending'                  | status = coalesce(nullif(status, 'pending'), 'sent') | ""
            attempts < 5                        | attempts = attempts + 1, status = null   | ""
            attempts < 5                        | attempts = 0                             | ""
            attempts = 1                        | attempts = 7                             | sent late
            status = 'sent' and attempts < 5    | ""                                       | ""
            """)
    void deletesOnlyForeignRowsWithConstantStatus(String condition, String marking, String deleted) throws Exception {
        run("""
                create table outbox_event (id {serial} primary key, type text, status varchar(20), attempts int, processed_at {time});
                insert into outbox_event (type, status, attempts, processed_at) values ('sent', 'sent', 0, '2020-01-01'),
                  ('sent late', 'sent', 7, '2020-01-01'), ('failed', 'failed', 1, '2020-01-01'), ('pending', 'pending', 1, '2020-01-01'),
                  ('no status', null, 1, '2020-01-01'), ('placeholder', 'sent', 0, '1970-01-01'), ('recent', 'sent', 0, '9999-01-01')""");
        List<String> expected = new ArrayList<>(database.rows("select type from outbox_event order by id"));
        expected.removeAll(List.of(deleted.split(",", -1)));

        cleanUp(
                "order.column",
                "id",
                "published.column",
                "processed_at",
                "pending.condition",
                condition,
                "published.assignments",
                marking);

        assertThat(database.rows("select type from outbox_event order by id")).isEqualTo(expected);
    }

    /** Runs one cleanup with a retention of a minute. */
    final void cleanUp(String... options) throws SQLException {
        SourceConfig config =
                SourceConfig.of(SourceHarness.config(database, with(options, "published.retention.ms", "60000")));
        try (OutboxConnection outbox =
                new OutboxConnection(config, () -> ConnectionFactory.connect(config.connection()))) {
            outbox.run((connection, table) -> table.deleteExpired(connection, 100));
        }
    }

    @Test
    void aMarkThatTheDatabaseSetsItselfIsNamedAndDeletesNothing() throws Exception {
        run("""
                create table outbox_event (id {serial} primary key, type text, published_at {time} default '2020-01-01');
                insert into outbox_event (type) values ('never sent')""");

        cleanUp("order.column", "id");

        assertThat(database.count("outbox_event")).isOne();
        assertThat(notes("order.column", "id"))
                .anyMatch(note -> note.contains("may set the published column published_at"));

        run("alter table outbox_event alter published_at set default null");
        database.run(triggerThatMarksNewRows());
        run("insert into outbox_event (type) values ('marked by the trigger')");
        cleanUp("order.column", "id");

        assertThat(database.count("outbox_event where published_at is not null"))
                .isEqualTo(2);
        assertThat(notes("order.column", "id", "published.retention.ms", "1"))
                .anyMatch(note -> note.contains("deletes no row") && note.contains("a trigger"));
    }

    @Test
    void marksThatNoRelayHasWrittenAreNamed() {
        run("""
                create table outbox_event (id {serial} primary key, published_at {time}, sent boolean default true, done boolean default false);
                insert into outbox_event (published_at) values ('9999-12-31'), (now())""");

        assertThat(notes("order.column", "id"))
                .anyMatch(note -> note.matches("Neither waiting nor published .*: 1 row\\..*"));
        assertThat(notes("order.column", "id", "published.column", "sent"))
                .anyMatch(note -> note.contains("may set the published column sent"));
        assertThat(notes("order.column", "id", "published.column", "done"))
                .noneMatch(note -> note.contains("may set the published column"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"-2", "0", "2"})
    void deletesOnlyRowsMarkedAfterTakeover(String hoursAhead) throws Exception {
        run("""
                create table outbox_event (id {serial} primary key, type text, error text, published_at {time});
                insert into outbox_event (type, error, published_at) values ('failed', 'broker down', now() + interval '%s' hour - interval '1' second),
                  ('new', null, null)""".formatted(hoursAhead));
        String[] options = {"order.column", "id", "published.retention.ms", "60000"};
        assertThat(notes(options)).anyMatch(note -> note.startsWith("1 row of") && note.contains("a failure in error"));
        try (SourceHarness source = start("order.column", "id")) {
            assertThat(source.drain()).containsExactly("new");
        }
        // The mark of a row that the source publishes nearly a day later. A task that starts then must keep the time of
        // the takeover.
        run("update outbox_event set published_at = now() + interval '23' hour where type = 'new'");
        try (SourceHarness source = start("order.column", "id")) {
            assertThat(source.drain()).isEmpty();
        }

        SourceConfig config = SourceConfig.of(SourceHarness.config(database, options));
        try (OutboxConnection outbox =
                new OutboxConnection(config, () -> ConnectionFactory.connect(config.connection()))) {
            String expired = outbox.run((connection, table) ->
                    new Retention(table.table(), config).expired(connection, table.state(), "'2999-01-01'"));
            assertThat(database.rows("select type from outbox_event where " + expired))
                    .containsExactly("new");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"outbox_event", "reminders"})
    void noRowIsDeletedIfAForeignKeyWouldTakeOthersWithIt(String parent) throws Exception {
        run("""
                create table outbox_event (id {serial} primary key, type text, event_id bigint, published_at {time});
                create table reminders (id bigint primary key, foreign key (id) references outbox_event (id) on delete cascade);
                insert into outbox_event (type, published_at) values ('old', '2020-01-01'), ('first', null), ('second', null);
                insert into reminders values (1), (2), (3)""");
        String[] options = {"order.column", "id", "batch.size", "1", "published.retention.ms", "0"};
        assertThat(notes(options)).noneMatch(note -> note.contains("deletes no row"));
        run("update outbox_event set event_id = id - 1 where id > 1; alter table outbox_event add constraint cause"
                + " foreign key (event_id) references " + parent + " (id) on delete cascade");

        cleanUp(options);
        try (SourceHarness source = start(options)) {
            assertThat(source.drain()).containsExactly("first", "second");
        }

        assertThat(database.count("outbox_event where published_at is not null"))
                .isEqualTo(3);
        assertThat(notes(options))
                .anyMatch(note -> note.contains("deletes no row") && note.contains("foreign key cause"));
        assertThat(problems(with(options, "published.column", "")).get("published.retention.ms"))
                .contains("foreign key cause");
    }

    @Test
    void countsRowsWithOtherStatus() throws Exception {
        run(RAILS + """
                ; insert into outbox_event (type, status, sent_at) values ('sent', 1, now()), ('sent before', 1, null), ('waiting', 0, null),
                  ('set back', 0, now()), ('processing', 2, null), ('failed', 3, now())""");
        String counted = "3 rows, 1 of them pending but with the published column set";

        OutboxStatus status = SourceHarness.status(SourceHarness.config(database, RAILS_OPTIONS));

        assertThat(status.leftAlone().orElseThrow().rows()).hasValue(3);
        assertThat(status.leftAlone().orElseThrow().heldByPublishedColumn()).isOne();
        assertThat(status.advice().get(0)).contains(counted);
        assertThat(notes(RAILS_OPTIONS)).anyMatch(note -> note.contains(counted));
        assertThat(states(List.of("1", "2", "3", "4", "5", "6"), RAILS_OPTIONS))
                .containsExactly(MARKED, MARKED, OutboxRowState.WAITING, EXCLUDED, EXCLUDED, EXCLUDED);
        assertThat(database.rows(status.advice().get(0).replaceFirst(".*SELECT \\*", "SELECT type")))
                .containsExactlyInAnyOrder("set back", "processing", "failed");
        try (LogCapture log = new LogCapture();
                SourceHarness source = start(RAILS_OPTIONS)) {
            assertThat(source.drain()).containsExactly("waiting");
            assertThat(log.text()).contains(counted);
            run("update outbox_event set status = 0, sent_at = null where status <> 1");
            assertThat(source.drain()).containsExactly("set back", "processing", "failed");
        }
        assertThat(SourceHarness.status(SourceHarness.config(database, RAILS_OPTIONS))
                        .leftAlone())
                .isEmpty();
    }

    @Test
    void aNumberThatTakesThePlaceOfANullMarksARow() throws Exception {
        run("""
                create table outbox_event (id {serial} primary key, type text, sent_ms bigint);
                insert into outbox_event (type, sent_ms) values ('old', 5), ('new', null)""");
        String[] options = {
            "order.column", "id", "pending.condition", "sent_ms is null", "published.assignments", "sent_ms = abs(id)"
        };

        assertThat(publish("type", options)).containsExactly("new");
        assertThat(states(List.of("1", "2"), options)).containsExactly(MARKED, MARKED);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            bigint      | 0  | sent = 0                 | sent = length(type) + id
            bigint      | 0  | sent is null or sent = 0 | sent = length(type) + id
            bigint      | 0  | coalesce(sent, 0) = 0    | sent = length(type) + id
            varchar(20) | '' | sent = ''                | sent = concat(type, id)
            """)
    void countsReplacedPlaceholderAsPublished(String type, String placeholder, String condition, String marking)
            throws Exception {
        run("create table outbox_event (id {serial} primary key, type text, sent " + type + ");"
                + " insert into outbox_event (type, sent) values ('old', '77'), ('new', " + placeholder + ")");
        String[] options = {"order.column", "id", "pending.condition", condition, "published.assignments", marking};

        try (SourceHarness source = start(options)) {
            assertThat(source.drain()).containsExactly("new");
        }
        assertThat(states(List.of("1", "2"), options)).containsExactly(MARKED, MARKED);
    }

    @ParameterizedTest
    @CsvSource({"sent, 1", "status, abs(1)"})
    void keepsStatusThatReplacesZero(String column, String value) throws Exception {
        run("create table outbox_event (id int primary key, " + column + " int);"
                + " insert into outbox_event values (1, 1), (2, 2)");
        String[] options = {
            "order.column", "id", "pending.condition", column + " = 0", "published.assignments", column + " = " + value
        };

        assertThat(states(List.of("1", "2"), options)).containsExactly(MARKED, EXCLUDED);
    }

    @ParameterizedTest
    @CsvSource({
        "table.field.additional.missing, error",
        "table.fields.additional.placement, type:header:error",
        "table.field.event.key, payload.error"
    })
    void keepsFailedRowIfOptionMentionsError(String option, String value) throws Exception {
        run("""
                create table outbox_event (id {serial} primary key, type text, payload text, error text, published_at {time});
                insert into outbox_event (error, published_at) values ('broker down', '2020-01-01')""");

        cleanUp(
                "order.column",
                "id",
                "transforms.outbox.type",
                ROUTER,
                "transforms.outbox.table.field.event.id",
                "id",
                "transforms.outbox." + option,
                value);

        assertThat(database.count("outbox_event")).isOne();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void onlyAChangeThatReachesTheRecordPublishesARowAgain(boolean crash) throws Exception {
        run("""
                create table outbox_event (id {serial} primary key, aggregateid text, aggregatetype text, type text, payload text, trace text,
                  status varchar(20) default 'pending', attempts int default 0, seen_by text);
                insert into outbox_event (payload) values ('watched'), ('given up'), ('cancelled'), ('new type'), ('new header')""");
        Map<String, String> config = SourceHarness.config(
                database,
                "order.column",
                "id",
                "pending.condition",
                "status = 'pending' and attempts < 5",
                "published.assignments",
                "status = 'sent'",
                "transforms.outbox.type",
                ROUTER,
                "transforms.outbox.table.field.event.id",
                "id",
                "transforms.outbox.table.fields.additional.placement",
                "trace:header");
        try (SourceHarness first = new SourceHarness(config, Map.of()).labelledBy("payload")) {
            first.confirm(first.poll());
            run("""
                    update outbox_event set attempts = 1, seen_by = 'watchdog'; update outbox_event set attempts = 5 where id = 2;
                    update outbox_event set status = 'cancelled' where id = 3; update outbox_event set type = 'x' where id = 4;
                    update outbox_event set trace = 'x' where id = 5""");
            try (SourceHarness next =
                    new SourceHarness(config, first.offset(BatchOffset.PARTITION)).labelledBy("payload")) {
                assertThat((crash ? next : first).drain()).containsExactly("new type", "new header");
            }
        }
        assertThat(database.rows("select status from outbox_event")).containsOnly("sent");
    }

    @Test
    void aDueTimeWithoutAZoneGetsAWarningWhoseConditionIsValid() {
        run(RAILS);
        List<String> warnings = notes(RAILS_OPTIONS).stream()
                .filter(note -> note.contains("no time zone"))
                .toList();
        assertThat(warnings).singleElement().asString().startsWith("Column available_at");

        String[] local = with(
                RAILS_OPTIONS,
                "due.column",
                "",
                "pending.condition",
                "status = 0 and " + warnings.get(0).replaceFirst(".*your own zone: ", ""));

        assertThat(problems(local)).isEmpty();
        assertThat(notes(local)).noneMatch(note -> note.contains("no time zone"));
        assertThat(notes(with(local, "pending.condition", "status = 0 and available_at < now()")))
                .contains(warnings.get(0));
    }

    @ParameterizedTest
    @CsvSource({
        "code, false",
        "code, true",
        "'id, created_at', false",
        "'id, created_at', true",
        "created_at, true",
        "other, false",
        "other, true"
    })
    void aNewPrimaryKeyUnderABatchLosesNoRowAndStopsNothing(String key, boolean crash) throws Exception {
        run("""
                create table outbox_event (id varchar(20) not null, code bigint not null, other varchar(20) not null, type text,
                  created_at {time} not null, published_at {time}, constraint old_key primary key (id));
                insert into outbox_event values ('x', 1, 'z', 'a', '2026-01-01', null), ('y', 2, 'y', 'b', '2026-01-02', null),
                  ('z', 3, 'x', 'c', '2026-01-03', null)""");
        Map<String, String> config = SourceHarness.config(database, "batch.size", "2");
        try (TcpProxy proxy = new TcpProxy(database.server().port());
                SourceHarness first = start("batch.size", "2", "connection.url", url(proxy.port()))) {
            assertThat(first.confirm(first.poll())).containsExactly("a", "b");
            run("alter table outbox_event " + dropPrimaryKey("old_key") + ", add primary key (" + key + ")");
            // a new session reads the definition at once
            proxy.disconnect();
            proxy.restore();
            try (SourceHarness next = new SourceHarness(config, first.offset(BatchOffset.PARTITION))) {
                SourceHarness source = crash ? next : first;
                List<String> published = new ArrayList<>(source.confirm(source.awaitRecords()));
                published.addAll(source.drain());
                assertThat(published).endsWith("c");
            }
        }
        assertThat(unpublished()).isEmpty();
    }

    @Test
    void namesConstraintThatRefusesMark() throws Exception {
        run(
                RAILS
                        + "; alter table outbox_event add constraint unsent check (status = 0); insert into outbox_event (type) values ('a')");
        try (LogCapture log = new LogCapture();
                SourceHarness source = start(RAILS_OPTIONS)) {
            assertThat(source.drain()).containsExactly("a");
            assertThat(log.text())
                    .contains("reject the update", "published.assignments")
                    .doesNotContain("missing partition");

            run("alter table outbox_event drop constraint unsent; insert into outbox_event (type) values ('b')");

            assertThat(source.confirm(source.awaitRecords())).containsExactly("b");
        }
    }

    /**
     * While the application has a transaction open, the SQL must give up instead of making inserts queue. Its backfill
     * must let inserts pass, and in the end the table must be in the same file.
     */
    @Test
    void noAdvisedSqlRewritesTheTableOrKeepsInsertsWaiting() throws Exception {
        run("""
                create table outbox_event (id {serial} primary key, aggregateid text, aggregatetype text, payload text, published_at {time});
                insert into outbox_event (payload, published_at) values ('a', now()), ('b', null), ('c', null)""");
        followOnALiveTable(adviceOn("are reused", "order.column", "id", "transforms.outbox.type", ROUTER));
        assertThat(database.count("outbox_event where published_at is null and event_id is null"))
                .isZero();

        run("""
                drop table outbox_event;
                create table outbox_event (id {uuid} primary key, payload text, created_at {time}, published_at {time});
                insert into outbox_event (payload, created_at) values ('a', '2026-01-01'), ('b', '2026-01-02'), ('c', '2026-01-03')""");
        followOnALiveTable(adviceOn("out of order"));
        assertThat(database.rows("select payload from outbox_event order by seq"))
                .containsExactly("a", "b", "c", "meanwhile");

        String file = fileOf("outbox_event");
        String index = adviceOn("Each poll", "order.column", "seq");
        assertThat(index).endsWith(";").containsPattern("CONCURRENTLY|lock_wait_timeout = 1; .*LOCK=NONE");
        database.run(index);
        assertThat(fileOf("outbox_event")).isEqualTo(file);
    }

    private String adviceOn(String words, String... options) {
        return notes(options).stream()
                .filter(note -> note.contains(words))
                .findFirst()
                .orElseThrow()
                .replaceFirst(".*Run: ", "");
    }

    private void followOnALiveTable(String advice) throws Exception {
        assertThat(advice).endsWith(";");
        String file = fileOf("outbox_event");
        int backfill = advice.indexOf("UPDATE ");
        try (Connection application = database.connection();
                Connection operator = database.connection()) {
            application.setAutoCommit(false);
            Sql.execute(application, "insert into outbox_event (payload) values ('open')");
            assertThatThrownBy(() -> database.run(advice))
                    .rootCause()
                    .hasMessageFindingMatch("(?i)lock (wait )?timeout");
            application.rollback();

            Sql.run(operator, advice.substring(0, backfill).strip());
            operator.setAutoCommit(false);
            Sql.run(operator, advice.substring(backfill));
            // the backfill still holds all its locks, as it would for a long time on a large table
            try (Statement insert = application.createStatement()) {
                insert.setQueryTimeout(120);
                insert.execute("insert into outbox_event (payload) values ('meanwhile')");
            }
            application.commit();
            operator.commit();
        }
        assertThat(fileOf("outbox_event")).isEqualTo(file);
    }

    /** Runs the statements of the note with these words, and returns the options with the one that it sets. */
    final String[] follow(String words, String... options) {
        List<String> chosen = new ArrayList<>(notes(options));
        chosen.removeIf(note -> !note.contains(words));
        assertThat(chosen).hasSize(1);
        Pattern.compile("Run: (.+)").matcher(chosen.get(0)).results().forEach(found -> database.run(found.group(1)));
        Matcher option = Pattern.compile("[Ss]et ([\\w.]+)=(\\w+)").matcher(chosen.get(0));
        assertThat(option.find()).isTrue();
        return with(options, option.group(1), option.group(2));
    }
}
