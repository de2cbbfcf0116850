package io.effectivelyonce.jdbc.mysql.table;

import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.mysql.statement.HiddenTriggers;
import io.effectivelyonce.jdbc.mysql.statement.RunningStatements;
import io.effectivelyonce.jdbc.table.ColumnRules;
import io.effectivelyonce.jdbc.table.DeletedRowsTable;
import io.effectivelyonce.jdbc.table.TableAccess;
import java.sql.Connection;
import java.util.Optional;

/** Assembles the parts of table mode for MySQL and MariaDB. */
public final class MySqlTables {
    private MySqlTables() {}

    /** Returns the parts for one connection. The factory opens the separate connections on which tables are created and altered. */
    public static TableAccess on(
            Connection connection,
            ConnectionFactory others,
            TableConfig config,
            RunningStatements running,
            HiddenTriggers hiddenTriggers) {
        SqlRunner runner = new SqlRunner(connection, running);
        MySqlTableCatalog catalog = new MySqlTableCatalog(connection, hiddenTriggers);
        ColumnRules columns = new MySqlColumnRules();
        Optional<DeletedRowsTable> deletedRows = config.guard()
                .filter(guard -> config.remembersDeleted())
                .map(guard -> new MySqlDeletedRows(runner, guard));
        return new TableAccess(
                DatabaseKind.MYSQL,
                connection,
                config,
                catalog,
                columns,
                new MySqlEvolver(others, config, columns),
                new MySqlRows(runner, catalog, config),
                deletedRows);
    }
}
