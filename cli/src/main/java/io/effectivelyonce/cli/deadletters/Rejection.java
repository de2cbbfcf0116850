package io.effectivelyonce.cli.deadletters;

import io.effectivelyonce.cli.kafka.RecordPosition;
import java.util.Optional;

/**
 * What the dead letters of one record say.
 *
 * @param queuedAt where the last of them is. Its timestamp is the record's, so only this shows how new it is
 * @param eventId the id that the sink read, if the message names it
 * @param inDoubt whether one says that the request may have been carried out
 */
public record Rejection(RecordPosition queuedAt, String reason, Optional<String> eventId, int times, boolean inDoubt) {

    public Rejection because(String newer) {
        return new Rejection(queuedAt, newer, eventId, times, inDoubt);
    }

    Rejection followedBy(Rejection next) {
        return new Rejection(next.queuedAt, next.reason, next.eventId, times + next.times, inDoubt || next.inDoubt);
    }
}
