package io.effectivelyonce.jdbc.sharing;

import io.effectivelyonce.jdbc.sharing.BatchRestriction.Need;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Lists the values of the option that says when an event gets a separate transaction. */
public enum TransactionPerEvent {
    AUTO,
    ALWAYS,
    NEVER;

    public static final String OPTION = "transaction.per.event";

    static final BatchRestriction CONFIGURED =
            new BatchRestriction(Need.SEPARATE_TRANSACTION, "the configuration says so");

    /**
     * Returns the strictest of the restrictions found that applies under this setting, or empty if events may be
     * batched freely.
     */
    public Optional<BatchRestriction> forStatements(List<BatchRestriction> found) {
        return this == ALWAYS
                ? Optional.of(CONFIGURED)
                : found.stream()
                        .filter(each -> this == AUTO || each.sharesTransaction())
                        .min(Comparator.comparing(BatchRestriction::need));
    }

    /** Returns one line for the log that says how events are committed, and why. */
    public String explain(Optional<BatchRestriction> decided) {
        return decided.map(BatchRestriction::toString)
                .orElse("Events share a transaction, because "
                        + (this == NEVER
                                ? "the configuration says so."
                                : "the sink has found no reason to commit them one by one. This is the normal case."));
    }
}
