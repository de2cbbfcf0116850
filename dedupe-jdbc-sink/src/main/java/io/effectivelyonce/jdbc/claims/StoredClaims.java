package io.effectivelyonce.jdbc.claims;

import io.effectivelyonce.jdbc.config.ClaimsConfig;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.postgres.OnDemandConnection;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.event.EventId;
import io.effectivelyonce.sink.inspect.EventTable;
import io.effectivelyonce.sink.inspect.Evidence;
import io.effectivelyonce.sink.inspect.Finding;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.connect.sink.SinkRecord;

/** The claims of a consumer, as an operator reads and changes them. */
public final class StoredClaims implements EventTable {
    private static final String OF_IDS = " WHERE consumer = ? AND event_id = ANY (?::%s[])";

    private final JdbcSinkConfig config;
    private final ClaimsConfig claims;
    private final OnDemandConnection database;

    /** The configuration has claims, and stores no offsets. */
    public StoredClaims(JdbcSinkConfig config, OnDemandConnection database) {
        this.config = config;
        this.claims = config.claims().orElseThrow();
        this.database = database;
    }

    @Override
    public Map<String, Evidence> find(Collection<String> ids) {
        // a table that was made by hand may lack the time
        String select = "SELECT event_id, (to_jsonb(claim) ->> 'processed_at')::timestamptz FROM "
                + claims.table().sql() + " AS claim";
        return database.run("reading claims table " + claims.table(), connection -> {
            try (PreparedStatement query = connection.prepareStatement(
                    select + OF_IDS.formatted(claims.type().columnType()))) {
                bind(query, ids);
                Map<String, Evidence> found = new HashMap<>();
                ResultSet rows = query.executeQuery();
                while (rows.next()) {
                    found.put(
                            rows.getString(1),
                            new Evidence(
                                    Finding.APPLIED,
                                    "claimed in " + claims.table(),
                                    Optional.ofNullable(rows.getObject(2, OffsetDateTime.class))
                                            .map(OffsetDateTime::toInstant)));
                }
                return found;
            }
        });
    }

    @Override
    public void dismiss(String id, SinkRecord record) {
        EventId event = claims.type().parse(id);
        Optional<LocalDate> day = claims.retention()
                .flatMap(kept -> config.eventTime())
                .map(time -> LocalDate.ofInstant(time.of(record, event.asUuid()), ZoneOffset.UTC));
        database.run("claiming the event", connection -> {
            BeginStatement begin = BeginStatement.prepare(connection, config, "");
            connection.setAutoCommit(false);
            begin.createPartitions(day.stream().toList());
            begin.claim(Optional.empty(), Map.of(event, day), true);
            connection.commit();
            return null;
        });
    }

    @Override
    public boolean canForget() {
        return true;
    }

    @Override
    public void forget(String id, Instant appliedBefore) {
        database.run("removing the claim", connection -> {
            try (PreparedStatement delete = connection.prepareStatement("DELETE FROM "
                    + claims.table().sql() + OF_IDS.formatted(claims.type().columnType()) + " AND processed_at < ?")) {
                bind(delete, List.of(id));
                delete.setObject(3, appliedBefore.atOffset(ZoneOffset.UTC));
                return delete.executeUpdate();
            }
        });
    }

    /** The day before which claims may have been deleted. */
    public LocalDate cutoff() {
        return HorizonTable.of(claims)
                .map(horizon -> database.run("reading the retention cutoff", connection -> {
                    try (PreparedStatement query = connection.prepareStatement(horizon.cutoffQuery())) {
                        query.setString(1, claims.consumer());
                        ResultSet row = query.executeQuery();
                        return row.next() && row.getString(1) != null
                                ? LocalDate.parse(row.getString(1))
                                : LocalDate.MIN;
                    }
                }))
                .orElse(LocalDate.MIN);
    }

    private void bind(PreparedStatement statement, Collection<String> ids) throws SQLException {
        statement.setString(1, claims.consumer());
        EventIdArray.bind(
                claims.type(), statement, 2, ids.stream().flatMap(this::valid).toList());
    }

    /** An id that the table can't store has no claim. */
    private Stream<EventId> valid(String id) {
        try {
            return Stream.of(claims.type().parse(id));
        } catch (RecordException e) {
            return Stream.empty();
        }
    }
}
