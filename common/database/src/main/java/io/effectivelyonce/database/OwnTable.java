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
 * A table that a plugin creates for itself, with the tables that belong to it. What it holds keeps events from being applied twice, so
 * {@link #prepare} never replaces one that was in use by an empty one.
 */
public abstract class OwnTable {
    private static final Logger LOG = LoggerFactory.getLogger(OwnTable.class);

    /** Tells from other tables whether this one has been in use. */
    public interface Traces {
        Traces NONE = () -> false;

        boolean exist() throws SQLException;
    }

    protected final Database database;
    protected final TableName name;
    private final String kind;
    private final Optional<String> refusal;

    /**
     * @param kind what messages call the table
     * @param refusal the setting that forbids creating it, as the end of a sentence
     */
    protected OwnTable(Database database, String kind, TableName name, Optional<String> refusal) {
        this.database = database;
        this.kind = kind;
        this.name = name;
        this.refusal = refusal;
    }

    /** The refusal by an option that says whether to create the table. */
    protected static Optional<String> unless(boolean create, String option) {
        return create ? Optional.empty() : Optional.of(option + " is false");
    }

    /** The table and those that belong to it. */
    protected List<TableName> parts() {
        return List.of(name);
    }

    /** A {@code CREATE TABLE IF NOT EXISTS} for each part, as an administrator would type it. */
    protected abstract List<String> definitions();

    /** Why the existing table can't be used, with the remedy. Other parts may be missing. */
    protected abstract Optional<String> defect(Connection connection) throws SQLException;

    /** What follows the table's name in the message that it is gone. */
    protected String loss() {
        return "is missing; restore it";
    }

    /** What an administrator runs if the plugin can't create the table. */
    protected String creationByHand(Connection connection) throws SQLException {
        return definition();
    }

    public String definition() {
        return String.join("; ", definitions());
    }

    /** Whether all parts exist. */
    public boolean exists(Connection connection) throws SQLException {
        return missingPart(connection).isEmpty();
    }

    private Optional<TableName> missingPart(Connection connection) throws SQLException {
        for (TableName part : parts()) {
            if (!database.exists(connection, part)) {
                return Optional.of(part);
            }
        }
        return Optional.empty();
    }

    /** Why the table can't be used; empty if it can, or if it is new and can be created. Changes nothing. */
    public Optional<String> problem(Connection connection, Traces traces) throws SQLException {
        if (isLost(connection, traces)) {
            return Optional.of(this + " " + loss());
        }
        return Check.first(
                () -> database.exists(connection, name) ? defect(connection) : Optional.empty(),
                () -> creationProblem(connection));
    }

    /** In this order, because another task may be creating the table and leaving the first traces. */
    private boolean isLost(Connection connection, Traces traces) throws SQLException {
        return traces.exist() && !database.exists(connection, name);
    }

    private Optional<String> creationProblem(Connection connection) throws SQLException {
        Optional<TableName> missing = missingPart(connection);
        if (missing.isEmpty()) {
            return Optional.empty();
        }
        String remedy = "; create it with: " + creationByHand(connection);
        return Check.first(() -> refusal, () -> database.reasonNotCreatable(connection, missing.get()))
                .map(reason -> kind + " " + missing.get() + " does not exist and " + reason + remedy);
    }

    /**
     * Checks the table, and creates it if it is new and may be created. Must be called outside of transactions.
     *
     * @param existed whether this task has used the table before
     * @throws DatabaseException if the table is missing or can't be used
     */
    public void prepare(Connection connection, boolean existed, Traces traces) throws DatabaseException {
        try {
            if (existed ? !exists(connection) : isLost(connection, traces)) {
                throw DatabaseException.configuration(this + " " + loss());
            }
            create(connection);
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

    /** Creates the missing parts if that is allowed, each in a transaction of its own. */
    public void create(Connection connection) throws SQLException {
        if (refusal.isEmpty() && !exists(connection)) {
            for (String definition : definitions()) {
                database.create(connection, name, definition);
            }
            LOG.info("Created or altered table {}: {}", name, definition());
        }
    }

    /** Adds to a usable table what it needs before the first write. */
    protected void complete(Connection connection) throws SQLException {}

    /** For what {@link #defect} lets pass, because tables like that are in use. */
    public void warnIfUnreliable(Connection connection) throws SQLException {
        for (TableName part : parts()) {
            unreliability(connection, part, "INSERT", "UPDATE")
                    .ifPresent(problem -> LOG.warn("The connector relies on table {}, which {}.", part, problem));
        }
    }

    /** Why a part may not hold what these statements have committed, as a predicate that follows its name. */
    protected Optional<String> unreliability(Connection connection, TableName part, String... writes)
            throws SQLException {
        return Check.first(
                () -> database.durabilityProblem(connection, part),
                () -> database.triggerProblem(connection, part, List.of(writes)));
    }

    /** For a check that refuses a plain table. Partitioned tables that fail it are in use, and get a {@linkplain #warnIfUnreliable warning}. */
    protected Optional<String> unlessPartitioned(Connection connection, Optional<String> problem) throws SQLException {
        return problem.isEmpty() || database.isPartitioned(connection, name) ? Optional.empty() : problem;
    }

    /**
     * How a part differs from its definition, as a predicate that follows its name.
     *
     * @param columns each with its type; a length that is left out may be any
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
        // ON DUPLICATE KEY UPDATE matches any unique key
        boolean onlyKey = database.kind() == DatabaseKind.MYSQL;
        return keys.contains(Set.of(key)) && (!onlyKey || keys.size() == 1)
                ? Optional.empty()
                : Optional.of("must have the whole columns " + List.of(key) + " as its primary key"
                        + (onlyKey ? ", and no other unique key" : ""));
    }

    /** The message for a predicate about the table's layout. */
    protected String unlikeDefinition(String problem) {
        return this + " " + problem + "; expected: " + definition();
    }

    /** Those of the privileges on a part that the role lacks, with the remedy. */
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
                : Optional.of("the role lacks " + lacking + " on " + kind + " " + part + "; run GRANT " + lacking
                        + " ON " + part.sql() + " TO " + database.grantee(connection));
    }

    @Override
    public String toString() {
        return kind + " " + name;
    }
}
