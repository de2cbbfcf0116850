package io.effectivelyonce.delivery.table;

import static io.effectivelyonce.sink.simulation.SimulatedScheduler.SECOND;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.FailureCause;
import io.effectivelyonce.sink.simulation.History;
import io.effectivelyonce.sink.simulation.SimulatedScheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The database of the delivery table, on the virtual clock. It is in this package because the shipped types of the
 * table aren't public.
 */
public final class SimulatedDatabase {
    /** What can happen to the next transaction. */
    public enum Mishap {
        /** It commits, and its response comes late. */
        SLOW_RESPONSE,
        /** It commits, and the connection is lost before the response. */
        LOST_RESPONSE,
        /** The connection is lost, and the transaction commits later all the same. */
        LATE_COMMIT
    }

    /** Is told what the table has committed. */
    public interface Observer {
        /** A task has got an attempt, and no other gets one before this virtual time. */
        default void claimed(String task, String event, long leaseEnd) {}

        default void recorded(String event, RequestStatus status) {}
    }

    private record Armed(Mishap mishap, long nanos) {}

    private final SimulatedScheduler scheduler;
    private final History history;
    private final Observer observer;
    private final SimulatedScheduler.Jvm server = new SimulatedScheduler.Jvm();
    private final MemoryTable table = new MemoryTable();
    private final Deque<Armed> armed = new ArrayDeque<>();

    /** The rows before each commit that the standby may lack, the newest first. */
    private final Deque<Map<String, MemoryTable.Stored>> beforeCommits = new ArrayDeque<>();

    private long downUntil;
    private int failovers;

    public SimulatedDatabase(SimulatedScheduler scheduler, History history, Observer observer) {
        this.scheduler = scheduler;
        this.history = history;
        this.observer = observer;
    }

    public void arm(Mishap mishap, long nanos) {
        armed.add(new Armed(mishap, nanos));
    }

    public void goDown(long nanos) {
        downUntil = Math.max(downUntil, scheduler.now() + nanos);
    }

    /** Switches to a standby that lacks the last commits. Returns the events whose rows have changed by that. */
    public Set<String> failOver(int lostCommits) {
        Map<String, MemoryTable.Stored> onStandby = new TreeMap<>(table.rows);
        for (int lost = 0; lost < lostCommits && !beforeCommits.isEmpty(); lost++) {
            onStandby = beforeCommits.removeFirst();
            history.note("database", "loses a commit", "");
        }
        Set<String> changed = new TreeSet<>();
        for (Map.Entry<String, MemoryTable.Stored> row : table.rows.entrySet()) {
            if (!row.getValue().equals(onStandby.get(row.getKey()))) {
                changed.add(row.getKey());
            }
        }
        table.rows.clear();
        table.rows.putAll(onStandby);
        beforeCommits.clear();
        failovers++;
        return changed;
    }

    public Optional<RequestStatus> status(String event) {
        return Optional.ofNullable(table.rows.get(event))
                .map(stored -> stored.row().status());
    }

    /** Sets the status of a row, as an operator does. */
    public void decide(String event, RequestStatus status) {
        table.decide(event, status, time());
        beforeCommits.clear();
    }

    private Instant time() {
        return SimulatedScheduler.BEGIN.plusNanos(scheduler.now());
    }

    public TableConnection connect(String task, boolean resendsRejected) {
        return new Session(task, resendsRejected);
    }

    private final class Session extends TableConnection {
        private final String task;
        private final boolean resendsRejected;
        private boolean isCut;

        Session(String task, boolean resendsRejected) {
            this.task = task;
            this.resendsRejected = resendsRejected;
        }

        @Override
        DeliveryTable.Written write(TableWork work, Duration lease) throws DatabaseException {
            int primary = failovers;
            travel(primary);
            if (work.readOnly()) {
                DeliveryTable.Written read = table.copyFor(work).write(work, lease, resendsRejected, time());
                travel(failovers);
                return read;
            }
            Armed next = armed.poll();
            Mishap mishap = next == null ? null : next.mishap();
            if (mishap == Mishap.LATE_COMMIT) {
                scheduler.start(server, () -> {
                    scheduler.sleep(next.nanos());
                    if (primary == failovers) {
                        history.note(task, "commits late", "");
                        commit(work, lease);
                    }
                });
                throw lostConnection();
            }
            DeliveryTable.Written written = commit(work, lease);
            if (mishap == Mishap.LOST_RESPONSE) {
                history.note(task, "loses the response to a commit", "");
                throw lostConnection();
            }
            if (mishap == Mishap.SLOW_RESPONSE) {
                scheduler.await(() -> isCut, next.nanos());
            }
            travel(failovers); // a response that is on its way outlives its server
            return written;
        }

        private void travel(int primary) throws DatabaseException {
            history.step();
            scheduler.sleep(scheduler.random().nextLong(SECOND / 200));
            if (isCut || scheduler.now() < downUntil || primary != failovers) {
                throw lostConnection();
            }
        }

        private DatabaseException lostConnection() {
            return new DatabaseException(FailureCause.UNAVAILABLE, "08006", "the connection is lost");
        }

        private DeliveryTable.Written commit(TableWork work, Duration lease) {
            beforeCommits.addFirst(new TreeMap<>(table.rows));
            DeliveryTable.Written written = table.write(work, lease, resendsRejected, time());
            for (TableWork.Result result : work.results()) {
                String event = result.attempt().eventId();
                boolean counts = written.results().containsKey(event);
                history.note(task, counts ? "records" : "can't record", List.of(event, result.status()));
                if (counts) {
                    observer.recorded(event, result.status());
                }
            }
            for (TableWork.ClaimRequest request : work.claimRequests()) {
                String event = request.attempt().eventId();
                ClaimResponse answer = written.answers().get(event);
                if (answer instanceof ClaimResponse.Given given) {
                    String what = given.doubt().isPresent() ? "claims a request in doubt" : "claims";
                    history.note(task, what, List.of(event, given.attemptNumber()));
                    observer.claimed(task, event, scheduler.now() + lease.toNanos());
                } else {
                    history.note(
                            task, "finds a row that is " + answer.getClass().getSimpleName(), event);
                }
            }
            return written;
        }

        @Override
        Duration untilCleanup() {
            return Duration.ofHours(1);
        }

        @Override
        void purgeExpired() {
            // The simulated table has no retention.
        }

        @Override
        void close() {
            // There is no connection to close.
        }

        @Override
        void cut() {
            isCut = true;
        }
    }
}
