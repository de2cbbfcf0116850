package io.effectivelyonce.source;

import static io.effectivelyonce.source.table.RowState.EXCLUDED;
import static io.effectivelyonce.source.table.RowState.MARKED;
import static io.effectivelyonce.source.table.RowState.NOT_DUE;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.localstack.DatabaseExtension;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.source.table.RowState;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.source.SourceRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Outboxes that other relays have filled, in the shapes that their frameworks give them. Names in double quotes keep their capitals. */
@Timeout(120)
abstract class AbstractExistingOutboxIT extends SourceFixture {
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

    interface Work {
        void run() throws Exception;
    }

    final void run(String statements) {
        database.run(sql(statements));
    }

    /** Follows the advice on indexes, which must then end, and publishes. */
    private List<String> publish(String label, String... options) throws Exception {
        assertThat(problems(options)).isEmpty();
        indexAdvice(options).forEach(database::run);
        assertThat(indexAdvice(options)).isEmpty();
        assertThat(notes(options)).noneMatch(note -> note.contains("looks like") || note.contains("gave a row up"));
        try (SourceHarness source = start(options).labelledBy(label)) {
            return source.drain();
        }
    }

    /** What {@code verify} and {@code trace} take the rows for, in the order of their keys. */
    private List<RowState> states(List<String> ids, String... options) throws SQLException {
        List<RowState> states = new ArrayList<>();
        try (OutboxInspector inspector = OutboxInspector.open(SourceHarness.config(database, options))) {
            inspector.withIds(ids, row -> states.add(row.state()));
        }
        return states;
    }

    private List<String> indexAdvice(String... options) {
        return advice(options).stream().filter(sql -> sql.contains(" INDEX ")).toList();
    }

    @Test
    void aNumberAsInEventuate() throws Exception {
        run("""
                create table message (id varchar(255) primary key, destination text not null, headers text not null,
                  payload text not null, published smallint default 0, creation_time bigint);
                insert into message values ('a1', 'orders', '{}', 'sent', 1, 1), ('a3', 'orders', '{}', 'second', 0, 3),
                  ('a2', 'orders', '{}', 'first', 0, 2)""");
        String[] options = {
            "table.name", "message",
            "order.column", "id",
            "pending.condition", "published = 0",
            "published.assignments", "published = 1",
            "transforms.outbox.type", ROUTER,
            "transforms.outbox.table.field.event.key", "headers.PARTITION_ID",
            "transforms.outbox.route.by.field", "destination"
        };

        assertThat(publish("payload", options)).containsExactly("first", "second");
        assertThat(database.rows("select published from message")).containsExactly("1", "1", "1");
    }

