package io.effectivelyonce.jdbc.mysql.value;

import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;

/** Turns the warnings into errors after which a statement has had another effect than it says. */
public final class ServerWarnings {
    /** MariaDB deletes the row 7 for the text {@code 7x}, and only warns. */
    private static final int TRUNCATED_VALUE = 1292;

    private static final int NOT_ROLLED_BACK = 1196;

    private ServerWarnings() {}

    /** Checks the statement that has just run. Needs a round trip only if the server has announced warnings. */
    public static void check(Statement statement) throws SQLException {
        for (SQLWarning warning = statement.getWarnings(); warning != null; warning = warning.getNextWarning()) {
            int code = warning.getErrorCode();
            if (code == TRUNCATED_VALUE || code == NOT_ROLLED_BACK) {
                throw new SQLException(warning.getMessage(), code == TRUNCATED_VALUE ? "22007" : "HY000", code);
            }
        }
    }
}
