package io.effectivelyonce.jdbc.sharing;

/**
 * Something by which events would notice that they are written together.
 *
 * @param reason says what and where, as a clause
 */
public record BatchRestriction(Need need, String reason) {

    /** What the events need for the result that they have one by one. Each includes those after it. */
    public enum Need {
        /** A transaction that the sink begins and commits, and whose flush it waits for. */
        OWN_TRANSACTION,
        /** A transaction that a loop on the server commits. The sink waits for one flush for many events. */
        OWN_COMMIT,
        /** No statement has the rows of several executions. */
        OWN_STATEMENTS,
        /** Each execution follows the one that it follows in its event, and finds the session as that left it. */
        EVENT_ORDER
    }

    public boolean needsOwnTransaction() {
        return need == Need.OWN_TRANSACTION;
    }

    /** Whether the events can still be in one transaction. */
    public boolean sharesTransaction() {
        return need != Need.OWN_TRANSACTION && need != Need.OWN_COMMIT;
    }

    /** What the sink does about it and why, as a sentence. */
    @Override
    public String toString() {
        return switch (need) {
            case OWN_TRANSACTION -> "Each event gets a transaction of its own, which is slow, because " + reason + ".";
            case OWN_COMMIT ->
                "Each event commits separately in a loop on the server, with one flush for many events, because "
                        + reason + ".";
            case OWN_STATEMENTS, EVENT_ORDER ->
                "Events share a transaction, and executions run singly in the order of events, whatever batch.order says, because "
                        + reason + ".";
        };
    }
}