    @Test
    void aTextStatusWithDelayedAndFailedRowsAsInCap() throws Exception {
        run("""
                create table published ("Id" bigint primary key, "Name" varchar(200) not null, "Content" text, "Retries" int not null,
                  "Added" {time} not null, "ExpiresAt" {time}, "StatusName" varchar(50) not null);
                insert into published values (1, 'o', 'sent', 0, now(), now(), 'Succeeded'), (2, 'o', 'given up', 50, now(), now(), 'Failed'),
                  (3, 'o', 'retried', 3, now(), now() - interval '1' hour, 'Failed'), (4, 'o', 'later', 0, now(), now() + interval '7' day, 'Delayed'),
                  (5, 'o', 'new', 0, now(), null, 'Scheduled')""");
        String[] options = {
            "table.name", "published",
            "order.column", "Id",
            "pending.condition", sql("\"StatusName\" in ('Scheduled', 'Delayed', 'Failed') and \"Retries\" < 50"),
            "published.assignments", sql("\"StatusName\" = 'Succeeded', \"ExpiresAt\" = now() + interval '1' day"),
            "due.column", "ExpiresAt",
            "transforms.outbox.type", ROUTER,
            "transforms.outbox.table.field.event.id", "Id",
            "transforms.outbox.table.field.event.key", "",
            "transforms.outbox.table.field.event.payload", "Content",
            "transforms.outbox.route.by.field", "Name"
        };

        assertThat(publish("Content", options)).containsExactly("retried", "new");
        assertThat(database.rows(sql("select \"StatusName\" from published order by \"Id\"")))
                .containsExactly("Succeeded", "Failed", "Succeeded", "Delayed", "Succeeded");
        assertThat(states(List.of("1", "2", "3", "4", "5"), options))
                .containsExactly(MARKED, EXCLUDED, MARKED, NOT_DUE, MARKED);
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
    void aRowThatIsNotDueHoldsUpNoOtherAndAgesOnlyFromItsTimeAsInRails() throws Exception {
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
        for (String row : List.of("('sent', 1, null)", "('later', 0, '2037-01-01')", "('waiting', 0, null)")) {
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
                .as("a task counts the 2,000 pending rows when it starts")
                .isLessThan(2000 + 1000);
    }

    @Test
    void onlyTheRowsOfOneListenerAreDeletedAndTheTimeMayBeInTheCondition() throws Exception {
        run("""
                create table outbox_event (id {serial} primary key, type text, listener_id text, publication_date {time}, completion_date {time});
                insert into outbox_event (type, listener_id, publication_date, completion_date) values ('done', 'kafka', now(), now()),
                  ('other', 'mail', '2026-01-01', null), ('ours', 'kafka', '2026-01-01', null), ('early', 'kafka', '2037-01-01', null)""");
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
    void validationAndLogSayWhatWillBecomeOfTheRowsAndWhichColumnsAreIgnored() throws Exception {
        run(RAILS);
        String[] deleting = {"order.column", "id", "published.column", "", "published.retention.ms", "0"};
        assertThat(notes(deleting)).noneMatch(note -> note.contains("will be published"));
        run(
                "insert into outbox_event (type, status, sent_at) values ('a', 1, '2020-01-01'), ('b', 1, now()), ('c', 0, null)");
        String[] expected = {
            "3 rows of ",
            "outbox_event will be published now, and then deleted",
            "Column status looks like a status, but rows are published and deleted whatever it says",
            "Column attempts may show that your relay gave a row up",
            "Set due.column=available_at",
            "Column sent_at looks like the mark"
        };

        assertThat(String.join("\n", notes(deleting))).contains(expected);
        assertThat(notes(with(RAILS_OPTIONS, "published.retention.ms", "3600000"))
                        .get(0))
                .contains(
                        "1 row of",
                        "marked with status = 1, ",
                        "1 row with a mark older than published.retention.ms will be deleted");
        try (LogCapture log = new LogCapture();
                SourceHarness source = start(deleting)) {
            List<SourceRecord> records = source.poll();
            assertThat(log.text()).contains(expected);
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
            published.column       | status                   | For a status, leave this option out
            published.retention.ms | 1000                     | a status doesn't say when
            due.column             | attempts                 | is no timestamp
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
    void theAdviceOnADueColumnAndOnTheCleanupCanBeFollowed() throws Exception {
        run(RAILS + "; insert into outbox_event (type, available_at) values ('later', '2037-01-01'), ('now', null);"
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
        try (SourceHarness source =
                start("order.column", "id", "pending.condition", "status < 2", "published.assignments", "status = 1")) {
            source.confirm(source.poll());
            assertThatThrownBy(source::poll).hasMessageContaining("make pending.condition false for a marked row");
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

    @Test
    void serialEventIdsGetAWarningWhoseRemedyGivesEachRowAUuid() throws Exception {
        run("""
                create table outbox_event (id {serial} primary key, aggregateid text, aggregatetype text, payload text,
                  created_at {time}, published_at {time});
                insert into outbox_event (payload, published_at) values ('a', now()), ('b', null)""");
        String[] options = follow("out of order", "transforms.outbox.type", ROUTER);
        assertThat(options).endsWith("order.column", "id");

        options = follow("given out again", options);
        run("update outbox_event set published_at = null");
        run("insert into outbox_event (payload) values ('c')");

        assertThat(notes(options)).noneMatch(note -> note.contains("given out again") || note.contains("out of order"));
        try (SourceHarness source = start(options).labelledBy("payload")) {
            List<SourceRecord> records = source.poll();
            assertThat(source.confirm(records)).containsExactly("a", "b", "c");
            assertThat(records)
                    .map(record -> ((Struct) record.value()).getStruct("after").getString("event_id"))
                    .doesNotHaveDuplicates()
                    .allMatch(id -> id.length() == 36);
        }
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
