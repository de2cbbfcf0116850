package io.effectivelyonce.jdbc.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.core.Scheduler;
import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.FailureCause;
import io.effectivelyonce.database.SqlStateClassifier;
import io.effectivelyonce.jdbc.change.Change;
import io.effectivelyonce.jdbc.config.JdbcSinkConfig;
import io.effectivelyonce.jdbc.dialect.WriteSession;
import io.effectivelyonce.jdbc.holds.HeldRow;
import io.effectivelyonce.jdbc.holds.HeldRow.State;
import io.effectivelyonce.jdbc.holds.HeldRows;
import io.effectivelyonce.jdbc.offsets.CheckpointPolicy;
import io.effectivelyonce.jdbc.offsets.JdbcOffsetStore;
import io.effectivelyonce.jdbc.offsets.OffsetUpdates;
import io.effectivelyonce.jdbc.offsets.OffsetsTable;
import io.effectivelyonce.jdbc.sharing.Attempt;
import io.effectivelyonce.jdbc.simulation.Setup.Mode;
import io.effectivelyonce.jdbc.writer.JdbcEvent;
import io.effectivelyonce.jdbc.writer.JdbcRecordConverter;
import io.effectivelyonce.sink.AssignmentOffsets;
import io.effectivelyonce.sink.Outcome;
import io.effectivelyonce.sink.PartitionAssignment;
import io.effectivelyonce.sink.RecordConverter;
import io.effectivelyonce.sink.Rewind;
import io.effectivelyonce.sink.event.EventId;
import io.effectivelyonce.sink.inspect.HeldKey;
import io.effectivelyonce.sink.testing.PendingRecords;
import java.sql.SQLException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What the writer relies on. It holds for the simulation's database and for each real server, so that they can't drift
 * apart.
 */
public abstract class SessionContract {
    private static final Attempt BATCH = new Attempt(2, Attempt.CommitKind.SHARED, false);

    /** The table of {@link MemoryTable}, without its trail. */
    protected static final String TABLE = """
            CREATE TABLE orders (id int PRIMARY KEY, n int, amount int CHECK (amount < 1000), parent int, version bigint,
                                 FOREIGN KEY (parent) REFERENCES orders (id));
            INSERT INTO orders (id, n) VALUES (1, 0), (2, 0)""";

    private static final TopicPartition PARTITION = new TopicPartition(Event.TOPIC, 0);
    private static final HeldKey KEY = new HeldKey(Event.TOPIC, -7);

    private final List<WriteSession> sessions = new ArrayList<>();
    private JdbcSinkConfig config;

    /** The options that name the database. */
    protected abstract Map<String, String> connection();

    protected abstract WriteSession open(JdbcSinkConfig config) throws DatabaseException;

    /** The committed n of a row; 0 if it has none. */
    protected abstract int n(int id);

    protected abstract Scheduler scheduler();

    /** Returns when a session waits for a lock. */
    protected abstract void awaitBlocked();

    /** To be called after each test. */
    protected final void closeSessions() {
        sessions.forEach(WriteSession::close);
    }

    private WriteSession session(Mode mode, boolean retention) throws DatabaseException {
        return session(mode, retention, false);
    }

    private WriteSession session(Mode mode, boolean retention, boolean holds) throws DatabaseException {
        Map<String, String> props =
                new Setup(mode, 1, 1, 100, 0, true, retention, true, false, 0, 0, false, false, holds).properties();
        props.remove("session.replication.role");
        props.putAll(connection());
        config = JdbcSinkConfig.of(props);
        sessions.add(open(config));
        return sessions.get(sessions.size() - 1);
    }

    private WriteSession session() throws DatabaseException {
        return session(Mode.STATEMENTS, false);
    }

    private static SortedMap<EventId, Optional<LocalDate>> ids(int... numbers) {
        SortedMap<EventId, Optional<LocalDate>> ids = new TreeMap<>();
        IntStream.of(numbers)
                .forEach(n -> ids.put(new EventId.OfUuid(Event.valid(n, 0).id()), Optional.empty()));
        return ids;
    }

    private JdbcOffsetStore<String> newStore() {
        return new JdbcOffsetStore<>(scheduler(), CheckpointPolicy.NONE, () -> {});
    }

    private Optional<OffsetUpdates> noOffsets() {
        return Optional.of(newStore().updatesFor(List.of()));
    }

