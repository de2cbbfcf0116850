package io.effectivelyonce.jdbc.mysql.claims;

import io.effectivelyonce.database.DatabaseCheck.Check;
import io.effectivelyonce.database.Sql;
import io.effectivelyonce.database.TableName;
import io.effectivelyonce.jdbc.claims.ClaimsCleaner;
import io.effectivelyonce.jdbc.claims.ClaimsColumn;
import io.effectivelyonce.jdbc.claims.ClaimsLayout;
import io.effectivelyonce.jdbc.claims.ClaimsMigration;
import io.effectivelyonce.jdbc.claims.ClaimsTable;
import io.effectivelyonce.jdbc.config.ClaimsConfig;
import io.effectivelyonce.jdbc.config.RetentionConfig;
import io.effectivelyonce.mysql.MySqlCatalog;
import io.effectivelyonce.mysql.MySqlDatabase;
import io.effectivelyonce.mysql.MySqlTableDescription;
import io.effectivelyonce.mysql.NamedLock;
import io.effectivelyonce.sink.event.EventId;
import io.effectivelyonce.sink.event.EventIdType;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Defines and queries the claims table and the table of retention cutoffs in MySQL. */
public final class MySqlClaimsTable extends ClaimsTable {
    /** This is the maximum length of a consumer's name, in bytes. */
    public static final int MAX_CONSUMER_LENGTH = 255;

    static final String CONSUMER = "consumer varbinary(" + MAX_CONSUMER_LENGTH + ")";
    private static final List<String> CUTOFF_COLUMNS = List.of(CONSUMER, "forgotten_before date");

    private final List<String> columns = new ArrayList<>(List.of(CONSUMER));
    private final TableName cutoffTable;
    private final Optional<Duration> keep;

    public MySqlClaimsTable(ClaimsConfig config) {
        super(config, new MySqlDatabase());
        this.keep = config.retention().flatMap(RetentionConfig::keep);
        this.cutoffTable = cutoffTableOf(name);
        columns.add("event_id " + (config.type() == EventIdType.UUID ? "binary(16)" : "varbinary(1024)"));
        keep.ifPresent(time -> columns.add("event_day date"));
        columns.add("processed_at " + EpochMicrosSql.TYPE);
    }

    ClaimRows rows(Connection connection) throws SQLException {
        return new ClaimRows(connection, config, layout(connection));
    }

    @Override
    protected List<String> definitions() {
        String claims = definition(name, columns, "event_id", "consumer");
        return keep.isPresent()
                ? List.of(claims, definition(cutoffTable, CUTOFF_COLUMNS, "consumer"))
                : List.of(claims);
    }

    /**
     * Returns the CREATE TABLE for one of the sink's own tables. Consumer names and IDs are binary columns, because a
     * collation would treat different values as equal.
     */
    static String definition(TableName table, List<String> columns, String... key) {
        return "CREATE TABLE IF NOT EXISTS " + table.sql()
                + columns.stream()
                        .map(column -> "`" + column.replaceFirst(" ", "` ") + " NOT NULL")
                        .collect(Collectors.joining(", ", " (", ""))
                + ", PRIMARY KEY (`" + String.join("`, `", key) + "`)) ENGINE=InnoDB";
    }

    @Override
    protected ClaimsMigration migration(Connection connection) throws SQLException {
        return new MySqlClaimsMigration(config, MySqlCatalog.exactCollation(connection));
    }

    @Override
    public ClaimsLayout layout(Connection connection) throws SQLException {
        List<ClaimsColumn> found = new MySqlTableDescription(connection, name)
                .columns().stream().map(MySqlClaimsColumns::of).toList();
        return new ClaimsLayout(found, database.uniqueKeys(connection, name));
    }

    @Override
    protected List<String> otherProblems(Connection connection) throws SQLException {
        return unreliability(connection, name, "INSERT", "UPDATE").stream().toList();
    }

    @Override
    public Optional<String> layoutProblem(Connection connection) throws SQLException {
        Optional<String> problem = super.layoutProblem(connection);
        if (problem.isPresent() || !hasCutoffTable(connection)) {
            return problem;
        }
        return Check.first(
                        () -> unreliability(connection, cutoffTable, "INSERT", "UPDATE"),
                        () -> layoutProblem(connection, cutoffTable, CUTOFF_COLUMNS, "consumer"))
                .map(found -> this + " needs table " + cutoffTable + ", which " + found + "; keep its rows, and alter"
                        + " it to match: " + definition(cutoffTable, CUTOFF_COLUMNS, "consumer"));
    }

    /**
     * Stores the retention cutoff before any event is claimed. Otherwise a first run over old events would apply some
     * of them, and then find the rest outside the deduplication window.
     */
    @Override
    protected void complete(Connection connection) throws SQLException {
        storeCutoff(connection, "forgotten_before");
    }

    /**
     * Moves the retention cutoff forward as time passes. The cutoff never moves back, because the claims before it are
     * already deleted.
     */
    void advanceCutoff(Connection connection) throws SQLException {
        storeCutoff(connection, "greatest(forgotten_before, VALUES(forgotten_before))");
    }

    private void storeCutoff(Connection connection, String ifStored) throws SQLException {
        if (keep.isPresent()) {
            Sql.execute(
                    connection,
                    "INSERT INTO " + cutoffTable.sql()
                            + " (consumer, forgotten_before) VALUES (?, date(now() - INTERVAL ? SECOND))"
                            + " ON DUPLICATE KEY UPDATE forgotten_before = " + ifStored,
                    config.consumer(),
                    keep.get().toSeconds());
        }
    }

    @Override
    protected Optional<LocalDate> cutoff(Connection connection) throws SQLException {
        if (keep.isEmpty()) {
            return Optional.empty();
        }
        String query = "SELECT forgotten_before FROM " + cutoffTable.sql() + " WHERE consumer = ?";
        return Sql.text(connection, query, config.consumer()).map(LocalDate::parse);
    }

    @Override
    protected Map<EventId, Optional<Instant>> find(Connection connection, List<EventId> ids) throws SQLException {
        return rows(connection).find(ids);
    }

    @Override
    protected int forget(Connection connection, EventId id, Instant before) throws SQLException {
        return rows(connection)
                .delete(
                        List.of(id),
                        "processed_at < " + EpochMicrosSql.PARAMETER,
                        ChronoUnit.MICROS.between(Instant.EPOCH, before));
    }

    @Override
    public Optional<ClaimsCleaner> cleaner() {
        return keep.map(time -> new MySqlClaimsCleaner(this, new NamedLock(cutoffTable)));
    }
}
