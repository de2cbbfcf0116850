package io.effectivelyonce.jdbc.statement;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.jdbc.config.BatchOrder;
import io.effectivelyonce.jdbc.sharing.BatchRestriction;
import java.util.List;
import java.util.Optional;

/** The configured statements on one connection, each accepted by the server. */
public interface Statements {
    /**
     * Runs executions in the current transaction.
     *
     * @param alone whether they belong to one event; each is then sent as it was configured, which shows the one that failed
     */
    void run(List<StatementRun> inEventOrder, BatchOrder order, boolean alone) throws DatabaseException;

    /** Encodes the row that an execution inserts, if that saves {@link #run} time, and returns the bytes that this takes. Any thread may call it. */
    default int preEncode(StatementRun run) {
        return 0;
    }

    /** What keeps events from being written together; empty if nothing is known to. */
    default Optional<BatchRestriction> batchRestriction() {
        return Optional.empty();
    }

    /** Whether the tables are still those for which the statements were planned. */
    boolean isCurrent() throws DatabaseException;

    /** Whether the parameters of these executions now have other types. Must be called between transactions. */
    boolean altered(List<StatementRun> runs) throws DatabaseException;

    /** How each statement is sent, and what keeps it from a faster way. */
    List<StatementExplanation> explain(BatchOrder order);

    /** What is bound to each parameter of an execution, as text; null for null. */
    List<String> arguments(StatementRun run);
}
