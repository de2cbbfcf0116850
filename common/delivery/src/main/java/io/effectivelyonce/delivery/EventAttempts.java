package io.effectivelyonce.delivery;

import io.effectivelyonce.delivery.config.DeliveryConfig;
import io.effectivelyonce.delivery.config.DeliveryOptions;
import io.effectivelyonce.delivery.table.Attempt;
import io.effectivelyonce.delivery.table.ClaimResponse;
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
import java.util.function.Function;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Creates the attempts with which a task claims events in the delivery table, and turns the table's answers into errors
 * and warnings. Used only by the delivery thread.
 */
final class EventAttempts {

    /** Gives the name under which a record's event has its row in the table. */
    private final Function<SinkRecord, String> consumerNameOf;

    /** Whether the connector reads a dead letter queue. */
    private final boolean redrive;

    /**
     * Whether event ids are made of offsets, so that the new records of a recreated topic would look like duplicates.
     */
    private final boolean detectsReusedOffsets;

    private final Map<TooOldBehavior, TooOldRecordHandler> tooOldHandlers = new EnumMap<>(TooOldBehavior.class);
    private final DeliveryMetrics metrics;

    EventAttempts(DeliveryConfig config, DeliveryMetrics metrics) {
        this.consumerNameOf = config.consumers();
        this.redrive = config.redrives();
        this.detectsReusedOffsets = config.eventId().isOfCoordinates() && config.expectsOrder();
        this.metrics = metrics;
    }

    Attempt of(Delivery<?> delivery) {
        SinkRecord record = recordOf(delivery);
        return Attempt.of(consumerNameOf.apply(record), delivery.pending().event(), record);
    }

    /**
     * Returns the record. A dead letter is restamped if its timestamp may be the queue's instead of the event's. For
     * such a one this method returns a {@link RestampedRecord}, whose age is unknown.
     */
    private SinkRecord recordOf(Delivery<?> delivery) {
        SinkRecord record = delivery.pending().record();
        return redrive && DeadLetterConverter.isRestamped(record) ? DeadLetterConverter.original(record) : record;
    }

    /**
     * Returns the error with which the record is rejected or stops the task, if the answer calls for one.
     *
     * <ul>
     *   <li>{@code Given}: the request may be sent. If the record is too old all the same, that is reported.
     *   <li>{@code TooOld}: the record is too old and has no row, so {@code behavior.on.too.old} decides.
     *   <li>{@code Sent}: the record is a duplicate, unless it belongs to another topic of the same name.
     *   <li>{@code Rejected} and {@code Unwritable} are always errors, and {@code Taken} never is.
     * </ul>
     */
    Optional<RecordException> errorFor(Delivery<?> delivery, Attempt attempt, ClaimResponse answer) {
        if (answer instanceof ClaimResponse.Given given) {
            return given.tooOld().flatMap(found -> tooOld(delivery, found));
        }
        if (answer instanceof ClaimResponse.TooOld found) {
            return tooOld(delivery, found);
        }
        if (answer instanceof ClaimResponse.Sent sent && detectsReusedOffsets) {
            return attempt.recordTime().flatMap(time -> reusedOffset(delivery.pending(), time, sent));
        }
        if (answer instanceof ClaimResponse.Rejected) {
            return Optional.of(
                    new RecordException("the request was rejected before, and " + DeliveryOptions.RESEND_REJECTED
                            + " is false; only if the receiver hasn't processed it, re-drive it or set its status in"
                            + " the delivery table to not_done"));
        }
        return answer instanceof ClaimResponse.Unwritable unwritable
                ? Optional.of(new RecordException(
                        "the delivery table can't store its event id or body: " + unwritable.message()))
                : Optional.empty();
    }

    private Optional<RecordException> tooOld(Delivery<?> delivery, ClaimResponse.TooOld found) {
        if (found.behavior() == TooOldBehavior.FAIL && recordOf(delivery) instanceof RestampedRecord restamped) {
            return Optional.of(restamped.timestampError(TooOldBehavior.OPTION));
        }
        TooOldRecordHandler records = tooOldHandlers.computeIfAbsent(found.behavior(), metrics.tooOld()::with);
        if (delivery.rememberIfFirst(Delivery.Once.TOO_OLD)) {
            records.report(delivery.pending().record(), found.finding());
        }
        return records.error(found.finding());
    }

    /**
     * Returns an error if the row that says {@code sent} is that of another record with this offset, from another topic
     * of the same name. Only a record that is newer than the stored timestamp proves that, because the stored one may
     * be that of a dead letter, which the broker has stamped anew. Any other sign only gives a warning.
     *
     * @param time the record's timestamp
     */
    private Optional<RecordException> reusedOffset(PendingRecord<?> record, Instant time, ClaimResponse.Sent sent) {
        ReusedOffsetDetector offsets = metrics.reusedOffsets();
        long offset = record.offset();
        List<OffsetCheckpoint> checkpoints = List.of(sent.recordTime()
                .map(stored -> OffsetCheckpoint.ofRecord(offset, stored.toEpochMilli(), 0))
                .orElseGet(() ->
                        OffsetCheckpoint.withoutTimestamps(offset, sent.at().toEpochMilli())));
        TopicVerdict verdict = offsets.judge(record, checkpoints);
        if (verdict instanceof TopicVerdict.AnotherTopic another) {
            if (sent.recordTime().filter(time::isAfter).isPresent()) {
                return Optional.of(ReusedOffsetDetector.error(another.evidence()));
            }
            offsets.warnOfDropped(record.record(), another.evidence());
        } else if (verdict instanceof TopicVerdict.Suspected suspicion) {
            offsets.warnOfDropped(record.record(), suspicion.evidence());
        }
        return Optional.empty();
    }
}
