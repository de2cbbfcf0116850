package io.effectivelyonce.jdbc.config;

import io.effectivelyonce.database.TableName;
import io.effectivelyonce.sink.event.EventIdType;
import java.util.Optional;

/**
 * How events are claimed.
 *
 * @param consumer the name under which they are claimed
 * @param type how event ids are stored
 * @param table the claims table
 * @param create whether a missing table is created
 * @param retention how long claims are kept; empty if they have no day and are kept forever
 */
public record ClaimsConfig(
        String consumer, EventIdType type, TableName table, boolean create, Optional<RetentionConfig> retention) {

    /** Whether the claims are in a partition for each day. */
    public boolean daily() {
        return retention.filter(RetentionConfig::daily).isPresent();
    }
}
