package io.effectivelyonce.jdbc.integration.listeners;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.jdbc.JdbcInspector;
import io.effectivelyonce.jdbc.guarantees.support.ServerUnderTest;
import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.localstack.DatabaseExtension;
import io.effectivelyonce.reporting.Cases;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.inspect.SinkInspector;
import io.effectivelyonce.sink.testing.DeadLetter;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.header.ConnectHeaders;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.storage.SimpleHeaderConverter;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

/** A statement gives the result that it has in a listener, or the sink says what to change. */
abstract class AbstractListenerIT {
    private static final String COLUMNS = """
            sku varchar(40), name varchar(40), note text, status varchar(20), active boolean, qty int, big bigint,
            price decimal(12, 2), balance decimal(38, 18), day date,""";

    private static final String ROWS = """
            DELETE FROM products; DELETE FROM log; DELETE FROM ledger; DELETE FROM totals;
            INSERT INTO ledger (id, amount) VALUES (7, 0);
            INSERT INTO products (id, sku, name, note, status, active, qty, big, price, balance, day, local_at, paid_at, doc) VALUES
              (1, 'lamp', 'Lava', 'new', 'OPEN', true, 10, 9007199254740993, 100, 1000.10, '2026-03-04', '2026-03-04 10:00:00',
                '2026-03-04 09:00:00', '{"n": 1}'),
              (2, 'desk', 'Desk', '', 'OPEN', true, 5, NULL, 9.5, 1234.123456789012345678, '2026-03-05', NULL, NULL, '["a", "b"]'),
              (3, 'chair', 'Chair', '', 'OPEN', false, 1, 1, 250, 0, '2026-03-06', NULL, NULL, NULL)""";

    /** The zone of the listener's JVM, which PostgreSQL's driver gives to its session. */
    private static final String ZONE = "Europe/Berlin";

    protected final DatabaseExtension db;
    protected final ServerUnderTest server;

    /**
     * What the sink has made of some events.
     *
     * @param failure the message with which the task has stopped, or an empty text
     */
    protected record Result(List<String> tables, List<String> rejections, List<String> warnings, String failure) {
        List<String> messages() {
            return Stream.of(rejections, warnings, List.of(failure))
                    .flatMap(List::stream)
                    .filter(message -> !message.isEmpty())
                    .toList();
        }
    }

    AbstractListenerIT(ServerUnderTest server) {
        this.server = server;
        this.db = server.db();
    }

    @BeforeEach
    void createTables() {
        String columns = COLUMNS
                + server.pick(
                        "local_at timestamp, paid_at timestamptz, doc jsonb, content bytea",
                        "local_at datetime, paid_at datetime, doc json, content blob");
        db.run("CREATE TABLE products (id int PRIMARY KEY, " + columns + "); CREATE TABLE log (" + columns + ")");
        db.run(server.pick(
                "CREATE TABLE ledger (id bigint, amount int); CREATE TABLE totals (id int, sku text, n int)", """
                CREATE TABLE ledger (id bigint, amount int, status enum('booked'));
                CREATE TABLE totals (id int AUTO_INCREMENT PRIMARY KEY, sku varchar(40) UNIQUE, n int);
                CREATE TABLE accounts (id varchar(40), status enum('open', 'closed'));
                INSERT INTO accounts VALUES ('1234567890123456789', 'open'), ('1234567890123456788', 'closed')"""));
    }

    @Test
    @Tag("compatibility")
    void givesResultOfListenerOrAdvice() throws IOException, SQLException {
        List<Idiom> idioms = Idiom.of(server.pick("postgres", "mysql"));
        int needCasts = 0;
        SoftAssertions softly = new SoftAssertions();
        try (Connection listener = connectListener()) {
            for (Idiom idiom : Cases.sample(20, idioms)) {
                List<String> expected = ofListener(listener, idiom);
                Attempt last = withOfferedCasts(idiom, idiom.sql());
                if (idiom.advice().isPresent()) {
                    Attempt refused = last;
                    softly.check(() -> checkAdvice(idiom, refused));
                    last = withOfferedCasts(idiom, idiom.advisedSql());
                } else if (!last.sql().equals(idiom.sql())) {
                    needCasts++;
                }
                softly.assertThat(last.result().messages()).as(last.sql()).isEmpty();
                softly.assertThat(last.result().tables()).as(last.sql()).isEqualTo(expected);
            }
        }
        softly.assertAll();
        assertThat(idioms).hasSizeGreaterThanOrEqualTo(60);
        assertThat(needCasts).as("statements that need casts").isLessThan(idioms.size() * 2 / 5);
    }

