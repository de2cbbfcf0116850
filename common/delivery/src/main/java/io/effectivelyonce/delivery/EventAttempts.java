package io.effectivelyonce.delivery;

import io.effectivelyonce.delivery.config.DeliveryConfig;
import io.effectivelyonce.delivery.config.DeliveryOptions;
import io.effectivelyonce.delivery.table.Attempt;
import io.effectivelyonce.delivery.table.ClaimResponse;
import io.effectivelyonce.sink.PendingRecord;
import io.effectivelyonce.sink.RecordException;
import io.effectivelyonce.sink.redrive.DeadLetterConverter;
import io.effectivelyonce.sink.redrive.RestampedRecord;
import io.effectivelyonce.sink.replay.LogVerdict;
import io.effectivelyonce.sink.replay.OffsetMark;
import io.effectivelyonce.sink.replay.ReusedOffsetDetector;
import io.effectivelyonce.sink.replay.TooOldBehavior;
import io.effectivelyonce.sink.replay.TooOldRecordHandler;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * Makes the claims for records, and reports the answers that the operator has to know of. Used only by the delivery
 * thread.
 */
final class EventAttempts {

    private final Function<SinkRecord, String> consumers;
    private final boolean redrive;
    private final boolean detectsReusedOffsets;
    private final Map<TooOldBehavior, TooOldRecordHandler> tooOld = new EnumMap<>(TooOldBehavior.class);
    private final DeliveryMetrics metrics;

    EventAttempts(DeliveryConfig config, DeliveryMetrics metrics) {
        this.consumers = config.consumers();
        this.redrive = config.redrives();
        this.detectsReusedOffsets = config.eventId().isOfCoordinates() && config.expectsOrder();
        this.metrics = metrics;
    }

    Attempt of(Delivery<?> delivery) {
        SinkRecord record = recordOf(delivery);
        return Attempt.of(consumers.apply(record), delivery.pending().event(), record);
    }

    private SinkRecord recordOf(Delivery<?> delivery) {
        SinkRecord record = delivery.pending().record();
        return redrive && DeadLetterConverter.isRestamped(record) ? DeadLetterConverter.original(record) : record;
    }

    /** The error with which the record is rejected or stops the task, if the answer calls for one. */
    Optional<RecordException> check(Delivery<?> delivery, Attempt attempt, ClaimResponse answer) {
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
        return answer instanceof ClaimResponse.Unwritable refused
                ? Optional.of(new RecordException(
                        "the delivery table can't store its event id or body: " + refused.message()))
                : Optional.empty();
    }

    private Optional<RecordException> tooOld(Delivery<?> delivery, ClaimResponse.TooOld found) {
        if (found.behavior() == TooOldBehavior.FAIL && recordOf(delivery) instanceof RestampedRecord restamped) {
            return Optional.of(restamped.refusal(TooOldBehavior.OPTION));
        }
        TooOldRecordHandler records = tooOld.computeIfAbsent(found.behavior(), metrics.tooOld()::with);
        if (delivery.isFirstTime(Delivery.Once.TOO_OLD)) {
            records.report(delivery.pending().record(), found.finding());
        }
        return records.error(found.finding());
    }

    /**
     * Only a later timestamp is proof: the stored one may be that of a dead letter, which the broker has stamped anew.
     */
    private Optional<RecordException> reusedOffset(PendingRecord<?> record, Instant time, ClaimResponse.Sent sent) {
        ReusedOffsetDetector offsets = metrics.reusedOffsets();
        long offset = record.offset();
        List<OffsetMark> marks = List.of(sent.recordTime()
                .map(stored -> OffsetMark.ofRecord(offset, stored.toEpochMilli(), 0))
                .orElseGet(() -> OffsetMark.withoutTimestamps(offset, sent.at().toEpochMilli())));
        LogVerdict verdict = offsets.judge(record, marks);
        if (verdict instanceof LogVerdict.AnotherLog another) {
            if (sent.recordTime().filter(time::isAfter).isPresent()) {
                return Optional.of(ReusedOffsetDetector.error(another.evidence()));
            }
            offsets.warnOfDropped(record.record(), another.evidence());
        } else if (verdict instanceof LogVerdict.Doubtful doubt) {
            offsets.warnOfDropped(record.record(), doubt.evidence());
        }
        return Optional.empty();
    }
}
