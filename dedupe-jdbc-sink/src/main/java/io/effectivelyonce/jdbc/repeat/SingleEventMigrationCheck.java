package io.effectivelyonce.jdbc.repeat;

import io.effectivelyonce.database.DatabaseException;

/**
 * Compares the catalog once for each attempt with a single event, so that no event commits whose values were encoded
 * for outdated types.
 *
 * <p>The comparison follows the write, because the write may have waited for a migration. But a difference can also
 * come from the event itself, as when its function alters a column. So the repeat compares before its write: a
 * difference that has survived the rollback is a migration, and otherwise the event may commit the change that it made.
 */
public final class SingleEventMigrationCheck {
    /** Compares the catalog with what the session remembers of it. */
    public interface Comparison {
        boolean isCurrent() throws DatabaseException;
    }

    private boolean foundDifference;
    private boolean comparedBeforeWrite;

    /** Begins an attempt, and returns whether a migration is confirmed, so that the definitions must be read again. */
    public boolean confirmsMigration(Comparison catalog) throws DatabaseException {
        comparedBeforeWrite = foundDifference;
        foundDifference = false;
        return comparedBeforeWrite && !catalog.isCurrent();
    }

    /** Requests a repeat if the write may have used outdated definitions. */
    public void afterWrite(Comparison catalog) throws DatabaseException {
        if (!comparedBeforeWrite && !catalog.isCurrent()) {
            foundDifference = true;
            throw new RepeatException(RepeatReason.TABLE_ALTERED);
        }
    }
}
