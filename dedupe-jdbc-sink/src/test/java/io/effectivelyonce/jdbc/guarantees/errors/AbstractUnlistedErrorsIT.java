package io.effectivelyonce.jdbc.guarantees.errors;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.jdbc.guarantees.support.ServerUnderTest;
import io.effectivelyonce.jdbc.guarantees.support.SuitePart;
import io.effectivelyonce.jdbc.integration.JdbcSinkProperties;
import io.effectivelyonce.reporting.Cases;
import io.effectivelyonce.sink.testing.LogCapture;
import io.effectivelyonce.sink.testing.SinkRecords;
import io.effectivelyonce.sink.testing.SinkTaskHarness;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One bad value doesn't hold up its partition, whether or not the sink knows the server's error. */
public abstract class AbstractUnlistedErrorsIT extends SuitePart {
    protected AbstractUnlistedErrorsIT(ServerUnderTest server) {
        super(server);
    }

    private record Case(String sql, Object good, Object bad) {}

    private static List<SinkRecord> events(Object... values) {
        return IntStream.range(0, values.length)
                .mapToObj(n -> SinkRecords.event(n, SinkRecords.id(n), "Paid", SinkRecords.fields("v", values[n])))
                .toList();
    }

    private JdbcSinkProperties once(String sql) {
        return server.statement(sql).set("dedupe.mode", "none").set("offsets.mode", "none");
    }

    private List<Case> ofPostgres() {
        db.run("""
                CREATE FUNCTION choose(v int) RETURNS void LANGUAGE plpgsql AS $$ BEGIN CASE v WHEN 1 THEN NULL; END CASE; END $$;
                CREATE FUNCTION half(v int) RETURNS int LANGUAGE plpgsql AS $$ BEGIN IF v = 1 THEN RETURN 1; END IF; END $$""");
        return List.of(
                new Case("SELECT choose(:v)", 1, 2),
                new Case("SELECT half(:v)", 1, 2),
                new Case("SELECT :v::text::numeric::int", "1", "NaN"),
                new Case("SELECT :v::regclass", "accounts", "private"));
    }

    private List<Case> ofMySql() {
        db.run("""
                CREATE PROCEDURE choose(v int) CASE v WHEN 1 THEN DO 0; END CASE;
                CREATE FUNCTION half(v int) RETURNS int DETERMINISTIC BEGIN IF v = 1 THEN RETURN 1; END IF; END;
                CREATE PROCEDURE own(v int) IF v = 2 THEN SIGNAL SQLSTATE 'HY000' SET MYSQL_ERRNO = 7777, MESSAGE_TEXT = 'private'; END IF""");
        List<Case> both = List.of(
                new Case("CALL choose(:v)", 1, 2),
                new Case("SELECT half(:v)", 1, 2),
                new Case("CALL own(:v)", 1, 2),
                new Case("SELECT 'a' REGEXP :v", "a", "(private"));
        if (db.rows("SELECT 0 /*M! + 1 */").contains("1")) {
            return both;
        }
        db.run("CREATE TABLE tagged (doc json, INDEX ((cast(doc AS char(3) ARRAY))))");
        return Stream.concat(
                        both.stream(),
                        Stream.of(
                                new Case("SELECT st_srid(point(0, :v), 4326)", 52.5, 152.5),
                                new Case("SELECT st_geomfromtext(:v)", "POINT(1 1)", "private"),
                                new Case("SELECT json_extract('{}', :v)", "$.a", "private"),
                                new Case("INSERT INTO tagged VALUES (json_array(:v))", "a", "private")))
                .toList();
    }

    @Test
    @Tag("compatibility")
    void aBadValueBetweenGoodOnesIsRejectedWithANameForItsError() {
        for (Case one : Cases.sample(5, server.pick(true, false) ? ofPostgres() : ofMySql())) {
            try (SinkTaskHarness task = once(one.sql()).start()) {
                assertThat(task.write(events(one.good(), one.bad(), one.good())).deadLetters())
                        .as(one.sql())
                        .singleElement()
                        .satisfies(letter -> assertThat(letter.error().getMessage())
                                .containsPattern("(error|SQLSTATE) \\w+ \\(.+\\)")
                                .doesNotContain("private"));
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"0, false, it refers to", "12, false, The response: over the lim", "12, true, it refers to"})
    void showsRaisedTextOnlyOnRequest(String length, String logs, String end) {
        db.run(
                server.pick(
                        "CREATE FUNCTION refuse() RETURNS int LANGUAGE plpgsql AS $$ BEGIN RAISE 'over the limit'; END $$",
                        "CREATE FUNCTION refuse() RETURNS int DETERMINISTIC BEGIN SIGNAL SQLSTATE '45000' SET MESSAGE_TEXT = 'over the limit'; RETURN 0; END"));
        try (LogCapture log = new LogCapture();
                SinkTaskHarness task = once("SELECT refuse()")
                        .set("response.error.max.length", length)
                        .set("errors.log.enable", logs)
                        .start()) {
            assertThat(task.write(events(1)).deadLetters().get(0).error()).hasMessageEndingWith(end);
            assertThat(log.text()).doesNotContain("over the");
        }
    }
}
