package io.effectivelyonce.http.table;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.http.config.DeliveryOptions;
import io.effectivelyonce.http.config.DeliveryTableConfig;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;

/** Creates and validates the delivery table. {@link TableTransaction} writes its rows. */
public final class DeliveryTable {
    private final DeliveryTableConfig config;
    private final TableName name;
    private final TableDialect dialect;

    public DeliveryTable(DeliveryTableConfig config) {
        this.config = config;
        this.name = config.tableName();
        this.dialect = TableDialect.of(config);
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
            Optional<String> problem = dialect.problem(connection);
            if (problem.isPresent()) {
                throw DatabaseException.configuration(problem.get());
            }
            if (config.database().exists(connection, name)) {
                dialect.upgrade(connection);
                return;
            }
            if (existed) {
                throw DatabaseException.configuration("delivery table " + name
                        + " no longer exists, although this task has written to it: with an empty one, requests could be sent"
                        + " again. Restore it under this name, or, if no records can be read again, create it with: "
                        + dialect.definition());
            }
            if (!config.create()) {
                throw DatabaseException.configuration(missing());
            }
            config.database().create(connection, name, dialect.definition());
        } catch (SQLException e) {
            throw SqlStateClassifier.beforeAnyRecord(config.database().kind(), "preparing delivery table " + name, e);
        }
    }

    private String missing() {
        return "delivery table " + name + " does not exist and " + DeliveryOptions.CREATE
                + " is false; create it with: " + dialect.definition();
    }

    /** The reason why requests can't be recorded; empty if the table exists or can be created. Changes nothing. */
    public Optional<String> problem(Connection connection) throws SQLException {
        Optional<String> problem = dialect.problem(connection);
        if (problem.isPresent() || config.database().exists(connection, name)) {
            return problem;
        }
        return config.create()
                ? config.database().creationProblem(connection, name, "delivery table", dialect.definition())
                : Optional.of(missing());
    }

    /** The name for messages. */
    @Override
    public String toString() {
        return name.toString();
    }
}
