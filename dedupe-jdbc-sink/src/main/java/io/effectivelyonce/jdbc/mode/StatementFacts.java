package io.effectivelyonce.jdbc.mode;

import io.effectivelyonce.database.IdentifierSyntax;
import io.effectivelyonce.jdbc.config.StatementConfig;
import io.effectivelyonce.jdbc.sql.StatementEffect;
import io.effectivelyonce.jdbc.sql.TableStatement;
import io.effectivelyonce.sql.Expression;
import io.effectivelyonce.sql.Token;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What the text of one statement shows of the tables, rows and columns that it writes. A statement that is no
 * {@link TableStatement} may write whatever it names, and a routine may write anything. Names are compared in lower
 * case and without their schema, so that two spellings never count as two tables or columns.
 */
final class StatementFacts {
    private static final Set<String> WRITING_VERBS = Set.of("insert", "replace", "update", "delete", "merge");

    private final int position;

    /** Is empty unless the statement is a simple INSERT, UPDATE or DELETE on one table. */
    private final Optional<TableStatement> parsed;

    /** All names and keywords of the statement, in lower case. */
    private final Set<String> words;

    /** The first keyword, in capitals. */
    private final String verb;

    private final String table;

    /** The new value of each column that a parsed statement changes in an existing row. */
    private final Map<String, Expression> assignments = new HashMap<>();

    /** See {@link #versionColumnOf}. The map has either all changed columns or none. */
    private final Map<String, String> versionColumns = new HashMap<>();

    StatementFacts(StatementConfig statement, IdentifierSyntax syntax) {
        this.position = statement.position();
        this.parsed = TableStatement.find(statement.sql());
        this.words = statement.sql().expression().names().stream()
                .map(StatementFacts::lower)
                .collect(Collectors.toSet());
        this.verb = statement.sql().verb();
        List<String> target =
                StatementEffect.of(statement.sql().toString(), syntax).target();
        this.table = callsRoutine() || target.isEmpty() ? "" : target.get(target.size() - 1);
        parsed.ifPresent(this::addAssignments);
    }

    private void addAssignments(TableStatement statement) {
        statement.assignments().forEach((column, value) -> {
            // MySQL's upsert needs an assignment, so "id = id" stands for doing nothing.
            if (!value.column(statement.alias()).equals(Optional.of(column))) {
                assignments.put(lower(column), value);
            }
        });
        VersionColumns.of(statement)
                .forEach((column, versionColumn) -> versionColumns.put(lower(column), lower(versionColumn)));
    }

    private static String lower(String name) {
        return name.toLowerCase(Locale.ROOT);
    }

    int position() {
        return position;
    }

    /** Returns the first table that the statement writes, or an empty text for a routine. */
    String table() {
        return table;
    }

    boolean callsRoutine() {
        return verb.equals("SELECT") || verb.equals("CALL") || Collections.disjoint(words, WRITING_VERBS);
    }

    boolean mayWrite(String otherTable) {
        return table.equals(otherTable)
                || callsRoutine()
                || (parsed.isEmpty() && !onlyInserts() && words.contains(otherTable));
    }

    boolean onlyInserts() {
        return verb.equals("INSERT") && (parsed.isPresent() ? assignments.isEmpty() : !words.contains("update"));
    }

    boolean inserts() {
        return words.contains("insert") || verb.equals("REPLACE");
    }

    boolean deletes() {
        return words.contains("delete");
    }

    /** Returns the columns that the statement changes in an existing row, if it is a {@link TableStatement}. */
    Set<String> columns() {
        return assignments.keySet();
    }

    /** Returns whether the statement may change the column of an existing row, be it only by adding to it. */
    boolean mayChange(String column) {
        if (callsRoutine() || verb.equals("REPLACE")) {
            return true;
        }
        return parsed.isPresent() ? assignments.containsKey(column) : !onlyInserts() && words.contains(column);
    }

    /** Returns whether the statement may change the column in another way than by adding to it. */
    boolean mayReplace(String column) {
        return mayChange(column) && !addsTo(column);
    }

    /** Returns whether the statement inserts a row with a value for the one column, and with none for the other. */
    boolean insertsWithout(String column, String missing) {
        Set<String> listed = parsed.isEmpty()
                ? words
                : parsed.get().inserted(List.of()).keySet().stream()
                        .map(StatementFacts::lower)
                        .collect(Collectors.toSet());
        return inserts() && listed.contains(column) && !listed.contains(missing);
    }

    /** Returns the column whose version keeps a late event from changing this column. */
    Optional<String> versionColumnOf(String column) {
        return Optional.ofNullable(versionColumns.get(column));
    }

    boolean hasVersionColumns() {
        return !versionColumns.isEmpty();
    }

    /** Returns whether every assignment has the form {@code n = n + amount} or {@code n = n - amount}. */
    boolean onlyAdds() {
        return !assignments.isEmpty() && columns().stream().allMatch(this::addsTo);
    }

    /**
     * Returns whether the assignment adds an amount that is independent of the column. The result of {@code n = n - n}
     * or {@code n = n + n * :rate} depends on the order of the events, and {@code json = json - :name || :member}
     * replaces a member.
     */
    private boolean addsTo(String column) {
        Expression value = assignments.getOrDefault(column, Expression.NONE);
        int sign = value.find("+", "-");
        return sign < value.size()
                && !value.contains("|")
                && isColumn(value.part(0, sign), column)
                && value.from(sign + 1).split("+", "-", "*", "/").stream().noneMatch(term -> isColumn(term, column));
    }

    private boolean isColumn(Expression expression, String column) {
        return expression
                .column(parsed.orElseThrow().alias())
                .map(StatementFacts::lower)
                .equals(Optional.of(column));
    }

    /** Returns the parameters and quoted texts that follow the minus sign in {@code column = column - …}. */
    List<Token> subtracted() {
        return assignments.values().stream()
                .filter(value -> value.has(value.find("+", "-"), "-"))
                .map(value -> VersionColumns.eventValue(value.from(value.find("-") + 1), parsed.orElseThrow()))
                .flatMap(amount -> amount.tokens().stream())
                .filter(token -> token.isParameter() || token.source().endsWith("'"))
                .toList();
    }

    /** Returns whether WHERE or ON CONFLICT names the columns by which the statement finds its row. */
    boolean namesKey() {
        return parsed.isPresent()
                && !rowParameters().isEmpty()
                && parsed.get().insert().stream()
                        .noneMatch(insert -> insert.conflictColumns().isEmpty());
    }

    /**
     * Returns the columns that identify the statement's row, each with the index of its parameter. If an insert doesn't
     * name its key, the key is among the columns that it doesn't update.
     */
    Map<String, Integer> rowParameters() {
        Map<String, Integer> parameters = new HashMap<>();
        if (parsed.isEmpty()) {
            return parameters;
        }
        TableStatement statement = parsed.get();
        if (statement.insert().isEmpty()) {
            statement.equalities().forEach((column, index) -> parameters.put(lower(column), index));
        }
        statement.inserted(List.of()).forEach((column, value) -> {
            List<String> key = statement.insert().orElseThrow().conflictColumns();
            if (key.isEmpty() || key.contains(column)) {
                value.parameter().ifPresent(index -> parameters.put(lower(column), index));
            }
        });
        // Changed columns don't identify the row, unless no other column does.
        if (!columns().containsAll(parameters.keySet())) {
            parameters.keySet().removeAll(columns());
        }
        return parameters;
    }
}
