package io.effectivelyonce.jdbc.simulation;

import io.effectivelyonce.sink.inspect.HeldKey;
import io.effectivelyonce.sink.simulation.History;
import io.effectivelyonce.sink.simulation.SimulatedScheduler;
import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.TopicPartition;

/**
 * A database of keys and values that behaves like PostgreSQL at READ COMMITTED: with row locks, deadlocks, time limits,
 * and a log whose end a failover loses. {@link SessionContract} holds it and the real servers to the same behaviour.
 */
final class MemoryDatabase {
    static final long SECOND = SimulatedScheduler.SECOND;
    static final ServerError LOST = new ServerError("08006", "");
    static final ServerError DUPLICATE = new ServerError("23505", "nkey");
    static final ServerError TIMEOUT = new ServerError("57014", "");

    private static final ServerError DEADLOCK = new ServerError("40P01", "");
    private static final ServerError LOCK_TIMEOUT = new ServerError("55P03", "");
    private static final long IDLE_IN_TRANSACTION = 3 * SECOND;
    private static final String TURN = "the consumer's turn";

    /** Sees the writes of each transaction that is committed. */
    interface Observer {
        /** A client is about to send COMMIT. */
        default void sending(SimulatedScheduler.Jvm client, Map<Object, Object> writes) {}

        /** The writes are about to become visible. */
        default void committing(Map<Object, Object> writes) {}

        /** All commits so far are as safe as the server promises: if there is a synchronous standby, it has them. */
        default void safe() {}

        /** A client asks for the held records of these keys, or for all of them if the list is empty. */
        default void readingHolds(List<HeldKey> keys) {}
    }

    private final SimulatedScheduler scheduler;
    private final History history;
    private final SimulatedScheduler.Jvm server = new SimulatedScheduler.Jvm();
    private final Observer observer;
    private final Map<Object, Object> rows = new HashMap<>();
    private final List<Client> clients = new ArrayList<>();

    /** For each commit that a failover may lose, the values that it has replaced. */
    private final Deque<Map<Object, Object>> undo = new ArrayDeque<>();

    private final Map<Object, Long> offsetsCreated = new HashMap<>();

    /** Faults that wait for a request that they can hit. */
    private final Set<Fault.Kind> armed = EnumSet.noneOf(Fault.Kind.class);

    /** How many of the latest commits are not flushed. */
    private int unflushed;

    private long downUntil;

    long lockWait = SECOND;

    /** Whether a COMMIT waits for a synchronous standby. */
    boolean hasStandby;

    long standbyBehindUntil;

    /** How many requests the server has kept waiting. */
    int delays;

    int failovers;

    MemoryDatabase(SimulatedScheduler scheduler, History history, Observer observer) {
        this.scheduler = scheduler;
        this.history = history;
        this.observer = observer;
    }

    /** The committed value; null if there is none. */
    Object get(Object key) {
        return rows.get(key);
    }

    Map<Object, Object> rows() {
        return rows;
    }

    void arm(Fault.Kind fault) {
        armed.add(fault);
    }

    void disarm() {
        armed.clear();
    }

    boolean takeFault(Fault.Kind fault) {
        return armed.remove(fault);
    }

    boolean isDown() {
        return scheduler.now() < downUntil;
    }

    private boolean isStandbyBehind() {
        return hasStandby && scheduler.now() < standbyBehindUntil;
    }

    void goDown(long nanos) {
        downUntil = scheduler.now() + nanos;
        List.copyOf(clients).forEach(Client::terminate);
    }

    /**
     * Returns the keys that the lost commits had written. With a synchronous standby, exactly those are lost that it
     * lacks.
     *
     * @param pooled whether connections without a transaction stay open
     */
    List<Object> failOver(int lostCommits, boolean pooled) {
        List.copyOf(clients).stream()
                .filter(client -> !pooled || client.inTransaction)
                .forEach(Client::terminate);
        standbyBehindUntil = 0;
        failovers++;
        return lose(hasStandby ? undo.size() : Math.max(lostCommits, unflushed));
    }

    /** What a crash loses; empty if nothing. With a synchronous standby, only a failover loses commits here. */
    Optional<List<Object>> loseUnflushed() {
        if (hasStandby || unflushed == 0) {
            return Optional.empty();
        }
        history.note("database", "loses what is not flushed", unflushed);
        return Optional.of(lose(unflushed));
    }

    private List<Object> lose(int commits) {
        unflushed = 0;
        List<Object> lost = new ArrayList<>();
        for (int i = 0; i < commits && !undo.isEmpty() && !hasCreatedOldOffset(undo.peek()); i++) {
            history.note("database", "loses a commit", undo.peek().keySet());
            lost.addAll(undo.peek().keySet());
            undo.pop().forEach(this::store);
        }
        return lost;
    }

    /** No standby lacks a row of the offsets table for a minute. The task would take that for an operator's mistake. */
    private boolean hasCreatedOldOffset(Map<Object, Object> replaced) {
        return replaced.keySet().stream()
                .anyMatch(key -> replaced.get(key) == null
                        && scheduler.now() - offsetsCreated.getOrDefault(key, scheduler.now()) >= 60 * SECOND);
    }

