package io.effectivelyonce.jdbc.mysql.statement;

import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.FailureCause;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.mysql.MySqlCatalog;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.regex.Pattern;

/**
 * Reads the result of SHOW CREATE TABLE. For a user who has grants only on columns the server rejects that statement,
 * and the result is an empty string.
 */
public final class ShowCreateTable {
    private static final Pattern NEXT_NUMBER = Pattern.compile(" AUTO_INCREMENT=\\d+");

    private ShowCreateTable() {}

    /**
     * Reads the definition in a plain SQL mode, because modes such as ANSI change the quotes and leave out attributes.
     * The session's mode is restored afterwards for the user's statements.
     */
    public static String full(Connection connection, TableName table) throws SQLException {
        Sql.run(
                connection,
                "SET @effectively_once_modes = @@sql_mode, sql_mode = 'STRICT_ALL_TABLES', sql_quote_show_create = 1");
        try {
            return shown(connection, table);
        } finally {
            Sql.run(connection, "SET sql_mode = @effectively_once_modes");
        }
    }

    /** Returns a string that changes when the table is altered, or gains or loses a trigger. */
    public static String definitionDigest(Connection connection, TableName table) throws SQLException {
        return NEXT_NUMBER.matcher(shown(connection, table)).replaceAll("") + MySqlCatalog.triggers(connection, table);
    }

    private static String shown(Connection connection, TableName table) throws SQLException {
        try {
            return Sql.query(connection, "SHOW CREATE TABLE " + table.sql(), row -> row.getString(2))
                    .get(0);
        } catch (SQLException e) {
            if (SqlStateClassifier.causeOf(DatabaseKind.MYSQL, e) == FailureCause.NO_PRIVILEGE) {
                return "";
            }
            throw e;
        }
    }
}
