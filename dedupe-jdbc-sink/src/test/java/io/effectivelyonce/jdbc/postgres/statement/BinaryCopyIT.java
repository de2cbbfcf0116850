package io.effectivelyonce.jdbc.postgres.statement;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.jdbc.statement.RowToInsert;
import io.effectivelyonce.localstack.PostgresExtension;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The binary format of a string has the value that the server reads from the string, or the string is sent as text. */
class BinaryCopyIT {
    private static final int TRIES = 300;

    @RegisterExtension
    static final PostgresExtension postgres = new PostgresExtension();

    /**
     * Types with strings that have a binary format, and after the bar strings that are sent as text. All of them are also modified at random
     * positions.
     */
    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '`',
            value = {
                "text; ü ☃ 😀,\\N,x",
                "varchar(5); abcde,abc       ,abcdef",
                "char(4); ab,abcd  ,abcde",
                "mood; fine,NULL,bad",
                "json; {\"a\" : 1},nul,[1]",
                "jsonb; {\"a\" : 1},nul,[1]",
                "bytea; \\xdeadbeef,\\xDE,\\x|abc,\\x d,\\xd",
                "boolean; true,false|t,TRUE,yes",
                "smallint; 0,-7,32767|32768,1.5",
                "integer; 007,-2147483648|2147483648,+1",
                "bigint; -9223372036854775808,42|9223372036854775808,-",
                "real; 0.1,0.0,-1.5E-10,1.0E10,16777217|1E400,NaN,0E5",
                "double precision; 0.1,0,1.0E300,-5.0E-324,123456789.123456789|1E400,-0.0,Infinity,1E-400",
                "numeric; 0,0.00,-0.0,1.50,10000,0.0001,-12345.678,1.0E7,1.0E-5,9999000.00010000|NaN,123456789012345678,1E300",
                "numeric(6,2); 1.005,-9999.99,0.001,99999,12.3E1",
                "numeric(3,-2); 12345,49,50",
                "uuid; 3f2504e0-4f89-41d3-9a0c-0305e82c3301,FFFFFFFF-FFFF-FFFF-FFFF-FFFFFFFFFFFF,"
                        + "3f2504e04f8941d39a0c0305e82c3301|{3f2504e0-4f89-41d3-9a0c-0305e82c3301}",
                "date; 2026-02-28,0001-01-01,9999-12-31,1999-12-31|2026-02-30,infinity,0000-01-01",
                "timestamptz; 2026-11-30T21:00:00.123456Z,1999-12-31 23:59:59+02:00,2026-11-30T21:00:00.5-11:30"
                        + "|2026-11-30T21:00:00,2026-11-30T24:00:00Z,2026-11-30T21:00:00.1234567Z",
                "timestamptz(1); 2026-11-30T21:00:00.95Z,1999-11-30T21:00:00.05Z",
                "timestamp; 2026-11-30T21:00:00.123456Z,1999-12-31T23:59:59+02:00,2026-11-30T21:00:00.5|2026-11-30",
                "timestamp(3); 2026-11-30T21:00:00.123456,1999-12-31T23:59:59.0005"
            })
    void theBinaryFormatHasTheSameValueAsTheText(String type, String texts) throws SQLException {
        postgres.run("CREATE TYPE mood AS ENUM ('fine', 'NULL'); CREATE TABLE t (a " + type + ")");
        String[] sides = texts.split("\\|", -1);
        try (Connection connection = postgres.connection()) {
            BinaryCopy copy = BinaryCopy.of(connection, "t", List.of("a")).orElseThrow();
            for (String text : sides[0].split(",", -1)) {
                assertThat(binary(connection, copy, text)).as(text).isPresent();
            }
            for (String text : sides.length > 1 ? sides[1].split(",", -1) : new String[0]) {
                assertThat(binary(connection, copy, text)).as(text).isEmpty();
            }
            Random random = new Random(7);
            List<String> all = List.of(texts.split("[,|]", -1));
            for (int i = 0; i < TRIES; i++) {
                String text = i < all.size() ? all.get(i) : changed(random, all.get(random.nextInt(all.size())));
                Optional<String> left = binary(connection, copy, text);
                if (left.isPresent()) {
                    assertThat(left.get()).as("'" + text + "'").isEqualTo(asText(connection, text));
                }
            }
        }
    }

    private static String changed(Random random, String text) {
        String characters = "0123456789 -+.:,eETZ\\xaF";
        StringBuilder changed = new StringBuilder(text);
        int at = random.nextInt(text.length());
        char other = characters.charAt(random.nextInt(characters.length()));
        switch (random.nextInt(3)) {
            case 0 -> changed.setCharAt(at, other);
            case 1 -> changed.insert(at, other);
            default -> changed.deleteCharAt(at);
        }
        return changed.toString();
    }

    /** The content of the table after the string was written in binary format; empty if it has none. */
    private static Optional<String> binary(Connection connection, BinaryCopy copy, String text) throws SQLException {
        try {
            return copy.run(List.of(() -> List.of(text))) == 0 ? Optional.empty() : Optional.of(takeOut(connection));
        } catch (SQLException e) {
            return Optional.of("refused");
        }
    }

    private static String asText(Connection connection, String text) throws SQLException {
        try (PreparedStatement insert = connection.prepareStatement("INSERT INTO t VALUES (?)")) {
            insert.setObject(1, text, Types.OTHER);
            insert.executeUpdate();
            return takeOut(connection);
        } catch (SQLException e) {
            return "refused";
        }
    }

    private static String takeOut(Connection connection) throws SQLException {
        try (Statement take = connection.createStatement();
                ResultSet rows = take.executeQuery("DELETE FROM t RETURNING '<' || a::text || '>'")) {
            rows.next();
            return rows.getString(1);
        }
    }

    @Test
    void rowsOfManyChunksAllArriveInTheOrderOfTheKeyAlsoThoseThatAreSentAsText() throws SQLException {
        postgres.run("CREATE TABLE t (a text PRIMARY KEY, body text, n numeric)");
        List<RowToInsert> backwards = IntStream.range(0, 1_000)
                .<RowToInsert>mapToObj(
                        i -> () -> List.of(Integer.toString(9_999 - i), "x".repeat(5_000), i == 300 ? "NaN" : "1"))
                .toList();
        try (Connection connection = postgres.connection()) {
            TextCopy.of(connection, "t", List.of("a", "body", "n"), Optional.of(new KeyOrder(0)))
                    .orElseThrow()
                    .run(backwards);
        }
        assertThat(postgres.rows("SELECT count(*), sum(length(body)), count(*) FILTER (WHERE n = 'NaN') FROM t"))
                .containsExactly("1000 5000000 1");
        assertThat(postgres.rows("SELECT a FROM t ORDER BY ctid")).isSorted();
    }

    @Test
    void aTypeWithoutABinaryFormatIsSentAsText() throws SQLException {
        postgres.run("CREATE SCHEMA own; CREATE TYPE own.int8 AS RANGE (subtype = date); CREATE TABLE t (a own.int8)");
        try (Connection connection = postgres.connection()) {
            assertThat(BinaryCopy.of(connection, "t", List.of("a"))).isEmpty();
        }
    }

    @Test
    void aRoleThatMayNotReadTheTableCanCopyIntoIt() throws SQLException {
        postgres.run(
                "CREATE TABLE t (a int); DROP ROLE IF EXISTS blind; CREATE ROLE blind; GRANT INSERT ON t TO blind");
        try (Connection connection = postgres.connection();
                Statement role = connection.createStatement()) {
            role.execute("SET ROLE blind");
            TextCopy.of(connection, "t", List.of("a"))
                    .orElseThrow()
                    .run(List.of(() -> List.of("1"), () -> List.of("2")));
        }
        assertThat(postgres.count("t")).isEqualTo(2);
        postgres.run("DROP TABLE t; DROP ROLE blind");
    }

    @Test
    void aStringThatCannotBeStoredIsFoundAfterTheFirstBlockToo() {
        postgres.run("CREATE TABLE t (id int PRIMARY KEY, body text)");
        try (SinkTaskHarness task = start("INSERT INTO t (id, body) VALUES (:id, :body)")) {
            task.write(events(0, i -> Map.of("id", i, "body", "x".repeat(50_000) + (i == 90 ? "\ud800" : ""))));
            assertThat(task.deadLetters()).hasSize(1);
        }
        assertThat(postgres.rows("SELECT count(*), bool_and(id <> 90) FROM t")).containsExactly("99 t");
    }

    @Test
    void aRowWithAnotherFormatIsWrittenInOrder() {
        postgres.run("CREATE TABLE t (place serial, id int, at timestamptz)");
        try (SinkTaskHarness task = start("INSERT INTO t (id, at) VALUES (:id, :at)")) {
            task.write(events(0, i -> Map.of("id", i, "at", i == 70 ? "2026-11-30" : "2026-11-30T00:00:00Z")));
            assertThat(task.deadLetters()).isEmpty();
        }
        assertThat(postgres.rows("SELECT count(*), bool_and(place = id + 1), count(DISTINCT at) FROM t"))
                .containsExactly("100 t 1");
        assertThat(postgres.server().log()).content().contains("(FORMAT binary)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"double precision", "int", "text"})
    void aColumnWhoseTypeChangesIsWrittenWithItsNewType(String type) {
        postgres.run("CREATE TABLE t (id int, amount bigint)");
        try (SinkTaskHarness task = start("INSERT INTO t (id, amount) VALUES (:id, :amount)")) {
            task.write(events(0, i -> Map.of("id", i, "amount", 5)));
            postgres.run("ALTER TABLE t ALTER amount TYPE " + type);
            task.write(events(100, i -> Map.of("id", i, "amount", 5)));
            assertThat(task.deadLetters()).isEmpty();
        }
        assertThat(postgres.rows("SELECT count(*), min(amount), max(amount) FROM t"))
                .containsExactly("200 5 5");
        assertThat(postgres.rows("SELECT count(DISTINCT xmin::text) FROM t")).containsExactly("2");
    }

    private static SinkTaskHarness start(String sql) {
        return JdbcSinkProperties.oneStatement(postgres)
                .set("statements.one.sql", sql)
                .start();
    }

    /** A row from a record. */
    private interface Value {
        Map<String, Object> of(int number);
    }

    private static List<SinkRecord> events(int from, Value value) {
        return new ArrayList<>(IntStream.range(from, from + 100)
                .mapToObj(i -> SinkRecords.event(i, SinkRecords.id(i), "Held", value.of(i)))
                .toList());
    }
}