    /** The standby has caught up. */
    void replicate() {
        undo.clear();
        unflushed = 0;
        observer.safe();
    }

    /** Closes the connections of a process that has died. */
    void disconnect(SimulatedScheduler.Jvm jvm) {
        List.copyOf(clients).stream().filter(client -> client.jvm == jvm).forEach(client -> {
            if (!client.writes.isEmpty()) {
                client.note("dies with uncommitted writes");
            }
            client.close();
        });
    }

    private Object store(Object key, Object value) {
        if (key instanceof TopicPartition row && !row.topic().contains(" (") && !rows.containsKey(key)) {
            offsetsCreated.put(key, scheduler.now());
        }
        return value == null ? rows.remove(key) : rows.put(key, value);
    }

    Client connect(String name, SimulatedScheduler.Jvm jvm) {
        Client client = new Client(name, jvm);
        clients.add(client);
        return client;
    }

    /** The work of the server for one message. */
    interface Request<T> {
        T run() throws SQLException;
    }

    /** The work of the server for a message that commits by itself. */
    interface Block {
        int run(Client server) throws SQLException;
    }

    /** A connection and its transaction. */
    final class Client {
        private final String name;
        private final SimulatedScheduler.Jvm jvm;
        private final Map<Object, Object> writes = new LinkedHashMap<>();

        /** Each with whether it is exclusive. */
        private final Map<Object, Boolean> locks = new HashMap<>();

        private Object wanted;
        private boolean wantsExclusive;
        private boolean inTransaction;
        private boolean aborted;
        private boolean committing;
        private boolean cancelled;
        private boolean closed;
        private boolean knownClosed;
        private long activeUntil;

        /** Runs the latest block of this client. */
        private Client backend;

        private Client(String name, SimulatedScheduler.Jvm jvm) {
            this.name = name;
            this.jvm = jvm;
        }

        /** One round trip. Other threads run, and faults come, before and after the server's work. */
        <T> T send(String what, Object detail, Request<T> request) throws SQLException {
            travel();
            try {
                if (isDown() || takeFault(Fault.Kind.LOST_CONNECTION)) {
                    close();
                }
                requireOpen();
                inTransaction = true;
                T answer = request.run();
                history.note(name, what, detail);
                travel();
                requireOpen();
                return answer;
            } catch (SQLException e) {
                history.note(name, "fails with " + e.getSQLState(), what);
                endTransaction();
                aborted = true;
                throw e;
            }
        }

        /**
         * Commits without a flush, and lets the server run the block. It finishes that even if this client has gone.
         */
        int sendBlock(Block block) throws SQLException {
            return send("runs a loop", "", () -> {
                commitWithoutFlush();
                Client running = connect(name + "'s loop", server);
                running.inTransaction = true;
                backend = running;
                AtomicReference<Object> result = new AtomicReference<>();
                scheduler.start(server, () -> {
                    try {
                        running.requireOpen();
                        result.set(block.run(running));
                    } catch (SQLException e) {
                        result.set(e);
                    }
                    running.close();
                });
                if (takeFault(Fault.Kind.LOST_COMMIT_ANSWER)) {
                    note("leaves its loop running");
                    close();
                }
                scheduler.await(() -> closed || result.get() != null, 600 * SECOND);
                requireOpen();
                if (result.get() instanceof SQLException failure) {
                    throw failure;
                }
                return (Integer) result.get();
            });
        }

        /** The next transaction begins at once. Now and then the server flushes its log by itself. */
        void commitWithoutFlush() {
            unflushed += writes.isEmpty() ? 0 : 1;
            publish();
            if (!hasStandby && scheduler.random().nextInt(8) == 0) {
                unflushed = 0;
                observer.safe();
            }
            undo();
        }

        /** Drops the writes and the locks. The next transaction begins at once. */
        void undo() {
            writes.clear();
            locks.clear();
        }

        Observer observer() {
            return observer;
        }

        SimulatedScheduler scheduler() {
            return scheduler;
        }

        void note(String what) {
            history.note(name, what, "");
        }

        private void travel() {
            scheduler.checkAlive();
            history.step();
            activeUntil = scheduler.now();
            // mostly a millisecond or two, but sometimes long enough for all others to overtake
            scheduler.sleep(
                    scheduler.random().nextLong(scheduler.random().nextInt(30) == 0 ? SECOND / 5 : SECOND / 500));
        }

        private void requireOpen() throws SQLException {
            knownClosed = closed;
            if (closed) {
                throw LOST.exception();
            }
        }

        /** Keeps the server busy. */
        void work(long nanos) throws SQLException {
            delays++;
            activeUntil = scheduler.now() + nanos;
            scheduler.await(() -> closed, nanos);
            requireOpen();
        }

        Object read(Object key) {
            return writes.getOrDefault(key, rows.get(key));
        }

        /** All that this transaction sees, apart from its deletions. */
        Map<Object, Object> readAll() {
            Map<Object, Object> all = new HashMap<>(rows);
            all.putAll(writes);
            return all;
        }

        /** Null deletes. */
        void write(Object key, Object value) throws SQLException {
            lock(key, true);
            writes.put(key, value);
        }

