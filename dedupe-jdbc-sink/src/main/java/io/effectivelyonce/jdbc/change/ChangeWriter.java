package io.effectivelyonce.jdbc.change;

import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.jdbc.sharing.Attempt;
import io.effectivelyonce.jdbc.sharing.BatchRestriction;
import io.effectivelyonce.sink.Outcome;
import java.util.List;
import java.util.Optional;

/** Writes the changes of events on one connection, inside the transactions that also claim those events. */
public interface ChangeWriter {
    /** Returns why the change can't be batched freely with other changes, if a reason is known. */
    Optional<BatchRestriction> restriction(Change change);

    /** Returns the lines for the log that are known at once about how changes are written. */
    List<String> explain();

    /** Returns whether the changes can be written without a call of {@link #prepare}. */
    boolean isPrepared(List<Change> changes);

    /** Reads, creates or alters the tables of the changes. This method must be called between transactions. */
    void prepare(List<Change> changes) throws DatabaseException;

    /**
     * Prepares the tables that this session hasn't seen yet, if that changes nothing in the database, and returns
     * whether there were any. The changes may be duplicates. This method must be called between transactions.
     */
    default boolean readNewTables(List<Change> changes) {
        return false;
    }

    /** Writes the changes with the same result as one by one in their order, and returns the outcome of each. */
    List<Outcome> write(List<Change> changes, Attempt attempt) throws DatabaseException;

    /** Plans the leading changes for the server's commit loop. The plans may end before an invalid change. */
    List<PlannedChange> planEach(List<Change> changes) throws DatabaseException;

    /** Returns whether the plans that were made when the session began are still valid. */
    boolean isCurrent() throws DatabaseException;

    /** Returns whether a batch with this change uses those plans, so that its commit has to check them. */
    boolean usesPlans(Change change);

    /** Returns whether a value that {@link #write} has found invalid may fit a table that was {@link #altered}. */
    boolean judgesByCachedTypes();

    /**
     * Returns an error if the change's table or statements have been altered. This method must be called between
     * transactions.
     */
    Optional<DatabaseException> altered(Change change) throws DatabaseException;

    /** Returns whether other records of this session have brought this column of the change's table. */
    boolean hasWritten(Change change, String column);

    /** Returns whether the row of a change in table mode exists, or the role may not look for it. */
    default boolean mayHaveRow(Change change) throws DatabaseException {
        return false;
    }

    BlockedRows blockedRows();
}
