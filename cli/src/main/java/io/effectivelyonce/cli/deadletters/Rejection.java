package io.effectivelyonce.cli.deadletters;

import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.sink.RecordException;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A summary of all dead letters of one record.
 *
 * @param original the position of the record in its topic
 * @param queuedAt the position of the last dead letter in the DLQ. This is the only indication of its age, because it
 *     has the original record's timestamp
 * @param bytes approximately how much memory the last dead letter takes when it is read
 * @param eventId the event ID that the sink read, if the error message contains it
 * @param doubt the strongest indication in any of the dead letters that the service has processed the request
 */
public record Rejection(
        RecordPosition original,
        RecordPosition queuedAt,
        int bytes,
        String reason,
        Optional<String> eventId,
        int times,
        Doubt doubt) {

    private static final Pattern BEFORE_SINK =
            Pattern.compile("(transformation|\\w+\\.converter)" + DeadLetter.FAILS_WITH);

    /** The constants go from the weakest sign to the strongest. */
    public enum Doubt {
        NONE,
        /** An attempt got no clear response. */
        UNCLEAR_RESPONSE,
        /** The service refused the request because it seems to know the idempotency key. */
        KNOWN_KEY;

        static Doubt in(String message) {
            if (RecordException.saysKeyIsKnown(message)) {
                return KNOWN_KEY;
            }
            return RecordException.saysProbablyDelivered(message) ? UNCLEAR_RESPONSE : NONE;
        }
    }

    /** Returns whether one of the dead letters says that the service may have carried out the request. */
    public boolean inDoubt() {
        return doubt != Doubt.NONE;
    }

    /** Returns whether the error is one that a sink has thrown, but none of ours. */
    public boolean isByAnotherSink() {
        return reason.startsWith("task.put" + DeadLetter.FAILS_WITH);
    }

    /** Returns whether a converter or a transform has rejected the record, which therefore has blocked no key. */
    public boolean precedesSink() {
        return BEFORE_SINK.matcher(reason).lookingAt();
    }

    /** Returns whether the record was not tried, because its key was held. */
    public boolean isOfWaitingRecord() {
        return reason.startsWith(RecordException.FOLLOWS);
    }

    public Rejection because(String newer) {
        return new Rejection(original, queuedAt, bytes, newer, eventId, times, doubt);
    }

    Rejection followedBy(Rejection next) {
        Doubt stronger = doubt.compareTo(next.doubt) < 0 ? next.doubt : doubt;
        return new Rejection(
                original, next.queuedAt, next.bytes, next.reason, next.eventId, times + next.times, stronger);
    }
}
