package io.effectivelyonce.jdbc.guarantees.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.localstack.DatabaseExtension;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.sink.testing.TableFiles;
import java.io.IOException;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A server and a driver on which the suite runs, and the SQL in which servers differ.
 *
 * @param scheme what follows {@code jdbc:} in URLs; with {@code mysql} the sink takes Oracle's driver, which the tests
 *     have
 */
public record ServerUnderTest(DatabaseExtension db, String scheme) {
    public <T> T pick(T forPostgres, T forMySql) {
        return db instanceof PostgresExtension ? forPostgres : forMySql;
    }

    void createPayments() {
        db.run(pick(JdbcSinkProperties.TABLES, """
                CREATE TABLE payments (event_id char(36) PRIMARY KEY, amount int NOT NULL CHECK (amount < 1000));
                CREATE TABLE accounts (id int PRIMARY KEY, balance bigint NOT NULL, trail text NOT NULL);
                INSERT INTO accounts VALUES (1, 0, ''), (2, 0, '')"""));
    }

    /** The URL of the test's database on these ports. It has no TLS, so that proxies can read the messages. */
    public String url(int... ports) {
        return "jdbc:" + scheme + "://"
                + IntStream.of(ports).mapToObj(port -> "127.0.0.1:" + port).collect(Collectors.joining(",")) + "/"
                + db.name() + pick("", "?sslMode=DISABLED&allowPublicKeyRetrieval=true");
    }

    public JdbcSinkProperties payments() {
        return connected(JdbcSinkProperties.payments(db))
                .set(
                        "statements.balance.sql",
                        "UPDATE accounts SET balance = balance + :amount, trail = "
                                + pick("trail || :amount::text || ' '", "concat(trail, :amount, ' ')")
                                + " WHERE id = :account");
    }

    public JdbcSinkProperties rows() {
        return connected(JdbcSinkProperties.rows(db));
    }

    public JdbcSinkProperties statement(String sql) {
        return connected(JdbcSinkProperties.oneStatement(db)).set("statements.one.sql", sql);
    }

    /** Adds 1 to the balance for each event, so that only the claim prevents a second effect. */
    public JdbcSinkProperties counting() {
        return statement("UPDATE accounts SET balance = balance + 1 WHERE id = 1");
    }

    /** Connects to MySQL or MariaDB as a new user with these privileges in the test's database, whose name it has. */
    public JdbcSinkProperties asUser(JdbcSinkProperties setup, String privileges) {
        return asUser(setup, privileges, "*");
    }

    /** Connects to any server as a new user with these privileges on these tables. */
    public JdbcSinkProperties asUser(JdbcSinkProperties setup, String privileges, String... tables) {
        db.run("CREATE USER " + db.name() + pick(" PASSWORD", " IDENTIFIED BY") + " 'secret'");
        for (String table : tables) {
            db.run("GRANT " + privileges + " ON " + table + " TO " + db.name());
        }
        return setup.set("connection.user", db.name()).set("connection.password", "secret");
    }

    /**
     * Creates tables from these files of connect-configs/tables, and connects as a new user who has only their grants.
     */
    public JdbcSinkProperties onTableFiles(JdbcSinkProperties setup, String... files) throws IOException {
        db.run(TableFiles.of(db.url(), files).withNewUser(db.name()));
        return setup.set("connection.user", db.name()).set("connection.password", TableFiles.PASSWORD);
    }

    private JdbcSinkProperties connected(JdbcSinkProperties setup) {
        return setup.set("connection.url", url(db.server().port())).failingOnUncheckedRejections();
    }

    /** An id as the claims table has it. */
    public String literal(UUID id) {
        return pick("'" + id + "'", "X'" + id.toString().replace("-", "") + "'");
    }

    public boolean hasTable(String name) {
        return db.count("information_schema.tables WHERE table_schema = " + pick("'public'", "database()")
                        + " AND table_name = '" + name + "'")
                > 0;
    }

    /** Waits until no transaction uses the table. */
    public void lockTable(String name) {
        db.run(pick("BEGIN; LOCK TABLE " + name + "; COMMIT", "LOCK TABLE " + name + " WRITE; UNLOCK TABLES"));
    }

    /** The ids of the other sessions in the test's database. */
    public List<String> otherSessions() {
        return db.rows(pick(
                "SELECT pid FROM pg_stat_activity WHERE datname = current_database() AND pid <> pg_backend_pid()",
                "SELECT id FROM information_schema.processlist WHERE db = database() AND id <> connection_id()"));
    }

    public void terminateOthers() {
        otherSessions().forEach(this::terminate);
    }

    public void terminate(String session) {
        try {
            db.run(pick("SELECT pg_terminate_backend(" + session + ")", "KILL " + session));
        } catch (IllegalStateException e) {
            assertThat(otherSessions()).as("the session has ended by itself").doesNotContain(session);
        }
    }
}
