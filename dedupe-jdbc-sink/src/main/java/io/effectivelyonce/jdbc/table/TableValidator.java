package io.effectivelyonce.jdbc.table;

import io.effectivelyonce.database.PrintedSql;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.config.TableConfig.InsertMode;
import io.effectivelyonce.jdbc.config.TableConfig.KeyMode;
import io.effectivelyonce.jdbc.config.TableModeOptions;
import io.effectivelyonce.jdbc.row.ColumnValue;
import io.effectivelyonce.jdbc.row.RowKeyExtractor;
import io.effectivelyonce.jdbc.table.TableRequirements.Problem;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Checks during validation that the target tables and the role's privileges fit the configuration. */
public final class TableValidator {

    private final TableConfig config;
    private final TableModeContext context;
    private final TableCatalog catalog;
    private final Map<String, Set<String>> messages = new LinkedHashMap<>();

    /** For each option, the statements that correct its problem in all tables that have been checked so far. */
    private final Map<String, Set<String>> fixes = new HashMap<>();

    public TableValidator(TableModeContext context) {
        this.config = context.config();
        this.context = context;
        this.catalog = context.catalog();
    }

    /**
     * Returns the target tables that the configuration names. Those of topics from a pattern or a transform aren't
     * known yet.
     */
    public static List<TableName> tables(TableConfig config) {
        // A constant name yields the same table for any topic.
        List<String> topics = config.tables().constant() ? List.of("topic") : config.topics();
        return topics.stream().map(config.tables()::of).distinct().toList();
    }

    /** Returns the problems of all checked tables, each under the name of the option that causes it. */
    public Map<String, String> problems() {
        Map<String, String> problems = new LinkedHashMap<>();
        messages.forEach((option, found) -> {
            Set<String> statements = fixes.get(option);
            problems.put(
                    option,
                    PrintedSql.of(String.join(". ", found))
                            + (statements.isEmpty() ? "" : ". For all tables, run:" + PrintedSql.lines(statements)));
        });
        return problems;
    }

    public void check(TableName table) throws SQLException {
        if (!catalog.mayUseSchema(table)) {
            checkPrivileges(table);
            checkSequences(table, List.of());
            return;
        }
        Optional<TableDefinition> found = catalog.read(table);
        if (found.isEmpty()) {
            checkMissingTable(table);
            return;
        }
        TableDefinition definition = found.get();
        checkListedFields(table, definition);
        if (definition.problem().isEmpty()) {
            checkPrivileges(table);
            checkSequences(table, definition.keys());
            checkAnyKey(table, definition);
        }
        boolean sinkAddsColumns = config.evolve() && catalog.mayAlter(table);
        Set<String> key = Set.copyOf(keyColumns());
        // A sink that only inserts needs no unique key, and its role may lack the privilege to look for one.
        TableDefinition withKey = config.changesExistingRows() ? catalog.withKey(definition, key) : definition;
        // A problem with SQL is a missing column, which the sink may be able to add itself.
        for (Problem problem : new TableRequirements(context).problems(table, withKey, key)) {
            if (!sinkAddsColumns || problem.sql().isEmpty()) {
                report(
                        problem.option(),
                        problem.message(),
                        problem.sql().stream().toList());
            }
        }
    }

    private void report(String option, String message) {
        report(option, message, List.of());
    }

    private void report(String option, String message, List<String> statements) {
        messages.computeIfAbsent(option, first -> new LinkedHashSet<>()).add(message);
        fixes.computeIfAbsent(option, first -> new LinkedHashSet<>()).addAll(statements);
    }

    private void checkMissingTable(TableName table) throws SQLException {
        Optional<String> underscored = UnderscoredTableHints.problem(context, table);
        Optional<String> twin = LowerCaseNameHints.existingTable(context, table);
        if (!config.create()) {
            report(
                    TableModeOptions.TABLE_NAME_FORMAT,
                    underscored.orElse("table " + table + " does not exist; " + LowerCaseNameHints.fix(twin)
                            + "create it, correct " + TableModeOptions.TABLE_NAME_FORMAT
                            + ", or set " + TableModeOptions.AUTO_CREATE + "=true"));
            // On MySQL, a table on which the user has no privilege looks missing.
            checkPrivileges(table);
            return;
        }
        twin.ifPresent(name -> report(TableModeOptions.AUTO_CREATE, LowerCaseNameHints.problemOfTwin(table, name)));
        Optional<String> reason = context.kind().database().reasonNotCreatable(context.connection(), table);
        if (reason.isEmpty()) {
            underscored.ifPresent(UnderscoredTableHints::warnOfSecond);
            return;
        }
        report(
                TableModeOptions.AUTO_CREATE,
                underscored.orElse("table " + table + " does not exist and " + reason.get() + "; "
                        + config.tables().fixForDots(table)
                        + "create it, or create the schema and grant the role CREATE on it"));
    }

