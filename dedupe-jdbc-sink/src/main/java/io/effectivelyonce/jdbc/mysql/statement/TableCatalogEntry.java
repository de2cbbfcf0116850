package io.effectivelyonce.jdbc.mysql.statement;

import io.effectivelyonce.database.IdentifierSyntax;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.sharing.BatchRestriction;
import io.effectivelyonce.jdbc.sharing.BatchRestriction.Need;
import io.effectivelyonce.mysql.MySqlCatalog;
import io.effectivelyonce.mysql.MySqlGrants;
import io.effectivelyonce.mysql.MySqlTableDescription;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The facts from the catalog that decide whether writes to a table may be combined or reordered.
 *
 * @param type the table's type as in {@code information_schema.TABLES}
 * @param showsTriggers whether the user has the TRIGGER privilege, without which the list of triggers may be incomplete
 * @param definition the lines of SHOW CREATE TABLE in lower case; empty for a view, and for a user with grants on
 *     columns only
 * @param definitionDigest a string that changes when the table is altered; it is read first, so that no later change
 *     can go unnoticed
 */
public record TableCatalogEntry(
        TableName name,
        String type,
        List<String> triggers,
        boolean showsTriggers,
        List<String> definition,
        String definitionDigest) {

    /**
     * Matches a call such as {@code now(6)}, which returns fractions of a second. Whole seconds don't matter, because
     * events that are written one by one also share a second.
     */
    static final Pattern CLOCK =
            Pattern.compile("(?i)\\b(now|sysdate|curtime|(current_|local|utc_)time(stamp)?)\\(0*[1-6]");

    /** Matches the beginning of a line that defines a column. The group is the column's name. */
    private static final Pattern COLUMN = Pattern.compile("  `((?:[^`]|``)+)` ");

    private static final Pattern MICROSECONDS = Pattern.compile("` (datetime|timestamp)\\(6\\)");

    private static final Pattern QUOTED = Pattern.compile("`[^`]*+`|'(?:[^'\\\\]|\\\\.)*+'");

    /** Matches the default in a column's definition, which ends at the column's CHECK constraint if there is one. */
    private static final Pattern DEFAULT = Pattern.compile(" default (.*?)(?: check \\(|$)", Pattern.DOTALL);

    private static final Pattern CALL_OR_VARIABLE = Pattern.compile("\\w++(?=\\()|@");

    /** Matches the REFERENCES of a foreign key. The group is the name of the table, without its database. */
    private static final Pattern PARENT = Pattern.compile("references (?:`(?:[^`]|``)+`\\.)?`((?:[^`]|``)+)`");

    /**
     * Reads a table's entry. Returns nothing if there is no such table, as for the name of a common table expression.
     */
    public static Optional<TableCatalogEntry> read(Connection connection, TableName name, MySqlGrants grants)
            throws SQLException {
        Optional<String> type =
                new MySqlTableDescription(connection, name).entry().map(MySqlTableDescription.Entry::type);
        if (type.isEmpty()) {
            return Optional.empty();
        }
        String definitionDigest = ShowCreateTable.definitionDigest(connection, name);
        String definition = type.get().endsWith("VIEW") ? "" : ShowCreateTable.full(connection, name);
        return Optional.of(new TableCatalogEntry(
                name,
                type.get(),
                MySqlCatalog.triggers(connection, name),
                grants.showsTriggers(name),
                definition.toLowerCase(Locale.ROOT).lines().toList(),
                definitionDigest));
    }

    /**
     * Returns the reasons, such as triggers, for which no write to this table may be combined with the writes of other
     * events.
     */
    public Stream<BatchRestriction> batchRestrictions() {
        List<BatchRestriction> found = new ArrayList<>();
        if (type.equals("SYSTEM VERSIONED")) {
            // MariaDB may keep only one state of a row for each transaction.
            found.add(new BatchRestriction(Need.SEPARATE_TRANSACTION, "table " + name + " is system-versioned"));
        }
        triggers.forEach(trigger -> found.add(separateStatements("table " + name + " has the trigger " + trigger)));
        if (!type.equals("BASE TABLE")) {
            found.add(separateStatements(name + " is not a plain table"));
        }
        for (String column : columns(line -> !hasHarmlessDefault(line))) {
            found.add(separateStatements(
                    "the default of column " + column + " of " + name + " isn't known to be harmless"));
        }
        restrictionForTimeInKey(timedColumns()).ifPresent(found::add);
        return found.stream();
    }

    /**
     * A column default is harmless if it calls only batch-safe functions. That also excludes sequences, which the
     * server prints as calls.
     */
    private static boolean hasHarmlessDefault(String line) {
        return DEFAULT.matcher(QUOTED.matcher(line).replaceAll("''"))
                .results()
                .flatMap(value -> CALL_OR_VARIABLE.matcher(value.group(1)).results())
                .allMatch(word -> BatchSafeFunctions.contains(word.group()));
    }

    /**
     * Returns whether the catalog proves that a write does nothing but change the table's rows and follow its foreign
     * keys.
     */
    public boolean isPlain() {
        return showsTriggers
                && !definition.isEmpty()
                && batchRestrictions().findAny().isEmpty();
    }

    /** Returns the columns that the server fills with the current time in fractions of a second. */
    Set<String> timedColumns() {
        return new TreeSet<>(columns(line -> CLOCK.matcher(line).find()));
    }

    /**
     * Returns a restriction if only the time of the statement shows the order of the rows that it inserts.
     *
     * @param timed the columns that get the current time, in lower case
     */
    public Optional<BatchRestriction> sharedTimestamp(Set<String> timed) {
        Predicate<String> isSequence =
                line -> QUOTED.matcher(line).replaceAll("").contains(" auto_increment");
        return columns(MICROSECONDS.asPredicate()).stream()
                .filter(column -> timed.contains(column) && columns(isSequence).isEmpty())
                .findFirst()
                .map(column -> BatchRestriction.distinctKeys(
                        name.toString(), column, "add an AUTO_INCREMENT column and sort by it to regain the speed"));
    }

    /** Returns the columns that get the current time in fractions of a second unless an INSERT supplies them. */
    public Set<String> timedByDefault(Collection<String> supplied) {
        Set<String> timed = new TreeSet<>(columns(
                line -> CLOCK.matcher(line.replaceFirst(" on update .*", "")).find()));
        supplied.forEach(column -> timed.remove(column.toLowerCase(Locale.ROOT)));
        return timed;
    }

    /** Returns the columns that an INSERT without a list of columns fills, in order. */
    List<String> visibleColumns() {
        return columns(line -> !line.matches(".* invisible( .*|,)?"));
    }

    /**
     * Returns whether the server may change the column by itself when the row is updated, by ON UPDATE or because it is
     * generated.
     */
    boolean changesOnUpdate(String column) {
        return columns(line -> line.contains(" on update ") || line.contains(" generated always "))
                .contains(column);
    }

    private List<String> columns(Predicate<String> definedBy) {
        return definition.stream()
                .filter(definedBy)
                .map(COLUMN::matcher)
                .filter(Matcher::lookingAt)
                .map(column -> column.group(1).replace("``", "`"))
                .toList();
    }

    /**
     * Returns a restriction if a unique key or a generated column uses one of these timestamp columns. All rows of one
     * statement get the same time, so such a key would treat them as one row.
     */
    Optional<BatchRestriction> restrictionForTimeInKey(Set<String> timedColumns) {
        return timedColumns.stream()
                .filter(column -> linesThatUse(column).anyMatch(line -> !isPlainIndex(line) && !isCheck(line)))
                .findFirst()
                .map(column ->
                        separateStatements("a key or a generated column of " + name + " has the time in " + column));
    }

    /**
     * Returns the lines of the table's definition that refer to this column: keys, constraints, partitioning and the
     * expressions of columns.
     */
    Stream<String> linesThatUse(String column) {
        // The first line has the table's name, and a column's line begins with that column's name. Neither counts.
        return definition.stream()
                .skip(1)
                .map(line ->
                        COLUMN.matcher(line).lookingAt() ? COLUMN.matcher(line).replaceFirst("") : line)
                .filter(line -> uses(line, column));
    }

    static boolean uses(String line, String column) {
        return line.contains(IdentifierSyntax.MYSQL.quoted(column.toLowerCase(Locale.ROOT)));
    }

    static boolean isPlainIndex(String line) {
        return line.startsWith("  key ");
    }

    static boolean isCheck(String line) {
        return line.contains(" check (") && !line.contains(" generated always ");
    }

    /**
     * Returns the table's name in lower case and without its database, so that two names that may mean the same table
     * are equal.
     */
    String simpleName() {
        return name.parts().get(name.parts().size() - 1).toLowerCase(Locale.ROOT);
    }

    /** Returns the {@link #simpleName} of each table that this table references by a foreign key. */
    Set<String> parents() {
        return definition.stream()
                .flatMap(line -> PARENT.matcher(line).results())
                .map(parent -> parent.group(1).replace("``", "`"))
                .collect(Collectors.toSet());
    }

    /** Returns whether the table may have a foreign key to itself. */
    public boolean refersToItself() {
        return parents().contains(simpleName());
    }

    static BatchRestriction separateStatements(String reason) {
        return new BatchRestriction(Need.SEPARATE_STATEMENTS, reason);
    }
}
