package io.effectivelyonce.jdbc.table;

import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.config.TableConfig.InsertMode;
import io.effectivelyonce.jdbc.config.TableConfig.KeyMode;
import io.effectivelyonce.jdbc.config.TableModeOptions;
import io.effectivelyonce.jdbc.row.RowKeyExtractor;
import io.effectivelyonce.jdbc.table.TableRequirements.Problem;
import io.effectivelyonce.postgres.Catalog;
import io.effectivelyonce.postgres.SqlIdentifier;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Checks that the database fits the configuration, before any record is written. */
public final class TableValidator {
    private static final String OWNS =
            "SELECT pg_has_role(relowner, 'USAGE') AND relkind <> 'v' FROM pg_class WHERE oid = to_regclass(?)";

    private final TableConfig config;
    private final Connection connection;
    private final Map<String, String> problems = new LinkedHashMap<>();

    /** By option, the statements that remove its problem from all tables checked so far. */
    private final Map<String, List<String>> remedies = new HashMap<>();

    public TableValidator(TableConfig config, Connection connection) {
        this.config = config;
        this.connection = connection;
    }

    /** The tables known from the configuration. Those for topics that a pattern or a transform names are missing. */
    public List<TableName> tables() {
        List<String> topics = config.tables().constant() ? List.of("topic") : config.topics();
        return topics.stream().map(config.tables()::of).distinct().toList();
    }

    /**
     * The problem with the guard table, by the option that causes it.
     *
     * @param writtenBefore whether this consumer has written before
     */
    public Map<String, String> guardProblems(boolean writtenBefore) throws SQLException {
        if (config.remembersDeleted()) {
            DeletedRowsTable table = new DeletedRowsTable(config.guard().orElseThrow());
            Optional<String> loss = table.lossProblem(connection, writtenBefore);
            (loss.isPresent() ? loss : table.problem(connection))
                    .ifPresent(problem -> problems.put(TableModeOptions.GUARD_TABLE, problem));
        }
        return problems;
    }

    /** The problems with a table, by the option that causes each. */
    public Map<String, String> problems(TableName table) throws SQLException {
        TableDefinitionReader reader = new TableDefinitionReader(connection);
        Optional<TableDefinition> definition = reader.read(table);
        if (definition.isEmpty()) {
            missing(table);
            return problems;
        }
        boolean adds = config.evolve() && Catalog.isTrue(connection, OWNS, table.sql());
        new TableRequirements(config)
                .problem(table, reader.withKey(definition.get(), Set.copyOf(keyColumns())), Set.copyOf(keyColumns()))
                .filter(problem -> !adds || problem.sql().isEmpty())
                .ifPresent(this::report);
        fields(table, definition.get());
        privileges(table);
        return problems;
    }

    private void report(Problem problem) {
        List<String> statements = remedies.computeIfAbsent(problem.key(), first -> new ArrayList<>());
        problem.sql().ifPresent(statements::add);
        problems.put(
                problem.key(),
                problem.message()
                        + (statements.isEmpty() ? "" : ". For all tables, run: " + String.join("; ", statements)));
    }

    private void reportPrivilege(String key, String message, String privilege, TableName table) throws SQLException {
        String role = SqlIdentifier.quoted(connection.getMetaData().getUserName());
        report(new Problem(key, message, Optional.of("GRANT " + privilege + " ON " + table.sql() + " TO " + role)));
    }

    private void missing(TableName table) throws SQLException {
        if (!config.create()) {
            problems.put(
                    TableModeOptions.TABLE_NAME_FORMAT,
                    "table " + table + " does not exist; "
                            + FoldedName.remedy(new TableDefinitionReader(connection).folded(table))
                            + "create it, correct " + TableModeOptions.TABLE_NAME_FORMAT
                            + ", or set " + TableModeOptions.AUTO_CREATE + "=true");
            return;
        }
        Catalog.reasonNotCreatable(connection, table)
                .ifPresent(reason -> problems.put(
                        TableModeOptions.AUTO_CREATE,
                        "table " + table + " does not exist and " + reason
                                + "; create it, or create the schema and grant the role CREATE on it"));
    }

    /** The columns of the key; none if they depend on the record. */
    private List<String> keyColumns() {
        List<String> fields =
                config.keyMode() == KeyMode.KAFKA && config.keyFields().isEmpty()
                        ? RowKeyExtractor.COORDINATES
                        : config.keyFields();
        return fields.stream().map(config.tables()::column).toList();
    }

    private void fields(TableName table, TableDefinition definition) {
        for (String field : config.fields()) {
            String column = config.tables().column(field);
            if (!config.evolve() && !definition.has(column)) {
                problems.put(
                        TableModeOptions.FIELDS_WHITELIST,
                        "table " + table + " has no column " + SqlIdentifier.quoted(column) + "; "
                                + FoldedName.remedy(definition.folded(column)) + "add it, or set "
                                + TableModeOptions.AUTO_EVOLVE + "=true");
            }
        }
    }

    private void privileges(TableName table) throws SQLException {
        boolean hard =
                config.deletes().filter(deletes -> deletes.flag().isEmpty()).isPresent();
        List<String> needed = new ArrayList<>();
        if (config.mode() != InsertMode.UPDATE) {
            needed.add("INSERT");
        }
        if (config.mode() != InsertMode.INSERT
                || config.deletes().flatMap(TableConfig.Deletes::flag).isPresent()) {
            needed.add("UPDATE");
        }
        if (config.keyed()) {
            needed.add("SELECT");
        }
        for (String privilege : needed) {
            if (!granted("has_any_column_privilege", table, privilege)) {
                reportPrivilege(
                        TableModeOptions.INSERT_MODE,
                        "the role needs " + String.join(", ", needed) + " on table " + table + "; it lacks "
                                + privilege,
                        privilege,
                        table);
            }
        }
        if (hard && !granted("has_table_privilege", table, "DELETE")) {
            reportPrivilege(
                    TableModeOptions.DELETE_ENABLED, "the role needs DELETE on table " + table, "DELETE", table);
        }
    }

    private boolean granted(String function, TableName table, String privilege) throws SQLException {
        return Catalog.isTrue(connection, "SELECT " + function + "(to_regclass(?), ?)", table.sql(), privilege);
    }
}
