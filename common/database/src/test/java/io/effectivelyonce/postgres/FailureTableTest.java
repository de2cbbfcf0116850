package io.effectivelyonce.postgres;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.database.FailureCause;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.postgresql.util.PSQLException;
import org.postgresql.util.ServerErrorMessage;

/** Tests each row of the table of error codes. */
class FailureTableTest {
    /**
     * The fields of the server's error have the protocol's names: R is the routine, n the constraint, q a function's
     * query.
     */
    @ParameterizedTest
    @CsvSource({
        "'',    '',                     UNAVAILABLE",
        "08P01, Mauthentication failed, LOGIN_REFUSED",
        "28P01, '',                     LOGIN_REFUSED",
        "54000, RGetNewTransactionId,   UNAVAILABLE",
        "54000, RPreCommit_Notify,      UNAVAILABLE",
        "54000, Rindex_form_tuple,      INVALID_DATA",
        "2200H, Rnextval_internal,      UNAVAILABLE",
        "23503, nthe_key,               MISSING_REFERENCE",
        "23503, Rexec_stmt_raise,       INVALID_DATA",
        "23505, nthe_key,               DUPLICATE_KEY",
        "23502, ccolumn,                MISSING_VALUE",
        "23514, nthe_key,               INVALID_DATA",
        "23514, Rexec_stmt_raise,       INVALID_DATA",
        "23514, RExecFindPartition,     RECORD_OR_TABLE",
        "42501, RExecWithCheckOptions,  RECORD_OR_TABLE",
        "XX000, Rlwgeom_from_text,      UNKNOWN",
        "99999, '',                     UNKNOWN",
        "55000, RCheckMyDatabase,       UNAVAILABLE",
        "42P01, Wportal parameter $1,   RECORD_OR_TABLE",
        "2F005, '',                     RECORD_OR_TABLE",
        "22P02, Rstring_to_uuid,        INVALID_DATA",
        "42601, Rtsquery_yyerror,       INVALID_DATA",
        "42704, Rfind_option,           UNKNOWN_SETTING",
        "42704, WPL/pgSQL function f(), RECORD_OR_TABLE",
        "UE001, Rexec_stmt_raise,       INVALID_DATA",
        "40P01, '',                     DEADLOCK",
        "40001, '',                     LASTING_CONFLICT",
        "55P03, '',                     LOCK_TIMEOUT",
        "57014, '',                     STATEMENT_TIMEOUT",
        "21000, '',                     TOO_MANY_ROWS",
        "42P10, '',                     NO_CONFLICT_KEY",
        "08P01, Mserver out of reach,   UNAVAILABLE",
        "42501, Raclcheck_error,        NO_PRIVILEGE",
        "42601, qSELEC 1,               MISCONFIGURED",
    })
    void eachErrorHasItsCause(String state, String field, FailureCause cause) {
        PostgresErrorFields failure = PostgresErrorFields.of(
                new PSQLException(new ServerErrorMessage("SERROR\0C" + state + "\0" + field + "\0\0")));
        assertThat(PostgresErrorCodes.causeOf(failure)).isEqualTo(cause);
    }
}