    /** If the records name the key columns, a table without any unique index fits none of them. */
    private void checkAnyKey(TableName table, TableDefinition definition) {
        if (config.changesExistingRows()
                && keyColumns().isEmpty()
                && definition.keys().isEmpty()
                && !definition.view()) {
            report(
                    TableModeOptions.PK_FIELDS,
                    "table " + table + " has no unique index, so several rows may have the same key; create one on the"
                            + " key's columns (not partial, not deferrable)");
        }
    }

    /** Returns the key columns, or an empty list if they depend on the record. */
    private List<String> keyColumns() {
        List<String> fields =
                config.keyMode() == KeyMode.KAFKA && config.keyFields().isEmpty()
                        ? RowKeyExtractor.COORDINATES
                        : config.keyFields();
        return fields.stream().map(config.tables()::column).toList();
    }

    private void checkListedFields(TableName table, TableDefinition definition) {
        for (String field : config.fields()) {
            String column = config.tables().column(field);
            if (!config.evolve() && !definition.has(column)) {
                report(
                        TableModeOptions.FIELDS_WHITELIST,
                        "table " + table + " has no column " + ColumnValue.quoted(column) + "; "
                                + LowerCaseNameHints.fix(definition.folded(column)) + "add it, or set "
                                + TableModeOptions.AUTO_EVOLVE + "=true");
            }
        }
    }

    private void checkPrivileges(TableName table) throws SQLException {
        List<String> needed = new ArrayList<>();
        if (insertsRows()) {
            needed.add("INSERT");
        }
        if (config.mode() != InsertMode.INSERT || deletesSoftly()) {
            needed.add("UPDATE");
        }
        if (config.changesExistingRows()) {
            needed.add("SELECT");
        }
        requirePrivileges(TableModeOptions.INSERT_MODE, table, needed);
        if (config.deletes().isPresent() && !deletesSoftly()) {
            requirePrivileges(TableModeOptions.DELETE_ENABLED, table, List.of("DELETE"));
        }
    }

    private void requirePrivileges(String option, TableName table, List<String> privileges) throws SQLException {
        List<String> grants = catalog.missingGrants(table, privileges);
        if (!grants.isEmpty()) {
            report(option, "the role needs " + String.join(", ", privileges) + " on table " + table, grants);
        }
    }

    /** A soft delete that finds no row inserts one, to store its version. */
    private boolean insertsRows() {
        return config.mode() != InsertMode.UPDATE
                || (deletesSoftly() && config.versioning().isPresent());
    }

    private boolean deletesSoftly() {
        return config.deletes().flatMap(TableConfig.Deletes::flag).isPresent();
    }

    /** A column needs its sequence unless the configuration says that records supply its value. */
    private void checkSequences(TableName table, List<Set<String>> uniqueKeys) throws SQLException {
        if (!insertsRows() || (config.replica() && config.fields().isEmpty())) {
            return;
        }
        Set<String> supplied = new HashSet<>(keyColumns());
        if (supplied.isEmpty() && config.keyMode() != KeyMode.NONE) {
            uniqueKeys.forEach(supplied::addAll);
        }
        supplied.addAll(config.ownColumns());
        config.fields().forEach(field -> supplied.add(config.tables().column(field)));
        List<String> grants = catalog.missingSequenceGrants(table, column -> !supplied.contains(column));
        if (!grants.isEmpty()) {
            report(
                    TableModeOptions.INSERT_MODE,
                    "the role needs USAGE on the sequences of table " + table + ", unless "
                            + TableModeOptions.FIELDS_WHITELIST + " lists their columns",
                    grants);
        }
    }
}
