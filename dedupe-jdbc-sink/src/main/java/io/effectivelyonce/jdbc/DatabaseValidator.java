package io.effectivelyonce.jdbc;

import io.effectivelyonce.database.DatabaseCheck;
import io.effectivelyonce.database.PluginTable;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.claims.ClaimsTable;
import io.effectivelyonce.jdbc.config.ClaimsConfig;
import io.effectivelyonce.jdbc.config.DedupeOptions;
import io.effectivelyonce.jdbc.config.HoldOptions;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.config.OffsetOptions;
import io.effectivelyonce.jdbc.config.OffsetsConfig;
import io.effectivelyonce.jdbc.config.RetentionOptions;
import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.config.TableModeOptions;
import io.effectivelyonce.jdbc.dialect.Dialect;
import io.effectivelyonce.jdbc.holds.HeldRecordsTable;
import io.effectivelyonce.jdbc.offsets.OffsetsTable;
import io.effectivelyonce.jdbc.table.TableModeContext;
import io.effectivelyonce.jdbc.table.TableValidator;
import io.effectivelyonce.sink.traits.StoredOptions;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Checks a configuration against the database, and reports each problem for the option that causes it. */
final class DatabaseValidator {

    private final JdbcSinkConfig config;
    private final Predicate<String> readsTopic;
    private final DatabaseCheck database;
    private final Dialect dialect;

    private DatabaseValidator(JdbcSinkConfig config, Predicate<String> readsTopic, Duration stepTimeout) {
        this.config = config;
        this.readsTopic = readsTopic;
        this.dialect = Dialects.of(config);
        this.database = new DatabaseCheck(config.connection(), stepTimeout);
    }

    /** Returns the problems by option. */
    static Map<String, String> problems(JdbcSinkConfig config, Predicate<String> readsTopic, Duration stepTimeout) {
        DatabaseValidator validator = new DatabaseValidator(config, readsTopic, stepTimeout);
        return validator.database.problems(validator::check);
    }

    private void check(Connection connection) throws SQLException {
        if (config.claims().isPresent()) {
            checkTable(connection, config.claims().get());
        }

        if (config.table().isPresent()) {
            checkRows(connection, config.table().get());
        }
        if (config.offsets().isPresent()) {
            checkTable(connection, config.offsets().get());
        }
        if (config.holdsKeys()) {
            HeldRecordsTable table = dialect.heldRecordsTable().orElseThrow();
            database.run(
                    connection,
                    HoldOptions.TABLE,
                    "inspecting the " + table,
                    () -> table.problem(connection, OffsetsTable.tracesOfHolds(connection, dialect.offsetsTable())));
        }
        dialect.validate(database, connection);
    }

    private void checkTable(Connection connection, ClaimsConfig claims) throws SQLException {
        ClaimsTable table = dialect.claimsTable().orElseThrow();
        database.run(connection, DedupeOptions.TABLE, "inspecting dedupe table " + claims.table(), () -> {
            Optional<String> problem = table.problem(connection, traces(connection));
            if (problem.isEmpty() && !config.holdsKeys() && table.exists(connection)) {
                checkBlockedKeys(connection);
            }
            return problem;
        });
        database.run(
                connection,
                RetentionOptions.KEEP,
                "reading the retention cutoff",
                () -> table.retentionProblem(connection));
    }

    private void checkTable(Connection connection, OffsetsConfig offsets) throws SQLException {
        OffsetsTable table = dialect.offsetsTable().orElseThrow();
        database.run(connection, OffsetOptions.TABLE, "inspecting offsets table " + offsets.table(), () -> {
            Optional<String> problem = table.problem(connection, PluginTable.Traces.NONE);
            if (problem.isEmpty() && !config.redrives()) {
                StoredOptions options = config.storedOptions();
                database.add(options.problems(options.changes(table.storedOptions(connection))));
            }
            return problem;
        });
    }

    /** This check needs a usable claims table, because a claim releases a held record. */
    private void checkBlockedKeys(Connection connection) throws SQLException {
        dialect.heldRecordsTable()
                .orElseThrow()
                .problemOfBlockedKeys(connection, readsTopic)
                .ifPresent(problem -> database.add(Map.of(HoldOptions.PRESERVE_KEY_ORDER, problem)));
    }

    private void checkRows(Connection connection, TableConfig rows) throws SQLException {
        TableModeContext access = dialect.tables(connection, () -> {
            throw new IllegalStateException("validation alters no table");
        });
        if (access.deletedRows().isPresent()) {
            database.run(
                    connection,
                    TableModeOptions.GUARD_TABLE,
                    "inspecting the table of deleted rows",
                    () -> rows.remembersDeleted()
                            ? access.deletedRows()
                                    .get()
                                    .problem(
                                            connection,
                                            OffsetsTable.tracesOfDeletes(connection, dialect.offsetsTable()))
                            : access.lookForDeletedRows(TableValidator.tables(rows)));
        }
        TableValidator check = new TableValidator(access);
        for (TableName table : TableValidator.tables(rows)) {
            database.run(connection, TableModeOptions.TABLE_NAME_FORMAT, "inspecting table " + table, () -> {
                check.check(table);
                return Optional.empty();
            });
        }
        database.add(check.problems());
    }

    /** Returns a test for whether the consumer has written before, in which case a missing table was lost. */
    private PluginTable.Traces traces(Connection connection) {
        return OffsetsTable.traces(connection, dialect.offsetsTable());
    }
}
