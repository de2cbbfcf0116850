package io.effectivelyonce.jdbc.simulation;

import io.effectivelyonce.jdbc.encoding.ColumnType;
import io.effectivelyonce.jdbc.encoding.ValueLoss;
import io.effectivelyonce.jdbc.sharing.BatchRestriction;
import io.effectivelyonce.jdbc.simulation.MemoryDatabase.Client;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.selector.SelectedValue;
import io.effectivelyonce.sink.simulation.SimulatedScheduler;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/**
 * The table {@code orders (id primary key, n, amount check (amount < 1000), parent references orders, version)}, with a
 * trigger that appends the n of each write to the row's trail.
 */
final class MemoryTable {
    static final int TOO_MUCH = 1_000;
    static final int IN_NO_PARTITION = 900;
    static final int LARGE_PAYOUT = 500;
    static final String NO_OVERDRAFT = "no_overdraft";
    static final String LOCK = "the table";

    /** Written by a transaction whose statements were combined for the table as it was before a migration. */
    static final String WRONG_PLAN = "a write by an outdated plan";

    static final ColumnType INTEGER = new ColumnType() {
        @Override
        public String name() {
            return "int4";
        }

        @Override
        public String encode(SelectedValue value, boolean decodesJson, Consumer<ValueLoss> losses) {
            if (value.value() instanceof String) {
                throw new RecordException("the value is no number");
            }
            return Objects.toString(value.value(), null);
        }
    };

    private static final ServerError NO_PARTITION = new ServerError("23514", "RExecFindPartition");
    private static final ServerError OVERDRAFT = new ServerError("23514", "n" + NO_OVERDRAFT);
    private static final ServerError NO_PARENT = new ServerError("23503", "nparent");
    private static final ServerError MISSING = new ServerError("42P01", "");
    private static final ServerError SAME_ROW_TWICE = new ServerError("21000", "");

    /** The key of a row, whose value is its n. That is also its version. */
    record Row(int id) {}

    /** The key of all n that were written to a row. */
    record Trail(int id) {}

    /** The key of the version with which a row was deleted. */
    record Deleted(int id) {}

    /** The key that the fallback writes for the event with this n. */
    record Declined(int n) {}

    private final SimulatedScheduler scheduler;
    private final MemoryDatabase database;
    private final IntConsumer onMissingParent;

    private long busyUntil;

    /** Rises with each migration. */
    int version;

    /** Whether it has a further trigger, which would notice a shared transaction. */
    boolean hasTrigger;

    boolean hasCheck = true;
    boolean hasAllPartitions;
    boolean hasParent;
    long missingUntil;
    long refusesUntil;
    long slowUntil;
    long timePerRow = MemoryDatabase.SECOND * 15 / 100;
    long timeLimit = MemoryDatabase.SECOND;
    ServerError atTimeLimit = MemoryDatabase.TIMEOUT;

    /** @param onMissingParent gets the n of each row that is found to lack its parent */
    MemoryTable(SimulatedScheduler scheduler, MemoryDatabase database, IntConsumer onMissingParent) {
        this.scheduler = scheduler;
        this.database = database;
        this.onMissingParent = onMissingParent;
    }

    /** Begins a statement for this many rows, which was planned for this version of the table. */
    void begin(Client client, int rows, int planned) throws SQLException {
        client.lock(LOCK, false);
        if (scheduler.now() < missingUntil) {
            throw MISSING.exception();
        }
        if (scheduler.now() < slowUntil) {
            // the server has one queue for all
            long needed = Math.max(0, busyUntil - scheduler.now()) + rows * timePerRow;
            busyUntil = Math.max(busyUntil, scheduler.now() + Math.min(needed, timeLimit));
            client.work(Math.min(needed, timeLimit));
            if (needed > timeLimit) {
                if (atTimeLimit.equals(MemoryDatabase.LOST)) {
                    client.close();
                }
                throw atTimeLimit.exception();
            }
        }
        if (rows > 1 && database.takeFault(Fault.Kind.COMBINED_WRITE_FAILS)) {
            throw SAME_ROW_TWICE.exception();
        }
        if (rows > 1 && (planned != version || hasTrigger)) {
            client.note("uses an outdated plan");
            client.writeUnlocked(WRONG_PLAN, true);
        }
    }

    /** What the catalog shows. */
    Optional<BatchRestriction> batchRestriction() {
        return Optional.of(new BatchRestriction(BatchRestriction.Need.SEPARATE_COMMIT, "orders has a trigger"))
                .filter(any -> hasTrigger);
    }

    void put(Client client, int id, int n, int amount, String parent) throws SQLException {
        client.lock(new Row(id), true);
        if (scheduler.now() < refusesUntil || (amount == IN_NO_PARTITION && !hasAllPartitions)) {
            throw NO_PARTITION.exception();
        }
        if (amount >= TOO_MUCH && hasCheck) {
            throw failedCheck(client, n, amount).exception();
        }
        if (overdraws(amount, trail(client.read(new Trail(id))))) {
            throw OVERDRAFT.exception();
        }
        if (lacksParent(client, n, parent)) {
            throw NO_PARENT.exception();
        }
        client.write(new Row(id), n);
        append(client, id, n);
    }

    /** Like a balance, the constraint depends on the row's earlier events, so a decision out of order shows. */
    static boolean overdraws(int amount, List<Integer> earlier) {
        return amount == LARGE_PAYOUT && earlier.size() % 2 == 1;
    }

    /** Runs the fallback, which leaves the event in its row's trail too. */
    void decline(Client client, int id, int n) throws SQLException {
        client.write(new Row(id), n);
        client.write(new Declined(n), true);
        append(client, id, n);
    }

    /** The error quotes the refused row, the row before or after it, or none, so that the sink also guesses wrongly. */
    private static ServerError failedCheck(Client client, int n, int amount) {
        String quoted = switch (n % 4) {
            case 0 -> n + ", " + amount;
            case 1 -> Integer.toString(n + 1);
            case 2 -> Integer.toString(n - 1);
            default -> "";
        };
        if (n % 4 == 1 || n % 4 == 2) {
            client.note("gets an error that quotes another row");
        }
        return new ServerError("23514", "ncheck\0DFailing row contains (" + quoted + ").");
    }

    boolean lacksParent(Client client, int n, String parent) {
        boolean lacks = parent != null && !hasParent && client.read(new Row(Integer.parseInt(parent))) == null;
        if (lacks) {
            onMissingParent.accept(n);
        }
        return lacks;
    }

    private static void append(Client client, int id, int n) {
        List<Integer> trail = new ArrayList<>(trail(client.read(new Trail(id))));
        trail.add(n);
        client.writeUnlocked(new Trail(id), trail);
    }

    @SuppressWarnings("unchecked")
    static List<Integer> trail(Object value) {
        return value == null ? List.of() : (List<Integer>) value;
    }
}
