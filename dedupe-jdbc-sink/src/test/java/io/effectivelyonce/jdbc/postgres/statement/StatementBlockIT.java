package io.effectivelyonce.jdbc.postgres.statement;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.jdbc.comparison.Case;
import io.effectivelyonce.jdbc.comparison.Comparison;
import io.effectivelyonce.jdbc.comparison.Events;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.jdbc.postgres.locks.LockTimeout;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.localstack.Sampled;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Executions in a statement block have the result of the events one by one. {@code -Dseed} tries other events. */
@Sampled
class StatementBlockIT {
    /** The arguments of a loop with at least one execution, in the server's log. */
    private static final Pattern LOOP = Pattern.compile("(?i)parameters: \\$1 = '\\{[0-9].*,end}'");

    private static final String UPDATE = "update stock set n = n * 2 % 1000 + :q::int where k = :k";

    /** Besides its own dblink_current_query, the extension gets two functions as an extension for auditing has them. */
    private static final String EXTENSION = """
            CREATE EXTENSION dblink;
            CREATE FUNCTION began() RETURNS timestamptz LANGUAGE sql AS 'SELECT statement_timestamp()';
            CREATE FUNCTION audit() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM began(); RETURN NULL; END';
            ALTER EXTENSION dblink ADD FUNCTION began();
            ALTER EXTENSION dblink ADD FUNCTION audit()""";

    @RegisterExtension
    static final PostgresExtension postgres = new PostgresExtension();

    private long loopsBefore;

    static Stream<Case> cases() {
        return Case.in("/statement-block.txt");
    }

    @BeforeEach
    void logStatements() throws IOException {
        postgres.logStatements();
        loopsBefore = loops();
    }

    private long loops() throws IOException {
        return LOOP.matcher(Files.readString(postgres.server().log())).results().count() - loopsBefore;
    }

    private static void compare(String... lines) {
        new Comparison(postgres).check(new Case(List.of(lines)));
    }

    @ParameterizedTest
    @MethodSource("cases")
    void theResultIsThatOfTheEventsOneByOne(Case given) throws IOException {
        Comparison comparison = new Comparison(postgres);
        List<String> oneByOne = comparison.oneByOne(given);
        for (Case variant : List.of(given, given.with("set: transaction.per.event=never"))) {
            long before = loops();
            comparison.check(variant, oneByOne);
            assertThat(loops()).isGreaterThan(before);
        }
    }

    @Test
    void eventsWithManyLinesShareALoop() throws IOException {
        Case orders = new Case(List.of(
                "all: insert into orders values (:n)",
                "all: update stock set n = (select n + 1) where k = :item.k",
                "set: statements.s1.for.each=value.lines"));
        List<Map<String, Integer>> lines = Collections.nCopies(20, Map.of("k", 1));
        try (SinkTaskHarness task = new Comparison(postgres).start(orders, 10)) {
            task.write(IntStream.range(0, 10)
                    .mapToObj(n -> SinkRecords.event(n, SinkRecords.id(n), "A", Map.of("n", n, "lines", lines)))
                    .toList());
        }

        assertThat(postgres.rows("SELECT n FROM stock WHERE k = 1")).containsExactly("200");
        assertThat(loops()).isPositive();
    }

    @Test
    void whatWouldNoticeTheBlockRunsWithoutIt() throws IOException {
        compare(
                "given: alter table orders alter note set default position('LOOP' in current_query())",
                "all: insert into orders values (:n, :k)",
                "all: " + UPDATE,
                "log: would be faster, but default value for column note of table orders uses current_query.");
        compare(
                "all: update stock set n = 1 from (select :k::int as loop) s where k = s.loop returning now()",
                "log: but the DO block failed with ");

        assertThat(loops()).isZero();
    }

    @Test
    void sharesTransactionDespiteUnusedExtensions() {
        for (String name : "btree_gist citext cube dblink hstore intarray ltree pg_trgm pgcrypto".split(" ", -1)) {
            postgres.run("CREATE EXTENSION " + name);
        }
        postgres.run("CREATE TABLE t (id uuid PRIMARY KEY, k text CHECK (length(k) > 0))");

        assertThat(logOf("insert into t (id, k) values (gen_random_uuid(), replace(:k::text, 'a', 'b'))"))
                .contains("Events share a transaction");
    }

