package io.effectivelyonce.delivery.table;

import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.delivery.config.DeliveryOptions;
import io.effectivelyonce.delivery.config.DeliveryTableConfig;
import io.effectivelyonce.postgres.Catalog;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** The delivery table in PostgreSQL. */
final class PostgresTable extends DeliveryTable {
    private static final String DEFINITION = """
            CREATE TABLE IF NOT EXISTS %s (\
            consumer text NOT NULL, event_id text NOT NULL, \
            status text NOT NULL CHECK (status IN ('sending', 'sent', 'not_done', 'unknown', 'rejected')), \
            attempt int NOT NULL, claim uuid NOT NULL, lease_until timestamptz NOT NULL, \
            in_doubt_since timestamptz, request bytea, updated_at timestamptz NOT NULL DEFAULT now(), response jsonb, \
            PRIMARY KEY (consumer, event_id)) WITH (fillfactor = 70)""";

    /**
     * Deletes up to 10,000 expired rows, and then stores the cutoff, the time before which results were deleted, in a
     * row with an empty event ID. The slots are 1: the table, and 2: {@link #EXPIRED}. The parameters are the
     * retention, the consumer twice, and the consumer name of the cutoff's row.
     *
     * <p>It deletes by the key, because a view has no {@code ctid}, and a {@code ctid} is unique only within a
     * partition. The DELETE repeats the conditions, so that it leaves a row that another task has just claimed.
     */
    private static final String FORGET = """
            WITH cutoff (at) AS (SELECT now() - ?::bigint * interval '1 millisecond'),
            deleted AS (DELETE FROM %1$s WHERE %2$s
              AND event_id = ANY (ARRAY(SELECT event_id FROM %1$s WHERE %2$s LIMIT 10000)) RETURNING 1)
            INSERT INTO %1$s AS known (consumer, event_id, status, attempt, claim, lease_until, updated_at)
            SELECT ?, '', 'sent', 0, gen_random_uuid(), at, at FROM cutoff WHERE EXISTS (SELECT FROM deleted)
            ON CONFLICT (consumer, event_id) DO UPDATE SET updated_at = greatest(known.updated_at, excluded.updated_at)""";

    private static final String EXPIRED =
            "consumer = ? AND status IN ('sent', 'rejected') AND updated_at < (SELECT at FROM cutoff) - interval '1 hour'";

    private static final String DISMISS = """
            INSERT INTO %s AS known (consumer, event_id, status, attempt, claim, lease_until)
            VALUES (?, ?, 'sent', 0, gen_random_uuid(), now())
            ON CONFLICT (consumer, event_id) DO UPDATE SET status = 'sent', request = NULL, updated_at = now()
            WHERE known.status <> 'sending' OR known.lease_until < now()""";

    /**
     * Makes the commit wait for the disk. Otherwise a crash of the server could lose an attempt whose request was sent,
     * and the request would be sent again without notice.
     */
    private static final String DURABLE = "SELECT set_config('synchronous_commit', 'on', true)"
            + " WHERE current_setting('synchronous_commit') = 'off'";

    private static final String UNUSABLE_SCHEMA =
            "SELECT quote_ident(nspname) FROM pg_namespace WHERE nspname = ? AND NOT has_schema_privilege(oid, 'USAGE')";

    private static final String IS_IN_SCHEMA =
            "SELECT true FROM pg_class WHERE relnamespace = ?::regnamespace AND relname = ?";

    private final ResultStatement results;
    private final ClaimStatement claims;
    private final String transaction;

    PostgresTable(DeliveryTableConfig config) {
        super(config);
        this.results = new ResultStatement(name, !config.responseFields().isEmpty());
        this.claims = new ClaimStatement(name, config.resendsRejected());
        // the results first, because an attempt may depend on one of them
        this.transaction = String.join("; ", DURABLE, results.sql(), claims.sql(), "COMMIT");
    }

    @Override
    String keepingRowsOf(TableName table) {
        return "ON CONFLICT DO NOTHING";
    }

    @Override
    String definitionOf(TableName table) {
        return DEFINITION.formatted(table.sql());
    }

    @Override
    protected void complete(Connection connection) throws SQLException {
        if (lacksResponse(connection)) {
            database.create(connection, name, addResponse());
        }
    }

    /** Tables of the first format lack the column, which only one option needs. */
    private boolean lacksResponse(Connection connection) throws SQLException {
        return !config.responseFields().isEmpty()
                && !database.columns(connection, name).containsKey("response");
    }

    @Override
    protected Optional<String> defect(Connection connection) throws SQLException {
        Optional<String> missing = missingColumns(connection, COLUMNS);
        if (missing.isPresent()) {
            return missing;
        }
        return lacksResponse(connection) && !(config.create() && Catalog.owns(connection, name))
                ? Optional.of("delivery table " + name + " has no column for " + DeliveryOptions.RESPONSE_FIELDS
                        + "; add it with: " + addResponse())
                : Optional.empty();
    }

    @Override
    Optional<String> visibilityProblem(Connection connection) throws SQLException {
        Optional<String> schema =
                Sql.text(connection, UNUSABLE_SCHEMA, name.schema().orElse(""));
        if (schema.isEmpty()) {
            return Optional.empty();
        }
        String usage = "GRANT USAGE ON SCHEMA " + schema.get() + " TO " + database.grantee(connection);
        String fix = Catalog.isTrue(connection, IS_IN_SCHEMA, schema.get(), name.simpleName())
                ? "run " + usage + "; " + grant(connection)
                : "the table doesn't exist either. If it was in use, restore it with its rows, and otherwise create it"
                        + " with: " + usage + "; " + creationByHand(connection);
        return Optional.of("the role lacks USAGE on the schema of " + this + "; " + fix);
    }

    /** The catalog shows no key for a view. The server itself rejects a claim if the table behind it lacks the key. */
    @Override
    Optional<String> keyProblem(Connection connection) throws SQLException {
        return Catalog.isTrue(connection, "SELECT relkind = 'v' FROM pg_class WHERE oid = to_regclass(?)", name.sql())
                ? Optional.empty()
                : layoutProblem(connection, name, List.of(), "consumer", "event_id");
    }

    private String addResponse() {
        return "ALTER TABLE " + name.sql() + " ADD COLUMN IF NOT EXISTS response jsonb";
    }

    /** One round trip, including the commit, because on a busy machine a round trip takes longer than the work. */
    @Override
    Written write(Connection connection, TableWork work, Duration lease, Map<String, ClaimResponse.TooOld> tooOld)
            throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(transaction)) {
            statement.setFetchSize(ConnectionFactory.ALL_ROWS);
            int parametersOfResults = results.bind(statement, work);
            claims.bind(statement, parametersOfResults, work, lease, tooOld);
            statement.execute();
            statement.getMoreResults(); // skips the result of DURABLE
            Map<String, Optional<UUID>> storedResults = results.read(statement.getResultSet());
            statement.getMoreResults();
            return new Written(storedResults, claims.read(statement, work, tooOld));
        }
    }

    @Override
    boolean forget(Connection connection, Duration retention, String cutoffConsumer) throws SQLException {
        String sql = FORGET.formatted(name.sql(), EXPIRED);
        return Sql.execute(connection, sql, retention.toMillis(), config.consumer(), config.consumer(), cutoffConsumer)
                > 0;
    }

    @Override
    boolean dismiss(Connection connection, String eventId) throws SQLException {
        return Sql.execute(connection, DISMISS.formatted(name.sql()), config.consumer(), eventId) > 0;
    }
}
