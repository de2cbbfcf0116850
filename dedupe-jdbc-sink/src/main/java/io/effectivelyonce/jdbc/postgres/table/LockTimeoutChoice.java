package io.effectivelyonce.jdbc.postgres.table;

import io.effectivelyonce.jdbc.postgres.locks.LockTimeout;
import io.effectivelyonce.jdbc.table.TableDefinition;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Function;

/**
 * Applies the short {@link LockTimeout} to a batch in table mode, provided that the batch runs no user-defined code.
 */
final class LockTimeoutChoice {

    private final Function<TableDefinition, RowBatching> batching;
    private final LockTimeout lockTimeout;

    LockTimeoutChoice(Function<TableDefinition, RowBatching> batching, LockTimeout lockTimeout) {

        this.batching = batching;
        this.lockTimeout = lockTimeout;
    }

    /**
     * Chooses the timeout for a batch that writes these tables. Even an insert can meet a row lock: it locks the rows
     * to which it refers, and waits for a session that is changing a row with the same key.
     */
    void choose(List<TableDefinition> tables) throws SQLException {
        if (tables.stream().map(batching).allMatch(RowBatching::runsOnlyHarmlessCode)) {
            lockTimeout.shorten();
        }
    }
}
