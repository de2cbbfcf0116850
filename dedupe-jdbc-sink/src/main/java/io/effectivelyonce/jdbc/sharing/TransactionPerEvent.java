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

    /** The finding that decides how the events of statements, or of a table, are written. */
    public Optional<SharedState> forStatements(List<SharedState> found) {
        return this == ALWAYS
                ? Optional.of(CONFIGURED)
                : found.stream()
                        .filter(each -> this == AUTO || each.sharesTransaction())
                        .min(Comparator.comparing(SharedState::need));
    }

    /** Says in one line how events are committed, and why. */
    public String explain(Optional<SharedState> decided) {
        return decided.map(SharedState::toString)
                .orElse("Events share a transaction, because "
                        + (this == NEVER
                                ? "the configuration says so."
                                : "the sink has found nothing that could notice that."));
    }
}
