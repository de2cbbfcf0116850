package io.effectivelyonce.delivery.table;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.WeakHashMap;
import java.util.function.Consumer;

/**
 * The store of a sink whose receiver does nothing until the last step of an attempt, as a mail server waits for the
 * final dot. {@link #claim} only reads the table, and {@link #confirm} writes the attempt just before that step. So a
 * crash leaves in doubt only the attempts that have got that far, which means that it is unknown whether they were
 * processed. Used only by the delivery thread.
 *
 * <p>An attempt takes these steps:
 *
 * <ol>
 *   <li>{@link #claim} reads the event's row. The answer {@link ClaimResponse.Given} grants the attempt, and has a
 *       {@code doubt} if an earlier attempt may have been processed. Any other answer means that nothing is sent.
 *   <li>{@link #confirm} writes the attempt with {@code table.claim}, or renews its lease if it is called again. Its
 *       callback gets whether the last step may follow. An attempt that fails earlier leaves this step out.
 *   <li>{@link #storeResult} stores {@code SENT}, {@code NOT_DONE} (not processed, and to be sent again),
 *       {@code REJECTED} or {@code UNKNOWN} (in doubt). Its callback gets false if the result doesn't count, because
 *       the row has changed meanwhile.
 * </ol>
 *
 * <p>A result for {@code attempt.notSent()} tells the table not to count the attempt as a request.
 */
public final class LateClaimStore implements RequestStore {
    /** An attempt that was granted by reading the table, and has no result yet. */
    private static final class Unfinished {

        /** The answer that reading the table has given. */
        final ClaimResponse.Given read;

        /** The table's answer to the first write of the attempt; null before that. */
        ClaimResponse written;

        /**
         * Whether a write of the attempt is under way. A result other than {@code SENT} must wait for that write, which
         * would otherwise set the row back to {@code SENDING}.
         */
        boolean writing;

        /** Stores a result that has arrived during that write. */
        Runnable afterWrite = () -> {};

        Unfinished(ClaimResponse.Given read) {
            this.read = read;
        }

        /**
         * Whether the attempt was written, and no other task has claimed the event since the row was read. Every
         * attempt of another task raises the number.
         */
        boolean isConfirmed() {
            return written instanceof ClaimResponse.Given given
                    && given.attemptNumber() == read.attemptNumber()
                    && given.doubt().isPresent() == read.doubt().isPresent();
        }
    }

    private final DeliveryTableThread table;
    private final Map<UUID, Unfinished> unfinished = new HashMap<>();

    /**
     * The requests whose event id or body the database can't store. Only a write shows that, so {@link #claim} takes
     * the answer for their next attempts from here.
     */
    private final Map<Request, ClaimResponse> unwritable = new WeakHashMap<>();

    public LateClaimStore(DeliveryTableThread table) {
        this.table = table;
    }

    @Override
    public void claim(Attempt attempt, Consumer<ClaimResponse> then) {
        table.lookUp(attempt, read -> {
            ClaimResponse answer = unwritable.getOrDefault(attempt.request(), read);
            if (answer instanceof ClaimResponse.Given given) {
                unfinished.put(attempt.id(), new Unfinished(given));
            }
            then.accept(answer);
        });
    }

    @Override
    public void confirm(Attempt attempt, Consumer<Boolean> then) {
        Unfinished state = unfinished.get(attempt.id());
        if (state == null || state.writing) {
            then.accept(false);
            return;
        }
        state.writing = true;
        table.claim(attempt, answer -> {
            state.writing = false;
            if (state.written == null) {
                state.written = answer;
            }
            if (answer instanceof ClaimResponse.Unwritable) {
                unwritable.put(attempt.request(), answer);
            }
            then.accept(state.isConfirmed() && answer instanceof ClaimResponse.Given);
            state.afterWrite.run();
        });
        table.flush();
    }

    @Override
    public void lookUp(Attempt attempt, Consumer<ClaimResponse> then) {
        table.lookUp(attempt, then);
    }

    @Override
    public void storeResult(Attempt attempt, RequestStatus status, Optional<String> response, Consumer<Boolean> then) {
        Unfinished state = unfinished.remove(attempt.id());
        Runnable storeNow = () -> {
            if (state.written == null) {
                storeUnclaimed(attempt, state, status, then);
            } else if (state.isConfirmed()) {
                table.storeResult(attempt, status, response, then);
            } else {
                withdraw(attempt, state.written, then);
            }
        };
        if (state.writing && status != RequestStatus.SENT) {
            state.afterWrite = storeNow;
        } else {
            storeNow.run();
        }
    }

    /**
     * The attempt has ended before its last step, so it was never written. A row that was in doubt is taken over if the
     * result is {@code UNKNOWN}, and otherwise stays as it is. Any other row gets the result, except that
     * {@code NOT_DONE} needs no write.
     */
    private void storeUnclaimed(Attempt attempt, Unfinished state, RequestStatus status, Consumer<Boolean> then) {
        boolean wasInDoubt = state.read.doubt().isPresent();
        if (wasInDoubt && status == RequestStatus.UNKNOWN) {
            takeOverDoubt(attempt, state, then);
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
    private void takeOverDoubt(Attempt attempt, Unfinished state, Consumer<Boolean> then) {
        table.claim(attempt, answer -> {
            state.written = answer;
            if (state.isConfirmed()) {
                table.storeResult(attempt.notSent(), RequestStatus.UNKNOWN, Optional.empty(), then);
            } else {
                withdraw(attempt, answer, then);
            }
        });
    }

    /** Gives up an attempt whose row has changed since it was read. A request that was in doubt stays so. */
    private void withdraw(Attempt attempt, ClaimResponse written, Consumer<Boolean> then) {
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
    public void close(Duration atMost) {
        table.close(atMost);
    }
}