    /** Begins a transaction, and returns the events that are new. */
    private List<Integer> claim(WriteSession session, int... numbers) throws DatabaseException {
        try {
            Set<EventId> fresh = session.transactionStarter()
                    .insertMissing(noOffsets(), ids(numbers), BATCH)
                    .fresh();
            return fresh.stream()
                    .map(id -> MemorySession.Claim.of(id).n())
                    .sorted()
                    .toList();
        } catch (SQLException e) {
            throw SqlStateClassifier.ofClaim(config.connection().database().kind(), "the claim", e);
        }
    }

    private List<Change> convert(Mode mode, Event... events) {
        JdbcRecordConverter converter = new JdbcRecordConverter(config);
        return Stream.of(events)
                .map(event -> ((RecordConverter.Converted<JdbcEvent>) converter.convert(event.record(0, mode)))
                        .event()
                        .change())
                .toList();
    }

    private void run(WriteSession session, Event... events) throws DatabaseException {
        session.changes().write(convert(Mode.STATEMENTS, events), attempt(events));
    }

    private static Attempt attempt(Event... events) {
        return events.length == 1 ? Attempt.ALONE : BATCH;
    }

    @Test
    void claimsAndStatementsAreCommittedTogetherAndInOrder() throws DatabaseException {
        WriteSession session = session();
        assertThat(claim(session, 1, 2, 3)).containsExactly(1, 2, 3);
        run(session, Event.valid(3, 1), Event.valid(2, 2), Event.valid(1, 1));
        assertThat(n(1)).isZero();

        session.commitIfCurrent();

        assertThat(List.of(n(1), n(2))).containsExactly(1, 2);
        assertThat(claim(session(), 2, 3, 4)).containsExactly(4);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRollbackOrAClosedSessionLeavesNothing(boolean closes) throws DatabaseException {
        WriteSession session = session();
        claim(session, 1);
        run(session, Event.valid(1, 1));

        if (closes) {
            session.close();
        }

        assertThat(session.rollback()).isEqualTo(!closes);
        assertThat(session.closed()).isEqualTo(closes);
        assertThat(claim(session(), 1)).containsExactly(1);
        assertThat(n(1)).isZero();
    }

    @Test
    void anOptimisticClaimFailsIfOneEventIsKnown() throws DatabaseException, SQLException {
        WriteSession session = session();
        assertThat(session.transactionStarter().insertAll(noOffsets(), ids(1, 2), BATCH))
                .isPresent();
        session.commit();

        assertThatThrownBy(() -> session.transactionStarter().insertAll(noOffsets(), ids(2, 3), BATCH))
                .isInstanceOfSatisfying(
                        SQLException.class,
                        e -> assertThat(SqlStateClassifier.causeOf(
                                        config.connection().database().kind(), e))
                                .isEqualTo(FailureCause.DUPLICATE_KEY));

        session.rollback();
        assertThat(session.transactionStarter().findClaimed(ids(1, 2, 3)))
                .isEqualTo(ids(1, 2).keySet());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void waitsForConcurrentClaim(boolean commits) throws DatabaseException {
        WriteSession first = session();
        WriteSession second = session();
        claim(first, 1);
        List<Object> found = new CopyOnWriteArrayList<>();
        Scheduler.Started waiting = scheduler().start("second", () -> found.add(claimUntilDecided(second)), found::add);
        awaitBlocked();
        assertThat(found).isEmpty();

        if (commits) {
            first.commit();
        } else {
            first.rollback();
        }

        assertThat(waiting.join(Duration.ofSeconds(30))).isTrue();
        assertThat(found).containsExactly(commits ? List.of() : List.of(1));
    }

    private Object claimUntilDecided(WriteSession session) {
        try {
            return claim(session, 1);
        } catch (DatabaseException e) {
            return e.kind() == DatabaseException.Kind.CONFLICT && session.rollback() ? claimUntilDecided(session) : e;
        }
    }

    @Test
    void aClaimReturnsTheRetentionCutoff() throws DatabaseException, SQLException {
        WriteSession session = session(Mode.STATEMENTS, true);
        LocalDate today = LocalDate.ofInstant(scheduler().instant(), ZoneOffset.UTC);
        SortedMap<EventId, Optional<LocalDate>> ids = ids(1);
        ids.replaceAll((id, none) -> Optional.of(today));

        LocalDate cutoff = session.transactionStarter()
                .insertMissing(noOffsets(), ids, Attempt.ALONE)
                .cutoff()
                .orElseThrow();

        // midnight may have passed since the session was opened
        assertThat(cutoff.plusDays(Setup.RETENTION_DAYS)).isBetween(today.minusDays(1), today);
    }

    /**
     * Begins the transaction of a new task that has read from one offset to another. Returns where it has to go back
     * to.
     */
    private List<Long> storeOffset(WriteSession session, long begin, long next) throws DatabaseException, SQLException {
        PendingRecords<String> records = new PendingRecords<>("event");
        records.assign(PARTITION);
        PartitionAssignment assignment = records.deliver(Event.valid(1, 1).record(begin, Mode.STATEMENTS))
                .assignment();
        JdbcOffsetStore<String> store = newStore();
        store.offsetsChanged(Map.of(assignment, new AssignmentOffsets(begin, next, next, next)), List.of());
        OffsetUpdates updates = store.updatesFor(List.of());
        session.transactionStarter().insertMissing(Optional.of(updates), ids(), BATCH);
        updates.verify();
        return assignment.requestedRewind().map(Rewind::newOffset).stream().toList();
    }

    @Test
    void storesRisingOffsetWithTransaction() throws DatabaseException, SQLException {
        WriteSession session = session();
        assertThat(storeOffset(session, 0, 5)).isEmpty();
        session.commit();
        assertThat(storeOffset(session, 0, 3)).isEmpty();
        session.commit();
        assertThat(storeOffset(session, 5, 7)).isEmpty();
        session.rollback();

        assertThat(session.changeToken()).hasValue("5");
        assertThat(storeOffset(session, 7, 9)).containsExactly(5L);
    }

    @Test
    void whereAPartitionBeginsIsWrittenOnce() throws DatabaseException, SQLException {
        WriteSession session = session();
        OffsetsTable.Start first = new OffsetsTable.Start(7, 1_700_000_000_000L);
        claim(session, 1);

        session.partitionStartRows().store(PARTITION, " (claims begin)", first);
        session.partitionStartRows().store(PARTITION, " (claims begin)", new OffsetsTable.Start(9, 1_800_000_000_000L));

        assertThat(session.partitionStartRows().read(" (claims begin)")).containsExactly(Map.entry(PARTITION, first));
        assertThat(session.partitionStartRows().read(" (first record)")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"BREAKS_CHECK, 0, INVALID_DATA", "VALID, 100, MISSING_REFERENCE"})
    void aRefusedRowFailsItsWholeTransaction(String kind, int parent, FailureCause cause) throws DatabaseException {
        WriteSession session = session();
        claim(session, 1, 2);

        assertThatThrownBy(
                        () -> run(session, Event.valid(1, 1), new Event(2, 0, 2, Event.Kind.valueOf(kind), parent, 0)))
                .isInstanceOfSatisfying(
                        DatabaseException.class, e -> assertThat(e.reason()).isEqualTo(cause));

        assertThat(session.rollback()).isTrue();
        assertThat(claim(session, 1, 2)).containsExactly(1, 2);
        session.commit();
        assertThat(n(1)).isZero();
    }

    private static HeldRow held(HeldKey key, int position, int n, State state) {
        Optional<String> id = Optional.of(Event.valid(n, 0).id().toString()).filter(any -> n > 0);
        return new HeldRow(key, position, 0, 10 + position, id, state, false, 1_700_000_000_000L);
    }

    private WriteSession sessionWithHolds(HeldRow... rows) throws DatabaseException, SQLException {
        WriteSession session = session(Mode.STATEMENTS, false, true);
        session.transactionStarter().begin(noOffsets(), Attempt.ALONE);
        session.heldRows().orElseThrow().insert(List.of(rows));
        return session;
    }

    @Test
    void findsFirstOpenRowsLastRowAndRowsAtOffsets() throws DatabaseException, SQLException {
        HeldRow[] rows = IntStream.range(0, 7)
                .mapToObj(position -> held(KEY, position, position, position == 0 ? State.CLOSED : State.WAITING))
                .toArray(HeldRow[]::new);
        sessionWithHolds(rows).commit();
        HeldRows table = sessionWithHolds(held(new HeldKey(Event.TOPIC, 8), 1, 9, State.REJECTED))
                .heldRows()
                .orElseThrow();

        assertThat(table.find(List.of(new HeldRows.Lookup(KEY, 2, 14, 14))))
                .containsOnly(rows[1], rows[2], rows[4], rows[6]);
        assertThat(table.find(List.of(new HeldRows.Lookup(KEY, 0, 10, 11)))).containsOnly(rows[0], rows[1], rows[6]);
        assertThat(table.notClosed())
                .filteredOn(row -> row.key().equals(KEY))
                .containsExactlyElementsOf(List.of(rows).subList(1, 7));
    }

    @Test
    void releasesHeldRowByCommittedClaim() throws DatabaseException, SQLException {
        List<HeldRow> rows = List.of(
                held(KEY, 1, 1, State.REJECTED), held(KEY, 2, 0, State.WAITING), held(KEY, 3, 3, State.WAITING));
        HeldRows table = sessionWithHolds().heldRows().orElseThrow();
        WriteSession repair = session();
        claim(repair, 1);
        assertThat(table.released(rows)).isEmpty();

        repair.commit();

        assertThat(table.released(rows)).containsExactly(rows.get(0));
    }

    @Test
    void refusesTakenPositionAndRollsBackHeldRows() throws DatabaseException, SQLException {
        HeldRow head = held(KEY, 1, 1, State.REJECTED);
        sessionWithHolds(head).commit();
        WriteSession session = sessionWithHolds(held(KEY, 2, 2, State.WAITING));

        assertThatThrownBy(() -> session.heldRows().orElseThrow().insert(List.of(held(KEY, 1, 3, State.WAITING))))
                .isInstanceOfSatisfying(
                        SQLException.class,
                        e -> assertThat(SqlStateClassifier.causeOf(
                                        config.connection().database().kind(), e))
                                .isEqualTo(FailureCause.DUPLICATE_KEY));

        session.rollback();
        assertThat(sessionWithHolds().heldRows().orElseThrow().notClosed()).containsExactly(head);
    }

    @Test
    void changesHeldRowsButReopensNoneAndSparesNewRowAtOldPosition() throws DatabaseException, SQLException {
        HeldRow closed = held(KEY, 1, 0, State.CLOSED);
        HeldRow changed = held(KEY, 2, 0, State.WAITING);
        HeldRow deleted = held(KEY, 3, 3, State.WAITING);
        HeldRow spared = held(KEY, 4, 4, State.WAITING);
        HeldRow gone = new HeldRow(KEY, 4, 0, 1, Optional.empty(), State.WAITING, false, 0);
        HeldRows table =
                sessionWithHolds(closed, changed, deleted, spared).heldRows().orElseThrow();

        table.setState(closed, State.REJECTED);
        table.setState(changed, State.REJECTED);
        table.setEventId(changed, deleted.eventId().orElseThrow());
        table.markReported(List.of(changed, gone));
        table.delete(List.of(deleted, gone));

        assertThat(table.notClosed())
                .containsExactly(
                        new HeldRow(KEY, 2, 0, 12, deleted.eventId(), State.REJECTED, true, changed.heldAt()), spared);
    }

    private List<Outcome> write(WriteSession session, Event... events) throws DatabaseException {
        List<Change> changes = convert(Mode.VERSIONS, events);
        session.changes().prepare(changes);
        session.transactionStarter().begin(noOffsets(), attempt(events));
        List<Outcome> outcomes = session.changes().write(changes, attempt(events));
        session.commit();
        return outcomes;
    }

    @Test
    void onlyANewerVersionIsWrittenAndThatOfADeletedRowIsKept() throws DatabaseException {
        WriteSession session = session(Mode.VERSIONS, false);
        assertThat(write(session, Event.valid(2, 11), Event.valid(2, 12))).containsOnly(Outcome.APPLIED);

        assertThat(write(
                        session,
                        Event.valid(1, 11),
                        Event.valid(2, 11),
                        new Event(5, 0, 12, Event.Kind.DELETION, 0, 0)))
                .containsExactly(Outcome.STALE, Outcome.DUPLICATE, Outcome.APPLIED);
        assertThat(write(session(Mode.VERSIONS, false), Event.valid(4, 12), Event.valid(3, 11)))
                .containsExactly(Outcome.STALE, Outcome.APPLIED);

        assertThat(List.of(n(11), n(12))).containsExactly(3, 0);
    }
}
