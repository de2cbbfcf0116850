package io.effectivelyonce.jdbc.mode;

import io.effectivelyonce.database.IdentifierSyntax;
import io.effectivelyonce.jdbc.config.StatementConfig;
import io.effectivelyonce.jdbc.statement.StatementRun;
import io.effectivelyonce.sink.inspect.WriteSet;
import io.effectivelyonce.sql.Token;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Derives from the SQL statements which rows an event writes, and whether applying the event late would overwrite the
 * effect of a later event. It would, unless all statements together prove that it can't.
 *
 * <p>Two events write the same row if they agree in all columns by which both of their statements identify a row. The
 * record's key stands for a row too: within its topic, and across topics for the tables that the event writes.
 *
 * <p>An event's {@link WriteSet} has two sets of names for rows: the rows that it touches, and those whose later
 * changes it would overwrite. A late event is harmful if it overwrites a name that a later event touches.
 *
 * <p>For example, statement 0 is {@code UPDATE t SET a = :a WHERE id = :id}, and statement 1 deletes from t by id. Each
 * is a <i>neighbour</i> of the other and of itself. A run of statement 0 for id 7 touches {@code Row(0, id=7)}, and
 * overwrites both that name and {@code Row(1, id=7)}, which a later delete would touch.
 */
final class StatementWriteSets {
    private static final Pattern NUMBER = Pattern.compile("null|[+-]?[\\d.]+([eE][+-]?\\d+)?");

    /**
     * A statement, possibly the same one, that may write a statement's table.
     *
     * @param sharedKeyColumns the columns by which both identify a row, each with the index of the first statement's
     *     parameter
     */
    private record Neighbour(int position, Map<String, Integer> sharedKeyColumns) {}

    /**
     * What follows for one statement from all statements of the connector.
     *
     * @param tables the tables that it may write
     * @param alwaysOverwrites whether it overwrites, whatever its arguments are
     * @param subtracted the operands after its minus signs, which make it overwrite unless they are numbers
     * @param columnsIdentifyRow whether it names its key in WHERE or ON CONFLICT, and shares key columns with all
     *     statements that may write its table
     */
    private record Analysis(
            Set<String> tables,
            List<Neighbour> neighbours,
            boolean alwaysOverwrites,
            List<Token> subtracted,
            boolean columnsIdentifyRow) {}

    /** Names a row that the statement at this position writes, by the key columns that it shares with one neighbour. */
    private record Row(int position, Map<String, String> values) {}

    /** Names a row by the record's key, in any topic. */
    private record KeyInTable(String table, String key) {}

    private final List<StatementFacts> statements;

    /** One analysis for each statement, by position. */
    private final List<Analysis> analyses;

    private final boolean hasRoutine;

    StatementWriteSets(List<StatementConfig> configured, IdentifierSyntax syntax) {
        this.statements = configured.stream()
                .map(statement -> new StatementFacts(statement, syntax))
                .toList();
        this.analyses = statements.stream().map(this::analyse).toList();
        this.hasRoutine = statements.stream().anyMatch(StatementFacts::callsRoutine);
    }

    WriteSet of(SinkRecord record, List<StatementRun> runs) {
        Object keyInTopic = WriteSet.keyOf(record);
        String keyText = WriteSet.nameOf(record.key());
        Set<Object> touches = new HashSet<>(Set.of(keyInTopic));
        Set<Object> overwrites = new HashSet<>();
        for (StatementRun run : runs) {
            Analysis analysis = analyses.get(run.statement().position());
            List<KeyInTable> keyInTables = analysis.tables().stream()
                    .map(table -> new KeyInTable(table, keyText))
                    .toList();
            touches.addAll(touchedRows(analysis, run));
            touches.addAll(keyInTables);
            if (analysis.alwaysOverwrites() || !subtractsNumbers(analysis, run)) {
                overwrites.addAll(rowsOfNeighbours(analysis, run));
                // All records without a key would count as one row, so a null key counts only if the columns don't
                // suffice.
                if (record.key() != null || !analysis.columnsIdentifyRow()) {
                    overwrites.addAll(keyInTables);
                    overwrites.add(keyInTopic);
                }
            } else if (hasRoutine) {
                // Even a harmless insert may bring back a row that a routine has deleted. Only events with the same key
                // in the same topic count for that. Otherwise the repair of any parent row would need --force because
                // of the events of its children.
                overwrites.add(keyInTopic);
            }
        }
        return new WriteSet(touches, overwrites, OptionalLong.empty());
    }

    private static List<Row> touchedRows(Analysis analysis, StatementRun run) {
        return analysis.neighbours().stream()
                .map(neighbour -> new Row(run.statement().position(), values(neighbour.sharedKeyColumns(), run)))
                .toList();
    }

