package io.effectivelyonce.jdbc.claims;

import io.effectivelyonce.database.OnDemandConnection;
import io.effectivelyonce.jdbc.config.ClaimsConfig;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.offsets.OffsetsTable;
import io.effectivelyonce.jdbc.sharing.Attempt;
import io.effectivelyonce.sink.event.EventId;
import io.effectivelyonce.sink.inspect.DedupeTable;
import io.effectivelyonce.sink.inspect.Evidence;
import io.effectivelyonce.sink.inspect.Finding;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.connect.sink.SinkRecord;

/** Lets the CLI read, add and remove the claims of one consumer. */
public final class StoredClaims implements DedupeTable {

    private final JdbcSinkConfig config;
    private final ClaimsConfig claims;
    private final OnDemandConnection database;
    private final ClaimsTable table;
    private final Optional<OffsetsTable> offsets;
    private final OnDemandConnection.Work<TransactionStarter> newStarter;
    /**
     * Whether the claims table was found. Only a yes is remembered, because a task may create the table at any time.
     */
    private boolean exists;
    /** Whether {@link #wasPrepared} has answered yes. */
    private boolean prepared;

    /**
     * The configuration must have claims, and must not store offsets. The offsets table is only read, to distinguish a
     * claims table that was lost from one that was never created.
     */
    public StoredClaims(
            JdbcSinkConfig config,
            OnDemandConnection database,
            ClaimsTable table,
            Optional<OffsetsTable> offsets,
            OnDemandConnection.Work<TransactionStarter> newStarter) {
        this.config = config;
        this.claims = config.claims().orElseThrow();
        this.database = database;
        this.table = table;
        this.offsets = offsets;
        this.newStarter = newStarter;
    }

    @Override
    public String consumer() {
        return claims.consumer();
    }

    @Override
    public Map<String, String> storedOptions() {
        return offsets.map(rows -> database.run("reading " + rows, rows::storedOptions))
                .orElse(Map.of());
    }

    /** The claims table may not exist yet, because a task creates it with its first transaction. */
    private boolean exists() {
        exists = exists
                || database.run(
                        "looking for dedupe table " + claims.table(),
                        connection -> config.connection().database().exists(connection, claims.table()));
        return exists;
    }

    /**
     * Returns whether a task has completed the claims table. A claims table that an application has created lacks the
     * table of cutoffs before a task has started. Once the consumer has offsets, a missing table of cutoffs may have
     * been lost, so reading it has to fail.
     */
    private boolean wasPrepared() {
        if (!prepared && exists()) {
            prepared = database.run(
                    "looking for dedupe table " + claims.table(),
                    connection -> table.exists(connection)
                            || OffsetsTable.traces(connection, offsets).exist());
        }
        return prepared;
    }

    @Override
    public Map<String, Evidence> find(Collection<String> ids) {
        if (!exists()) {
            return Map.of();
        }
        Map<String, Evidence> found = new HashMap<>();
        database.run("reading dedupe table " + claims.table(), connection -> table.findTexts(connection, ids))
                .forEach((id, time) ->
                        found.put(id, new Evidence(Finding.APPLIED, "claimed in " + claims.table(), time)));
        return found;
    }

    @Override
    public void dismiss(String id, SinkRecord record) {
        EventId event = claims.type().parse(id);
        Optional<LocalDate> day = claims.retention()
                .flatMap(kept -> config.eventTime())
                .map(time -> LocalDate.ofInstant(time.of(record, event.asUuid()), ZoneOffset.UTC));
        boolean needsPreparing = !wasPrepared();
        database.run("claiming the event", connection -> {
            if (needsPreparing) {
                table.prepare(connection, /* connectedBefore= */ false, OffsetsTable.traces(connection, offsets));
            }
            TransactionStarter starter = newStarter.run(connection);
            connection.setAutoCommit(false);
            starter.requireStorable(List.of(event));
            starter.createPartitions(day.stream().toList());
            starter.insertMissing(Optional.empty(), Map.of(event, day), Attempt.ALONE);
            connection.commit();
            return null;
        });
    }

    @Override
    public boolean canRemoveClaims() {
        return true;
    }

    @Override
    public void removeClaim(String id, Instant appliedBefore) {
        table.valid(id)
                .forEach(event -> database.run(
                        "removing the event ID", connection -> table.forget(connection, event, appliedBefore)));
    }

    /** Returns the retention cutoff, which is the day before which claims may have been deleted. */
    public LocalDate cutoff() {
        if (claims.retention().isEmpty() || !wasPrepared()) {
            return LocalDate.MIN;
        }
        return database.run("reading the retention cutoff", table::cutoff).orElse(LocalDate.MIN);
    }
}
