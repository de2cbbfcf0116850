package io.effectivelyonce.jdbc.mysql.claims;

import io.effectivelyonce.database.Sql;
import io.effectivelyonce.jdbc.claims.ClaimsCleaner;
import io.effectivelyonce.jdbc.claims.ClaimsMigration;
import io.effectivelyonce.jdbc.claims.ClaimsTable;
import io.effectivelyonce.jdbc.config.ClaimsConfig;
import io.effectivelyonce.jdbc.config.RetentionConfig;
import io.effectivelyonce.mysql.NamedLock;
import io.effectivelyonce.sink.event.EventId;
import io.effectivelyonce.sink.event.EventIdType;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** The claims table in MySQL, and the table of retention cutoffs. */
public final class MySqlClaimsTable extends ClaimsTable {
    /** In bytes. */
    public static final int LONGEST_CONSUMER = OwnTable.LONGEST_CONSUMER;

    private final OwnTable claims;
    private final OwnTable horizon;
    private final Optional<Duration> keep;

    public MySqlClaimsTable(ClaimsConfig config) {
        super(config, OwnTable.DATABASE);
        this.keep = config.retention().flatMap(RetentionConfig::keep);
        List<OwnTable.Column> columns = new ArrayList<>(List.of(OwnTable.CONSUMER));
        columns.add(
                new OwnTable.Column("event_id", config.type() == EventIdType.UUID ? "binary(16)" : "varbinary(1024)"));
        keep.ifPresent(time -> columns.add(new OwnTable.Column("event_day", "date")));
        columns.add(new OwnTable.Column("processed_at", OwnTable.TIME));
        this.claims = new OwnTable(config.table(), columns, List.of("event_id", "consumer"));
        this.horizon = new OwnTable(
                horizonOf(config.table()),
                List.of(OwnTable.CONSUMER, new OwnTable.Column("forgotten_before", "date")),
                List.of("consumer"));
    }

    ClaimRows rows(Connection connection) throws SQLException {
        return new ClaimRows(connection, config);
    }

    private List<OwnTable> tables() {
        return keep.isPresent() ? List.of(claims, horizon) : List.of(claims);
    }

    @Override
    protected String definition() {
        return tables().stream().map(OwnTable::definition).collect(Collectors.joining("; "));
    }

    @Override
    protected void create(Connection connection) throws SQLException {
        for (OwnTable table : tables()) {
            OwnTable.DATABASE.create(connection, table.name(), table.definition());
        }
    }

    @Override
    protected ClaimsMigration migration() {
        return new MySqlClaimsMigration(config);
    }

    @Override
    protected Optional<String> layoutProblem(Connection connection) throws SQLException {
        Optional<String> problem = claims.problem(connection)
                .map(found -> found.contains("event_day date")
                        ? found + "; ALTER TABLE ... ADD event_day date NOT NULL DEFAULT '"
                                + LocalDate.now(ZoneOffset.UTC) + "' gives existing claims today's date"
                        : found);
        return problem.isEmpty() && hasHorizon(connection)
                ? horizon.problem(connection).map(found -> "needs table " + horizon.name() + ", which " + found)
                : problem;
    }

    @Override
    protected Optional<String> privilegeProblem(Connection connection) throws SQLException {
        Optional<String> problem = keep.isPresent()
                ? claims.privilegeProblem(connection, "SELECT", "INSERT", "DELETE")
                : claims.privilegeProblem(connection, "SELECT", "INSERT");
        return problem.isEmpty() && hasHorizon(connection)
                ? horizon.privilegeProblem(connection, "SELECT", "INSERT", "UPDATE")
                : problem;
    }

    private boolean hasHorizon(Connection connection) throws SQLException {
        return keep.isPresent() && exists(connection);
    }

    @Override
    protected void storeFirstCutoff(Connection connection) throws SQLException {
        storeCutoff(connection, "forgotten_before");
    }

    /** Moves the cutoff forward as time passes. It never moves back, because the claims are already deleted. */
    void advanceCutoff(Connection connection) throws SQLException {
        storeCutoff(connection, "greatest(forgotten_before, VALUES(forgotten_before))");
    }

    private void storeCutoff(Connection connection, String ifStored) throws SQLException {
        if (keep.isPresent()) {
            Sql.execute(
                    connection,
                    "INSERT INTO " + horizon.sql()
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
        String query = "SELECT forgotten_before FROM " + horizon.sql() + " WHERE consumer = ?";
        return Sql.query(connection, query, row -> LocalDate.parse(row.getString(1)), config.consumer()).stream()
                .findFirst();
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
                        "processed_at < " + OwnTable.TIME_PARAMETER,
                        ChronoUnit.MICROS.between(Instant.EPOCH, before));
    }

    @Override
    public Optional<ClaimsCleaner> cleaner() {
        return keep.map(time -> new MySqlClaimsCleaner(this, new NamedLock(horizon.name())));
    }
}
