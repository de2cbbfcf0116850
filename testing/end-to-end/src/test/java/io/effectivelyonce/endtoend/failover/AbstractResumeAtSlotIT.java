package io.effectivelyonce.endtoend.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.effectivelyonce.endtoend.Checkout;
import io.effectivelyonce.endtoend.Folder;
import io.effectivelyonce.localstack.LocalStack;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;

/**
 * Tests the snapshot mode resume_at_slot. In each failover, a connector with the mode initial reads the same outbox,
 * and loses events. The gap is the part of the new primary's log that lies below the stored offset.
 */
@Tag("compatibility")
abstract class AbstractResumeAtSlotIT {
    private static final int GAP_BYTES = 2_000_000;
    private static final Map<String, String> HEARTBEATS = Map.of("heartbeat.interval.ms", "500");
    private static final Map<String, String> NO_HEARTBEATS = Map.of("heartbeat.interval.ms", "0");

    FailoverDatabase database;

    private final List<OutboxReader> readers = new ArrayList<>();
    private OutboxReader initial;
    private OutboxReader resuming;
    private long endOfGap;

    /** The stack with the worker and the broker. */
    abstract LocalStack stack();

    @BeforeEach
    void startDatabase(TestInfo test) throws Exception {
        String folder = getClass().getSimpleName() + "-"
                + test.getTestMethod().orElseThrow().getName();
        database = new FailoverDatabase(
                Folder.emptied(Checkout.find().target().resolve("tests").resolve(folder)));
        database.insertEvents(1, 2);
    }

    @AfterEach
    void stopDatabase() {
        try {
            readers.forEach(OutboxReader::close);
        } finally {
            database.close();
        }
    }

    @Test
    void followsPromotedStandby() throws Exception {
        startBoth(HEARTBEATS);
        database.copyToStandby();
        crashPrimary();

        database.connectClients();
        database.insertEvents(3, 8);
        resuming.eventsUpTo(8);

        assertOnlyInitialLosesEvents();
    }

    @Test
    @Tag("slow")
    void followsRestoredDisk() throws Exception {
        startBoth(HEARTBEATS);
        database.copyDisk();
        crashPrimary();

        database.insertEvents(3, 8);
        database.connectClients();
        resuming.eventsUpTo(8);

        assertOnlyInitialLosesEvents();
    }

    @Test
    @Tag("slow")
    void followsLogThatPassedOffset() throws Exception {
        startBoth(NO_HEARTBEATS);
        database.copyToStandby();
        crashPrimary();

        // One of these transactions gets the id of the offset's transaction.
        database.insertEvents(3, 8);
        for (int transaction = 0; transaction < 50; transaction++) {
            database.shop().run("select pg_logical_emit_message(true, 'heartbeat', '')");
        }
        database.advanceLogPast(endOfGap);
        database.connectClients();

        assertOnlyInitialLosesEvents();
    }

    /** The task fails at the first row of the gap, and so stops while the old primary's offset is still stored. */
    @Test
    void restartsInsideGap() throws Exception {
        startBoth(NO_HEARTBEATS);
        database.copyToStandby();
        crashPrimary();
        database.shop().run("insert into outbox values (default, 'order', 'o-1', 'Changed', -3, '3')");
        database.insertEvents(4, 5);
        database.connectClients();

        assertThat(resuming.awaitFailure()).contains("version");
        resuming.stop();
        resuming.unset("transforms.outbox.table.field.event.version");
        resuming.resume();
        database.awaitTrue("select bool_and(active) from pg_replication_slots");
        database.restart();
        database.insertEvents(6, 8);

        assertOnlyInitialLosesEvents();
    }

    @Test
    void restartsWithoutRepeats() throws Exception {
        resuming = start(NO_HEARTBEATS);

        // The stored offset is in turn that of a snapshot, of the first row, of a later row, and of a heartbeat.
        restartAndPublish(3, 3, NO_HEARTBEATS);
        restartAndPublish(4, 8, NO_HEARTBEATS);
        restartAndPublish(9, 12, HEARTBEATS);
        database.awaitTrue(
                "select confirmed_flush_lsn - '0/0' > " + database.logPosition() + " from pg_replication_slots");
        restartAndPublish(13, 13, HEARTBEATS);

        assertThat(resuming.eventsUpTo(13))
                .isEqualTo(IntStream.rangeClosed(1, 13).boxed().toList());
    }

    /** These are more starts than the mode allows searches for one offset without streaming. */
    @Test
    @Tag("slow") // CI restarts the connector in restartsWithoutRepeats.
    void restartsOftenAtOneOffset() throws Exception {
        stopAfterThirdEvent();

        for (int start = 0; start < 3; start++) {
            database.awaitTrue("select not active from pg_replication_slots");
            resuming.resume();
            database.awaitTrue(
                    "select count(*) = 1 from pg_replication_slots join pg_stat_replication on pid = active_pid");
            resuming.stop();
        }
        database.insertEvents(4, 4);
        resuming.resume();

        assertThat(resuming.eventsUpTo(4)).containsExactly(1, 2, 3, 4);
    }

