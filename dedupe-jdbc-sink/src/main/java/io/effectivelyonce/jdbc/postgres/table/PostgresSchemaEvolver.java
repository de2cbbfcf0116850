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

/**
 * Alters tables under an advisory lock, because concurrent statements can conflict in the catalog despite {@code IF NOT
 * EXISTS}.
 */
final class PostgresSchemaEvolver extends SchemaEvolver {
    PostgresSchemaEvolver(ConnectionFactory connections, TableConfig config, ColumnTypeRules rules) {
        super(connections, config, rules, IdentifierSyntax.POSTGRES);
    }

    @Override
    protected void exclusively(Connection connection, TableName table, Sql.Work work) throws SQLException {
        new AdvisoryLock(table, LOCK_TIMEOUT).run(connection, work);
    }

    @Override
    protected TableCatalog catalog(Connection connection) {
        return new PostgresTableCatalog(connection, false, false);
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
        return "ALTER TABLE " + table.sql() + " ALTER COLUMN " + POSTGRES.quoted(column) + " TYPE " + type;
    }

    @Override
    protected void executeInUtc(Connection connection, String sql) throws SQLException {
        Sql.run(connection, "SET LOCAL TimeZone = 'UTC'; " + sql);
    }

    @Override
    protected String manualWideningSql(Connection connection, TableDefinition table, String column, String type)
            throws SQLException {
        return DependentViews.changeTypeScript(connection, table, column, type)
                .orElse(widenColumnSql(table, column, type));
    }
}
