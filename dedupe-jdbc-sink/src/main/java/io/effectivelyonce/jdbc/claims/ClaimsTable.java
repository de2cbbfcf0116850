package io.effectivelyonce.jdbc.claims;

import io.effectivelyonce.jdbc.config.ClaimsConfig;
import io.effectivelyonce.jdbc.config.DedupeOptions;
import io.effectivelyonce.jdbc.config.OffsetsConfig;
import io.effectivelyonce.jdbc.config.RetentionConfig;
import io.effectivelyonce.jdbc.config.RetentionOptions;
import io.effectivelyonce.jdbc.offsets.OffsetsTable;
import io.effectivelyonce.postgres.Catalog;
import io.effectivelyonce.postgres.DatabaseException;
import io.effectivelyonce.postgres.SqlIdentifier;
import io.effectivelyonce.postgres.SqlStateClassifier;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;

/**
 * The table of claims:
 * {@code (consumer text, event_id uuid|text, [event_day date,] processed_at timestamptz default now(), primary key (event_id,
 * consumer[, event_day]))}. The day exists if claims expire or the table is partitioned; partitioning makes it a part of the key.
 */
public final class ClaimsTable {

    /** Which of these privileges the role lacks. */
    private static final String LACKING = """
            SELECT string_agg(privilege, ', ') FROM unnest(?::text[]) AS privilege
            WHERE NOT has_table_privilege(to_regclass(?), privilege)""";

    private static final String OWNED =
            "SELECT pg_has_role(relowner, 'USAGE') FROM pg_class WHERE oid = to_regclass(?)";

    /** Days are sent as numbers, which the server doesn't have to parse. */
    private static final String DAY = "date '1970-01-01' + day";

    private final ClaimsConfig config;
    private final Optional<HorizonTable> horizon;

    public ClaimsTable(ClaimsConfig config) {
        this.config = config;
        this.horizon = HorizonTable.of(config);
    }

    /**
     * Checks the table. Creates it if that is configured and the consumer can't have had one. Must be called outside of transactions.
     *
     * @param existed whether this task has used the table before
     * @param offsets the offsets table, which shows whether the consumer has written before
     * @throws DatabaseException if the table is missing or doesn't fit
     */
    public void prepare(Connection connection, boolean existed, Optional<OffsetsConfig> offsets)
            throws DatabaseException {
        try {
            Optional<String> loss = existed ? lossOfKnown(connection) : lossProblem(connection, offsets);
            if (loss.isPresent()) {
                throw DatabaseException.configuration(loss.get());
            }
            if (config.create() && !exists(connection)) {
                Catalog.create(connection, config.table(), definition());
            }
            Optional<String> problem = problem(connection);
            if (problem.isPresent()) {
                throw DatabaseException.configuration(problem.get());
            }
            if (horizon.isPresent()) {
                horizon.get().begin(connection);
            }
        } catch (SQLException e) {
            throw SqlStateClassifier.beforeAnyRecord("preparing claims table " + config.table(), e);
        }
    }

    private Optional<String> lossOfKnown(Connection connection) throws SQLException {
        return exists(connection) ? Optional.empty() : Optional.of(loss());
    }

    /**
     * Why a missing table must not be replaced by an empty one: the consumer has written before, so redelivered events would be
     * applied twice. Empty if the table exists, or if nothing shows that the consumer has written before.
     */
    public Optional<String> lossProblem(Connection connection, Optional<OffsetsConfig> offsets) throws SQLException {
        // in this order, because another task may be creating the table and writing
        boolean written = OffsetsTable.consumerHasWritten(connection, offsets);
        return written && !Catalog.exists(connection, config.table()) ? Optional.of(loss()) : Optional.empty();
    }

    private String loss() {
        return "claims table " + config.table() + " or a part of it is missing, although consumer '" + config.consumer()
                + "' has written before: with an empty table, redelivered events would be applied twice. Restore the"
                + " table under this name; only if no event can be redelivered, create it with: " + definition();
    }

    /** Whether the claims table exists, and the table for the retention cutoff if it is needed. */
    public boolean exists(Connection connection) throws SQLException {
        return Catalog.exists(connection, config.table())
                && (horizon.isEmpty()
                        || Catalog.exists(connection, horizon.get().table()));
    }

    /** The definition of the tables, as an administrator would type it. */
    String definition() {
        boolean daily = config.daily();
        return "CREATE TABLE IF NOT EXISTS " + config.table().sql() + " (consumer text NOT NULL, event_id "
                + config.type().columnType() + " NOT NULL, "
                + (config.retention().isPresent() ? "event_day date NOT NULL, " : "")
                + "processed_at timestamptz NOT NULL DEFAULT now(), PRIMARY KEY (" + keyColumns() + "))"
                + (daily ? " PARTITION BY RANGE (event_day)" : "")
                + horizon.map(table -> "; " + table.definition()).orElse("");
    }

