package io.effectivelyonce.jdbc.table;

import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.jdbc.config.TableConfig;
import java.sql.Connection;
import java.util.Optional;

/**
 * The operations of table mode that differ between databases, for one connection.
 *
 * @param deletedRows empty unless the versions of deleted rows are stored
 */
public record TableAccess(
        DatabaseKind kind,
        Connection connection,
        TableConfig config,
        TableCatalog catalog,
        ColumnRules columns,
        SchemaEvolver evolver,
        RowStore rows,
        Optional<DeletedRowsTable> deletedRows) {}