    protected record Attempt(String sql, Result result) {}

    /** Runs a statement. If the sink demands casts, runs it again with those for the listener's types. */
    protected Attempt withOfferedCasts(Idiom idiom, String sql) {
        SinkRecord[] events = {event(0, idiom.value()), event(1, idiom.value())};
        Result result = ofSink(statement(sql), events);
        String cast = idiom.withCasts(sql, result.failure());
        return new Attempt(cast, cast.equals(sql) ? result : ofSink(statement(cast), events));
    }

    private void checkAdvice(Idiom idiom, Attempt refused) {
        Result result = refused.result();
        String shown = idiom.advice().orElseThrow().shown();
        assertThat(result.messages()).as(refused.sql()).isNotEmpty().allMatch(message -> message.contains(shown));
        assertThat(result.warnings()).as(refused.sql()).isEmpty();
        db.run(ROWS);
        assertThat(result.tables()).as(refused.sql()).isEqualTo(tables());
        try (SinkInspector<?> inspector = inspector(statement(refused.sql()))) {
            assertThat(inspector.preview(event(0, idiom.value())).toString())
                    .as("preview of " + refused.sql())
                    .contains(shown);
        } catch (RecordException e) {
            assertThat(result.messages()).as(refused.sql()).anyMatch(reason -> reason.contains(e.getMessage()));
        }
    }

    @Test
    void advisesSubqueryForListOfRows() {
        String sql = "delete from products where (id, sku) not in (:pairs)";
        SinkRecord event = event(0, Map.of("pairs", List.of(List.of(1, "lamp"), List.of(2, "sofa"))));
        String query = server.pick(
                "(select (e ->> 0)::TYPE, (e ->> 1)::TYPE from jsonb_array_elements(:pairs::jsonb) e)",
                "(select a, b from json_table(:pairs, '$[*]' columns (a TYPE path '$[0]', b TYPE path '$[1]')) elements)");
        String guard = server.pick("and :pairs::jsonb is not null", "and :pairs is not null");
        try (SinkTaskHarness task = statement(sql)
                .set("errors.tolerance", "none")
                .without("errors.deadletterqueue.topic.name")
                .start()) {
            assertThat(task.awaitFailureAt(event)).hasMessageContainingAll(query, guard);
        }

        String advised = query.replaceFirst("TYPE", "int").replace("TYPE", "varchar(40)") + " " + guard;
        Result result =
                ofSink(statement(sql.replace("(:pairs)", advised)), event, event(1, SinkRecords.fields("pairs", null)));

        assertThat(result.messages()).isEmpty();
        assertThat(db.rows("SELECT sku FROM products")).containsExactly("lamp");
    }

    @Test
    void refusesStatementInValidation() {
        JdbcSinkProperties setup = statement(server.pick(
                "update products set qty = :n, price = :n / 100, active = :paid > :total",
                "insert into totals (id, n) values (default, :n)"));

        assertThat(setup.problems().get("statements.one.sql"))
                .singleElement()
                .asString()
                .contains(server.pick(
                        "type of :n at position 39 (int4), :paid at position 58 (text), :total at position 66 (text).",
                        "Write null in its place"));
    }

    /** Each order repeats 5 MB, which is more than the sink encodes at once. */
    @Test
    void sendsLinesThatRepeatTheirOrderInParts() {
        Map<String, Object> order = Map.of(
                "note",
                "x".repeat(50_000),
                "lines",
                IntStream.range(0, 100).boxed().toList());
        JdbcSinkProperties setup = statement("insert into log (qty, note) values (:item, :note)")
                .set("statements.one.for.each", "value.lines");

        assertThat(ofSink(setup, event(0, order), event(1, order)).messages()).isEmpty();

        assertThat(db.rows("SELECT count(*), sum(qty), min(length(note)) FROM log"))
                .containsExactly("200 9900 50000");
    }

    @Test
    void writesHeadersAsTheirConverterReadsThem() {
        JdbcSinkProperties unchanged = statement("insert into log (qty, name) values (:header.n, :header.id)");
        JdbcSinkProperties chosen = statement("insert into log (sku) values (:header.zip)")
                .set("header.converter", "SimpleHeaderConverter");

        assertThat(ofSink(unchanged, withHeaders(0)).messages()).isEmpty();
        assertThat(ofSink(chosen, withHeaders(1)).messages()).isEmpty();
        assertThat(db.rows("SELECT sku FROM log")).containsExactly("1067");
    }

