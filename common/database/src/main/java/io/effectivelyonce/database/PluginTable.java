package io.effectivelyonce.database;

import io.effectivelyonce.database.DatabaseCheck.Check;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A table that a plugin creates for its own state, together with any auxiliary tables. That state keeps events from
 * being applied twice, so {@link #prepare} never creates an empty table in place of one that was in use.
 */
public abstract class PluginTable {
    private static final Logger LOG = LoggerFactory.getLogger(PluginTable.class);

    /** Looks in the plugin's other tables for evidence that this table has been in use, such as a stored offset. */
    public interface Traces {
        Traces NONE = () -> false;

        boolean exist() throws SQLException;
    }

    protected final Database database;
    protected final TableName name;
    private final String kind;
    private final Optional<String> whyNotCreatable;

    /**
     * @param kind the words for the table in messages, such as {@code claims table}
     * @param whyNotCreatable the setting that forbids creating the table, as the end of a sentence; empty if the plugin
     *     may create it
     */
    protected PluginTable(Database database, String kind, TableName name, Optional<String> whyNotCreatable) {
        this.database = database;
        this.kind = kind;
        this.name = name;
        this.whyNotCreatable = whyNotCreatable;
    }

    /** Returns the reason for not creating the table if the option that allows creating it is false. */
    protected static Optional<String> unless(boolean create, String option) {
        return create ? Optional.empty() : Optional.of(option + " is false");
    }

    /** Returns the names of the main table and of its auxiliary tables. */
    protected List<TableName> parts() {
        return List.of(name);
    }

    /**
     * Returns a {@code CREATE TABLE IF NOT EXISTS} for the main table and for each auxiliary table, as an administrator
     * would type it.
     */
    protected abstract List<String> definitions();

    /**
     * Returns the reason why the existing main table can't be used, with the fix. Auxiliary tables may still be
     * missing.
     */
    protected abstract Optional<String> defect(Connection connection) throws SQLException;

    /**
     * Returns the text that follows the table's name in the message about a table that was in use and is now missing.
     */
    protected String loss() {
        return "is missing; restore it";
    }

    /** Returns the SQL that an administrator runs if the plugin can't create the table. */
    protected String creationByHand(Connection connection) throws SQLException {
        return definition();
    }

    public String definition() {
        return String.join("; ", definitions());
    }

    /** Returns whether the main table and all auxiliary tables exist. */
    public boolean exists(Connection connection) throws SQLException {
        return missingPart(connection).isEmpty();
    }

    /** Returns whether the main table exists and has a row. */
    public boolean hasRows(Connection connection) throws SQLException {
        return database.exists(connection, name)
                && Sql.text(connection, "SELECT 1 FROM " + name.sql() + " LIMIT 1")
                        .isPresent();
    }

    private Optional<TableName> missingPart(Connection connection) throws SQLException {
        for (TableName part : parts()) {
            if (!database.exists(connection, part)) {
                return Optional.of(part);
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the reason why the table can't be used, or empty if it is usable or can be created. This method changes
     * nothing.
     */
    public Optional<String> problem(Connection connection, Traces traces) throws SQLException {
        if (isLost(connection, traces)) {
            return Optional.of(this + " " + loss());
        }
        return Check.first(
                () -> database.exists(connection, name) ? defect(connection) : Optional.empty(),
                () -> durabilityProblem(connection),
                () -> creationProblem(connection));
    }

    /**
     * Returns an error if a crash would empty one of the existing tables, or if a rollback wouldn't undo its writes.
     */
    public Optional<String> durabilityProblem(Connection connection) throws SQLException {
        for (TableName part : parts()) {
            Optional<String> problem =
                    database.exists(connection, part) ? database.durabilityProblem(connection, part) : Optional.empty();
            if (problem.isPresent()) {
                return Optional.of(kind + " " + part + " " + problem.get());
            }
        }
        return Optional.empty();
    }

    /**
     * Looks for evidence of earlier use before it looks for the table. In the other order, a table that another task
     * creates and uses between the two queries would seem lost.
     */
    private boolean isLost(Connection connection, Traces traces) throws SQLException {
        return traces.exist() && !database.exists(connection, name);
    }

    private Optional<String> creationProblem(Connection connection) throws SQLException {
        Optional<TableName> missing = missingPart(connection);
        if (missing.isEmpty()) {
            return Optional.empty();
        }
        // MySQL's catalog shows a user only the tables on which that user has a privilege.
        String hidden = database.kind() == DatabaseKind.MYSQL
                ? "; if it does exist, the user can't see it, and needs the grants from the comments in etc/tables/mysql"
                : "";
        String fix = hidden + "; if it was in use, restore it with its rows, and otherwise create it with: "
                + creationByHand(connection);
        return Check.first(() -> whyNotCreatable, () -> database.reasonNotCreatable(connection, missing.get()))
                .map(reason -> kind + " " + missing.get() + " does not exist and " + reason + fix);
    }

    /**
     * Checks the table, and creates it if it is new and may be created. Must be called outside of transactions.
     *
     * @param existed whether this task has used the table before
     * @throws DatabaseException if the table is missing or can't be used
     */
    public void prepare(Connection connection, boolean existed, Traces traces) throws DatabaseException {
        try {
            if (!exists(connection)) {
                if (existed) {
                    throw DatabaseException.lostState(this + " " + loss());
                }
                if (isLost(connection, traces)) {
                    throw DatabaseException.configuration(this + " " + loss());
                }
                create(connection);
            }
            Optional<String> problem = problem(connection, Traces.NONE);
            if (problem.isPresent()) {
                throw DatabaseException.configuration(problem.get());
            }
            complete(connection);
            if (!existed) {
                warnIfUnreliable(connection);
            }
        } catch (SQLException e) {
            throw SqlStateClassifier.beforeAnyRecord(database.kind(), "preparing " + this, e);
        }
    }

    /** Creates the missing tables if the configuration allows it, each in a separate transaction. */
    public void create(Connection connection) throws SQLException {
        if (whyNotCreatable.isEmpty() && !exists(connection)) {
            for (String definition : definitions()) {
                database.create(connection, name, definition);
            }
            LOG.info("Created or altered table {}: {}", name, definition());
        }
    }

    /** Lets a subclass add columns or rows that a usable table needs before the first write. */
    protected void complete(Connection connection) throws SQLException {}

    /**
     * Warns if a trigger could change the table's rows. {@link #defect} doesn't reject all such tables, because a
     * trigger may be harmless, such as one that sets {@code updated_at}.
     */
    public void warnIfUnreliable(Connection connection) throws SQLException {
        for (TableName part : parts()) {
            database.triggerProblem(connection, part, List.of("INSERT", "UPDATE"))
                    .ifPresent(problem -> LOG.warn("The connector relies on table {}, which {}.", part, problem));
        }
    }

    /**
     * Returns why a table may not keep the rows that these statements write, as a string that follows its name in a
     * message.
     */
    protected Optional<String> unreliability(Connection connection, TableName part, String... writes)
            throws SQLException {
        return Check.first(
                () -> database.durabilityProblem(connection, part),
                () -> database.triggerProblem(connection, part, List.of(writes)));
    }

    /**
     * Returns the problem unless the table is partitioned. Existing installations use partitioned tables with triggers,
     * so those only get a {@linkplain #warnIfUnreliable warning}. {@link #problem} rejects every unlogged table.
     */
    protected Optional<String> unlessPartitioned(Connection connection, Optional<String> problem) throws SQLException {
        return problem.isEmpty() || database.isPartitioned(connection, name) ? Optional.empty() : problem;
    }

    /**
     * Returns how a table differs from the expected columns and key. The text follows the table's name in a message.
     *
     * @param columns the name and type of each expected column; a type without a length matches any length
     */
    protected Optional<String> layoutProblem(Connection connection, TableName part, List<String> columns, String... key)
            throws SQLException {
        List<String> missing = new ArrayList<>(columns);
        database.columns(connection, part)
                .forEach((column, type) ->
                        missing.removeIf(wanted -> (column + " " + type).matches(Pattern.quote(wanted) + "([ (].*)?")));
        if (!missing.isEmpty()) {
            return Optional.of("has no column " + String.join(", ", missing));
        }
        List<Set<String>> keys = database.uniqueKeys(connection, part);
        // MySQL's ON DUPLICATE KEY UPDATE matches any unique key, so the table must have only one.
        boolean onlyKey = database.kind() == DatabaseKind.MYSQL;
        return keys.contains(Set.of(key)) && (!onlyKey || keys.size() == 1)
                ? Optional.empty()
                : Optional.of("must have the whole columns " + List.of(key) + " as its primary key"
                        + (onlyKey ? ", and no other unique key" : ""));
    }

    /** Returns the full message for a problem with the table's layout, including the expected definition. */
    protected String unlikeDefinition(String problem) {
        return this + " " + problem + "; expected: " + definition();
    }

    /** Returns a message with the GRANT statement if the role lacks some of these privileges on the table. */
    protected Optional<String> privilegeProblem(Connection connection, TableName part, String... privileges)
            throws SQLException {
        StringJoiner lacking = new StringJoiner(", ");
        for (String privilege : privileges) {
            if (!database.isGranted(connection, part, privilege)) {
                lacking.add(privilege);
            }
        }
        return lacking.length() == 0
                ? Optional.empty()
                : Optional.of("the role lacks " + lacking + " on " + kind + " " + part + "; run:"
                        + PrintedSql.lines(List.of(
                                "GRANT " + lacking + " ON " + part.sql() + " TO " + database.grantee(connection))));
    }

    @Override
    public String toString() {
        return kind + " " + name;
    }
}
