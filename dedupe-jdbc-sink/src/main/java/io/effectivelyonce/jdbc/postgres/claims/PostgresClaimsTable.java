package io.effectivelyonce.jdbc.postgres.claims;

import io.effectivelyonce.database.ConnectionFactory;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.jdbc.claims.ClaimsCleaner;
import io.effectivelyonce.jdbc.claims.ClaimsColumn;
import io.effectivelyonce.jdbc.claims.ClaimsLayout;
import io.effectivelyonce.jdbc.claims.ClaimsMigration;
import io.effectivelyonce.jdbc.claims.ClaimsTable;
import io.effectivelyonce.jdbc.config.ClaimsConfig;
import io.effectivelyonce.jdbc.config.RetentionOptions;
import io.effectivelyonce.postgres.Catalog;
import io.effectivelyonce.postgres.PostgresDatabase;
import io.effectivelyonce.postgres.PostgresTableDescription;
import io.effectivelyonce.postgres.UuidArray;
import io.effectivelyonce.sink.event.EventId;
import io.effectivelyonce.sink.event.EventIdType;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * The claims table in PostgreSQL: {@code (consumer text, event_id uuid|text, [event_day date,] processed_at timestamptz
 * default now(), primary key (event_id, consumer[, event_day]))}. The column event_day exists if claims expire or the
 * table is partitioned, and is part of the key only if the table is partitioned. An existing table may differ from that
 * as far as {@link ClaimsLayout} describes.
 *
 * <p>With a retention period, old claims are removed, and {@code config.daily()} says that the table has a partition
 * for each day. A second table then holds the retention cutoff, as a day. Its row with the empty consumer applies to
 * all consumers.
 */
public final class PostgresClaimsTable extends ClaimsTable {

    /**
     * Turns the query's column {@code day} into a date. Days are sent as numbers since 1970, which the server doesn't
     * have to parse.
     */
    private static final String DAY = "date '1970-01-01' + day";

    /** This query sets the time zone for the rest of the transaction. */
    static final String SET_TIME_ZONE = "SELECT set_config('TimeZone', ?, true)";

    private final Optional<RetentionCutoffTable> cutoffTable;

    public PostgresClaimsTable(ClaimsConfig config) {
        super(config, new PostgresDatabase());
        this.cutoffTable = RetentionCutoffTable.of(config);
    }

    @Override
    protected List<String> definitions() {
        String claims = "CREATE TABLE IF NOT EXISTS " + config.table().sql() + " (consumer text NOT NULL, event_id "
                + config.type().columnType() + " NOT NULL, "
                + (config.retention().isPresent() ? "event_day date NOT NULL, " : "")
                + "processed_at timestamptz NOT NULL DEFAULT now(), PRIMARY KEY (" + keyColumns() + "))"
                + (config.daily() ? " PARTITION BY RANGE (event_day)" : "");
        return cutoffTable.map(table -> List.of(claims, table.definition())).orElse(List.of(claims));
    }

    private String keyColumns() {
        return config.daily() ? "event_id, consumer, event_day" : "event_id, consumer";
    }

    @Override
    protected Optional<String> privilegeProblem(Connection connection) throws SQLException {
        Optional<String> lacking = super.privilegeProblem(connection);
        return lacking.isPresent() || !config.daily() || Catalog.owns(connection, name)
                ? lacking
                : Optional.of("the role must own " + this + " to add and drop its partitions ("
                        + RetentionOptions.LAYOUT
                        + "=daily); grant it CREATE on the table's schema, and run ALTER TABLE " + name.sql()
                        + " OWNER TO "
                        + database.grantee(connection));
    }

    /**
     * Returns the SQL that claims many events, returns the IDs of the new ones and leaves existing claims alone. With a
     * retention period and UUIDs, the SQL and its parameters are:
     *
     * <pre>{@code
     * INSERT INTO claims (consumer, event_id, event_day)
     * SELECT ?::text, id, date '1970-01-01' + day                  -- 1: consumer
     * FROM unnest(?::uuid[], ?::int[]) AS claimed (id, day)        -- 2: ids, 3: days
     * ON CONFLICT (event_id, consumer) DO NOTHING RETURNING event_id;
     * SELECT max(forgotten_before)::text FROM claims_horizon WHERE consumer IN ('', ?)  -- 4: consumer
     * }</pre>
     *
     * <p>Without a retention period, it has neither the days nor the second statement.
     */
    String claim(ClaimsLayout layout) {
        return insertFromArrays(layout) + " ON CONFLICT (" + keyColumns() + ") DO NOTHING RETURNING event_id"
                + thenCutoffQuery();
    }

