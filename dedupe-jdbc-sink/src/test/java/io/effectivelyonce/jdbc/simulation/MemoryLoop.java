package io.effectivelyonce.jdbc.simulation;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.DatabaseKind;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.jdbc.change.PlannedChange;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.dialect.CommitLoop;
import io.effectivelyonce.jdbc.offsets.OffsetUpdates;
import io.effectivelyonce.jdbc.simulation.MemoryDatabase.Client;
import io.effectivelyonce.jdbc.statement.StatementRun;
import io.effectivelyonce.jdbc.statement.Statements;
import io.effectivelyonce.jdbc.table.EncodedChange;
import io.effectivelyonce.jdbc.table.PlannedRow;
import io.effectivelyonce.jdbc.table.RowState;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.simulation.SimulatedScheduler;
import java.sql.SQLException;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/** The loop on the server that commits each event. As on PostgreSQL, it goes on when its client has gone. */
final class MemoryLoop implements CommitLoop {
    private static final long TIME_LIMIT = MemoryDatabase.SECOND / 10;

    private final Client client;
    private final MemoryTable table;
    private final Statements statements;
    private final JdbcSinkConfig config;
    private final SimulatedScheduler scheduler;

    MemoryLoop(Client client, MemoryTable table, Statements statements, JdbcSinkConfig config) {
        this.client = client;
        this.table = table;
        this.statements = statements;
        this.config = config;
        this.scheduler = client.scheduler();
    }

    @Override
    public void startLoopCounters(Set<TopicPartition> rows, long value) throws DatabaseException {
        write("starts the loop counters", rows, before -> value);
    }

    @Override
    public Map<TopicPartition, Long> stopLoopCounters(Set<TopicPartition> rows) throws DatabaseException {
        return write("stops the loop counters", rows, before -> before | 1);
    }

    private Map<TopicPartition, Long> write(String what, Set<TopicPartition> rows, UnaryOperator<Long> change)
            throws DatabaseException {
        try {
            return client.send(what, "", () -> {
                Map<TopicPartition, Long> values = new HashMap<>();
                for (TopicPartition row : sorted(rows)) {
                    client.lock(row, true);
                    values.put(row, change.apply(valueOf(client, row)));
                    store(client, row, values.get(row));
                }
                return values;
            });
        } catch (SQLException e) {
            throw SqlStateClassifier.beforeAnyRecord(DatabaseKind.POSTGRES, what, e);
        }
    }

    private static List<TopicPartition> sorted(Set<TopicPartition> rows) {
        return rows.stream()
                .sorted(Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition))
                .toList();
    }

    private static long valueOf(Client session, TopicPartition row) {
        return session.read(row) instanceof OffsetUpdates.Row held ? held.next() : -1;
    }

    private void store(Client session, TopicPartition row, long value) throws SQLException {
        session.write(row, new OffsetUpdates.Row(value, scheduler.millis()));
    }

    @Override
    public int commitEach(
            List<CommitLoop.Event> events, List<OffsetUpdates.Bound> offsets, boolean takesTurns, boolean flushesEach)
            throws DatabaseException {
        try {
            return client.sendBlock(server -> {
                if (takesTurns) {
                    // Each event of the model has one execution, so none has to wait for its turn.
                    server.note("runs a loop after giving way");
                }
                long end = scheduler.now() + TIME_LIMIT;
                int commits = 0;
                while (commits < events.size() && scheduler.now() < end && write(server, events.get(commits))) {
                    server.commitWithoutFlush();
                    commits++;
                }
                if (commits < events.size()) {
                    server.note("ends its loop early");
                }
                server.undo();
                storeOffsets(server, offsets, commits);
                server.commit();
                return commits;
            });
        } catch (SQLException e) {
            throw SqlStateClassifier.ofStatement(DatabaseKind.POSTGRES, "the loop", e);
        }
    }

    private void storeOffsets(Client server, List<OffsetUpdates.Bound> bounds, int commits) throws SQLException {
        Map<TopicPartition, Long> offsets = bounds.stream()
                .filter(bound -> bound.commits() > commits)
                .collect(Collectors.toMap(OffsetUpdates.Bound::row, OffsetUpdates.Bound::offset, Math::min));
        for (TopicPartition row : sorted(offsets.keySet())) {
            server.lock(row, true);
            if (valueOf(server, row) < offsets.get(row)) {
                store(server, row, offsets.get(row));
            }
        }
    }

    /** Returns false if the event can't be written as it was planned. */
    private boolean write(Client server, CommitLoop.Event event) throws SQLException {
        server.work(scheduler.random().nextLong(TIME_LIMIT / (scheduler.random().nextInt(8) == 0 ? 1 : 50)));
        if (!(config.claims().isPresent()
                ? claim(server, event)
                : advance(server, event.counterStep().orElseThrow()))) {
            return false;
        }
        table.begin(server, 1, table.version);
        if (event.change() instanceof PlannedChange.Row row) {
            return write(server, row.plan());
        }
        for (StatementRun run : ((PlannedChange.Executions) event.change()).runs()) {
            List<String> values;
            try {
                values = statements.arguments(run);
            } catch (RecordException invalid) {
                return false;
            }
            put(server, Integer.parseInt(values.get(3)), values);
        }
        return true;
    }

    private boolean claim(Client server, CommitLoop.Event event) throws SQLException {
        MemorySession.Claim claim = MemorySession.Claim.of(event.id().orElseThrow());
        server.awaitOthers(claim, true);
        if (server.read(claim) != null) {
            throw MemoryDatabase.DUPLICATE.exception();
        }
        LocalDate day = event.day().orElse(LocalDate.MAX);
        server.write(claim, day);
        return !(server.read(MemorySession.CUTOFF) instanceof LocalDate cutoff && cutoff.isAfter(day));
    }

    private boolean advance(Client server, LoopCounterStep step) throws SQLException {
        server.lock(step.row(), true);
        boolean own = valueOf(server, step.row()) == step.before();
        store(server, step.row(), step.after());
        return own;
    }

    private boolean write(Client server, PlannedRow planned) throws SQLException {
        EncodedChange row = planned.row();
        int id = Integer.parseInt(row.key().get(0));
        MemoryTable.Row key = new MemoryTable.Row(id);
        MemoryTable.Deleted deleted = new MemoryTable.Deleted(id);
        boolean deletes = row.deletion() && planned.outcome() == Outcome.APPLIED;
        if (planned.expected().isPresent()) {
            RowState expected = planned.expected().get();
            server.lock(
                    config.table()
                            .orElseThrow()
                            .versioning()
                            .orElseThrow()
                            .deletedRowsTable()
                            .toString(),
                    deletes && !expected.exists());
            server.lock(key, true);
            if (!version(server, key).equals(expected.version())
                    || !version(server, deleted).equals(expected.deletedVersion())) {
                server.note("finds another state than planned");
                return false;
            }
        }
        if (deletes) {
            server.write(key, null);
            server.write(deleted, (int) row.version().orElseThrow());
        } else if (planned.write().isPresent()) {
            put(server, id, row.textValues());
        }
        return true;
    }

    private static OptionalLong version(Client server, Object key) {
        return server.read(key) instanceof Integer n ? OptionalLong.of(n) : OptionalLong.empty();
    }

    private void put(Client server, int id, List<String> values) throws SQLException {
        table.put(server, id, Integer.parseInt(values.get(0)), Integer.parseInt(values.get(1)), values.get(2));
    }
}
