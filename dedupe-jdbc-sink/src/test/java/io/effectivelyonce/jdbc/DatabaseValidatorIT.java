package io.effectivelyonce.jdbc;

import static io.effectivelyonce.sink.testing.Waiting.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.localstack.Sampled;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Sampled
class DatabaseValidatorIT {
    @RegisterExtension
    static final PostgresExtension postgres = new PostgresExtension(JdbcSinkProperties.TABLES);

    private static String onlyProblem(JdbcSinkProperties setup, String key) {
        Map<String, List<String>> problems = setup.problems();
        assertThat(problems.keySet()).isEqualTo(Set.of(key));
        return String.join(" ", problems.get(key));
    }

    @Test
    void aValidConfigurationHasNoProblemsAndCreatesNothing() {
        assertThat(JdbcSinkProperties.payments(postgres).problems()).isEmpty();
        assertThat(postgres.rows("SELECT to_regclass('processed_events') IS NULL"))
                .containsExactly("t");
    }

    /** The address 0.0.0.0 reaches the test's server, which has no certificate, without being a loopback address. */
    @Test
    void requiresTlsBeyondLoopback() {
        JdbcSinkProperties setup = JdbcSinkProperties.payments(postgres);
        String url = setup.config().get("connection.url").replace("127.0.0.1", "0.0.0.0");

        assertThat(onlyProblem(setup.set("connection.url", url), "connection.url"))
                .contains("sslrootcert=FILE", "sslmode=require", "sslmode=disable");
        assertThat(setup.set("connection.url", url + "?sslmode=disable").problems())
                .isEmpty();
        assertThat(setup.set("connection.url", url)
                        .set("connection.sslmode", "prefer")
                        .problems())
                .isEmpty();
    }

    @Test
    void aWrongStatementIsReportedOnItsKeyWithTheServersMessage() {
        assertThat(onlyProblem(
                        JdbcSinkProperties.payments(postgres)
                                .set("statements.payment.sql", "INSERT INTO payment VALUES (:event.id, :amount)"),
                        "statements.payment.sql"))
                .contains("42P01")
                .contains("\"payment\" does not exist");
    }

    @Test
    void aConflictTargetWithoutAUniqueIndexIsReportedOnItsStatement() {
        JdbcSinkProperties setup = JdbcSinkProperties.payments(postgres)
                .set(
                        "statements.payment.sql",
                        "INSERT INTO payments VALUES (gen_random_uuid(), :amount) ON CONFLICT (amount) DO NOTHING");
        assertThat(onlyProblem(setup, "statements.payment.sql"))
                .contains("42P10")
                .contains("unique index");
        postgres.run("CREATE UNIQUE INDEX ON payments (amount)");
        assertThat(setup.problems()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "SELECT jsonb_build_object('a', :amount)",
                "INSERT INTO payments (amount) VALUES (-:amount)",
                "INSERT INTO payments (amount) VALUES (:price * :quantity)",
                "SELECT date_trunc('day', :at)",
                "SELECT extract(year FROM :at)",
                "SELECT unnest(:items)",
                "SELECT to_jsonb(:amount)",
                "SELECT 1 WHERE :amount IS NULL"
            })
    void aParameterWithoutATypeIsReportedWithTheRemedy(String sql) {
        assertThat(onlyProblem(
                        JdbcSinkProperties.payments(postgres).set("statements.payment.sql", sql),
                        "statements.payment.sql"))
                .containsPattern("a cast.*:name::");
    }

    @Test
    void aWrongPasswordIsReportedOnUserAndPasswordAndNotEchoed() {
        Map<String, List<String>> problems = JdbcSinkProperties.payments(postgres)
                .set("connection.password", "wrong-secret")
                .problems();
        assertThat(problems.keySet()).isEqualTo(Set.of("connection.user", "connection.password"));
        assertThat(problems.toString()).doesNotContain("wrong-secret");
    }

    @Test
    void aMissingPasswordIsReportedOnThePassword() {
        for (JdbcSinkProperties setup : List.of(
                JdbcSinkProperties.payments(postgres).without("connection.password"),
                JdbcSinkProperties.payments(postgres).set("connection.password", ""))) {
            assertThat(onlyProblem(setup, "connection.password"))
                    .contains("connection.password is missing")
                    .contains("08004");
        }
    }

    @Test
    void aLockedTableIsReportedAndLeavesNoBackendBehind() throws SQLException {
        try (Connection holder = postgres.connection();
                Statement lock = holder.createStatement()) {
            holder.setAutoCommit(false);
            lock.execute("LOCK TABLE payments IN ACCESS EXCLUSIVE MODE");
            assertThat(onlyProblem(JdbcSinkProperties.payments(postgres), "statements.payment.sql"))
                    .contains("55P03", "connection.validate=false");
            await().until(() -> postgres.rows(
                            "SELECT query FROM pg_stat_activity WHERE application_name LIKE 'dedupe-jdbc-sink%'")
                    .isEmpty());
        }
    }

