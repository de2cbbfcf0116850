package io.effectivelyonce.jdbc.sharing;

import io.effectivelyonce.jdbc.sharing.SharedState.Need;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** When an event gets a transaction of its own. */
public enum TransactionPerEvent {
    AUTO,
    ALWAYS,
    NEVER;

    public static final String OPTION = "transaction.per.event";

    static final SharedState CONFIGURED = new SharedState(Need.OWN_TRANSACTION, "the configuration says so");

    /** The finding that decides how configured statements run. */
    public Optional<SharedState> forStatements(List<SharedState> found) {
        return this == ALWAYS
                ? Optional.of(CONFIGURED)
                : found.stream()
                        .filter(each -> this == AUTO || !each.needsOwnTransaction())
                        .min(Comparator.comparing(SharedState::need));
    }

    /** Why each row of a table needs a transaction. Table mode keeps the order of rows that have triggers anyway. */
    public Optional<SharedState> forRows(List<SharedState> found) {
        return forStatements(found.stream()
                .filter(each -> each.need() != Need.EVENT_ORDER)
                .map(each -> new SharedState(Need.OWN_TRANSACTION, each.reason()))
                .toList());
    }
}
