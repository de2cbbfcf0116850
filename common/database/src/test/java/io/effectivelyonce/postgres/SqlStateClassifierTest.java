package io.effectivelyonce.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.DatabaseException.Kind;
import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.SqlStateClassifier;
import java.sql.BatchUpdateException;
import java.sql.SQLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.util.PSQLException;
import org.postgresql.util.ServerErrorMessage;

class SqlStateClassifierTest {

    @ParameterizedTest
    @CsvSource({
        "22001, RECORD",
        "22P02, RECORD",
        "22021, RECORD",
        "23502, RECORD",
        "23503, RECORD",
        "23505, RECORD",
        "23514, RECORD",
        "23P01, RECORD",
        "23001, RECORD",
        "21000, RECORD",
        "P0001, RECORD",
        "44000, RECORD",
        "54000, RECORD",
        "54001, RECORD",
        "42601, RECORD",
        "42704, RECORD",
        "UE001, RECORD",
        "08000, ENVIRONMENT",
        "08006, ENVIRONMENT",
        "40001, ENVIRONMENT",
        "40P01, ENVIRONMENT",
        "53100, ENVIRONMENT",
        "53300, ENVIRONMENT",
        "55P03, ENVIRONMENT",
        "57014, ENVIRONMENT",
        "57P01, ENVIRONMENT",
        "57P03, ENVIRONMENT",
        "58030, ENVIRONMENT",
        "25006, ENVIRONMENT",
        "25P02, ENVIRONMENT",
        "25P03, ENVIRONMENT",
        "42P01, CONFIGURATION",
        "42501, CONFIGURATION",
        "42703, CONFIGURATION",
        "28P01, CONFIGURATION",
        "3D000, CONFIGURATION",
        "3F000, CONFIGURATION",
        "0A000, UNDECIDED",
        "20000, RECORD",
        "38000, UNDECIDED",
        "26000, CONFIGURATION",
        "XX001, CONFIGURATION",
        "XX000, UNDECIDED",
        "2200H, ENVIRONMENT",
    })
    void theSqlStateDecidesTheCause(String state, Kind kind) {
        assertThat(kindOf(state, "nthe_key")).isEqualTo(kind);
    }

    @Test
    void aRowWithoutAPartitionIsUndecided() {
        assertThat(kindOf("23514", "tthe_table")).isEqualTo(Kind.UNDECIDED);
    }

    @Test
    void aWrongStatementInsideAFunctionIsAConfigurationError() {
        assertThat(kindOf("42601", "qSELEC 1")).isEqualTo(Kind.CONFIGURATION);
        assertThat(kindOf("42704", "qSELECT 1::nothing")).isEqualTo(Kind.CONFIGURATION);
    }

    @ParameterizedTest
    @ValueSource(strings = {"GetNewTransactionId", "GetNewMultiXactId"})
    void runningOutOfTransactionIdsIsAnEnvironmentError(String routine) {
        assertThat(kindOf("54000", "R" + routine)).isEqualTo(Kind.ENVIRONMENT);
        assertThat(SqlStateClassifier.ofClaim(DatabaseKind.POSTGRES, "the claim", failure("54000", "R" + routine))
                        .kind())
                .isEqualTo(Kind.ENVIRONMENT);
    }

    @ParameterizedTest
    @CsvSource({
        "22001, CONFIGURATION",
        "23502, CONFIGURATION",
        "54000, CONFIGURATION",
        "P0001, CONFIGURATION",
        "22021, RECORD",
        "22P05, RECORD",
        "40P01, ENVIRONMENT",
    })
    void aClaimFailsBecauseOfItsTableAndNotBecauseOfTheRecord(String state, Kind kind) {
        assertThat(SqlStateClassifier.ofClaim(DatabaseKind.POSTGRES, "the claim", failure(state, "tclaims"))
                        .kind())
                .isEqualTo(kind);
    }

    private static Kind kindOf(String state, String field) {
        return SqlStateClassifier.ofStatement(DatabaseKind.POSTGRES, "statement 'one'", failure(state, field))
                .kind();
    }

    private static PSQLException failure(String state, String field) {
        return new PSQLException(new ServerErrorMessage("SERROR\0C" + state + "\0" + field + "\0\0"));
    }

    @Test
    void aFailureWithoutASqlStateIsAnEnvironmentError() {
        assertThat(SqlStateClassifier.ofStatement(DatabaseKind.POSTGRES, "COMMIT", new SQLException("broken"))
                        .kind())
                .isEqualTo(Kind.ENVIRONMENT);
    }

    @Test
    void theMessageNamesTheObjectsAndNeverQuotesTheServer() {
        PSQLException server = new PSQLException(
                new ServerErrorMessage(
                        "SERROR\0C23505\0Mduplicate key Mrs. Private\0DKey (name)=(Mrs. Private)\0ttable_name\0nthe_key\0ccol\0\0"));
        DatabaseException error = SqlStateClassifier.ofStatement(
                DatabaseKind.POSTGRES,
                "statement 'one'",
                new BatchUpdateException("Batch entry (Mrs. Private)", "23505", new int[0], server));
        DatabaseException chained =
                SqlStateClassifier.ofStatement(DatabaseKind.POSTGRES, "statement 'one'", chained(server));
        assertThat(error.sqlState()).isEqualTo("23505");
        assertThat(chained.getMessage())
                .isEqualTo("statement 'one' failed with SQLSTATE 23505 (unique violation), constraint the_key,"
                        + " table table_name, column col");
        assertThat(error.getMessage()).doesNotContain("Private");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Mpermission denied for sequence orders_id_seq|Rnextval_internal|, sequence orders_id_seq",
                "Mmust be owner of table orders|Raclcheck_error|, table orders",
                "Mpermission denied for table Mrs. Private|Rexec_stmt_raise|''",
                "Mpermission denied for table Mrs. Private|WPL/pgSQL function f() line 3 at EXECUTE|''",
                "Mkeine Berechtigung für Tabelle orders|Raclcheck_error|''",
            })
    void namesObjectOfMissingPrivilege(String message, String field, String place) {
        assertThat(SqlStateClassifier.ofStatement(
                        DatabaseKind.POSTGRES, "statement 'one'", failure("42501", message + "\0" + field)))
                .hasMessage("statement 'one' failed with SQLSTATE 42501 (insufficient privilege)" + place);
    }

    @Test
    void aCheckOptionOfAViewIsNotReportedAsRowSecurity() {
        assertThat(SqlStateClassifier.ofStatement(
                        DatabaseKind.POSTGRES, "table few", failure("44000", "RExecWithCheckOptions")))
                .hasMessage("table few failed with SQLSTATE 44000 (check option violation)");
    }

    private static BatchUpdateException chained(SQLException next) {
        BatchUpdateException batch = new BatchUpdateException("Batch entry (Mrs. Private)", "23505", new int[0]);
        batch.setNextException(next);
        return batch;
    }

    @Test
    void blamesNoRecordBeforeOneIsSent() {
        PSQLException server =
                new PSQLException(new ServerErrorMessage("SERROR\0C22P02\0Minvalid input syntax\0P8\0\0"));
        DatabaseException error = SqlStateClassifier.beforeAnyRecord(DatabaseKind.POSTGRES, "statement 'one'", server);
        assertThat(error.kind()).isEqualTo(Kind.CONFIGURATION);
        assertThat(error.getMessage()).contains("invalid input syntax, at position 8");
    }
}