    @Test
    void aMissingDatabaseIsReportedOnTheUrl() {
        assertThat(onlyProblem(
                        JdbcSinkProperties.payments(postgres).set("connection.url", postgres.url() + "x"),
                        "connection.url"))
                .contains("3D000", "correct the database's name in connection.url");
    }

    /**
     * The server never responds and the driver waits for an hour, so only the validation's own limit can end the wait.
     */
    @Test
    @Timeout(600)
    void aServerThatHangsIsReported() {
        postgres.server().freeze();
        try {
            assertThat(JdbcSinkProperties.payments(postgres)
                            .set("connection.loginTimeout", "3600")
                            .set("connection.connectTimeout", "3600")
                            .set("connection.socketTimeout", "3600")
                            .problems(new DedupeJdbcSinkConnector(Duration.ofSeconds(1))))
                    .containsOnlyKeys("connection.url")
                    .asString()
                    .contains("connection.validate=false");
            assertThat(JdbcSinkProperties.payments(postgres)
                            .set("connection.validate", "false")
                            .problems())
                    .isEmpty();
        } finally {
            postgres.server().thaw();
        }
    }

    @Test
    void anUnsuitableClaimsTableIsReportedOnItsName() {
        postgres.run("CREATE TABLE processed_events (consumer text, event_id uuid, processed_at timestamptz,"
                + " PRIMARY KEY (event_id, consumer, processed_at)) PARTITION BY RANGE (processed_at)");
        assertThat(onlyProblem(JdbcSinkProperties.payments(postgres), "dedupe.table.name"))
                .contains("is partitioned by processed_at");
    }

    @Test
    void anUnsuitableOffsetsTableIsReportedOnItsName() {
        postgres.run("CREATE TABLE processed_offsets (consumer text, topic text, partition int, next_offset bigint)");
        assertThat(onlyProblem(JdbcSinkProperties.payments(postgres), "offsets.table.name"))
                .contains("expected: CREATE TABLE");
        postgres.run("DROP TABLE processed_offsets; CREATE UNLOGGED TABLE processed_offsets (consumer text, topic text,"
                + " partition int, next_offset bigint, updated_at timestamptz default now(),"
                + " PRIMARY KEY (consumer, topic, partition))");
        assertThat(onlyProblem(JdbcSinkProperties.payments(postgres), "offsets.table.name"))
                .contains("unlogged");
        postgres.run("ALTER TABLE processed_offsets SET LOGGED");
        assertThat(JdbcSinkProperties.payments(postgres).problems()).isEmpty();
    }

    @Test
    void refusesUnloggedPartitionOfOffsetsTable() {
        postgres.run("CREATE TABLE processed_offsets (consumer text, topic text, partition int, next_offset bigint,"
                + " updated_at timestamptz default now(), PRIMARY KEY (consumer, topic, partition)) PARTITION BY LIST (consumer);"
                + " CREATE UNLOGGED TABLE other_offsets PARTITION OF processed_offsets DEFAULT");
        assertThat(onlyProblem(JdbcSinkProperties.payments(postgres), "offsets.table.name"))
                .contains("unlogged", "other_offsets");
        postgres.run("ALTER TABLE other_offsets SET LOGGED");
        assertThat(JdbcSinkProperties.payments(postgres).problems()).isEmpty();
    }

    @Test
    void printsDefinitionOfMissingOffsetsTable() {
        assertThat(onlyProblem(
                        JdbcSinkProperties.payments(postgres).set("offsets.table.create", "false"),
                        "offsets.table.name"))
                .contains("create it with: CREATE TABLE")
                .contains("offsets.mode=none");
        assertThat(JdbcSinkProperties.payments(postgres)
                        .set("offsets.table.create", "false")
                        .set("offsets.mode", "none")
                        .problems())
                .isEmpty();
    }

