package io.effectivelyonce.jdbc.postgres.table;

import static io.effectivelyonce.database.IdentifierSyntax.POSTGRES;

import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.database.IdentifierSyntax;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.table.ColumnTypeRules;
import io.effectivelyonce.jdbc.table.SchemaEvolver;
import io.effectivelyonce.jdbc.table.TableCatalog;
import io.effectivelyonce.jdbc.table.TableDefinition;
import io.effectivelyonce.postgres.AdvisoryLock;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/**
 * Alters tables under an advisory lock, because concurrent statements can conflict in the catalog despite {@code IF NOT
 * EXISTS}.
 */
final class PostgresSchemaEvolver extends SchemaEvolver {
    private static final String IN_UTC = "SET LOCAL TimeZone = 'UTC'; ";

    PostgresSchemaEvolver(ConnectionFactory connections, TableConfig config, ColumnTypeRules rules) {
        super(connections, config, rules, IdentifierSyntax.POSTGRES);
    }

    @Override
    protected void exclusively(Connection connection, TableName table, Sql.Work work) throws SQLException {
        new AdvisoryLock(table, LOCK_TIMEOUT).run(connection, work);
    }

    @Override
    protected TableCatalog catalog(Connection connection) {
        return new PostgresTableCatalog(connection, /* storesOffsets= */ false, /* switchesOffTriggers= */ false);
    }

    @Override
    protected String tableOptions(Connection connection) {
        return "";
    }

    @Override
    protected String addColumn(String definition) {
        return "ADD COLUMN IF NOT EXISTS " + definition;
    }

    @Override
    protected String widenColumnSql(TableDefinition table, String column, String type) {
        return "ALTER TABLE " + table.sql() + " ALTER COLUMN " + POSTGRES.quoted(column) + " TYPE "
                + withConversion(table, column, type);
    }

    /** PostgreSQL's cast from floating point to numeric drops the last digits, but the number's text has them. */
    private static String withConversion(TableDefinition table, String column, String type) {
        return table.column(column).type().name().matches("_?float[48]") && type.startsWith("numeric")
                ? type + " USING " + POSTGRES.quoted(column) + "::text::" + type
                : type;
    }

    @Override
    protected String printedWideningSql(TableDefinition table, String column, String type) {
        String statement = widenColumnSql(table, column, type);
        return convertsTimes(table, column, type) ? inTransaction(IN_UTC + statement) : statement;
    }

    private static String inTransaction(String statements) {
        return "BEGIN; " + statements + "; COMMIT";
    }

    @Override
    protected void executeInUtc(Connection connection, String sql) throws SQLException {
        Sql.run(connection, IN_UTC + sql);
    }

    @Override
    protected String manualWideningSql(Connection connection, TableDefinition table, String column, String type)
            throws SQLException {
        Optional<String> script =
                DependentViews.changeTypeScript(connection, table, column, withConversion(table, column, type));
        if (script.isEmpty()) {
            return printedWideningSql(table, column, type);
        }
        return inTransaction((convertsTimes(table, column, type) ? IN_UTC : "") + script.get());
    }
}
