package io.effectivelyonce.http.table;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.http.config.DeliveryOptions;
import io.effectivelyonce.http.config.DeliveryTableConfig;
import io.effectivelyonce.postgres.Catalog;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/** Creates and validates the delivery table. {@link TableTransaction} writes its rows. */
public final class DeliveryTable {
    private static final String DEFINITION = """
            CREATE TABLE IF NOT EXISTS %s (
              consumer text NOT NULL, event_id text NOT NULL,
              status text NOT NULL CHECK (status IN ('sending', 'sent', 'not_done', 'unknown', 'rejected')),
              attempt int NOT NULL, claim uuid NOT NULL, lease_until timestamptz NOT NULL,
              in_doubt_since timestamptz, request bytea, updated_at timestamptz NOT NULL DEFAULT now(), response jsonb,
              PRIMARY KEY (consumer, event_id)) WITH (fillfactor = 70)""";

    private static final String HAS_RESPONSE =
            "SELECT true FROM pg_attribute WHERE attrelid = to_regclass(?) AND attname = 'response'";
    private static final String IS_OWNER =
            "SELECT pg_has_role(relowner, 'USAGE') FROM pg_class WHERE oid = to_regclass(?)";

    private final DeliveryTableConfig config;
    private final TableName name;

    public DeliveryTable(DeliveryTableConfig config) {
        this.config = config;
        this.name = TableName.parse(config.name());
    }

    /** The statement that creates the table. */
    String definition() {
        return DEFINITION.formatted(name.sql());
    }

    /**
     * Makes sure that the table exists. Creates it if that is configured and this task hasn't used it before. Must be called outside of
     * transactions.
     *
     * @param existed whether this task has used the table before; then a new, empty one would cause requests to be sent again
     * @throws DatabaseException if it doesn't exist and isn't created
     */
    void prepare(Connection connection, boolean existed) throws DatabaseException {
        try {
            if (Catalog.exists(connection, name)) {
                prepareResponse(connection);
                return;
            }
            if (existed) {
                throw DatabaseException.configuration("delivery table " + name
                        + " no longer exists, although this task has written to it: with an empty one, requests could be sent"
                        + " again. Restore it under this name, or, if no records can be read again, create it with: "
                        + definition());
            }
            if (!config.create()) {
                throw DatabaseException.configuration(missing());
            }
            Catalog.create(connection, name, definition());
        } catch (SQLException e) {
            throw SqlStateClassifier.beforeAnyRecord("preparing delivery table " + name, e);
        }
    }

    private void prepareResponse(Connection connection) throws SQLException, DatabaseException {
        Optional<String> problem = responseProblem(connection);
        if (problem.isPresent()) {
            throw DatabaseException.configuration(problem.get());
        }
        if (lacksResponse(connection)) {
            Catalog.create(connection, name, addResponse());
        }
    }

    /** Tables of the first format lack the column, which only one option needs. */
    private boolean lacksResponse(Connection connection) throws SQLException {
        return !config.responseFields().isEmpty() && !Catalog.isTrue(connection, HAS_RESPONSE, name.sql());
    }

    private Optional<String> responseProblem(Connection connection) throws SQLException {
        return lacksResponse(connection) && !(config.create() && Catalog.isTrue(connection, IS_OWNER, name.sql()))
                ? Optional.of("delivery table " + name + " has no column for " + DeliveryOptions.RESPONSE_FIELDS
                        + "; add it with: " + addResponse())
                : Optional.empty();
    }

    private String addResponse() {
        return "ALTER TABLE " + name.sql() + " ADD COLUMN IF NOT EXISTS response jsonb";
    }

    private String missing() {
        return "delivery table " + name + " does not exist and " + DeliveryOptions.CREATE
                + " is false; create it with: " + definition();
    }

    /** The reason why requests can't be recorded; empty if the table exists or can be created. Changes nothing. */
    public Optional<String> problem(Connection connection) throws SQLException {
        if (Catalog.exists(connection, name)) {
            return responseProblem(connection);
        }
        return config.create()
                ? Catalog.creationProblem(connection, name, "delivery table", definition())
                : Optional.of(missing());
    }

    /** The name for messages. */
    @Override
    public String toString() {
        return name.toString();
    }
}