    @Test
    void missingPrivilegesAreReportedOnTheTableAndTheStatements() {
        postgres.run("DROP ROLE IF EXISTS reader; CREATE ROLE reader LOGIN PASSWORD 'r'");
        JdbcSinkProperties setup = JdbcSinkProperties.payments(postgres)
                .set("connection.user", "reader")
                .set("connection.password", "r")
                .set("offsets.mode", "none");
        assertThat(setup.problems().get("dedupe.table.name").toString()).contains("may not create it");
        postgres.run("CREATE TABLE processed_events (consumer text, event_id uuid, PRIMARY KEY (event_id, consumer))");
        assertThat(setup.problems().get("dedupe.table.name").toString()).contains("lacks INSERT, SELECT");
        postgres.run("GRANT INSERT, SELECT ON processed_events, payments TO reader");
        assertThat(onlyProblem(setup, "statements.balance.sql"))
                .contains("42501")
                .contains("accounts")
                .contains("grant it");
        postgres.run("GRANT UPDATE, SELECT ON accounts TO reader");
        assertThat(setup.problems()).isEmpty();
        postgres.run("REVOKE SELECT ON payments FROM reader; CREATE UNIQUE INDEX ON payments (amount)");
        setup.set(
                "statements.payment.sql",
                "INSERT INTO payments VALUES (gen_random_uuid(), :amount) ON CONFLICT (amount) DO NOTHING");
        assertThat(onlyProblem(setup, "statements.payment.sql")).contains("SELECT on the columns", "ON CONFLICT");
        postgres.run("GRANT SELECT (amount) ON payments TO reader");
        assertThat(setup.problems()).isEmpty();
        postgres.run("DROP OWNED BY reader; DROP ROLE reader");
    }

    @Test
    void unmetRequirementsOfARetentionAreReportedOnTheTable() {
        postgres.run("CREATE TABLE processed_events (consumer text, event_id uuid, PRIMARY KEY (event_id, consumer))");
        JdbcSinkProperties keeping = JdbcSinkProperties.payments(postgres)
                .set("event.time.from", "uuidv7")
                .set("dedupe.retention.ms", "864000000");
        assertThat(onlyProblem(keeping, "dedupe.table.name")).contains("ADD event_day date");
        assertThat(onlyProblem(keeping.set("dedupe.table.layout", "daily"), "dedupe.table.name"))
                .contains("set dedupe.table.layout=plain");
        postgres.run("ALTER TABLE processed_events ADD event_day date NOT NULL DEFAULT current_date,"
                + " ADD processed_at timestamptz DEFAULT now()");
        assertThat(keeping.set("dedupe.table.layout", "plain").problems()).isEmpty();
    }

    @Test
    void aTablePartitionedByTheTimeOfTheClaimIsRefusedWithTheReason() {
        postgres.run("CREATE TABLE processed_events (consumer text, event_id uuid, processed_at timestamptz)"
                + " PARTITION BY RANGE (processed_at)");
        assertThat(onlyProblem(JdbcSinkProperties.payments(postgres), "dedupe.table.name"))
                .contains("is partitioned by processed_at")
                .contains("applied twice");
    }

    @Test
    void reportsReadOnlyDatabaseOnOptionThatConnectDoesNotHide() {
        postgres.run("ALTER DATABASE " + postgres.name() + " SET default_transaction_read_only = on");
        assertThat(onlyProblem(JdbcSinkProperties.payments(postgres), "connection.validate"))
                .contains("accepts no writes");
    }

