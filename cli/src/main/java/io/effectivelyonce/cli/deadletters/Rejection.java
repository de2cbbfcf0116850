package io.effectivelyonce.cli.deadletters;

import io.effectivelyonce.cli.kafka.RecordPosition;
import java.util.Optional;

/**
 * A summary of all dead letters of one record.
 *
 * @param queuedAt the position of the last dead letter in the queue. Only this shows its age, because its timestamp is
 *     the record's
 * @param eventId the event id that the sink read, if the error message names it
 * @param inDoubt whether one of the dead letters says that the service may have carried out the request
 */
public record Rejection(RecordPosition queuedAt, String reason, Optional<String> eventId, int times, boolean inDoubt) {

    public Rejection because(String newer) {
        return new Rejection(queuedAt, newer, eventId, times, inDoubt);
    }

    Rejection followedBy(Rejection next) {
        return new Rejection(next.queuedAt, next.reason, next.eventId, times + next.times, inDoubt || next.inDoubt);
    }
}
