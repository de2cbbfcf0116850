package io.effectivelyonce.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.postgres.DatabaseException.Kind;
import io.effectivelyonce.postgres.FailureTable.Followers;
import io.effectivelyonce.postgres.FailureTable.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.postgresql.util.PSQLException;
import org.postgresql.util.ServerErrorMessage;

/** Tests each row of the tables, and the page that shows them. {@code -Ddocs.write} rewrites the page. */
class FailureTableTest {
    private static final Path PAGE = Path.of(System.getProperty("project.root"), "docs", "jdbc-outages.md");

    /** The fields of the server's error have the protocol's names: R is the routine, n the constraint, q a function's query. */
    @ParameterizedTest
    @CsvSource({
        "0,  '',    '',                    ENVIRONMENT",
        "1,  08P01, Mauthentication failed, CONFIGURATION",
        "2,  54000, RGetNewTransactionId,  ENVIRONMENT",
        "3,  2200H, Rnextval_internal,     ENVIRONMENT",
        "4,  23502, reach,                 UNDECIDED",
        "4,  23505, reach,                 UNDECIDED",
        "5,  23514, nthe_key,              RECORD",
        "6,  23514, Rexec_stmt_raise,      RECORD",
        "7,  23514, RExecFindPartition,    UNDECIDED",
        "8,  42501, RExecWithCheckOptions, UNDECIDED",
        "9,  XX000, Rlwgeom_from_text,     UNDECIDED",
        "10, 22P02, Rstring_to_uuid,       RECORD",
        "10, 23502, ccolumn,               RECORD",
        "11, 42601, Rtsquery_yyerror,      RECORD",
        "12, UE001, Rexec_stmt_raise,      RECORD",
        "13, 08P01, Mserver out of reach,  ENVIRONMENT",
        "13, 55P03, '',                    ENVIRONMENT",
        "14, 42501, Raclcheck_error,       CONFIGURATION",
        "14, 42601, qSELEC 1,              CONFIGURATION",
    })
    void eachRowHasItsCause(int row, String state, String field, Kind kind) {
        ServerFailure original = ServerFailure.of(
                new PSQLException(new ServerErrorMessage("SERROR\0C" + state + "\0" + field + "\0\0")));
        ServerFailure failure = field.equals("reach") ? original.notFromRecord() : original;
        assertThat(FailureTable.ROWS.stream()
                        .filter(ruling -> ruling.fits(failure))
                        .findFirst())
                .contains(FailureTable.ROWS.get(row));
        assertThat(FailureTable.kindOf(failure)).isEqualTo(kind);
    }

    @ParameterizedTest
    @CsvSource({
        "RECORD,        false, NONE,    INVALID_RECORD",
        "RECORD,        true,  REFUSED, INVALID_RECORD",
        "ENVIRONMENT,   false, NONE,    OUTAGE",
        "ENVIRONMENT,   true,  WRITTEN, OUTAGE",
        "CONFLICT,      true,  NONE,    OUTAGE",
        "UNDECIDED,     false, WRITTEN, INVALID_RECORD",
        "UNDECIDED,     true,  WRITTEN, INVALID_RECORD",
        "UNDECIDED,     false, REFUSED, CONFIGURATION_ERROR",
        "UNDECIDED,     true,  REFUSED, OUTAGE",
        "UNDECIDED,     false, NONE,    OUTAGE",
        "CONFIGURATION, false, NONE,    CONFIGURATION_ERROR",
        "CONFIGURATION, true,  NONE,    OUTAGE",
    })
    void earlierSuccessAndFollowingRecordsDecideWhatHappens(
            Kind kind, boolean worked, Followers followers, Verdict verdict) {
        assertThat(FailureTable.verdict(kind, worked, followers)).isEqualTo(verdict);
    }

    @Test
    void thePageShowsBothTables() throws IOException {
        String page = Files.readString(PAGE);
        String expected = withTable(withTable(page, "| SQLSTATE |", rows()), "| cause |", rulings());
        if (System.getProperty("docs.write") != null) {
            Files.writeString(PAGE, expected);
        }
        assertThat(Files.readString(PAGE))
                .as("rewrite it with mvn -pl common/database -am -Dtest=FailureTableTest"
                        + " -Dsurefire.failIfNoSpecifiedTests=false -Ddocs.write test")
                .isEqualTo(expected);
    }

    private static String rows() {
        return "| SQLSTATE | if | usually | cause |\n| --- | --- | --- | --- |\n"
                + FailureTable.ROWS.stream()
                        .map(row -> line(
                                row.states().isEmpty()
                                        ? "any"
                                        : row.states().stream()
                                                .map(state -> state.length() == 2 ? "class " + state : state)
                                                .collect(Collectors.joining(", ")),
                                row.clue().text(),
                                row.description(),
                                row.kind().text()))
                        .collect(Collectors.joining());
    }

    private static String rulings() {
        return "| cause | worked before? | the next records | what happens |\n| --- | --- | --- | --- |\n"
                + FailureTable.RULINGS.stream()
                        .map(ruling -> line(
                                ruling.kind().text(),
                                ruling.worked().size() == 2
                                        ? ""
                                        : ruling.worked().contains(true) ? "yes" : "no",
                                ruling.followers().size() == Followers.values().length
                                        ? ""
                                        : ruling.followers().stream()
                                                .map(Followers::text)
                                                .collect(Collectors.joining(", ")),
                                ruling.verdict().text()))
                        .collect(Collectors.joining());
    }

    private static String line(String... cells) {
        return Stream.of(cells).collect(Collectors.joining(" | ", "| ", " |\n"));
    }

    private static String withTable(String page, String head, String table) {
        int from = page.indexOf("\n" + head) + 1;
        assertThat(from).as("the table that starts with " + head).isPositive();
        return page.substring(0, from) + table + page.substring(page.indexOf("\n\n", from) + 1);
    }
}