    @Test
    void toleratedErrorsWithoutADeadLetterQueueOrLogAreRefused() {
        assertThat(onlyProblem(
                        JdbcSinkProperties.payments(postgres).without("errors.deadletterqueue.topic.name"),
                        "errors.tolerance"))
                .contains("errors.deadletterqueue.topic.name");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a clerk", "leased"})
    void suggestsGrantThatRunsUnchanged(String login) {
        postgres.run("CREATE ROLE \"a clerk\" LOGIN PASSWORD 'c'; GRANT ALL ON payments, accounts TO \"a clerk\";"
                + "CREATE ROLE leased LOGIN PASSWORD 'c' IN ROLE \"a clerk\"; ALTER ROLE leased SET role = 'a clerk';"
                + "CREATE TABLE processed_events (consumer text, event_id uuid, PRIMARY KEY (event_id, consumer))");
        JdbcSinkProperties setup = JdbcSinkProperties.payments(postgres)
                .set("connection.user", login)
                .set("connection.password", "c")
                .set("offsets.mode", "none");
        String problem = onlyProblem(setup, "dedupe.table.name");
        postgres.run(problem.substring(problem.indexOf("GRANT ")));
        assertThat(setup.problems()).isEmpty();
        postgres.run("DROP OWNED BY \"a clerk\"; DROP ROLE leased, \"a clerk\"");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            :a,:b,:d | UPDATE accounts SET trail = concat(:a, :b, :c::int), balance = :d / 2 WHERE id = :e
            :a,:b    | UPDATE accounts SET trail = concat(:a, :b), balance = 1.5 * :c
            :a,:b,:c | INSERT INTO payments VALUES (:event.id, :a * :b + length(concat(:c)))
            :a       | UPDATE accounts SET missing = concat(:a) WHERE id = :b
            """)
    void namesEveryParameterThatNeedsCast(String expected, String sql) {
        String problem = onlyProblem(
                JdbcSinkProperties.payments(postgres).set("statements.payment.sql", sql), "statements.payment.sql");

        assertThat(Pattern.compile("(:[\\w.]+) at position").matcher(problem).results())
                .extracting(found -> found.group(1))
                .containsExactly(expected.split(",", -1));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            true  | INSERT INTO log (n) VALUES (:amount) RETURNING id
            true  | INSERT INTO log VALUES (:amount)
            true  | INSERT INTO log VALUES (:amount, DEFAULT)
            true  | WITH added AS (INSERT INTO public.log AS l (n) SELECT :amount) SELECT 1
            true  | INSERT INTO log VALUES (:amount, nextval('log_id_seq'))
            false | INSERT INTO log VALUES (:amount, 1)
            false | INSERT INTO log (ID, n) SELECT 1, :amount
            false | INSERT INTO log SELECT :amount, 1
            false | UPDATE log SET n = :amount
            """)
    void requiresPrivilegeOnSequenceOnlyIfStatementUsesIt(boolean isRequired, String sql) {
        postgres.run("CREATE TABLE log (gone int, n int, id serial, nr int GENERATED ALWAYS AS IDENTITY);"
                + " ALTER TABLE log DROP gone");
        JdbcSinkProperties setup = asNewRole(sql);
        postgres.run("GRANT ALL ON log TO " + postgres.name());

        if (isRequired) {
            String problem = onlyProblem(setup, "statements.one.sql");
            postgres.run(problem.substring(problem.indexOf("GRANT USAGE ON SEQUENCE log_id_seq")));
        }

        assertThat(setup.problems()).isEmpty();
        try (SinkTaskHarness task = setup.start()) {
            assertThat(task.write(SinkRecords.payment(0, SinkRecords.id(0), 1)).deadLetters())
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "WITH paid AS (UPDATE accounts SET balance = 1 WHERE id = :account RETURNING id)"
                        + " INSERT INTO app.\"Log\" (n) SELECT extract(day FROM now()) FROM paid, payments p",
                "INSERT INTO accounts VALUES (1, (SELECT max(n) FROM app.\"Log\")) ON CONFLICT (id) DO UPDATE SET balance = 1",
                "DELETE FROM accounts USING payments JOIN app.\"Log\" ON n = amount WHERE amount = balance",
                "MERGE INTO accounts USING payments ON id = amount WHEN MATCHED THEN DELETE"
                        + " WHEN NOT MATCHED THEN INSERT VALUES (3, 0)"
            })
    void printsAllGrantsOfStatement(String sql) {
        postgres.run("CREATE SCHEMA app; CREATE TABLE app.\"Log\" (nr serial, n int)");
        JdbcSinkProperties setup = asNewRole(sql);

        postgres.run(onlyProblem(setup, "statements.one.sql").replaceFirst(".*; run:\n", ""));

        assertThat(setup.problems()).isEmpty();
    }

    @Test
    void reportsMissingReplicaIdentity() {
        postgres.run("CREATE TABLE log (n int); CREATE PUBLICATION log FOR TABLE log");
        JdbcSinkProperties setup =
                JdbcSinkProperties.oneStatement(postgres).set("statements.one.sql", "UPDATE log SET n = :n");

        assertThat(onlyProblem(setup, "statements.one.sql")).contains("another REPLICA IDENTITY");
        postgres.run("ALTER TABLE log REPLICA IDENTITY FULL");
        assertThat(setup.problems()).isEmpty();
    }

    @Test
    void reportsMissingConnectPrivilegeWithoutPartsOfUrl() {
        JdbcSinkProperties setup = asNewRole("SELECT 1");
        postgres.run("REVOKE CONNECT ON DATABASE " + postgres.name() + " FROM PUBLIC");

        assertThat(onlyProblem(setup, "connection.validate"))
                .contains("CONNECT")
                .doesNotContain(postgres.name());
        postgres.run("GRANT CONNECT ON DATABASE " + postgres.name() + " TO " + postgres.name());
        assertThat(setup.problems()).isEmpty();
    }

    private static JdbcSinkProperties asNewRole(String sql) {
        postgres.run("CREATE ROLE " + postgres.name() + " LOGIN PASSWORD 'secret'; GRANT CREATE ON SCHEMA public TO "
                + postgres.name());
        return JdbcSinkProperties.oneStatement(postgres)
                .set("statements.one.sql", sql)
                .set("connection.user", postgres.name())
                .set("connection.password", "secret");
    }
}
