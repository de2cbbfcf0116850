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
 * What the catalog shows of a table that decides how its writes may be combined.
 *
 * @param type as in {@code information_schema.TABLES}
 * @param showsTriggers whether the user has the grant TRIGGER, without which the list of triggers may be incomplete
 * @param definition the lines of its CREATE TABLE in lower case; empty for a view, and for a user with grants on columns only
 * @param version read before the rest, so that a later change of the table can't go unnoticed
 */
public record CatalogTable(
        TableName name,
        String type,
        List<String> triggers,
        boolean showsTriggers,
        List<String> definition,
        String version) {

    /** A clock with fractions of a second. One in whole seconds can't tell a batch from events that follow each other quickly. */
    static final Pattern CLOCK =
            Pattern.compile("(?i)\\b(now|sysdate|curtime|(current_|local|utc_)time(stamp)?)\\(0*[1-6]");

    private static final Pattern COLUMN = Pattern.compile("  `((?:[^`]|``)+)` ");
    private static final Pattern QUOTED = Pattern.compile("`[^`]*+`|'(?:[^'\\\\]|\\\\.)*+'");

    /** In the definition of a column, a check follows the default. */
    private static final Pattern DEFAULT = Pattern.compile(" default (.*?)(?: check \\(|$)", Pattern.DOTALL);

    private static final Pattern CALL_OR_VARIABLE = Pattern.compile("\\w++(?=\\()|@");
    private static final Pattern PARENT = Pattern.compile("references (?:`(?:[^`]|``)+`\\.)?`((?:[^`]|``)+)`");

    /** Empty if there is no such table, as for the name of a subquery. */
    public static Optional<CatalogTable> read(Connection connection, TableName name, MySqlGrants grants)
            throws SQLException {
        Optional<String> type =
                new MySqlTableDescription(connection, name).entry().map(MySqlTableDescription.Entry::type);
        if (type.isEmpty()) {
            return Optional.empty();
        }
        String version = TableDefinitionText.version(connection, name);
        String definition = type.get().endsWith("VIEW") ? "" : TableDefinitionText.full(connection, name);
        return Optional.of(new CatalogTable(
                name,
                type.get(),
                MySqlCatalog.triggers(connection, name),
                grants.showsTriggers(name),
                definition.toLowerCase(Locale.ROOT).lines().toList(),
                version));
    }

    /** What makes a write to the table notice a batch, whatever the statement is. */
    public Stream<BatchRestriction> sharedStates() {
        List<BatchRestriction> found = new ArrayList<>();
        if (type.equals("SYSTEM VERSIONED")) {
            // MariaDB may keep only one version of a row for each transaction
            found.add(new BatchRestriction(Need.OWN_TRANSACTION, "table " + name + " is system-versioned"));
        }
        triggers.forEach(trigger -> found.add(ownStatements("table " + name + " has the trigger " + trigger)));
        if (!type.equals("BASE TABLE")) {
            found.add(ownStatements(name + " is no plain table"));
        }
        for (String column : columns(line -> !hasHarmlessDefault(line))) {
            found.add(ownStatements("the default of column " + column + " of " + name + " isn't known to be harmless"));
        }
        keyedTime(timedColumns()).ifPresent(found::add);
        return found.stream();
    }

    /** A default is judged like a statement. The server prints each use of a sequence as a call. */
    private static boolean hasHarmlessDefault(String line) {
        return DEFAULT.matcher(QUOTED.matcher(line).replaceAll("''"))
                .results()
                .flatMap(value -> CALL_OR_VARIABLE.matcher(value.group(1)).results())
                .allMatch(word -> HarmlessFunctions.contains(word.group()));
    }

    /** Whether the catalog proves that a write does nothing but change the table's rows and follow its foreign keys. */
    boolean isPlain() {
        return showsTriggers
                && !definition.isEmpty()
                && sharedStates().findAny().isEmpty();
    }

    /** The columns that the server fills from the {@link #CLOCK}. */
    Set<String> timedColumns() {
        return new TreeSet<>(columns(line -> CLOCK.matcher(line).find()));
    }

    /** The columns that an INSERT without a list of columns fills, in order. */
    List<String> visibleColumns() {
        return columns(line -> !line.matches(".* invisible( .*|,)?"));
    }

    /** Whether the server may give the column another value when the row is updated. */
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

    /** The rows of one statement get one time, so a unique key with that time would take them for one row. */
    Optional<BatchRestriction> keyedTime(Set<String> timedColumns) {
        return timedColumns.stream()
                .filter(column -> linesThatUse(column).anyMatch(line -> !isPlainIndex(line) && !isCheck(line)))
                .findFirst()
                .map(column -> ownStatements("a key or a generated column of " + name + " has the time in " + column));
    }

    /** The keys, constraints, partitions and definitions of columns that read this column, without the names of those columns. */
    Stream<String> linesThatUse(String column) {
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

    /** The table's name without its database and in lower case, so that two names that may mean one table are equal. */
    String simpleName() {
        return name.parts().get(name.parts().size() - 1).toLowerCase(Locale.ROOT);
    }

    /** The {@link #simpleName} of each table to which it has a foreign key. */
    Set<String> parents() {
        return definition.stream()
                .flatMap(line -> PARENT.matcher(line).results())
                .map(parent -> parent.group(1).replace("``", "`"))
                .collect(Collectors.toSet());
    }

    static BatchRestriction ownStatements(String reason) {
        return new BatchRestriction(Need.OWN_STATEMENTS, reason);
    }
}
