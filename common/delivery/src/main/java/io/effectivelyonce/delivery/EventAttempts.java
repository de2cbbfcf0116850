package io.effectivelyonce.delivery;

import io.effectivelyonce.delivery.config.DeliveryConfig;
import io.effectivelyonce.delivery.config.DeliveryOptions;
import io.effectivelyonce.delivery.table.ClaimResponse;
import io.effectivelyonce.delivery.table.DeliveryAttempt;
import io.effectivelyonce.sink.PendingRecord;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.redrive.DeadLetterConverter;
import io.effectivelyonce.sink.redrive.RestampedRecord;
import io.effectivelyonce.sink.replay.OffsetCheckpoint;
import io.effectivelyonce.sink.replay.ReusedOffsetDetector;
import io.effectivelyonce.sink.replay.TooOldBehavior;
import io.effectivelyonce.sink.replay.TooOldRecordHandler;
import io.effectivelyonce.sink.replay.TopicVerdict;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Creates the attempts with which a task claims events (see {@code RequestStore}), and turns the table's responses into
 * errors and warnings. Used only by the delivery thread.
 */
final class EventAttempts {

    private final String consumer;

    /** Whether the connector reads a dead letter queue. */
    private final boolean redrive;

    /**
     * Whether event IDs are made of offsets, so that the new records of a recreated topic would look like duplicates.
     */
    private final boolean detectsReusedOffsets;

    private final Map<TooOldBehavior, TooOldRecordHandler> tooOldHandlers = new EnumMap<>(TooOldBehavior.class);
    private final DeliveryMetrics metrics;

    EventAttempts(DeliveryConfig config, DeliveryMetrics metrics) {
        this.consumer = config.consumer();
        this.redrive = config.redrives();
        this.detectsReusedOffsets = config.eventId().isOfCoordinates() && config.expectsOrder();
        this.metrics = metrics;
    }

    DeliveryAttempt of(Delivery<?> delivery) {
        SinkRecord record = recordOf(delivery);
        return DeliveryAttempt.of(consumer, delivery.pending().event(), record);
    }

    /**
     * Returns the delivery's record. For a dead letter whose timestamp may be the DLQ's instead of the event's, it
     * returns a {@link RestampedRecord}, whose age is unknown.
     */
    private SinkRecord recordOf(Delivery<?> delivery) {
        SinkRecord record = delivery.pending().record();
        return redrive && DeadLetterConverter.isRestamped(record) ? DeadLetterConverter.original(record) : record;
    }

    /**
     * Returns the error with which the record is rejected or fails the task, if the response calls for one.
     *
     * <ul>
     *   <li>{@code Given}: the request may be sent. If the record is nevertheless outside the deduplication window,
     *       that is reported.
     *   <li>{@code TooOld}: the record is outside the window and has no row, so {@code behavior.on.too.old} decides.
     *   <li>{@code Sent}: the record is a duplicate, unless it belongs to another topic of the same name.
     *   <li>{@code Rejected}: an earlier request was rejected, which is an error.
     *   <li>{@code Unwritable}: the table can't store the event, which is an error.
     *   <li>{@code Refused}: the connector's options don't fit the stored ones, which fails the task.
     *   <li>{@code Taken}: another task has claimed the event, which is not an error.
     * </ul>
     */
    Optional<RecordException> errorFor(Delivery<?> delivery, DeliveryAttempt attempt, ClaimResponse answer) {
        if (answer instanceof ClaimResponse.Given given) {
            return given.tooOld().flatMap(found -> reportTooOld(delivery, found));
        }
        if (answer instanceof ClaimResponse.TooOld found) {
            return reportTooOld(delivery, found);
        }
        if (answer instanceof ClaimResponse.Sent sent && detectsReusedOffsets) {
            return attempt.recordTime().flatMap(time -> checkForAnotherTopic(delivery.pending(), time, sent));
        }
        if (answer instanceof ClaimResponse.Refused refused) {
            return Optional.of(new RecordException(RecordException.Reaction.FAIL, refused.message()));
        }
        if (answer instanceof ClaimResponse.Rejected) {
            return Optional.of(
                    new RecordException("the request was rejected before, and " + DeliveryOptions.RESEND_REJECTED
                            + " is false. Only if the endpoint hasn't processed it, redrive or reapply it, or set its"
                            + " status in the delivery table to not_done"));
        }
        return answer instanceof ClaimResponse.Unwritable unwritable
                ? Optional.of(new RecordException(
                        "the delivery table can't store its event ID or body: " + unwritable.message()))
                : Optional.empty();
    }

    /**
     * Reports a record that is outside the deduplication window, once for each delivery, and returns the error that the
     * behavior calls for.
     */
    private Optional<RecordException> reportTooOld(Delivery<?> delivery, ClaimResponse.TooOld found) {
        if (found.behavior() == TooOldBehavior.FAIL && recordOf(delivery) instanceof RestampedRecord restamped) {
            return Optional.of(restamped.timestampError(TooOldBehavior.OPTION));
        }
        TooOldRecordHandler handler = tooOldHandlers.computeIfAbsent(found.behavior(), metrics.tooOld()::with);
        if (delivery.rememberIfFirst(Delivery.Once.TOO_OLD)) {
            handler.report(delivery.pending().record(), found.finding());
        }
        return handler.error(found.finding());
    }

    /**
     * Returns an error if the row that says {@code sent} is that of another record with this offset, from another topic
     * of the same name. Only a record that is newer than the stored timestamp proves that, because the stored one may
     * be that of a dead letter, which the broker has restamped. Any other sign only causes a warning.
     *
     * @param time the record's timestamp
     */
    private Optional<RecordException> checkForAnotherTopic(
            PendingRecord<?> record, Instant time, ClaimResponse.Sent sent) {
        ReusedOffsetDetector detector = metrics.reusedOffsets();
        long offset = record.offset();
        // A checkpoint says which timestamps the record at this offset can have. If the row lacks the record's
        // timestamp, the time of sending serves as the upper limit.
        List<OffsetCheckpoint> checkpoints = List.of(sent.recordTime()
                .map(stored -> OffsetCheckpoint.ofRecord(offset, stored.toEpochMilli(), /* tolerance= */ 0))
                .orElseGet(() ->
                        OffsetCheckpoint.withoutTimestamps(offset, sent.at().toEpochMilli())));
        TopicVerdict verdict = detector.judge(record, checkpoints);
        if (verdict instanceof TopicVerdict.AnotherTopic another) {
            boolean isNewerThanStored = sent.recordTime().filter(time::isAfter).isPresent();
            if (isNewerThanStored) {
                return Optional.of(ReusedOffsetDetector.error(another.evidence()));
            }
            detector.warnOfDropped(record.record(), another.evidence());
        } else if (verdict instanceof TopicVerdict.Suspected suspicion) {
            detector.warnOfDropped(record.record(), suspicion.evidence());
        }
        return Optional.empty();
    }
}
