package io.effectivelyonce.delivery.table;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.WeakHashMap;
import java.util.function.Consumer;

/**
 * A request store that defers the claim, for endpoints that do nothing until the last step of an attempt. An SMTP
 * server, for example, waits for the final dot. {@link #claim} only reads the table, and {@link #confirm} writes the
 * attempt just before that step. So a crash leaves in doubt only the attempts that have got that far. Used only by the
 * delivery thread.
 *
 * <p>An attempt that {@link #claim} has granted goes through these states, until {@link #storeResult} ends it in any of
 * them:
 *
 * <pre>
 * READ --confirm--> WRITING --answer--> CONFIRMED --confirm--> RENEWING --answer--> CONFIRMED
 *                           --answer--> REFUSED
 * </pre>
 *
 * <p>Each of the three events has one switch over the states: {@link #confirm}, {@link #onWritten} and {@link #store}.
 * A result for {@code attempt.notSent()} tells the table not to count the attempt as a request.
 */
public final class LateClaimStore implements RequestStore {
    private enum State {
        /** The row was only read, so the table knows nothing of the attempt. */
        READ,
        /** The first write of the attempt is under way. */
        WRITING,
        /** The attempt is written, and its last step may follow. */
        CONFIRMED,
        /** A further write, which renews the lease of a confirmed attempt, is under way. */
        RENEWING,
        /** The first write has failed, or has found that the row changed after it was read. */
        REFUSED
    }

    private record Result(
            DeliveryAttempt attempt, RequestStatus status, Optional<String> response, Consumer<Boolean> then) {}

    /** An attempt that was granted by reading the table, and whose result isn't on its way to the table yet. */
    private static final class Unfinished {
        State state = State.READ;

        /** The answer that reading the table has given. */
        final ClaimResponse.Given read;

        /** The table's answer to the first write of the attempt; null before that. */
        ClaimResponse written;

        /** A result that waits for the write that is under way; null if there is none. */
        Result waiting;

        Unfinished(ClaimResponse.Given read) {
            this.read = read;
        }

        /**
         * Whether a write has granted the attempt, and no other task has claimed the event since the row was read.
         * Every attempt of another task raises the number.
         */
        boolean isConfirmedBy(ClaimResponse answer) {
            return answer instanceof ClaimResponse.Given given
                    && given.attemptNumber() == read.attemptNumber()
                    && given.doubt().isPresent() == read.doubt().isPresent();
        }

        IllegalStateException unexpected(String event) {
            return new IllegalStateException("an attempt can't get " + event + " in the state " + state);
        }
    }

    private final DeliveryTableThread table;
    private final Map<UUID, Unfinished> unfinished = new HashMap<>();

    /**
     * The requests whose event ID or body the database can't store. Only a write shows that, so {@link #claim} takes
     * the answer for their next attempts from here.
     */
    private final Map<Request, ClaimResponse> unwritable = new WeakHashMap<>();

    public LateClaimStore(DeliveryTableThread table) {
        this.table = table;
    }

    @Override
    public void claim(DeliveryAttempt attempt, Consumer<ClaimResponse> then) {
        table.lookUp(attempt, read -> {
            ClaimResponse answer = unwritable.getOrDefault(attempt.request(), read);
            if (answer instanceof ClaimResponse.Given given) {
                unfinished.put(attempt.id(), new Unfinished(given));
            }
            then.accept(answer);
        });
    }

    @Override
    public void lookUp(DeliveryAttempt attempt, Consumer<ClaimResponse> then) {
        table.lookUp(attempt, then);
    }

    @Override
    public void confirm(DeliveryAttempt attempt, Consumer<Boolean> then) {
        Unfinished granted = unfinished.get(attempt.id());
        if (granted == null) {
            then.accept(false); // a timer asks for renewals, so one can arrive after the result
            return;
        }
        switch (granted.state) {
            case READ -> write(attempt, granted, State.WRITING, then);
            case CONFIRMED -> write(attempt, granted, State.RENEWING, then);
            case WRITING, RENEWING -> then.accept(false);
            case REFUSED -> throw granted.unexpected("a renewal");
        }
    }

    private void write(DeliveryAttempt attempt, Unfinished granted, State meanwhile, Consumer<Boolean> then) {
        granted.state = meanwhile;
        table.claim(attempt, answer -> onWritten(attempt, granted, answer, then));
        table.flush();
    }

