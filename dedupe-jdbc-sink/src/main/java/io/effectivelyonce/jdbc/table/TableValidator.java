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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks during validation that the target tables and the role's privileges fit the configuration. */
public final class TableValidator {

    private static final Logger LOG = LoggerFactory.getLogger(TableValidator.class);

    private final TableConfig config;
    private final TableModeContext context;
    private final TableCatalog catalog;
    private final Map<String, String> problems = new LinkedHashMap<>();

    /** For each option, the statements that correct its problem in all tables that have been checked so far. */
    private final Map<String, List<String>> remedies = new HashMap<>();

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
        // A constant name gives the same table for any topic.
        List<String> topics = config.tables().constant() ? List.of("topic") : config.topics();
        return topics.stream().map(config.tables()::of).distinct().toList();
    }

    /** Checks a table, and returns the problems found so far, each under the name of the option that causes it. */
    public Map<String, String> problems(TableName table) throws SQLException {

        Optional<TableDefinition> definition = catalog.read(table);
        if (definition.isEmpty()) {
            checkMissingTable(table);
            return problems;
        }
        boolean sinkAddsColumns = config.evolve() && catalog.mayAlter(table);
        Set<String> key = Set.copyOf(keyColumns());
        // A sink that only inserts needs no unique key, and its role may lack the privilege to look for one.
        TableDefinition withKey =
                config.changesExistingRows() ? catalog.withKey(definition.get(), key) : definition.get();
        // A problem with SQL is a missing column, which the sink may be able to add itself.
        new TableRequirements(context)
                .problems(table, withKey, key).stream()
                        .filter(problem -> !sinkAddsColumns || problem.sql().isEmpty())
                        .forEach(this::report);
        checkListedFields(table, definition.get());
        if (definition.get().problem().isEmpty()) {
            checkPrivileges(table);
        }
        return problems;
    }

    private void report(Problem problem) {
        List<String> statements = remedies.computeIfAbsent(problem.option(), first -> new ArrayList<>());
        problem.sql().ifPresent(statements::add);
        problems.put(
                problem.option(),
                PrintedSql.of(problem.message()
                        + (statements.isEmpty() ? "" : ". For all tables, run: " + String.join("; ", statements))));
    }

    private void reportPrivilege(String option, String message, String privilege, TableName table) throws SQLException {
        String role = context.kind().database().grantee(context.connection());
        report(new Problem(option, message, Optional.of("GRANT " + privilege + " ON " + table.sql() + " TO " + role)));
    }

    private void checkMissingTable(TableName table) throws SQLException {
        Optional<String> underscored = UnderscoredTableHints.problem(context, table);
        if (!config.create()) {
            problems.put(
                    TableModeOptions.TABLE_NAME_FORMAT,
                    underscored.orElse("table " + table + " does not exist; "
                            + LowerCaseNameHints.remedy(LowerCaseNameHints.existingTable(context, table))
                            + "create it, correct " + TableModeOptions.TABLE_NAME_FORMAT
                            + ", or set " + TableModeOptions.AUTO_CREATE + "=true"));
            return;
        }
        Optional<String> reason = context.kind().database().reasonNotCreatable(context.connection(), table);
        if (reason.isEmpty()) {
            underscored.ifPresent(UnderscoredTableHints::warnOfSecond);
            return;
        }
        problems.put(
                TableModeOptions.AUTO_CREATE,
                underscored.orElse("table " + table + " does not exist and " + reason.get() + "; "
                        + config.tables().remedyForDots(table)
                        + "create it, or create the schema and grant the role CREATE on it"));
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
                problems.put(
                        TableModeOptions.FIELDS_WHITELIST,
                        "table " + table + " has no column " + ColumnValue.quoted(column) + "; "
                                + LowerCaseNameHints.remedy(definition.folded(column)) + "add it, or set "
                                + TableModeOptions.AUTO_EVOLVE + "=true");
            }
        }
    }

    private void checkPrivileges(TableName table) throws SQLException {
        boolean deletesHard =
                config.deletes().filter(deletes -> deletes.flag().isEmpty()).isPresent();
        List<String> needed = new ArrayList<>();
        if (config.mode() != InsertMode.UPDATE) {
            needed.add("INSERT");
        }
        if (config.mode() != InsertMode.INSERT
                || config.deletes().flatMap(TableConfig.Deletes::flag).isPresent()) {
            needed.add("UPDATE");
        }
        if (config.changesExistingRows()) {
            needed.add("SELECT");
        }
        for (String privilege : needed) {
            if (!catalog.isGranted(privilege, table)) {
                reportPrivilege(
                        TableModeOptions.INSERT_MODE,
                        "the role needs " + String.join(", ", needed) + " on table " + table + "; it lacks "
                                + privilege,
                        privilege,
                        table);
            }
        }
        boolean insertsDeletions = config.deletes().isPresent()
                && !deletesHard
                && config.versioning().isPresent();
        if (insertsDeletions && config.mode() == InsertMode.UPDATE && !catalog.isGranted("INSERT", table)) {
            LOG.warn(
                    "A soft delete that finds no row inserts one, to store its version, so the task would stop there. Run:"
                            + " GRANT INSERT ON {} TO {}",
                    PrintedSql.of(table.sql()),
                    PrintedSql.of(context.kind().database().grantee(context.connection())));
        }
        if (deletesHard && !catalog.isGranted("DELETE", table)) {
            reportPrivilege(
                    TableModeOptions.DELETE_ENABLED, "the role needs DELETE on table " + table, "DELETE", table);
        }
    }
}
