package io.effectivelyonce.endtoend.copy;

import io.effectivelyonce.endtoend.audit.Fact;
import io.effectivelyonce.endtoend.audit.FieldFacts;
import io.effectivelyonce.localstack.LocalStack;
import io.effectivelyonce.localstack.postgres.PostgresServer;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;

/**
 * Two tables with the same columns on a separate server, so that it can fail over. One has REPLICA IDENTITY FULL. The
 * other is partitioned and has the default replica identity.
 */
final class FollowedSource implements AutoCloseable {
    static final String FULL = "articles";
    static final String PLAIN = "notes";
    static final List<String> TABLES = List.of(FULL, PLAIN);

    private static final String DATABASE = "source";

    private static final String TABLE = """
            create table articles (
              id int primary key, title text, small smallint, big bigint, ratio real, weight double precision,
              price numeric(12,2), exact numeric, sold boolean, code char(3), label varchar(20), mood mood,
              day date, noon time, made timestamp, seen timestamptz, lasted interval, ref uuid, facts jsonb, raw json, page xml,
              data bytea, tags text[], counts int[], address inet, flags bit(5), pages int4range, long text,
              state text default 'new')
            """;

    private static final String ROWS = """
            insert into articles select n, 'title ' || n, n, 9007199254740993, 1.25, 0.1, 19.90, 12345678901234567890.123456789,
              true, 'abc', 'label', 'worn', '2024-02-29', '10:00:00.123456', '2024-02-29 12:00:00.123456',
              '2024-02-29 12:00:00.123456+02', '02:03:04', '0e37df36-f698-11e6-8dd4-cb9ced3df976', '{"size": {"w": 1.50}}', '[1, 2]',
              '<a>1</a>', '\\x00ff', '{a,"b c"}', '{1,2}', '10.0.0.1', B'10110', '[1,5)', repeat('x', 2100)
            from generate_series(1, 4) n
            """;

    /** The format in documents of types that JSON doesn't have. The other values are formatted as by PostgreSQL. */
    private static final String AS_DOCUMENT = """
            to_jsonb(t) || jsonb_build_object(
              'made', to_char(made, 'YYYY-MM-DD"T"HH24:MI:SS.US"Z"'),
              'seen', to_char(seen at time zone 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.US"Z"'),
              'lasted', to_char(lasted, '"P0Y0M0DT"FMHH24"H"FMMI"M"FMSS"S"'),
              'data', encode(data, 'base64'))
            """;

    private final LocalStack stack;
    private PostgresServer server;
    private PostgresServer standby;

    private FollowedSource(LocalStack stack) {
        this.stack = stack;
        this.server = stack.postgres();
    }

    static FollowedSource start(Path folder) throws SQLException {
        FollowedSource source =
                new FollowedSource(LocalStack.in(folder).postgres().start());
        source.server.database(DATABASE);
        source.run(
                "create type mood as enum ('new', 'worn')",
                TABLE,
                // a long text is stored separately, and isn't in the log of an update that doesn't change it
                "alter table articles alter long set storage external",
                "create table notes (like articles including all) partition by hash (id)",
                "create table notes_0 partition of notes for values with (modulus 1, remainder 0)",
                "alter table articles replica identity full",
                ROWS,
                // an explicit null must not become the default
                "insert into articles (id, state) values (5, null)",
                "insert into notes select * from articles");
        return source;
    }

    /** The connection settings for Debezium. */
    Map<String, String> address() {
        return Map.of(
                "database.hostname", server.host(),
                "database.port", Integer.toString(server.port()),
                "database.user", server.user(),
                "database.password", server.password(),
                "database.dbname", DATABASE);
    }

    Connection connection() throws SQLException {
        return connection(DATABASE);
    }

    private Connection connection(String database) throws SQLException {
        return DriverManager.getConnection(
                "jdbc:postgresql://%s:%d/%s".formatted(server.host(), server.port(), database),
                server.user(),
                server.password());
    }

    void run(String... statements) throws SQLException {
        try (Connection connection = connection();
                Statement statement = connection.createStatement()) {
            for (String each : statements) {
                statement.execute(each);
            }
        }
    }

    /** Runs each statement for both tables, with the table's name for %s. */
    void runForBoth(String... statements) throws SQLException {
        for (String table : TABLES) {
            for (String each : statements) {
                run(each.formatted(table));
            }
        }
    }

    List<Fact> rows(String table) throws SQLException, IOException {
        return facts("to_jsonb(t)", table);
    }

    /** The rows in the format that documents must have. */
    List<Fact> documents(String table) throws SQLException, IOException {
        return facts(AS_DOCUMENT, table);
    }

    private List<Fact> facts(String row, String table) throws SQLException, IOException {
        try (Connection connection = connection()) {
            return FieldFacts.ofRows(connection, "select id, %s from %s t".formatted(row, table));
        }
    }

    /** Creates the standby that {@link #failOver()} promotes. It doesn't receive later changes. */
    void leaveStandbyBehind() {
        server.stop();
        standby = server.standby("standby");
        server.start();
    }

    void failOver() throws SQLException {
        server.kill();
        server = standby;
        server.start();
        try (Connection connection = connection("postgres");
                Statement statement = connection.createStatement()) {
            statement.execute("select pg_promote()");
        }
    }

    @Override
    public void close() {
        if (standby != null) {
            standby.stop();
        }
        stack.close();
    }
}
