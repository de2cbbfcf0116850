package io.effectivelyonce.jdbc.table;

import io.effectivelyonce.core.MessageParts;
import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.database.IdentifierSyntax;
import io.effectivelyonce.database.PrintedSql;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.row.ColumnValue;
import io.effectivelyonce.jdbc.row.RowChange;
import io.effectivelyonce.jdbc.table.TableDefinition.ColumnShape;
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
 * Creates tables, and adds and widens columns. Each statement runs on a separate connection, because MySQL would
 * otherwise commit the writer's open transaction, and because the statement should last even if that transaction fails.
 */
public abstract class SchemaEvolver {
    private static final Logger LOG = LoggerFactory.getLogger(SchemaEvolver.class);

    /**
     * The wait for a table lock is short, because other sessions queue behind it. The batch is retried after a timeout.
     */
    protected static final Duration LOCK_TIMEOUT = Duration.ofSeconds(2);

    private final ConnectionFactory connections;
    private final TableConfig config;
    private final ColumnTypeRules rules;
    private final IdentifierSyntax names;

    protected SchemaEvolver(
            ConnectionFactory connections, TableConfig config, ColumnTypeRules rules, IdentifierSyntax names) {
        this.connections = connections;
        this.config = config;
        this.rules = rules;
        this.names = names;
    }

    /** Runs the work under a lock that keeps other tasks from altering the table. */
    protected abstract void exclusively(Connection connection, TableName table, Sql.Work work) throws SQLException;

    protected abstract TableCatalog catalog(Connection connection);

    /** Returns the table options that follow the list of columns in CREATE TABLE. */
    protected abstract String tableOptions(Connection connection) throws SQLException;

    /** Returns the clause of ALTER TABLE that adds a column. */
    protected abstract String addColumn(String definition);

    /** Returns the ALTER TABLE statement that changes the type of a column and keeps its other attributes. */
    protected abstract String widenColumnSql(TableDefinition table, String column, String type);

    /**
     * Returns the statement of {@link #widenColumnSql} as an operator runs it. The operator's session may have another
     * time zone than UTC, in which the sink converts times.
     */
    protected abstract String printedWideningSql(TableDefinition table, String column, String type);

    /** Returns whether the result of changing the column to this type can depend on the session's time zone. */
    protected static boolean convertsTimes(TableDefinition table, String column, String type) {
        return table.column(column).type().name().contains("timestamp") || type.contains("timestamp");
    }

    /**
     * Returns the SQL with which an operator widens a column, which also recreates views or foreign keys that block the
     * change.
     */
    protected abstract String manualWideningSql(
            Connection connection, TableDefinition table, String column, String type) throws SQLException;

    /** Runs a statement with the time zone set to UTC, because a change of type may convert timestamps. */
    protected void executeInUtc(Connection connection, String sql) throws SQLException {
        Sql.run(connection, sql);
    }

    /** Creates the table with a column for each field of the example change. */
    void create(TableName table, RowChange example) throws SQLException {
        List<String> columns = new ArrayList<>();
        for (ColumnValue column : example.key()) {
            columns.add(names.quoted(column.name()) + " "
                    + rules.keyTypeOf(column.value().schema(), example.key().size()) + " NOT NULL");
        }
        example.others().forEach(column -> columns.add(definition(column)));
        columns.addAll(versionAndFlagColumns(name -> true));
        if (!example.key().isEmpty()) {
            columns.add(example.key().stream()
                    .map(column -> names.quoted(column.name()))
                    .collect(Collectors.joining(", ", "PRIMARY KEY (", ")")));
        }
        try (Connection connection = connections.open()) {
            String sql = "CREATE TABLE IF NOT EXISTS " + table.sql() + " (" + String.join(", ", columns) + ")"
                    + tableOptions(connection);
            exclusively(connection, table, () -> executeAndLog(connection, table, sql));
        }
    }

    /**
     * Returns the ALTER TABLE statement that adds the missing columns, including the version column and the soft-delete
     * flag. It is empty if no column is missing.
     */
    Optional<String> addColumnsSql(TableDefinition table, List<ColumnValue> columns) {
        return Stream.concat(
                        columns.stream()
                                .filter(column -> !table.has(column.name()))
                                .map(this::definition),
                        versionAndFlagColumns(name -> !table.has(name)).stream())
                .map(this::addColumn)
                .reduce((first, next) -> first + ", " + next)
                .map(clauses -> "ALTER TABLE " + table.sql() + " " + clauses);
    }

    /** Adds the columns that no other task has added in the meantime. */
    void add(TableName table, List<ColumnValue> columns) throws SQLException {
        try (Connection connection = connections.open()) {
            exclusively(connection, table, () -> {
                Optional<String> statement =
                        catalog(connection).read(table).flatMap(now -> addColumnsSql(now, columns));
                if (statement.isPresent()) {
                    executeAndLog(connection, table, statement.get());
                }
            });
        }
    }

    /** Returns the definitions of the version column and the soft-delete flag, which the sink fills itself. */
    private List<String> versionAndFlagColumns(Predicate<String> wanted) {
        List<String> definitions = new ArrayList<>();
        config.versioning()
                .map(TableConfig.Versioning::column)
                .filter(wanted)
                .ifPresent(version -> definitions.add(names.quoted(version) + " bigint"));
        config.deletes()
                .flatMap(TableConfig.Deletes::flag)
                .filter(wanted)
                .ifPresent(flag -> definitions.add(names.quoted(flag) + " boolean NOT NULL DEFAULT false"));
        return definitions;
    }

    /**
     * Runs the ALTER TABLE unless the column has changed since it was read, because another task may have made it even
     * wider.
     */
    void alterColumn(TableName table, String column, ColumnShape before, String statement) throws SQLException {
        try (Connection connection = connections.open()) {
            exclusively(connection, table, () -> {
                if (catalog(connection)
                        .read(table)
                        .filter(now -> before.equals(now.column(column)))
                        .isPresent()) {
                    executeInUtc(connection, statement);
                    LOG.warn(
                            "Widened a column for a value of its source: {}. Existing rows were converted by a cast; if the source"
                                    + " has converted them in another way, take a new snapshot (see "
                                    + MessageParts.REPAIR_OF_COPY + ").",
                            PrintedSql.of(statement));
                }
            });
        }
    }

    private String definition(ColumnValue column) {
        return names.quoted(column.name()) + " " + rules.typeOf(column.value().schema());
    }

    private static void executeAndLog(Connection connection, TableName table, String sql) throws SQLException {
        Sql.run(connection, sql);
        LOG.info("Created or altered table {}: {}", table, PrintedSql.of(sql));
    }
}
