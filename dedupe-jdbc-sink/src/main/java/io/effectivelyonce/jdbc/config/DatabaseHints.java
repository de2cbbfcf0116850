package io.effectivelyonce.jdbc.config;

import io.effectivelyonce.core.MessageParts;
import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.DatabaseOptions;
import io.effectivelyonce.database.FailureCause;
import io.effectivelyonce.database.SqlStateHints;
import java.util.Map;

/** The fixes that this sink's error messages suggest, keyed by the database's SQLSTATE or error code. */
public final class DatabaseHints {
    private static final String ORDER =
            "if this continues, find the other session in the database's deadlock report, and make it lock rows in"
                    + " key order";
    private static final String SLOW = "find out what makes the statement so slow (locks, a missing index), lower "
            + BatchOptions.BATCH_SIZE + ", or raise connection.socketTimeout, two thirds of which is the statement"
            + " timeout";

    public static final SqlStateHints BY_SQLSTATE = new SqlStateHints(
            DatabaseOptions.NAMES,
            Map.of(
                    "23502",
                    "add a default to the column, or supply a value in the statement or the record",
                    "40001",
                    "if this continues, find out which other session or which trigger keeps changing these rows or their table",
                    "40P01",
                    ORDER,
                    "1213",
                    ORDER,
                    "1969",
                    SLOW,
                    "1317",
                    SLOW,
                    "53200",
                    "give the server more memory, or lower " + BatchOptions.BATCH_SIZE,
                    "57014",
                    "find out what makes the statement so slow (locks, a missing index), lower "
                            + BatchOptions.BATCH_SIZE
                            + ", or raise the role's timeout with ALTER ROLE ... SET statement_timeout"));

    private DatabaseHints() {}

    /** Returns the fix for a failed write. Only statements have options for the order of their locks. */
    public static String forWrite(DatabaseException error, JdbcSinkConfig config) {
        if (error.reason() == FailureCause.LOST_STATE) {
            return MessageParts.LOST_STATE_FIX;
        }
        boolean maySort =
                error.reason() == FailureCause.DEADLOCK && config.table().isEmpty();
        String seeOrder = config.allowsStatementOrder() ? ", and see batch.order" : "";
        return BY_SQLSTATE.of(error)
                + (maySort ? "; set order.by for the statements that change shared rows" + seeOrder : "");
    }
}
