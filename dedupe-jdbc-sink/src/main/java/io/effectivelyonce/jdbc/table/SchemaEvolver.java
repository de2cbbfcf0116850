package io.effectivelyonce.jdbc.table;

import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.row.ColumnValue;
import io.effectivelyonce.jdbc.row.RowChange;
import io.effectivelyonce.jdbc.sql.SqlFragments;
import io.effectivelyonce.jdbc.table.TableDefinition.ColumnShape;
import io.effectivelyonce.postgres.AdvisoryLock;
import io.effectivelyonce.postgres.SqlIdentifier;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates tables, and adds and widens columns. Each statement runs in its own transaction on a separate connection, because it
 * doesn't depend on the rows that made it necessary. It runs under a lock, because concurrent statements can conflict in the server's
 * catalog despite {@code IF NOT EXISTS}.
 */
final class SchemaEvolver {
    private static final Logger LOG = LoggerFactory.getLogger(SchemaEvolver.class);

    /** Short, because other sessions queue behind one that waits for a table's lock. The batch is retried anyway. */
    private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(2);

    private final ConnectionFactory connections;
    private final TableConfig config;

    SchemaEvolver(ConnectionFactory connections, TableConfig config) {
        this.connections = connections;
        this.config = config;
    }

    /** Creates the table with the columns of this row. */
    void create(TableName table, RowChange example) throws SQLException {
        List<String> columns = new ArrayList<>();
        example.key().forEach(column -> columns.add(definition(column) + " NOT NULL"));
        example.others().forEach(column -> columns.add(definition(column)));
        columns.addAll(own(config, name -> true));
        if (!example.key().isEmpty()) {
            columns.add(example.key().stream()
                    .map(column -> SqlIdentifier.quoted(column.name()))
                    .collect(Collectors.joining(", ", "PRIMARY KEY (", ")")));
        }
        run(table, "CREATE TABLE IF NOT EXISTS " + table.sql() + " (" + String.join(", ", columns) + ")");
    }

    /** The statement that adds these columns and the missing ones that the sink itself fills; empty if there are none. */
    static Optional<String> adding(TableConfig config, TableDefinition table, List<ColumnValue> missing) {
        return Stream.concat(
                        missing.stream().map(SchemaEvolver::definition), own(config, name -> !table.has(name)).stream())
                .map(column -> "ADD COLUMN IF NOT EXISTS " + column)
                .reduce((first, next) -> first + ", " + next)
                .map(columns -> "ALTER TABLE " + table.sql() + " " + columns);
    }

    /** The columns that the sink itself fills. */
    private static List<String> own(TableConfig config, Predicate<String> wanted) {
        List<String> own = new ArrayList<>();
        config.guard()
                .map(TableConfig.Guard::column)
                .filter(wanted)
                .ifPresent(version -> own.add(SqlIdentifier.quoted(version) + " bigint"));
        config.deletes()
                .flatMap(TableConfig.Deletes::flag)
                .filter(wanted)
                .ifPresent(flag -> own.add(SqlIdentifier.quoted(flag) + " boolean NOT NULL DEFAULT false"));
        return own;
    }

    /** Does nothing if the column is no longer as it was, because another task may have made it wider than this statement would. */
    void alterColumn(TableName table, String column, ColumnShape before, String statement) throws SQLException {
        try (Connection connection = connections.open()) {
            new AdvisoryLock(table, LOCK_TIMEOUT).run(connection, () -> {
                if (new TableDefinitionReader(connection)
                        .read(table)
                        .filter(now -> before.equals(now.column(column)))
                        .isPresent()) {
                    SqlFragments.run(connection, "SET LOCAL TimeZone = 'UTC'; " + statement);
                    LOG.warn(
                            "Widened a column for a value of its source: {}. Existing rows were converted by a cast; if the source"
                                    + " has converted them in another way, take a new snapshot.",
                            statement);
                }
            });
        }
    }

    private static String definition(ColumnValue column) {
        return SqlIdentifier.quoted(column.name()) + " "
                + ColumnTypeMapper.of(column.value().schema());
    }

    /** Runs a statement that has no effect if another task was faster. */
    void run(TableName table, String definition) throws SQLException {
        try (Connection connection = connections.open()) {
            new AdvisoryLock(table, LOCK_TIMEOUT).run(connection, () -> SqlFragments.run(connection, definition));
        }
        LOG.info("Created or altered table {}: {}", table, definition);
    }
}
