package io.effectivelyonce.jdbc.config;

import io.effectivelyonce.database.TableName;
import io.effectivelyonce.sink.event.EventIdType;
import java.util.Optional;

/**
 * The settings for claims.
 *
 * @param consumer the name under which events are claimed
 * @param type how event IDs are stored
 * @param composite whether an ID consists of several parts, which are hashed if the type is {@code uuid}
 * @param table the claims table
 * @param create whether a missing table is created
 * @param retention how long claims are kept; empty if claims don't store the day of their event and are kept forever
 * @param timeZone the zone of a claim's time if its column has none
 */
public record ClaimsConfig(
        String consumer,
        EventIdType type,
        boolean composite,
        TableName table,
        boolean create,
        Optional<RetentionConfig> retention,
        String timeZone) {
    /** Returns the settings for this consumer's claims in another table. */
    public ClaimsConfig in(TableName other, EventIdType idType, Optional<RetentionConfig> kept) {
        return new ClaimsConfig(consumer, idType, composite, other, create, kept, timeZone);
    }

    /** Returns whether the claims table has a partition for each day. */
    public boolean daily() {
        return retention.filter(RetentionConfig::daily).isPresent();
    }
}