    private void restartAndPublish(int first, int last, Map<String, String> options) throws Exception {
        resuming.stop();
        resuming.set(options);
        resuming.resume();
        database.insertEvents(first, last);
        resuming.eventsUpTo(last);
    }

    @Test
    void repeatsIfUndecided() throws Exception {
        stopAfterThirdEvent();

        database.shop().run("alter function pg_logical_slot_peek_binary_changes rename to unavailable");
        database.insertEvents(4, 4);
        resuming.resume();

        assertThat(resuming.eventsUpTo(4)).containsExactly(1, 2, 3, 3, 4);
    }

    @Test
    void searchesWithoutTimeLimits() throws Exception {
        String limits = "from pg_settings where name in ('statement_timeout', 'transaction_timeout')";
        for (String limit : database.shop().rows("select name " + limits)) {
            database.shop().run("alter role current_user set " + limit + " = '1h'");
        }
        stopAfterThirdEvent();

        // The search fails if it has a limit, as a long search would.
        runInEachSearch("select 1 / (count(*) = 0)::int " + limits + " and setting <> '0'");
        database.insertEvents(4, 4);
        resuming.resume();

        assertThat(resuming.eventsUpTo(4)).containsExactly(1, 2, 3, 4);
    }

    @Test
    @Tag("slow") // CI lets a search fail in repeatsIfUndecided.
    void repeatsIfSearchesAreCut() throws Exception {
        stopAfterThirdEvent();

        // A proxy closes these idle connections during a long search.
        runInEachSearch(
                "select pg_terminate_backend(pid) from pg_stat_activity where application_name = 'Debezium General'");
        database.insertEvents(4, 4);
        resuming.resume();

        assertThat(resuming.eventsUpTo(4)).containsExactly(1, 2, 3, 3, 4);
    }

    /** The slot stays before the third event, because the mode confirms no task's first offset. */
    private void stopAfterThirdEvent() throws Exception {
        resuming = start(NO_HEARTBEATS);
        database.insertEvents(3, 3);
        resuming.eventsUpTo(3);
        resuming.stop();
    }

    private void runInEachSearch(String query) throws Exception {
        database.shop().run("alter function pg_logical_slot_peek_binary_changes rename to peek", """
                create function pg_logical_slot_peek_binary_changes(name, pg_lsn, int, variadic text[])
                returns table (lsn pg_lsn, xid xid, data bytea) language sql
                as $$ %s; select * from peek($1, $2, $3, variadic $4) $$""".formatted(query));
    }

    @Test
    void failsWithoutSlot() throws Exception {
        resuming = start(HEARTBEATS);
        resuming.stop();
        database.awaitTrue("select not active from pg_replication_slots");

        database.shop().run("select pg_drop_replication_slot(slot_name) from pg_replication_slots");
        resuming.resume();

        assertThat(resuming.awaitFailure()).contains("no longer available on the server");
        assertThat(database.shop().rows("select 1 from pg_replication_slots")).isEmpty();
    }

    /** Returns when the connector has stored the offset of its snapshot. */
    OutboxReader start(Map<String, String> options) {
        return start(Map.of(), options);
    }

    private OutboxReader start(Map<String, String> mode, Map<String, String> more) {
        Map<String, String> options = new HashMap<>(database.options());
        options.put("exactly.once.support", "requested");
        options.putAll(mode);
        options.putAll(more);
        OutboxReader reader = new OutboxReader(stack(), options);
        readers.add(reader);
        reader.eventsUpTo(2);
        reader.awaitOffsetAfter(0);
        return reader;
    }

    private void startBoth(Map<String, String> options) {
        initial = start(Map.of("snapshot.mode", "initial"), options);
        resuming = start(options);
    }

    /** The events 98 and 99 are published, but only the old primary has them. */
    private void crashPrimary() throws Exception {
        long lost = database.logPosition() + GAP_BYTES;
        database.advanceLogPast(lost);
        database.insertEvents(98, 99);
        for (OutboxReader reader : readers) {
            reader.eventsUpTo(99);
            reader.awaitOffsetAfter(lost);
        }
        // Heartbeats can still move the offsets a little.
        endOfGap = database.logPosition() + GAP_BYTES;
        database.failOver();
    }

    private void assertOnlyInitialLosesEvents() throws Exception {
        database.advanceLogPast(endOfGap);
        database.insertEvents(9, 9);

        assertThat(resuming.eventsUpTo(9).stream().distinct()).containsExactly(1, 2, 98, 99, 3, 4, 5, 6, 7, 8, 9);
        assertThat(initial.eventsUpTo(9).stream().distinct()).containsExactly(1, 2, 98, 99, 9);
    }
}
