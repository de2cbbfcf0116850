package io.effectivelyonce.jdbc.sharing;

/**
 * Restricts how events are batched, because a statement, a trigger or a constraint could behave differently if events
 * were written together.
 *
 * @param reason a clause for the log that names the cause, such as a trigger and its table
 */
public record BatchRestriction(Need need, Cause cause, String reason) {
    private static final String ADVICE_FOR_TRIGGERS = " " + TransactionPerEvent.OPTION
            + "=never is faster, but the events of a batch then share now() and the transaction ID, and equal"
            + " notifications are merged, so a history trigger can lose rows.";

    /**
     * Tells how far events must be kept apart to get the same result as one by one. The strictest constant comes first.
     */
    public enum Need {
        /** Each event gets a transaction that the sink begins and commits, and the sink waits for the flush of each. */
        SEPARATE_TRANSACTION,
        /** Each event gets a transaction that the commit loop commits, and the loop waits for the flush of each. */
        SEPARATE_FLUSH,
        /**
         * Each event gets a transaction that the commit loop commits, and the sink waits for one flush for many events.
         */
        SEPARATE_COMMIT,
        /**
         * Only events with different Kafka keys share a transaction, or on MySQL a statement, because the rows of one
         * key would get the same timestamp, and nothing else would show their order.
         */
        DISTINCT_KEYS,
        /** Events share a transaction, but several executions are never combined into one SQL statement. */
        SEPARATE_STATEMENTS,
        /**
         * Events share a transaction, but their statements are not reordered, because a statement depends on session
         * state that the previous statement left.
         */
        EVENT_ORDER
    }

    /** Decides which advice the log shows. */
    public enum Cause {
        /** A trigger of PostgreSQL, which could notice that events share a transaction. */
        TRIGGER,
        OTHER
    }

    public BatchRestriction(Need need, String reason) {
        this(need, Cause.OTHER, reason);
    }

    /**
     * Returns the restriction for a table without a sequence whose new rows get the current time in this column.
     *
     * @param fix an imperative clause that says how to regain the speed
     */
    public static BatchRestriction distinctKeys(String table, String column, String fix) {
        return new BatchRestriction(
                Need.DISTINCT_KEYS,
                "the key's rows would share one timestamp in column " + column + " of " + table
                        + ", which has no sequence. If keys recur often, " + fix);
    }

    /** Returns the kind of commit that the events need. */
    public Attempt.CommitKind commit() {
        return switch (need) {
            case SEPARATE_TRANSACTION -> Attempt.CommitKind.ALONE;
            case SEPARATE_FLUSH, SEPARATE_COMMIT -> Attempt.CommitKind.LOOP;
            case DISTINCT_KEYS, SEPARATE_STATEMENTS, EVENT_ORDER -> Attempt.CommitKind.SHARED;
        };
    }

    /** Returns whether any events can still share one transaction. */
    public boolean sharesTransaction() {
        return need == Need.SEPARATE_STATEMENTS || need == Need.EVENT_ORDER;
    }

    /** Returns a sentence for the log that says how the sink writes events, and why. */
    @Override
    public String toString() {
        String advice = cause == Cause.TRIGGER ? ADVICE_FOR_TRIGGERS : "";
        return switch (need) {
            case SEPARATE_TRANSACTION ->
                "Each event gets a transaction of its own, which is slow, because " + reason + "." + advice;
            case SEPARATE_FLUSH ->
                "Each event commits separately in a loop on the server, with a flush for each event, because " + reason
                        + "." + advice;
            case DISTINCT_KEYS -> "Events are written together only until a key recurs, because " + reason + ".";
            case SEPARATE_COMMIT ->
                "Each event commits separately in a loop on the server, with one flush for many events, because "
                        + reason + "." + advice;
            case SEPARATE_STATEMENTS, EVENT_ORDER ->
                "Events share a transaction, and their statements run one at a time, in the order of the events,"
                        + " regardless of batch.order, because "
                        + reason + ".";
        };
    }
}
