package io.effectivelyonce.jdbc.postgres.table;

import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.table.ColumnRules;
import io.effectivelyonce.jdbc.table.DeletedRowsTable;
import io.effectivelyonce.jdbc.table.TableAccess;
import io.effectivelyonce.jdbc.table.TableCatalog;
import java.sql.Connection;
import java.util.Optional;

/** Assembles the parts of table mode for PostgreSQL. */
public final class PostgresTables {
    private PostgresTables() {}

    /** Returns the parts for one connection. The factory opens the separate connections on which tables are created and altered. */
    public static TableAccess on(Connection connection, ConnectionFactory others, JdbcSinkConfig sink) {
        TableConfig config = sink.table().orElseThrow();
        TableCatalog catalog =
                new TableDefinitionReader(connection, sink.offsets().isPresent());
        ColumnRules columns = new PostgresColumnRules();
        Optional<DeletedRowsTable> deletedRows = config.guard()
                .filter(guard -> config.remembersDeleted())
                .map(guard -> new PostgresDeletedRows(connection, guard));
        return new TableAccess(
                DatabaseKind.POSTGRES,
                connection,
                config,
                catalog,
                columns,
                new PostgresEvolver(others, config, columns),
                new PostgresRows(connection, config, deletedRows),
                deletedRows);
    }
}
