package io.effectivelyonce.jdbc.table;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.FailureCause;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.config.TableModeOptions;
import io.effectivelyonce.jdbc.row.ColumnValue;
import io.effectivelyonce.jdbc.row.RowChange;
import io.effectivelyonce.sink.RecordException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Caches the definitions of the target tables, and creates missing tables and columns. A table is read again when a
 * record has a field for which the cached definition has no column.
 */
public final class TableDefinitions {
    /** This is the limit of MySQL, and those of PostgreSQL and InnoDB are lower. */
    private static final int MAX_COLUMNS = 4_096;

    private final TableModeContext context;
    private final TableRequirements requirements;
    private final TableConfig config;
    private final SchemaEvolver evolver;
    private final ColumnWidener widener;

    private final Map<TableName, TableDefinition> known = new HashMap<>();

    /** For each table, the lists of key columns that have already been checked against its unique indexes. */
    private final Map<TableName, Set<List<String>>> checkedKeys = new HashMap<>();

    TableDefinitions(TableModeContext context) {
        this.context = context;
        this.config = context.config();
        this.evolver = context.evolver();

        this.requirements = new TableRequirements(context);
        this.widener = new ColumnWidener(context);
    }

    /** Returns the cached definition of a table that {@link #prepare} has read. */
    public TableDefinition of(TableName table) {
        return known.get(table);
    }

    /**
     * Reads the change's table as it is, to look up the change's key. Returns empty if the table doesn't exist. Must be
     * called between transactions.
     */
    Optional<TableDefinition> existing(RowChange change) throws SQLException, DatabaseException {
        read(change.table());
        if (known.containsKey(change.table())) {
            checkKeys(change.table(), List.of(change));
        }
        return Optional.ofNullable(known.get(change.table()));
    }

    /**
     * Returns whether the cached definitions fit these changes, so that no table has to be read, created or altered.
     */
    boolean isPrepared(List<RowChange> changes) {
        return RowChange.withoutRepeatedColumns(changes).stream().allMatch(this::hasColumns)
                && changes.stream().allMatch(this::fitsValues);
    }

    public boolean isPrepared(RowChange change) {
        return hasColumns(change) && fitsValues(change);
    }

    private boolean hasColumns(RowChange change) {
        TableDefinition definition = known.get(change.table());
        return definition != null
                && change.others().stream().allMatch(column -> definition.has(column.name()))
                && checkedKeys.getOrDefault(change.table(), Set.of()).contains(change.keyNames());
    }

    private boolean fitsValues(RowChange change) {
        return widener.fits(known.get(change.table()), change);
    }

    /**
     * Creates missing tables and columns that the changes need. Must be called between transactions.
     *
     * @throws DatabaseException if a table or column is missing that the sink may not create
     * @throws RecordException if a record without a schema has a field that its table lacks
     */
    void prepare(List<RowChange> changes) throws SQLException, DatabaseException {
        Map<TableName, List<RowChange>> byTable = changes.stream()
                .collect(Collectors.groupingBy(RowChange::table, LinkedHashMap::new, Collectors.toList()));
        for (Map.Entry<TableName, List<RowChange>> table : byTable.entrySet()) {
            if (!isPrepared(table.getValue())) {
                prepare(table.getKey(), table.getValue());
            }
        }
    }

    private void prepare(TableName table, List<RowChange> changes) throws SQLException, DatabaseException {
        if (changes.stream()
                .anyMatch(change -> change.hasSchema() && change.others().size() > MAX_COLUMNS)) {
            throw DatabaseException.configuration("the records' schema for table " + table + " has more than "
                    + MAX_COLUMNS + " fields, which no table can have; list the fields to write with "
                    + TableModeOptions.FIELDS_WHITELIST);
        }
        read(table);
        if (!known.containsKey(table)) {
            create(table, changes);
        }
        List<MissingColumn> missing = missingColumns(table, changes);
        if (!missing.isEmpty()) {
            evolve(table, missing);
        } else if (config.evolve()) {
            // The version column or the flag for soft deletes may still be missing.
            addColumns(table, List.of());
        }
        checkKeys(table, changes);
        if (widener.widen(table, requireDefinition(table), changes)) {
            // Only one column is widened at a time, and the definition is outdated now.
            prepare(table, changes);
        }
    }

    private void checkKeys(TableName table, List<RowChange> changes) throws SQLException, DatabaseException {
        for (RowChange change : changes) {
            List<String> key = change.keyNames();
            Set<List<String>> checked = checkedKeys.computeIfAbsent(table, first -> new HashSet<>());
            if (!checked.contains(key)) {
                // This can time out, and the key must then be checked again.
                addViewKey(table, Set.copyOf(key));
                Optional<TableRequirements.Problem> problem =
                        requirements.problem(table, requireDefinition(table), Set.copyOf(key));
                if (problem.isPresent()) {
                    checkedKeys.remove(table);
                    throw DatabaseException.configuration(problem.get().message()
                            + problem.get()
                                    .sql()
                                    .map(sql -> "; add it with: " + sql)
                                    .orElse(""));
                }
                checked.add(key);
                warnOfUnusedSchema(table);
            }
        }
    }