    private void onWritten(DeliveryAttempt attempt, Unfinished granted, ClaimResponse answer, Consumer<Boolean> then) {
        switch (granted.state) {
            case WRITING -> {
                granted.written = answer;
                granted.state = granted.isConfirmedBy(answer) ? State.CONFIRMED : State.REFUSED;
            }
            // The last step may have been taken, so the result must be stored even if the renewal has failed.
            case RENEWING -> granted.state = State.CONFIRMED;
            case READ, CONFIRMED, REFUSED -> throw granted.unexpected("the answer to a write");
        }
        if (answer instanceof ClaimResponse.Unwritable) {
            unwritable.put(attempt.request(), answer);
        }
        then.accept(granted.state == State.CONFIRMED && answer instanceof ClaimResponse.Given);
        if (granted.waiting != null) {
            store(granted, granted.waiting);
        }
    }

    @Override
    public void storeResult(
            DeliveryAttempt attempt, RequestStatus status, Optional<String> response, Consumer<Boolean> then) {
        Unfinished granted = unfinished.remove(attempt.id());
        if (granted == null) {
            throw new IllegalStateException("an attempt can't get a result if it wasn't granted, or has one already");
        }
        store(granted, new Result(attempt, status, response, then));
    }

    private void store(Unfinished granted, Result result) {
        switch (granted.state) {
            case READ -> storeUnclaimed(result.attempt(), granted, result.status(), result.then());
            case CONFIRMED -> table.storeResult(result.attempt(), result.status(), result.response(), result.then());
            case REFUSED -> withdraw(result.attempt(), granted.written, result.then());
            case WRITING, RENEWING -> {
                if (result.status() != RequestStatus.SENT) {
                    // Otherwise the write that is under way would set the row back to SENDING.
                    granted.waiting = result;
                } else if (granted.state == State.RENEWING) {
                    table.storeResult(result.attempt(), result.status(), result.response(), result.then());
                } else {
                    throw granted.unexpected("the result SENT");
                }
            }
        }
    }

    /**
     * The attempt has ended before its last step, so it was never written. A row that was in doubt is taken over if the
     * result is {@code UNKNOWN}, and otherwise stays as it is. Any other row gets the result, except that
     * {@code NOT_DONE} needs no write.
     */
    private void storeUnclaimed(
            DeliveryAttempt attempt, Unfinished granted, RequestStatus status, Consumer<Boolean> then) {
        boolean wasInDoubt = granted.read.doubt().isPresent();
        if (wasInDoubt && status == RequestStatus.UNKNOWN) {
            takeOverDoubt(attempt, granted, then);
        } else if (wasInDoubt || status == RequestStatus.NOT_DONE) {
            then.accept(true);
        } else {
            table.storeResult(attempt.notSent(), status, Optional.empty(), recorded -> then.accept(true));
        }
    }

    /**
     * Writes this attempt over the earlier one that is in doubt, and stores {@code UNKNOWN}. The earlier attempt's task
     * may be alive, and could otherwise still store {@code NOT_DONE}. A request that this task has skipped would then
     * be missing from the list of unknown ones.
     */
    private void takeOverDoubt(DeliveryAttempt attempt, Unfinished granted, Consumer<Boolean> then) {
        table.claim(attempt, answer -> {
            if (granted.isConfirmedBy(answer)) {
                table.storeResult(attempt.notSent(), RequestStatus.UNKNOWN, Optional.empty(), then);
            } else {
                withdraw(attempt, answer, then);
            }
        });
    }

    /** Gives up an attempt whose row has changed since it was read. A request that was in doubt stays so. */
    private void withdraw(DeliveryAttempt attempt, ClaimResponse written, Consumer<Boolean> then) {
        if (!(written instanceof ClaimResponse.Given given)) {
            then.accept(false);
        } else if (given.doubt().isPresent()) {
            table.storeResult(
                    attempt.notSent(), RequestStatus.UNKNOWN, Optional.empty(), recorded -> then.accept(false));
        } else {
            table.storeResult(attempt, RequestStatus.NOT_DONE, Optional.empty(), recorded -> then.accept(false));
        }
    }

    @Override
    public void flush() {
        table.flush();
    }

    @Override
    public boolean isWritable() {
        return table.isWritable();
    }

    @Override
    public void close(Duration atMost) {
        table.close(atMost);
    }
}
