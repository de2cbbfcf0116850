package io.effectivelyonce.jdbc.mysql.table;

import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.database.IdentifierSyntax;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.mysql.value.MySqlType;
import io.effectivelyonce.jdbc.table.ColumnRules;
import io.effectivelyonce.jdbc.table.SchemaEvolver;
import io.effectivelyonce.jdbc.table.TableCatalog;
import io.effectivelyonce.jdbc.table.TableDefinition;
import io.effectivelyonce.jdbc.table.TableDefinition.ColumnShape;
import io.effectivelyonce.mysql.MySqlCatalog;
import io.effectivelyonce.mysql.NamedLock;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.regex.Pattern;

/** Alters tables under a named lock, because MySQL has no {@code ADD COLUMN IF NOT EXISTS}. */
final class MySqlEvolver extends SchemaEvolver {
    private static final Pattern NOW = Pattern.compile("(?i)( DEFAULT| ON UPDATE) current_timestamp(\\(\\d?\\))?");

    MySqlEvolver(ConnectionFactory connections, TableConfig config, ColumnRules rules) {
        super(connections, config, rules, IdentifierSyntax.MYSQL);
    }

    @Override
    protected void exclusively(Connection connection, TableName table, SchemaEvolver.Work work) throws SQLException {
        Sql.execute(connection, "SET SESSION lock_wait_timeout = ?", LOCK_TIMEOUT.toSeconds());
        new NamedLock(table).run(connection, work::run);
    }

    @Override
    protected TableCatalog catalog(Connection connection) {
        return new MySqlTableCatalog(connection);
    }

    /** With this collation, keys that differ in Kafka are different rows. */
    @Override
    protected String tableOptions(Connection connection) throws SQLException {
        return " ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=" + MySqlCatalog.exactCollation(connection);
    }

    @Override
    protected String addColumn(String definition) {
        return "ADD COLUMN " + definition;
    }

    /** MODIFY drops each attribute that it doesn't repeat. The current time as a default needs the precision of its column. */
    @Override
    protected String widening(TableDefinition table, String column, String type) {
        ColumnShape shape = table.column(column);
        String attributes = shape.sqlType().replaceFirst(Pattern.quote(((MySqlType) shape.type()).declared()), "");
        return "ALTER TABLE " + table.sql() + " MODIFY " + BoundSql.quoted(column) + " " + type
                + NOW.matcher(attributes).replaceAll("$1 CURRENT_TIMESTAMP(6)");
    }
}
