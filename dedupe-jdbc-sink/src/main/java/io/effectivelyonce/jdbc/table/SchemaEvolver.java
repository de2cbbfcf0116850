package io.effectivelyonce.jdbc.table;

import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.database.IdentifierSyntax;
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
 * Creates tables, and adds and widens columns. Each statement runs on a separate connection, because it doesn't depend on the rows that
 * made it necessary, and because some servers would commit them with it.
 */
public abstract class SchemaEvolver {
    private static final Logger LOG = LoggerFactory.getLogger(SchemaEvolver.class);

    /** Short, because other sessions queue behind one that waits for a table's lock. The batch is retried anyway. */
    protected static final Duration LOCK_TIMEOUT = Duration.ofSeconds(2);

    private final ConnectionFactory connections;
    private final TableConfig config;
    private final ColumnRules rules;
    private final IdentifierSyntax names;

    protected SchemaEvolver(
            ConnectionFactory connections, TableConfig config, ColumnRules rules, IdentifierSyntax names) {
        this.connections = connections;
        this.config = config;
        this.rules = rules;
        this.names = names;
    }

    /** Does the work while no other task alters the table. */
    protected abstract void exclusively(Connection connection, TableName table, Sql.Work work) throws SQLException;

    protected abstract TableCatalog catalog(Connection connection);

    /** What follows the columns in CREATE TABLE. */
    protected abstract String tableOptions(Connection connection) throws SQLException;

    /** The clause of ALTER TABLE that adds a column. */
    protected abstract String addColumn(String definition);

    /** The statement that changes the type of a column and nothing else. */
    protected abstract String widening(TableDefinition table, String column, String type);

    /** The SQL with which an operator widens a column, together with what the server demands for that. */
    protected String wideningByHand(Connection connection, TableDefinition table, String column, String type)
            throws SQLException {
        return widening(table, column, type);
    }

    /** Runs a statement that may convert times. */
    protected void executeInUtc(Connection connection, String sql) throws SQLException {
        Sql.run(connection, sql);
    }

    /** Creates the table with the columns of this row. */
    void create(TableName table, RowChange example) throws SQLException {
        List<String> columns = new ArrayList<>();
        for (ColumnValue column : example.key()) {
            columns.add(names.quoted(column.name()) + " "
                    + rules.keyTypeOf(column.value().schema(), example.key().size()) + " NOT NULL");
        }
        example.others().forEach(column -> columns.add(definition(column)));
        columns.addAll(own(name -> true));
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

    /** The statement that adds those of these columns, and of the ones that the sink itself fills, which the table lacks. */
    Optional<String> adding(TableDefinition table, List<ColumnValue> columns) {
        return Stream.concat(
                        columns.stream()
                                .filter(column -> !table.has(column.name()))
                                .map(this::definition),
                        own(name -> !table.has(name)).stream())
                .map(this::addColumn)
                .reduce((first, next) -> first + ", " + next)
                .map(clauses -> "ALTER TABLE " + table.sql() + " " + clauses);
    }

    /** Adds the columns that no other task has added in the meantime. */
    void add(TableName table, List<ColumnValue> columns) throws SQLException {
        try (Connection connection = connections.open()) {
            exclusively(connection, table, () -> {
                Optional<String> statement = catalog(connection).read(table).flatMap(now -> adding(now, columns));
                if (statement.isPresent()) {
                    executeAndLog(connection, table, statement.get());
                }
            });
        }
    }

    /** The columns that the sink itself fills. */
    private List<String> own(Predicate<String> wanted) {
        List<String> own = new ArrayList<>();
        config.guard()
                .map(TableConfig.Guard::column)
                .filter(wanted)
                .ifPresent(version -> own.add(names.quoted(version) + " bigint"));
        config.deletes()
                .flatMap(TableConfig.Deletes::flag)
                .filter(wanted)
                .ifPresent(flag -> own.add(names.quoted(flag) + " boolean NOT NULL DEFAULT false"));
        return own;
    }

    /** Does nothing if the column is no longer as it was, because another task may have made it wider than this statement would. */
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
                                    + " has converted them in another way, take a new snapshot.",
                            statement);
                }
            });
        }
    }

    private String definition(ColumnValue column) {
        return names.quoted(column.name()) + " " + rules.typeOf(column.value().schema());
    }

    private static void executeAndLog(Connection connection, TableName table, String sql) throws SQLException {
        Sql.run(connection, sql);
        LOG.info("Created or altered table {}: {}", table, sql);
    }
}
