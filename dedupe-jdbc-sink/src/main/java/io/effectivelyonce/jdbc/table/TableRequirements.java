package io.effectivelyonce.jdbc.table;

import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.config.TableModeOptions;
import io.effectivelyonce.jdbc.encoding.ColumnType;
import io.effectivelyonce.jdbc.row.ColumnValue;
import io.effectivelyonce.jdbc.table.TableDefinition.ColumnShape;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Checks that a table has the unique key, the version column and the soft-delete flag that the configuration requires.
 */
final class TableRequirements {
    private final TableConfig config;
    private final ColumnTypeRules rules;
    private final SchemaEvolver evolver;

    TableRequirements(TableModeContext context) {
        this.config = context.config();
        this.rules = context.columns();
        this.evolver = context.evolver();
    }

    /**
     * A way in which a table doesn't fit the configuration.
     *
     * @param option the name of the option under which the problem is reported
     * @param sql the statement that adds a missing column or privilege
     */
    record Problem(String option, String message, Optional<String> sql) {}

    /**
     * Returns the first problem with the table for rows with these key columns. The key isn't checked if no columns are
     * given.
     */
    Optional<Problem> problem(TableName table, TableDefinition definition, Set<String> key) {
        return problems(table, definition, key).stream().findFirst();
    }

    /**
     * Returns the problems that need different fixes. One statement adds the columns for the version and for soft
     * deletes, so they count as one problem.
     */
    List<Problem> problems(TableName table, TableDefinition definition, Set<String> key) {
        Optional<Problem> unusable =
                definition.problem().flatMap(message -> problem(TableModeOptions.TABLE_NAME_FORMAT, message));
        if (unusable.isPresent()) {
            return List.of(unusable.get());
        }
        List<Problem> problems = new ArrayList<>();
        new TreeSet<>(key)
                .forEach(column -> keyColumnProblem(table, definition, column).ifPresent(problems::add));
        if (key.stream().allMatch(definition::has)) {
            indexProblem(table, definition, key).ifPresent(problems::add);
        }
        List<Problem> ofColumns = Stream.of(
                        config.versioning().flatMap(versioning -> versionProblem(table, definition, versioning)),
                        config.deletes()
                                .flatMap(TableConfig.Deletes::flag)
                                .flatMap(flag -> flagProblem(table, definition, flag)))
                .flatMap(Optional::stream)
                .toList();
        boolean haveSameFix =
                ofColumns.stream().allMatch(problem -> problem.sql().isPresent());
        ofColumns.stream().limit(haveSameFix ? 1 : ofColumns.size()).forEach(problems::add);
        return problems;
    }

    private Optional<Problem> keyColumnProblem(TableName table, TableDefinition definition, String column) {
        if (!definition.has(column)) {
            return problem(
                    TableModeOptions.PK_FIELDS,
                    "table " + table + " has no column " + ColumnValue.quoted(column) + " for the key; "
                            + SimilarColumnHints.fix(definition, column) + "add the column, or specify other"
                            + " columns with "
                            + TableModeOptions.PK_FIELDS);
        }
        if (config.remembersDeleted() && !definition.column(column).deterministic()) {
            return problem(
                    TableModeOptions.DELETE_MODE,
                    "column " + ColumnValue.quoted(column) + " of table " + table
                            + " has a nondeterministic collation: versions of deleted rows can't be kept for such keys; set "
                            + TableModeOptions.DELETE_MODE + "=soft");
        }
        return Optional.empty();
    }

    private Optional<Problem> indexProblem(TableName table, TableDefinition definition, Set<String> key) {
        return !config.changesExistingRows() || key.isEmpty() || definition.unique(key)
                ? Optional.empty()
                : problem(
                        TableModeOptions.PK_FIELDS,
                        "table " + table + " has no unique index on exactly " + key
                                + ", so several rows may have the same key; create one (not partial, not deferrable),"
                                + " or specify other columns with " + TableModeOptions.PK_FIELDS);
    }

    private Optional<Problem> versionProblem(
            TableName table, TableDefinition definition, TableConfig.Versioning versioning) {
        return columnProblem(
                table,
                definition,
                versioning.column(),
                rules::holdsVersions,
                TableModeOptions.VERSION_COLUMN,
                "a version needs a column of type bigint (or integer)");
    }

    private Optional<Problem> flagProblem(TableName table, TableDefinition definition, String flag) {
        return columnProblem(
                table,
                definition,
                flag,
                rules::holdsBooleans,
                TableModeOptions.DELETE_COLUMN,
                "the flag for soft deletes needs a column of type boolean");
    }

    private Optional<Problem> columnProblem(
            TableName table,
            TableDefinition definition,
            String name,
            Predicate<ColumnType> fits,
            String option,
            String requirement) {
        if (!definition.has(name)) {
            return Optional.of(new Problem(
                    option,
                    "table " + table + " has no column " + ColumnValue.quoted(name) + ", which " + option
                            + " specifies; " + requirement,
                    evolver.addColumnsSql(definition, List.of())));
        }
        ColumnShape column = definition.column(name);
        return fits.test(column.type()) && !column.generated()
                ? Optional.empty()
                : problem(
                        option,
                        "column " + ColumnValue.quoted(name) + " of table " + table + " is of type "
                                + column.type().name() + (column.generated() ? " and computed" : "") + "; "
                                + requirement);
    }

    private static Optional<Problem> problem(String option, String message) {
        return Optional.of(new Problem(option, message, Optional.empty()));
    }
}
