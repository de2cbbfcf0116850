package io.effectivelyonce.jdbc.config;

import io.effectivelyonce.database.DatabaseOptions;
import io.effectivelyonce.database.SqlStateHints;
import java.util.Map;

/** What an operator of this sink can do about a failure of the database. */
public final class DatabaseHints {
    public static final SqlStateHints BY_SQLSTATE = new SqlStateHints(
            DatabaseOptions.NAMES,
            Map.of(
                    "23502",
                    "give the column a default, or name it in the statement",
                    "40P01",
                    "give the statements that change shared rows an order.by, and see batch.order",
                    "53200",
                    "give the server more memory, or lower " + BatchOptions.BATCH_SIZE,
                    "57014",
                    "find out what makes the statement so slow (locks, a missing index), lower "
                            + BatchOptions.BATCH_SIZE
                            + ", or give the role more time with ALTER ROLE ... SET statement_timeout"));

    private DatabaseHints() {}
}
