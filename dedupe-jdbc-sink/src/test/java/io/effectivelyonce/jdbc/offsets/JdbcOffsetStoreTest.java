package io.effectivelyonce.jdbc.offsets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.effectivelyonce.jdbc.SteppedClock;
import io.effectivelyonce.jdbc.offsets.OffsetUpdates.Decision;
import io.effectivelyonce.sink.AssignmentOffsets;
import io.effectivelyonce.sink.PartitionAssignment;
import io.effectivelyonce.sink.PendingRecord;
import io.effectivelyonce.sink.Rewind;
import io.effectivelyonce.sink.Rewind.Reason;
import io.effectivelyonce.sink.testing.PendingRecords;
import io.effectivelyonce.sink.testing.SinkRecords;
import java.lang.reflect.Proxy;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Three records from offset 10, and their offsets in the offsets table. */
class JdbcOffsetStoreTest {
    private final SteppedClock clock = new SteppedClock(Duration.ZERO);
    private final JdbcOffsetStore<String> store = new JdbcOffsetStore<>(clock, CheckpointPolicy.NONE, () -> {});
    private final PendingRecords<String> records = new PendingRecords<>("event");
    private List<PendingRecord<String>> delivered;
    private PartitionAssignment assignment;

    @BeforeEach
    void deliverThreeRecords() {
        records.assign(SinkRecords.PARTITION);
        SinkRecords orders = SinkRecords.topic("orders").offset(10);
        delivered = List.of(
                records.deliver(orders.value("a")),
                records.deliver(orders.value("b")),
                records.deliver(orders.value("c")));
        assignment = delivered.get(0).assignment();
        store.offsetsChanged(Map.of(assignment, new AssignmentOffsets(10, 10, 13, 13)), delivered);
    }

    /** The offsets of a transaction with these records, if the table contains this offset; null for no row. */
    private OffsetUpdates updates(List<PendingRecord<String>> with, Long held) throws SQLException {
        OffsetUpdates updates = store.updatesFor(with);
        updates.read(rows(held));
        return updates;
    }

    private static ResultSet rows(Long offset) {
        Iterator<Long> rows =
                offset == null ? List.<Long>of().iterator() : List.of(offset).iterator();
        return (ResultSet) Proxy.newProxyInstance(
                JdbcOffsetStoreTest.class.getClassLoader(),
                new Class<?>[] {ResultSet.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "next" -> rows.hasNext();
                    case "getString" -> "orders";
                    case "getInt" -> 0;
                    case "getLong" -> (int) arguments[0] == 3 ? rows.next() : 0L;
                    default -> throw new UnsupportedOperationException(method.getName());
                });
    }

    @Test
    void anOffsetIsStoredOnlyWithTheCommitAndPassesNoPendingRecord() throws SQLException {
        OffsetUpdates updates = updates(List.of(delivered.get(0), delivered.get(2)), null);
        assertThat(store.verify(updates)).isEqualTo(Decision.CONTINUE);
        assertThat(store.storedOffset(assignment)).isEmpty();
        store.committed(updates, List.of(delivered.get(0), delivered.get(2)));
        assertThat(store.storedOffset(assignment)).hasValue(11);
    }

    @Test
    void aLowerOffsetInTheTableRewindsTheTask() throws SQLException {
        OffsetUpdates first = updates(delivered.subList(0, 2), 10L);
        assertThat(store.verify(first)).isEqualTo(Decision.CONTINUE);
        store.committed(first, delivered.subList(0, 2));
        assertThat(store.verify(updates(delivered.subList(2, 3), 10L))).isEqualTo(Decision.REPEAT);
        assertThat(assignment.requestedRewind()).contains(Rewind.toStored(Reason.LOST_COMMITS, 10, 12));
    }

    @Test
    void findsLossAgainAfterAnotherRewind() throws SQLException {
        OffsetUpdates late = updates(delivered, 5L);
        records.readAgain(delivered.get(0));
        assertThat(store.verify(late)).isEqualTo(Decision.REPEAT);

        PendingRecord<String> again = records.deliver(delivered.get(0).record());
        store.offsetsChanged(Map.of(again.assignment(), new AssignmentOffsets(10, 10, 11, 11)), List.of(again));

        assertThat(store.verify(updates(List.of(again), 5L))).isEqualTo(Decision.REPEAT);
        assertThat(again.assignment().requestedRewind()).contains(Rewind.toStored(Reason.GAP, 5, 10));
    }

    @Test
    void requiresQuietRowAfterMinute() throws SQLException {
        OffsetUpdates first = updates(delivered, null);
        clock.skip(Duration.ofSeconds(10));
        store.committed(first, delivered);
        for (int seconds : List.of(20, 30, 10)) {
            clock.skip(Duration.ofSeconds(seconds));
            store.verify(updates(List.of(), 13L));
        }

        store.checkAllNext();
        assertThatThrownBy(updates(List.of(), null)::requireEstablishedRows).hasMessageContaining("orders-0");
    }

    @Test
    void rewindsYoungRowAfterLongOutage() throws Exception {
        store.committed(updates(delivered, null), delivered);
        clock.skip(Duration.ofHours(1));

        OffsetUpdates check = updates(List.of(), null);
        check.requireEstablishedRows();
        check.verify();

        assertThat(assignment.requestedRewind()).contains(Rewind.toStored(Reason.LOST_COMMITS, 10, 13));
    }

    @Test
    void aRevokedPartitionIsRemoved() {
        assertThat(store.hasUpdates()).isTrue();
        records.revoke(SinkRecords.PARTITION);
        assertThat(store.hasUpdates()).isFalse();
        assertThat(store.storedOffset(assignment)).isEmpty();
    }
}
