package io.effectivelyonce.jdbc.mysql.table;

import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.database.IdentifierSyntax;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.mysql.statement.HiddenTriggerWarning;
import io.effectivelyonce.jdbc.mysql.value.MySqlType;
import io.effectivelyonce.jdbc.table.ColumnTypeRules;
import io.effectivelyonce.jdbc.table.SchemaEvolver;
import io.effectivelyonce.jdbc.table.TableCatalog;
import io.effectivelyonce.jdbc.table.TableDefinition;
import io.effectivelyonce.jdbc.table.TableDefinition.ColumnShape;
import io.effectivelyonce.mysql.MySqlCatalog;
import io.effectivelyonce.mysql.NamedLock;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Alters tables under a named lock, because MySQL has no {@code ADD COLUMN IF NOT EXISTS}. */
final class MySqlSchemaEvolver extends SchemaEvolver {
    private static final Pattern CURRENT_TIMESTAMP_CLAUSE =
            Pattern.compile("(?i)( DEFAULT| ON UPDATE) current_timestamp(\\(\\d?\\))?");

    /**
     * These SQL modes are strict but allow zero dates, so that a table with zero dates in its rows or defaults can be
     * altered.
     */
    private static final String ALLOW_ZERO_DATES =
            "SET SESSION sql_mode = 'STRICT_ALL_TABLES,NO_AUTO_VALUE_ON_ZERO,NO_ENGINE_SUBSTITUTION'";

    private static final String IN_UTC = "SET time_zone = '+00:00'";

    /** Matches a column's attributes up to a literal default. No quote precedes it, so it isn't part of a comment. */
    private static final Pattern LITERAL_DEFAULT =
            Pattern.compile("^([^']*? DEFAULT )('(?:[^']|'')*+'|0x\\p{XDigit}+)");

    MySqlSchemaEvolver(ConnectionFactory connections, TableConfig config, ColumnTypeRules rules) {
        super(connections, config, rules, IdentifierSyntax.MYSQL);
    }

    @Override
    protected void exclusively(Connection connection, TableName table, Sql.Work work) throws SQLException {
        Sql.execute(connection, "SET SESSION lock_wait_timeout = ?", LOCK_TIMEOUT.toSeconds());
        Sql.run(connection, ALLOW_ZERO_DATES);
        new NamedLock(table).run(connection, work);
    }

    @Override
    protected TableCatalog catalog(Connection connection) {
        return new MySqlTableCatalog(connection, new HiddenTriggerWarning());
    }

    /** The table gets a binary collation, so that keys which differ in Kafka are different rows. */
    @Override
    protected String tableOptions(Connection connection) throws SQLException {
        return " ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=" + MySqlCatalog.exactCollation(connection);
    }

    @Override
    protected String addColumn(String definition) {
        return "ADD COLUMN " + definition;
    }

    /**
     * Repeats the column's attributes, because MODIFY drops every attribute that it doesn't name. A CURRENT_TIMESTAMP
     * default gets the new precision, as the server requires.
     */
    @Override
    protected String widenColumnSql(TableDefinition table, String column, String type) {
        ColumnShape shape = table.column(column);
        // sqlType is the whole definition from SHOW CREATE TABLE, such as "varchar(20) NOT NULL DEFAULT ''".
        String attributes = shape.sqlType().replaceFirst(Pattern.quote(((MySqlType) shape.type()).declared()), "");
        if (type.contains(" COLLATE ")) {
            attributes = attributes.replaceFirst("^( CHARACTER SET \\w+)?( COLLATE \\w+)?", "");
        }
        if (type.startsWith("long")) {
            // MySQL takes the default of a string or a blob only as an expression.
            attributes = LITERAL_DEFAULT.matcher(attributes).replaceFirst("$1($2)");
        }
        return "ALTER TABLE " + table.sql() + " MODIFY " + BoundSql.quoted(column) + " " + type
                + CURRENT_TIMESTAMP_CLAUSE.matcher(attributes).replaceAll("$1 CURRENT_TIMESTAMP(6)");
    }

    @Override
    protected String printedWideningSql(TableDefinition table, String column, String type) {
        return (convertsTimes(table, column, type) ? IN_UTC + "; " : "") + widenColumnSql(table, column, type);
    }

    /** The columns at both ends of a foreign key must have one type, so the keys are dropped for the change. */
    @Override
    protected String manualWideningSql(Connection connection, TableDefinition table, String column, String type)
            throws SQLException {
        ForeignKeyColumns linked = new ForeignKeyColumns(connection, table, column);
        List<String> statements = new ArrayList<>();
        if (linked.columns().stream().anyMatch(each -> hasZeroDate(each.table()))) {
            statements.add(ALLOW_ZERO_DATES);
        }
        if (convertsTimes(table, column, type)) {
            statements.add(IN_UTC);
        }
        statements.addAll(linked.dropForeignKeysSql());
        linked.columns().forEach(each -> statements.add(widenColumnSql(each.table(), each.name(), type)));
        statements.addAll(linked.addForeignKeysSql());
        return String.join("; ", statements);
    }

    private static boolean hasZeroDate(TableDefinition table) {
        return table.columns().values().stream()
                .anyMatch(column -> column.sqlType().contains("DEFAULT '0000-"));
    }
}
