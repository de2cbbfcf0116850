package io.effectivelyonce.jdbc.statement;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.jdbc.config.BatchOrder;
import io.effectivelyonce.jdbc.config.StatementConfig;
import io.effectivelyonce.jdbc.sharing.BatchRestriction;
import java.util.List;
import java.util.Optional;

/** Runs the configured statements on one connection. The server has already accepted the SQL of each statement. */
public interface Statements {
    /**
     * Runs executions in the current transaction.
     *
     * @param alone whether the executions belong to a single event. Each is then sent exactly as it was configured, so
     *     that an error identifies the statement that failed.
     */
    void run(List<StatementRun> inEventOrder, BatchOrder order, boolean alone) throws DatabaseException;

    /** Returns the restriction on writing events together, or empty if none was found. */
    default Optional<BatchRestriction> batchRestriction() {
        return Optional.empty();
    }

    /** Returns the restriction on events that run this statement, if its new rows would share a timestamp. */
    default Optional<BatchRestriction> sharedTimestamp(StatementConfig statement) {
        return Optional.empty();
    }

    /** Returns whether the tables are unaltered since the statements were planned. */
    boolean isCurrent() throws DatabaseException;

    /**
     * Returns whether the server may now infer different types for the parameters of these executions. It must be
     * called between transactions.
     */
    boolean altered(List<StatementRun> runs) throws DatabaseException;

    /** Returns how each ordinary statement is sent, and why it can't be sent in a faster way. */
    List<StatementExplanation> explain(BatchOrder order);

    /** Returns the text that is bound to each parameter of an execution, with null for SQL NULL. */
    List<String> arguments(StatementRun run);
}