    /** Returns the names that the neighbours touch if they write the same row as this run. */
    private static List<Row> rowsOfNeighbours(Analysis analysis, StatementRun run) {
        return analysis.neighbours().stream()
                .map(neighbour -> new Row(neighbour.position(), values(neighbour.sharedKeyColumns(), run)))
                .toList();
    }

    /** The column's type or collation may ignore case, so the values do too. */
    private static Map<String, String> values(Map<String, Integer> parameters, StatementRun run) {
        Map<String, String> values = new HashMap<>();
        parameters.forEach(
                (column, index) -> values.put(column, argument(run, index).toLowerCase(Locale.ROOT)));
        return values;
    }

    private static String argument(StatementRun run, int index) {
        return WriteSet.nameOf(run.arguments().get(index).value());
    }

    /**
     * Returns whether all subtracted operands are numbers. Otherwise the minus may remove a member from a JSON value.
     */
    private static boolean subtractsNumbers(Analysis analysis, StatementRun run) {
        return analysis.subtracted().stream()
                .allMatch(token -> token.isParameter()
                        && NUMBER.matcher(argument(run, token.parameter())).matches());
    }

    private Analysis analyse(StatementFacts statement) {
        // A statement has one main table, but may write more: a routine may write any table. So the tables that this
        // statement may write are looked up apart from the statements that may write its main table.
        Set<String> tables = statements.stream()
                .map(StatementFacts::table)
                .filter(statement::mayWrite)
                .collect(Collectors.toSet());
        List<StatementFacts> writers = statements.stream()
                .filter(other -> other.mayWrite(statement.table()))
                .toList();
        List<Neighbour> neighbours = writers.stream()
                .filter(other -> mayWriteSameRow(statement, other))
                .map(other -> new Neighbour(other.position(), sharedKeyColumns(statement, other)))
                .filter(neighbour -> !neighbour.sharedKeyColumns().isEmpty())
                .toList();
        List<Token> subtracted = statement.onlyAdds() ? statement.subtracted() : List.of();
        boolean sharesKeyWithAllWriters = neighbours.size() == writers.size();
        boolean columnsIdentifyRow = statement.namesKey() && sharesKeyWithAllWriters;
        return new Analysis(tables, neighbours, alwaysOverwrites(statement, writers), subtracted, columnsIdentifyRow);
    }

    /** Two inserts that name no key never write the same row. */
    private static boolean mayWriteSameRow(StatementFacts one, StatementFacts other) {
        return !(isInsertWithoutKey(one) && isInsertWithoutKey(other));
    }

    private static boolean isInsertWithoutKey(StatementFacts statement) {
        return statement.onlyInserts() && !statement.namesKey();
    }

    private static Map<String, Integer> sharedKeyColumns(StatementFacts statement, StatementFacts other) {
        Map<String, Integer> parameters = new HashMap<>(statement.rowParameters());
        parameters.keySet().retainAll(other.rowParameters().keySet());
        return parameters;
    }

    /** @param writers the statements that may write this statement's table, including itself */
    private static boolean alwaysOverwrites(StatementFacts statement, List<StatementFacts> writers) {
        // An insert or upsert would bring a deleted row back, and any other statement may find a newer row in its
        // place.
        if (writers.stream().anyMatch(StatementFacts::deletes)
                && writers.stream().anyMatch(StatementFacts::inserts)) {
            return true;
        }
        // Unlike an upsert, such an insert never changes an existing row.
        if (statement.onlyInserts()) {
            return false;
        }
        // The order of sums such as n = n + :amount matters only if some statement also sets n in another way.
        if (statement.onlyAdds()) {
            return statement.columns().stream()
                    .anyMatch(column -> writers.stream().anyMatch(other -> other.mayReplace(column)));
        }
        return !isProtectedByVersions(statement, writers);
    }

    /** A column's version column is the one by which the statement keeps a late event from changing it. */
    private static boolean isProtectedByVersions(StatementFacts statement, List<StatementFacts> writers) {
        return statement.hasVersionColumns()
                && statement.columns().stream()
                        .allMatch(column -> allStoreVersion(
                                writers,
                                column,
                                statement.versionColumnOf(column).orElseThrow()));
    }

    /**
     * Returns whether every statement that gives the column a value, in a new or an existing row, also stores the
     * version of that value.
     */
    private static boolean allStoreVersion(List<StatementFacts> writers, String column, String versionColumn) {
        return writers.stream()
                .noneMatch(other ->
                        other.insertsWithout(column, versionColumn) || changesWithout(other, column, versionColumn));
    }

    /** Any change of an existing row counts here, even a sum. */
    private static boolean changesWithout(StatementFacts statement, String column, String versionColumn) {
        return statement.mayChange(column)
                && statement
                        .versionColumnOf(column)
                        .filter(versionColumn::equals)
                        .isEmpty();
    }
}
