package io.effectivelyonce.cli.status;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A Debezium connector's most recently committed offsets at the time of a query.
 *
 * @param databaseTime the time of the query on the database's clock, which is also the source of the offsets'
 *     timestamps
 * @param isStarting whether a session in the database shows that the connector can't have a recent offset yet
 */
record OffsetSample(List<DebeziumOffset> offsets, Instant databaseTime, boolean isStarting) {
    /** Returns whether the connector should have an offset of at most this age, and has none. */
    boolean isOverdue(Duration maxAge) {
        return !isStarting && age().map(age -> age.compareTo(maxAge) > 0).orElse(true);
    }

    /** Returns the age of the newest offset. */
    Optional<Duration> age() {
        return offsets.stream()
                .map(offset -> Duration.between(offset.time(), databaseTime))
                .min(Duration::compareTo);
    }
}
