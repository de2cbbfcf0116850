package io.effectivelyonce.jdbc.postgres.table;

import io.effectivelyonce.jdbc.config.TableConfig;
import io.effectivelyonce.jdbc.postgres.locks.LockTimeout;
import io.effectivelyonce.jdbc.table.TableDefinition;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Function;

/** Gives a batch of table mode the short {@link LockTimeout}, if it can meet a row lock and runs no user's code. */
final class LockTimeoutChoice {
    private final boolean onlyInserts;
    private final Function<TableDefinition, RowBatching> batching;
    private final LockTimeout lockTimeout;

    LockTimeoutChoice(TableConfig config, Function<TableDefinition, RowBatching> batching, LockTimeout lockTimeout) {
        this.onlyInserts = !config.keyed();
        this.batching = batching;
        this.lockTimeout = lockTimeout;
    }

    /** Chooses the timeout for a batch that writes these tables. A new row locks the rows to which it refers. */
    void choose(List<TableDefinition> tables) throws SQLException {
        boolean locksRows = !onlyInserts || tables.stream().anyMatch(TableDefinition::hasForeignKeys);
        if (locksRows && tables.stream().map(batching).allMatch(RowBatching::runsOnlyHarmlessCode)) {
            lockTimeout.shorten();
        }
    }
}