    /** Without a schema of the database's name, a format that begins with that name can only mean the database. */
    private void warnOfUnusedSchema(TableName table) throws SQLException {
        Optional<String> name = config.tables().partReadAsDatabase(table);
        if (name.isPresent() && context.readAndRollBack(() -> context.catalog().hasSchema(name.get()))) {
            String withSchema = config.tables().toString().replace("${topic}", "${topic.table}");
            config.encoder()
                    .warnOnceOfEach(
                            "Table " + table.sql(),
                            "the sink writes it because " + name.get() + " in " + TableModeOptions.TABLE_NAME_FORMAT
                                    + " is read as the name of the database. If it is meant as the schema, move the"
                                    + " table there and set it to " + withSchema + ". Otherwise remove that name");
        }
    }

    /** Returns the cached definition, or throws an error with fixes if the table doesn't exist. */
    private TableDefinition requireDefinition(TableName table) throws SQLException, DatabaseException {
        TableDefinition definition = known.get(table);
        if (definition == null) {
            Optional<String> underscored = problemIfUnderscored(table);
            if (underscored.isPresent()) {
                throw DatabaseException.configuration(underscored.get());
            }
            String fix = LowerCaseNameHints.fix(existingInLowerCase(table));
            throw DatabaseException.configuration(
                    config.create()
                            ? "table " + table
                                    + " does not exist, and records without a schema don't define its columns; "
                                    + fix + "create it, or configure the converter to read schemas (with"
                                    + " JsonConverter: value.converter.schemas.enable=true). A key with fields"
                                    + " needs a schema from key.converter too"
                            : "table " + table + " does not exist; " + fix + "create it, correct "
                                    + TableModeOptions.TABLE_NAME_FORMAT + ", or set " + TableModeOptions.AUTO_CREATE
                                    + "=true, which needs records with a schema");
        }
        return definition;
    }

    private Optional<String> existingInLowerCase(TableName table) throws SQLException {
        return context.readAndRollBack(() -> LowerCaseNameHints.existingTable(context, table));
    }

    private Optional<String> problemIfUnderscored(TableName table) throws SQLException {
        return context.readAndRollBack(() -> UnderscoredTableHints.problem(context, table));
    }

    private void read(TableName table) throws SQLException, DatabaseException {
        try {
            Optional<TableDefinition> current =
                    context.readCatalog(() -> context.catalog().read(table));
            checkedKeys.remove(table);
            current.ifPresentOrElse(definition -> known.put(table, definition), () -> known.remove(table));
        } catch (SQLException e) {
            throw SqlStateClassifier.beforeAnyRecord(context.kind(), "inspecting table " + table, e);
        }
    }

    /**
     * Adds the key to a view's cached definition if its underlying table has that key. The catalog lists no keys for a
     * view.
     */
    private void addViewKey(TableName table, Set<String> key) throws SQLException {
        if (config.changesExistingRows() && known.get(table).view()) {
            known.put(table, context.readAndRollBack(() -> context.catalog().withKey(known.get(table), key)));
        }
    }

    /** Reads the table again and returns whether its definition has changed. Must be called between transactions. */
    boolean hasChangedSinceRead(TableName table) throws SQLException, DatabaseException {
        TableDefinition before = known.get(table);
        reread(table);
        return before != null && !before.equals(known.get(table));
    }

    /** Reads the table again, with the keys that were found for a view. Must be called between transactions. */
    void reread(TableName table) throws SQLException, DatabaseException {
        TableDefinition before = known.get(table);
        Set<List<String>> keys = checkedKeys.getOrDefault(table, Set.of());
        read(table);
        if (before != null && known.containsKey(table)) {
            for (Set<String> key : before.keys()) {
                addViewKey(table, key);
            }
        }
        if (before != null && before.equals(known.get(table))) {
            // The keys still count as checked. Otherwise each of many invalid records would cause a further read of
            // the table.
            checkedKeys.put(table, new HashSet<>(keys));
        }
    }