    @Test
    void keepsLoopDespiteUnusedExtensionsAndSimilarNames() {
        postgres.run(EXTENSION + "; CREATE VIEW activity AS SELECT query AS current_query FROM pg_stat_activity;"
                + " CREATE FUNCTION similar_name() RETURNS int LANGUAGE sql AS 'SELECT 1 AS last_statement_timestamp'");

        assertThat(logOf("select :k::int")).contains("commits separately in a loop on the server");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            SELECT 1                                                                 | dblink_current_query() | statement 'one' uses dblink_current_query
            CREATE FUNCTION own() RETURNS text LANGUAGE sql AS 'SELECT Began()::text' | 1                      | function own() uses began
            CREATE TABLE t (q text DEFAULT dblink_current_query())                   | 1                      | of table t uses dblink_current_query
            CREATE TABLE t (); CREATE TRIGGER a AFTER INSERT ON t EXECUTE FUNCTION audit() | 1                | trigger a on table t uses audit""")
    void avoidsLoopIfExtensionsReaderIsUsed(String given, String selected, String reason) {
        postgres.run(EXTENSION + "; " + given);

        assertThat(logOf("select :k::int, " + selected)).contains("A loop on the server would be faster", reason);
    }

    private static String logOf(String sql) {
        try (LogCapture log = new LogCapture();
                SinkTaskHarness task = JdbcSinkProperties.oneStatement(postgres)
                        .set("statements.one.sql", sql)
                        .start()) {
            task.write(Events.forStatements(2));
            return log.text();
        }
    }

    @Test
    void usesLoopIfRoleHasLanguage() throws IOException {
        try (SinkTaskHarness owner = new Comparison(postgres).start(new Case(List.of("all: " + UPDATE)), 1)) {
            owner.write(Events.forStatements(1));
        }
        postgres.run("CREATE ROLE looper LOGIN PASSWORD 'secret'; GRANT USAGE ON SCHEMA public TO looper;"
                + " GRANT SELECT, INSERT, UPDATE ON ALL TABLES IN SCHEMA public TO looper;"
                + " REVOKE TEMPORARY ON DATABASE " + postgres.name() + " FROM PUBLIC");

        writeAsLooper("first");
        long withLanguage = loops();
        assertThat(withLanguage).isPositive();

        postgres.run("REVOKE USAGE ON LANGUAGE plpgsql FROM PUBLIC");
        writeAsLooper("second");
        assertThat(loops()).isEqualTo(withLanguage);
        assertThat(postgres.rows("SELECT sum(moves) FROM stock")).containsExactly("200");
    }

    private static void writeAsLooper(String consumer) {
        try (SinkTaskHarness task = JdbcSinkProperties.oneStatement(postgres)
                .set("statements.one.sql", "update stock set moves = moves + 1 where k = :k returning k")
                .set("connection.user", "looper")
                .set("connection.password", "secret")
                .set("dedupe.consumer", consumer)
                .set("batch.size", "100")
                .set("linger.ms", "2000")
                .start()) {
            task.write(Events.forStatements(100));
        }
    }

    /**
     * The timeout applies to a whole block, so a block ends after a tenth of a second. A slower machine only needs more
     * blocks.
     */
    @Test
    void theStatementTimeoutIsNotUsedUpByManyExecutions() throws IOException {
        Case slow = new Case(List.of("all: insert into orders select :n from pg_sleep(0.01)"));
        try (SinkTaskHarness task = new Comparison(postgres).start(slow, 60)) {
            task.write(Events.forStatements(60));
        }

        assertThat(postgres.count("orders")).isEqualTo(60);
        assertThat(loops()).isGreaterThanOrEqualTo(6);
    }

    @Test
    void catalogQueriesDontGrowWithNumberOfStatements() throws SQLException, DatabaseException {
        postgres.run("CREATE TABLE counted (k int PRIMARY KEY, n int)");

        assertThat(catalogQueries(300)).isPositive().isEqualTo(catalogQueries(3));
    }

    private static int catalogQueries(int statements) throws SQLException, DatabaseException {
        List<String> forms = List.of(
                "insert into counted (k, n) values (:k, :n) /* %d */",
                "update counted set n = n + %d where k = :k", "delete from counted where k = :k and n = %d");
        List<String> names = IntStream.range(0, statements)
                .mapToObj(i -> i == 0 ? "one" : "s" + i)
                .toList();
        JdbcSinkProperties sink = JdbcSinkProperties.oneStatement(postgres).set("statements", String.join(",", names));
        for (int i = 0; i < statements; i++) {
            sink.set(
                            "statements." + names.get(i) + ".sql",
                            forms.get(i % forms.size()).formatted(i))
                    .set("statements." + names.get(i) + ".rows", "any");
        }
        AtomicInteger queries = new AtomicInteger();
        try (Connection real = postgres.connection()) {
            InvocationHandler counting = (self, method, arguments) -> {
                if (method.getName().equals("prepareStatement")
                        && arguments[0].toString().contains("pg_")) {
                    queries.incrementAndGet();
                }
                return method.invoke(real, arguments);
            };
            Connection connection = (Connection) Proxy.newProxyInstance(
                    Connection.class.getClassLoader(), new Class<?>[] {Connection.class}, counting);
            JdbcSinkConfig config = JdbcSinkConfig.of(sink.config());
            assertThat(PostgresStatements.describe(connection, config, new LockTimeout(connection, config.backsOff()))
                            .explain(config.runOrder()))
                    .hasSize(statements);
        }
        return queries.get();
    }
}