    /**
     * Returns the SQL that claims many events, and fails if one of them is already claimed. It is that of
     * {@link #claim} without ON CONFLICT and RETURNING.
     */
    String claimAll(ClaimsLayout layout) {
        return insertFromArrays(layout) + thenCutoffQuery();
    }

    private String insertFromArrays(ClaimsLayout layout) {
        String ids = "?::" + config.type().columnType() + "[]";
        return config.retention().isEmpty()
                ? insert(layout, "?::text, unnest(" + ids + ")")
                : insert(layout, "?::text, id, " + DAY) + " FROM unnest(" + ids + ", ?::int[]) AS claimed (id, day)";
    }

    /**
     * Returns {@code INSERT INTO claims (COLUMNS) SELECT VALUES}, to which the caller may append a FROM. It also fills
     * the further columns that an application's table requires, which take no parameters.
     *
     * @param values the SQL for the consumer, the ID and, if claims have a day, the day
     */
    public String insert(ClaimsLayout layout, String values) {
        StringBuilder names = new StringBuilder("consumer, event_id");
        StringBuilder selected = new StringBuilder(values);
        if (config.retention().isPresent()) {
            names.append(", event_day");
        }
        for (ClaimsColumn column : layout.filledColumns()) {
            names.append(", ").append(column.name());
            selected.append(", ").append(newValue(column));
        }
        return "INSERT INTO " + config.table().sql() + " (" + names + ") SELECT " + selected;
    }

    /**
     * Returns the SQL for a random UUID, a random negative number or the time, as the column needs it. The shifted 1
     * sets the sign bit, because the application's own sequence never hands out a negative number.
     */
    private static String newValue(ClaimsColumn column) {
        return switch (column.kind()) {
            case UUID -> "gen_random_uuid()";
            case BIGINT -> "uuid_hash_extended(gen_random_uuid(), 0) | (1::bigint << 63)";
            default -> "now()";
        };
    }

    /**
     * The retention cutoff is read after the claims, because only then does it show whether a claim succeeded just
     * because an older claim was deleted.
     */
    private String thenCutoffQuery() {
        return cutoffTable.map(table -> "; " + table.cutoffQuery()).orElse("");
    }

    /**
     * Returns the query for the retention cutoff with this SQL expression for the consumer, or nothing if claims are
     * kept forever.
     */
    public Optional<String> cutoffQuery(String consumerSql) {
        return cutoffTable.map(table -> table.cutoffQuery(consumerSql));
    }

    /**
     * Returns the SQL of {@link #lookUp}, followed by the query for the retention cutoff. Its parameters are those of
     * {@link #claim}.
     */
    String lookUpWithCutoff() {
        return lookUp() + thenCutoffQuery();
    }

    /**
     * Returns the query that selects the IDs that already have a claim. Its parameters are the consumer, the IDs and,
     * if claims expire, their days.
     */
    String lookUp() {
        if (config.retention().isEmpty()) {
            return "SELECT event_id FROM " + config.table().sql() + " WHERE consumer = ? AND event_id = ANY (?::"
                    + config.type().columnType() + "[])";
        }
        return "SELECT event_id FROM " + config.table().sql() + " JOIN (SELECT ?::text AS who, id, " + DAY
                + " AS day FROM unnest(?::" + config.type().columnType()
                + "[], ?::int[]) AS requested (id, day)) AS requested"
                + " ON consumer = requested.who AND event_id = requested.id"
                + (config.daily() ? " AND event_day = requested.day" : "");
    }

    @Override
    protected ClaimsMigration migration(Connection connection) {
        return new PostgresClaimsMigration(config);
    }

    @Override
    public ClaimsLayout layout(Connection connection) throws SQLException {
        List<ClaimsColumn> columns = new PostgresTableDescription(connection, name.sql())
                .columns().stream().map(PostgresClaimsColumns::of).toList();
        return new ClaimsLayout(columns, database.uniqueKeys(connection, name));
    }