    /** Creates the table if that is configured and a change describes it. Otherwise the table stays unknown. */
    private void create(TableName table, List<RowChange> changes) throws SQLException, DatabaseException {
        Optional<RowChange> example =
                config.create() ? changes.stream().filter(this::describesTable).findFirst() : Optional.empty();
        if (example.isPresent()) {
            NewColumnValidator.validate(
                    context.columns(), example.get(), example.get().key());
            NewColumnValidator.validate(
                    context.columns(), example.get(), example.get().others());
            Optional<String> twin = existingInLowerCase(table);
            if (twin.isPresent()) {
                throw DatabaseException.configuration(LowerCaseNameHints.problemOfTwin(table, twin.get()));
            }
            Optional<String> underscored = problemIfUnderscored(table);
            try {
                evolver.create(table, example.get());
                underscored.ifPresent(UnderscoredTableHints::warnOfSecond);
            } catch (SQLException e) {
                DatabaseException failure =
                        SqlStateClassifier.beforeAnyRecord(context.kind(), "creating table " + table, e);
                if (failure.reason() != FailureCause.MISCONFIGURED) {
                    throw failure;
                }
                String dots = config.tables().fixForDots(table);
                throw underscored
                        .map(failure::withFix)
                        .orElse(dots.isEmpty() ? failure : failure.withFix(dots + "create the schema"));
            }
            read(table);
        }
    }

    /**
     * Returns whether a table can be created from this change. A deletion contains only the key, so it is enough only
     * if columns may be added later.
     */
    private boolean describesTable(RowChange change) {
        boolean describesKey =
                change.key().stream().allMatch(column -> column.value().schema() != null);
        return describesKey && (change.deletion() ? config.evolve() : change.hasSchema());
    }

    /** A field of a record for which the table has no column. */
    private record MissingColumn(ColumnValue column, RowChange change) {}

    private List<MissingColumn> missingColumns(TableName table, List<RowChange> changes)
            throws SQLException, DatabaseException {
        TableDefinition definition = requireDefinition(table);
        List<MissingColumn> missing = new ArrayList<>();
        Set<String> seen = new HashSet<>();
        for (RowChange change : changes) {
            List<ColumnValue> columns = new ArrayList<>();
            for (ColumnValue column : change.others()) {
                if (!definition.has(column.name()) && seen.add(column.name())) {
                    columns.add(column);
                    missing.add(new MissingColumn(column, change));
                }
            }
            if (!columns.isEmpty()) {
                NewColumnValidator.validate(context.columns(), change, columns);
            }
        }
        return missing;
    }

    private void evolve(TableName table, List<MissingColumn> missing) throws SQLException, DatabaseException {
        Optional<MissingColumn> undescribed =
                missing.stream().filter(one -> !one.change().hasSchema()).findFirst();
        if (undescribed.isPresent()) {
            throw new RecordException("table " + table + " has no column "
                    + ColumnValue.quoted(undescribed.get().column().name())
                    + " for a field of the record; "
                    + SimilarColumnHints.fix(
                            requireDefinition(table), undescribed.get().column().name())
                    + "correct the record, add the column, or list the fields to write with "
                    + TableModeOptions.FIELDS_WHITELIST);
        }
        if (!config.evolve()) {
            throw DatabaseException.configuration("table " + table + " has no column "
                    + ColumnValue.quoted(missing.get(0).column().name())
                    + " for a field of the records' schema; "
                    + SimilarColumnHints.fix(
                            requireDefinition(table), missing.get(0).column().name())
                    + "add the column, set " + TableModeOptions.AUTO_EVOLVE
                    + "=true, or list the fields to write with " + TableModeOptions.FIELDS_WHITELIST);
        }
        for (MissingColumn added : missing) {
            Optional<String> twin = SimilarColumnHints.problemOfTwin(
                    table,
                    requireDefinition(table),
                    added.column().name(),
                    column -> isUnwritten(column, added.change()));
            if (twin.isPresent()) {
                throw DatabaseException.configuration(twin.get());
            }
        }
        addColumns(table, missing.stream().map(MissingColumn::column).toList());
        for (MissingColumn added : missing) {
            if (!requireDefinition(table).has(added.column().name())) {
                throw DatabaseException.configuration(
                        "column " + ColumnValue.quoted(added.column().name()) + " was added to table " + table
                                + " but is missing; look for something that removes it, such as an event trigger");
            }
        }
    }

    /** Returns whether this change supplies no value for the column. */
    private boolean isUnwritten(String column, RowChange change) {
        Set<String> written = new HashSet<>(change.columnNames());
        written.addAll(config.ownColumns());
        TableDefinition table = known.get(change.table());
        return written.stream().noneMatch(name -> table.isSameColumn(name, column));
    }

    private void addColumns(TableName table, List<ColumnValue> columns) throws SQLException, DatabaseException {
        Optional<String> statement = evolver.addColumnsSql(requireDefinition(table), columns);
        if (statement.isPresent()) {
            try {
                evolver.add(table, columns);
            } catch (SQLException e) {
                throw SqlStateClassifier.beforeAnyRecord(
                        context.kind(), "adding columns to table " + table + " (" + statement.get() + ")", e);
            }
            read(table);
        }
    }
}
