package io.effectivelyonce.jdbc.mysql.value;

import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.FailureCause;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.SqlStateClassifier;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the server warnings which mean that a statement did not have its intended effect. */
public final class ServerWarnings {

    private ServerWarnings() {}

    /**
     * Returns an error if the server keeps no warnings. The sink can't correct the setting, because MySQL lets only
     * administrators change it for a session.
     */
    public static Optional<String> settingProblem(Connection connection) throws SQLException {
        return Sql.text(connection, "SELECT @@max_error_count").orElseThrow().equals("0")
                ? Optional.of("max_error_count is 0, so the server reports no warnings, and an incomplete rollback or a"
                        + " changed value would go unnoticed; run SET GLOBAL max_error_count = DEFAULT, and remove the"
                        + " setting from the server's configuration and from sessionVariables")
                : Optional.empty();
    }

    /**
     * Returns the first warning with this cause from the statement that has just run. That takes a round trip only if
     * the server has announced warnings.
     */
    public static Optional<SQLWarning> find(Statement statement, FailureCause cause) throws SQLException {
        return Stream.iterate(statement.getWarnings(), Objects::nonNull, SQLWarning::getNextWarning)
                .filter(warning -> SqlStateClassifier.causeOf(DatabaseKind.MYSQL, warning) == cause)
                .findFirst();
    }

    /**
     * Throws the warning about a value that the server could not convert, if there is one. For example, MariaDB deletes
     * the row 7 when it is given the text 7x, and only warns.
     */
    public static void throwMisread(Statement statement) throws SQLException {
        Optional<SQLWarning> misread = find(statement, FailureCause.MISREAD_VALUE);
        if (misread.isPresent()) {
            throw misread.get();
        }
    }
}