    @Test
    void stopsAtTimeWithoutOffsetUnlessItsZoneIsStated() {
        db.run("CREATE TABLE moments (moment " + server.pick("timestamptz", "timestamp(6) NULL") + ")");
        JdbcSinkProperties setup =
                server.statement("insert into moments values (:at)").set("offsets.mode", "none");
        SinkRecord local = event(1, Map.of("at", "2026-03-04T10:00:00"));
        try (SinkTaskHarness task = setup.start()) {
            task.write(event(0, Map.of("at", "2026-03-04T10:00:00+01:00")));
            assertThatThrownBy(() -> task.write(local)).hasMessageContainingAll("no offset", "set db.timezone");
        }

        assertThat(ofSink(setup.set("db.timezone", "UTC"), local).messages()).isEmpty();
        assertThat(db.count("moments")).isEqualTo(2);
    }

    @Test
    void storesEmptyObjectFromHeader() {
        JdbcSinkProperties setup = statement("insert into log (doc) values (:header.tags)")
                .set("header.converter", "SimpleHeaderConverter");
        assertThat(ofSink(setup, withHeaders(0)).messages()).isEmpty();
        assertThat(db.rows("SELECT doc FROM log")).containsExactly("{}");
    }

    private static SinkRecord withHeaders(int offset) {
        ConnectHeaders headers = new ConnectHeaders();
        headers.addString("id", UUID.randomUUID().toString());
        for (String header : List.of("amount=1234567.89", "zip=01067", "day=2026-03-04", "n=7", "tags={}")) {
            String[] parts = header.split("=", 2);
            SchemaAndValue converted = new SimpleHeaderConverter()
                    .toConnectHeader("orders", parts[0], parts[1].getBytes(StandardCharsets.UTF_8));
            headers.add(parts[0], converted);
        }
        return SinkRecords.record(offset, headers, "unused");
    }

    private Connection connectListener() throws SQLException {
        String url = server.pick(
                db.url(), new ServerUnderTest(db, "mysql").url(db.server().port()) + "&connectionTimeZone=UTC");
        return DriverManager.getConnection(url, db.server().user(), db.server().password());
    }

    private List<String> ofListener(Connection connection, Idiom idiom) {
        db.run(ROWS);
        NamedParameterJdbcTemplate template =
                new NamedParameterJdbcTemplate(new SingleConnectionDataSource(connection, true));
        template.getJdbcTemplate().execute(server.pick("SET TIME ZONE '" + ZONE + "'", "SET time_zone = '+00:00'"));
        template.update(idiom.sql(), idiom.parameters());
        template.update(idiom.sql(), idiom.parameters());
        return tables();
    }

    protected JdbcSinkProperties statement(String sql) {
        return server.statement(sql).set("offsets.mode", "none").set("db.timezone", server.pick(ZONE, "UTC"));
    }

    protected static SinkInspector<?> inspector(JdbcSinkProperties setup) {
        return new JdbcInspector.Provider().inspect(setup.config());
    }

    protected static SinkRecord event(int offset, Object value) {
        return SinkRecords.event(offset, UUID.randomUUID(), "Changed", value);
    }

    protected Result ofSink(JdbcSinkProperties setup, SinkRecord... records) {
        db.run(ROWS);
        try (LogCapture log = new LogCapture();
                SinkTaskHarness task = setup.start()) {
            String failure = "";
            try {
                task.write(records);
            } catch (ConnectException e) {
                failure = e.getMessage();
            }
            return new Result(
                    tables(),
                    task.deadLetters().stream().map(DeadLetter::reason).toList(),
                    warningsIn(log.text()),
                    failure);
        }
    }

    /** Returns the warnings about the statement, without the logger's prefix. */
    protected static List<String> warningsIn(String log) {
        return log.lines()
                .filter(line -> line.contains("WARN") && line.contains(" - statement 'one'"))
                .map(line -> line.substring(line.indexOf(" - statement 'one'") + " - ".length()))
                .toList();
    }

    /** The numbers that auto_increment gives differ from run to run, so only an id of 0 is told apart. */
    private List<String> tables() {
        return Stream.of("* FROM products", "* FROM log", "* FROM ledger", "id = 0, sku, n FROM totals")
                .flatMap(query -> db.rows("SELECT " + query).stream().sorted())
                .toList();
    }
}