    private String keyColumns() {
        return config.daily() ? "event_id, consumer, event_day" : "event_id, consumer";
    }

    /** Why the table can't be used; empty if it can. */
    public Optional<String> problem(Connection connection) throws SQLException {
        if (!exists(connection)) {
            if (!config.create()) {
                return Optional.of("claims table " + config.table() + " does not exist"
                        + (horizon.isPresent() ? ", or only a part of it," : "") + " and "
                        + DedupeOptions.CREATE + " is false; create it with: " + definition());
            }
            if (!Catalog.exists(connection, config.table())) {
                return Optional.empty();
            }
        }
        Optional<String> layout = new ClaimsTableValidator(config)
                .problem(connection)
                .map(problem -> "claims table " + config.table() + " " + problem + "; expected: " + definition());
        return layout.isPresent() ? layout : privilegeProblem(connection);
    }

    /** Why the role could not create the table. */
    public Optional<String> creationProblem(Connection connection) throws SQLException {
        return Catalog.creationProblem(connection, config.table(), "claims table", definition());
    }

    private Optional<String> privilegeProblem(Connection connection) throws SQLException {
        Optional<RetentionConfig> retention = config.retention();
        boolean deletes =
                retention.filter(how -> !how.daily() && how.keep().isPresent()).isPresent();
        Optional<String> claims = lacking(
                connection,
                config.table().sql(),
                deletes ? "{INSERT,SELECT,DELETE}" : "{INSERT,SELECT}",
                "claims table " + config.table());
        if (claims.isPresent()) {
            return claims;
        }
        if (config.daily() && !Catalog.isTrue(connection, OWNED, config.table().sql())) {
            return Optional.of("the role must own claims table " + config.table() + " to add and drop its partitions ("
                    + RetentionOptions.LAYOUT + "=daily); run ALTER TABLE "
                    + config.table().sql()
                    + " OWNER TO "
                    + SqlIdentifier.quoted(connection.getMetaData().getUserName()));
        }
        return horizon.isEmpty() || !Catalog.exists(connection, horizon.get().table())
                ? Optional.empty()
                : lacking(
                        connection,
                        horizon.get().table().sql(),
                        "{INSERT,SELECT,UPDATE}",
                        "table " + horizon.get().table().sql());
    }

    private static Optional<String> lacking(Connection connection, String table, String privileges, String name)
            throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(LACKING)) {
            statement.setString(1, privileges);
            statement.setString(2, table);
            try (ResultSet rows = statement.executeQuery()) {
                rows.next();
                String role = connection.getMetaData().getUserName();
                return Optional.ofNullable(rows.getString(1))
                        .map(lacking -> "the role lacks " + lacking + " on " + name + "; run GRANT " + lacking + " ON "
                                + table + " TO " + SqlIdentifier.quoted(role));
            }
        }
    }

    /** Claims many events: returns the new ones and leaves existing claims alone. */
    String claim() {
        return claimed() + " ON CONFLICT (" + keyColumns() + ") DO NOTHING RETURNING event_id" + thenCutoffQuery();
    }

    /** Claims many events, and fails if one is already claimed. */
    String claimAll() {
        return claimed() + thenCutoffQuery();
    }

    private String claimed() {
        String ids = "?::" + config.type().columnType() + "[]";
        return config.retention().isEmpty()
                ? "INSERT INTO " + config.table().sql() + " (consumer, event_id) SELECT ?::text, unnest(" + ids + ")"
                : "INSERT INTO " + config.table().sql()
                        + " (consumer, event_id, event_day) SELECT ?::text, id, " + DAY + " FROM unnest(" + ids
                        + ", ?::int[]) AS claimed (id, day)";
    }

    /** The cutoff is read after the claims: only then does it show whether one succeeded just because an older one was deleted. */
    private String thenCutoffQuery() {
        return horizon.map(table -> "; " + table.cutoffQuery()).orElse("");
    }

    /** Which of many events are claimed; takes the same parameters as the claim. */
    String lookUp() {
        if (config.retention().isEmpty()) {
            return "SELECT event_id FROM " + config.table().sql() + " WHERE consumer = ? AND event_id = ANY (?::"
                    + config.type().columnType() + "[])";
        }
        return "SELECT event_id FROM " + config.table().sql() + " JOIN (SELECT ?::text AS who, id, " + DAY
                + " AS day FROM unnest(?::" + config.type().columnType()
                + "[], ?::int[]) AS requested (id, day)) AS requested"
                + " ON consumer = who AND event_id = id" + (config.daily() ? " AND event_day = day" : "");
    }
}