    @Override
    protected List<String> otherProblems(Connection connection) throws SQLException {
        List<String> problems = new ArrayList<>(ClaimsTableCatalog.problems(connection, name));
        unreliability(connection, name, "INSERT").ifPresent(problems::add);
        return problems;
    }

    @Override
    protected boolean isPartitionedByDay(Connection connection) throws SQLException {
        return ClaimsTableCatalog.isPartitionedByDay(connection, name);
    }

    /** Stores the first retention cutoff, once the tables exist. */
    @Override
    protected void complete(Connection connection) throws SQLException {
        if (cutoffTable.isPresent()) {
            cutoffTable.get().begin(connection);
        }
    }

    @Override
    protected Optional<LocalDate> cutoff(Connection connection) throws SQLException {
        return cutoffTable.isEmpty()
                ? Optional.empty()
                : Sql.text(connection, cutoffTable.get().cutoffQuery(), config.consumer())
                        .map(LocalDate::parse);
    }

    /** Returns those of the IDs that have a claim, each with the time of its claim if the table shows one. */
    @Override
    protected Map<EventId, Optional<Instant>> find(Connection connection, List<EventId> ids) throws SQLException {
        // The row is read as JSON, because a table that was created by hand may lack the column processed_at, or have a
        // number in it.
        String query = "SELECT event_id, CASE jsonb_typeof(to_jsonb(claim) -> 'processed_at') WHEN 'string'"
                + " THEN (to_jsonb(claim) ->> 'processed_at')::timestamptz END" + fromIds();
        Map<EventId, Optional<Instant>> found = new HashMap<>();
        MultiStatementResult.Reader add = rows -> {
            while (rows.next()) {
                found.put(
                        config.type().parse(rows.getString(1)),
                        Optional.ofNullable(rows.getObject(2, OffsetDateTime.class))
                                .map(OffsetDateTime::toInstant));
            }
        };
        inTimeZone(connection, query, add, config.timeZone(), config.consumer(), array(connection, config.type(), ids));
        return found;
    }

    /** Deletes the claims of this ID that were made before the given time, and returns their number. */
    @Override
    protected int forget(Connection connection, EventId id, Instant before) throws SQLException {
        List<String> deleted = new ArrayList<>();
        MultiStatementResult.Reader add = rows -> {
            while (rows.next()) {
                deleted.add(rows.getString(1));
            }
        };
        inTimeZone(
                connection,
                "DELETE" + fromIds() + " AND processed_at < ?::timestamptz RETURNING event_id",
                add,
                config.timeZone(),
                config.consumer(),
                array(connection, config.type(), List.of(id)),
                before.atOffset(ZoneOffset.UTC));
        return deleted.size();
    }

    /**
     * Runs a statement in the time zone in which the sink writes a {@code processed_at} that has no zone.
     *
     * @param arguments the time zone, followed by the statement's arguments
     */
    private static void inTimeZone(
            Connection connection, String sql, MultiStatementResult.Reader reader, Object... arguments)
            throws SQLException {
        try (PreparedStatement message = connection.prepareStatement(SET_TIME_ZONE + "; " + sql)) {
            message.setFetchSize(ConnectionFactory.ALL_ROWS);
            Sql.bind(message, arguments);
            MultiStatementResult results = new MultiStatementResult(message);
            results.rows(resultOfSetTimeZone -> {});
            results.rows(reader);
        }
    }

    /** Returns the FROM and WHERE for the claims of some IDs. Its parameters are the consumer and the array of IDs. */
    private String fromIds() {
        return " FROM " + config.table().sql() + " AS claim WHERE consumer = ? AND event_id = ANY (?::"
                + config.type().columnType() + "[])";
    }

    /** Returns the IDs as one array parameter, in their order. */
    static Object array(Connection connection, EventIdType type, Collection<EventId> ids) throws SQLException {
        return type == EventIdType.UUID
                ? new UuidArray(
                        ids.stream().map(id -> id.asUuid().orElseThrow()).toList())
                : Catalog.array(connection, ids.stream().map(EventId::text).toList());
    }

    @Override
    public Optional<ClaimsCleaner> cleaner() {
        return config.retention().map(retention -> new PostgresClaimsCleaner(config, retention));
    }
}