        /** For a key that another lock covers. */
        void writeUnlocked(Object key, Object value) {
            writes.put(key, value);
        }

        void lock(Object key, boolean exclusive) throws SQLException {
            awaitOthers(key, exclusive);
            locks.merge(key, exclusive, Boolean::logicalOr);
        }

        /** The lock timeout doesn't limit the wait for a turn. */
        void takeTurn() throws SQLException {
            lock(TURN, true);
            note("takes its turn");
        }

        /** Waits until this client could lock the key. */
        void awaitOthers(Object key, boolean exclusive) throws SQLException {
            if (aborted) {
                throw new AssertionError(name + " goes on in a transaction that has failed");
            }
            if (takeFault(Fault.Kind.DEADLOCK)) {
                throw DEADLOCK.exception();
            }
            wanted = key;
            wantsExclusive = exclusive;
            try {
                while (clients.stream().anyMatch(this::waitsFor)) {
                    awaitLock();
                }
            } finally {
                wanted = null;
            }
        }

        private void awaitLock() throws SQLException {
            if (waitsInCircle(this, clients.size())) {
                throw DEADLOCK.exception();
            }
            history.note(name, wanted.equals(TURN) ? "waits for its turn" : "waits for a lock", wanted);
            boolean free = scheduler.await(() -> closed || clients.stream().noneMatch(this::waitsFor), lockWait);
            requireOpen();
            if (!free) {
                List.copyOf(clients).stream()
                        .filter(other -> waitsFor(other) && scheduler.now() - other.activeUntil > IDLE_IN_TRANSACTION)
                        .forEach(Client::close);
                if (!wanted.equals(TURN)) {
                    throw LOCK_TIMEOUT.exception();
                }
            }
        }

        private boolean waitsFor(Client other) {
            Boolean exclusive = (other == this || wanted == null) ? null : other.locks.get(wanted);
            return exclusive != null && (exclusive || wantsExclusive);
        }

        private boolean waitsInCircle(Client start, int depth) {
            return depth > 0
                    && clients.stream()
                            .anyMatch(other ->
                                    waitsFor(other) && (other == start || other.waitsInCircle(start, depth - 1)));
        }

        void commit() throws SQLException {
            observer.sending(jvm, writes);
            send("commits", "", () -> {
                if (aborted) {
                    throw new AssertionError(name + " commits a transaction that has failed");
                }
                if (takeFault(Fault.Kind.SLOW_COMMIT)) {
                    commitSlowly(scheduler.random().nextLong(4 * SECOND));
                } else if (isStandbyBehind() && isLogged()) {
                    commitSlowly(0);
                } else {
                    apply();
                }
                if (takeFault(Fault.Kind.LOST_COMMIT_ANSWER)) {
                    note("loses the answer to a COMMIT");
                    close();
                }
                scheduler.await(() -> closed || !committing, 60 * SECOND);
                return null;
            });
        }

        /** The server finishes it even if the client has gone, and at once if it is cancelled. */
        private void commitSlowly(long nanos) {
            delays++;
            committing = true;
            scheduler.start(server, () -> {
                scheduler.await(() -> cancelled || !committing, nanos);
                scheduler.await(
                        () -> cancelled || !committing || !isStandbyBehind(), standbyBehindUntil - scheduler.now());
                if (committing) {
                    committing = false;
                    note(isStandbyBehind() ? "commits without the standby" : "commits late");
                    apply();
                }
            });
        }

        /** Only a transaction that is in the log waits for the standby. Locking a row is logged too. */
        private boolean isLogged() {
            return !writes.isEmpty() || locks.containsValue(true);
        }

        private void publish() {
            if (!writes.isEmpty()) {
                if (jvm.replaced && !jvm.dead) {
                    note("writes although it was replaced");
                }
                Map<Object, Object> replaced = new LinkedHashMap<>();
                undo.push(replaced);
                observer.committing(writes);
                writes.forEach((key, value) -> replaced.put(key, store(key, value)));
            }
        }

        private void apply() {
            publish();
            if (!hasStandby && (isLogged() || unflushed == 0)) {
                unflushed = 0;
                observer.safe();
            } else if (isLogged() && !isStandbyBehind()) {
                replicate();
            }
            endTransaction();
        }

        /** Returns false if the connection is closed. */
        boolean rollback() {
            scheduler.checkAlive();
            if (inTransaction && !closed) {
                travel();
            }
            endTransaction();
            aborted = false;
            knownClosed = closed;
            return !closed;
        }

        private void endTransaction() {
            if (!committing) {
                writes.clear();
                locks.clear();
                inTransaction = false;
                if (closed) {
                    clients.remove(this);
                }
            }
        }

        void cancel() {
            note("is cancelled");
            cancelled = true;
            if (backend != null) {
                backend.cancelled = true;
                backend.close();
            }
        }

        void close() {
            closed = true;
            endTransaction();
        }

        /** The server ends the session, even during its COMMIT. */
        private void terminate() {
            committing = false;
            close();
        }

        boolean isKnownClosed() {
            return knownClosed;
        }
    }
}
