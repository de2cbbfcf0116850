package io.effectivelyonce.delivery.table;

import io.effectivelyonce.core.ConfigRefresher;
import io.effectivelyonce.database.DatabaseException;
import io.effectivelyonce.database.RefreshableConnectionConfig;
import io.effectivelyonce.delivery.config.DeliveryConfig;
import io.effectivelyonce.sink.EarlierRecords;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * A task's connection to the delivery table. Only {@link #cut} may be called from threads other than the writer thread.
 */
public abstract class TableConnection {
    TableConnection() {}

    /** Connects to the database when there is something to write. */
    public static TableConnection to(
            DeliveryConfig sink, RefreshableConnectionConfig database, EarlierRecords earlier) {
        return new TableSession(sink, database, earlier);
    }

    /**
     * Writes all attempts and results in one transaction.
     *
     * @param lease how long no other task can claim a request
     * @throws DatabaseException if the commit failed or its outcome is unknown; the same content can then be written
     *     again
     */
    abstract DeliveryTable.Written write(TableWork work, Duration lease) throws DatabaseException;

    /** See {@link ConfigRefresher#staleCredentialsCheck}. */
    BooleanSupplier staleCredentialsCheck() {
        return () -> false;
    }

    /** The time until old results have to be deleted. */
    abstract Duration untilCleanup();

    /** Deletes old results if it is time. A failure is only logged, because the results are then just kept longer. */
    abstract void purgeExpired();

    abstract void close();

    /** Closes the connection immediately, even during a transaction. */
    abstract void cut();
}
