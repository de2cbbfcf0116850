package io.effectivelyonce.cli.decisions;

import io.effectivelyonce.cli.deadletters.DeadLetter;
import io.effectivelyonce.cli.deadletters.Rejection;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.output.Texts;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * An action that an operator took on a record: a write, a dismissal, a skip or a replay. The decision is stored before
 * it is carried out and again when it is finished, so that an interrupted CLI run can be detected.
 *
 * @param key the decision's unique record key in its topic
 * @param recordFingerprint the record's {@link DeadLetter#fingerprint}; empty for a request in doubt, of which only the
 *     event ID is known
 * @param author is empty if version 0.2.0 stored the decision
 * @param value the corrected value that replaces the record's value
 * @param consumerName the name under which the sink recorded events at that time
 * @param claimedAt the time of the claim that a dismissal wrote or that {@code reapply} removed
 * @param queueEnds the end offsets of the dead letter queue at that time, which show whether a dead letter is newer
 *     than the decision. For a stop, this holds the sink's committed offsets instead
 * @param removed the lost offsets, if the decision is about a loss and not about one record
 * @param reason the error with which the sink rejected the record when the CLI wrote it
 */
public record Decision(
        String key,
        Kind kind,
        boolean finished,
        Optional<String> recordFingerprint,
        Optional<String> eventId,
        Instant at,
        Optional<Author> author,
        Optional<byte[]> value,
        Optional<String> consumerName,
        Optional<Instant> claimedAt,
        Map<String, Long> queueEnds,
        Optional<OffsetRange> removed,
        Optional<String> reason) {

    /** Says what the operator did with the record. */
    public enum Kind {
        DISMISSED,
        REDRIVEN,
        CORRECTED,
        REAPPLIED,
        /** A waiting record has got a corrected value, with which it is written when its key is repaired. */
        AMENDED,
        SKIPPED,
        /** A replay made the sink read a record that had been rejected, dismissed or skipped. */
        REPLAYED,
        SENT,
        NOT_DONE,
        /** The CLI wrote the record, and the sink rejected it. */
        REJECTED,
        /** Kafka removed offsets before the sink had processed them. The CLI stores this finding; nobody decided it. */
        LOST,
        ACKNOWLEDGED,
        /** A repair is stopping the connector for a moment. It withdraws this decision once it has resumed it. */
        STOPPED;

        /** Returns whether the CLI writes the record to the sink's target for this kind of decision. */
        public boolean writes() {
            return this == REDRIVEN || this == CORRECTED || this == REAPPLIED;
        }
    }

    /** The operator who made a decision, with the reason that they gave. */
    public record Author(String name, String note) {}

    /** Returns a new decision that is yet to be carried out. */
    public static Decision intended(
            Kind kind,
            Optional<String> recordFingerprint,
            Optional<String> eventId,
            Instant at,
            Author author,
            Map<String, Long> queueEnds) {
        return new Decision(
                UUID.randomUUID().toString(),
                kind,
                /* finished= */ false,
                recordFingerprint,
                eventId,
                at,
                Optional.of(author),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                queueEnds,
                Optional.empty(),
                Optional.empty());
    }

    /** Returns the decision that a request in doubt was carried out by the service, or was not. */
    public static Decision aboutRequest(String eventId, boolean sent, Author author) {
        Kind kind = sent ? Kind.SENT : Kind.NOT_DONE;
        return intended(kind, Optional.empty(), Optional.of(eventId), Instant.now(), author, Map.of())
                .done();
    }

    /**
     * Returns the finding that Kafka removed these offsets before the sink had processed them, or the acknowledgement
     * of that loss.
     */
    public static Decision aboutLoss(Kind kind, OffsetRange gap, Author author) {
        return intended(kind, Optional.empty(), Optional.empty(), Instant.now(), author, Map.of())
                .asFinished(kind, Optional.of(gap), Optional.empty());
    }

    public Decision done() {
        return asFinished(kind, removed, reason);
    }

    /**
     * Returns the decision that replaces this write after the sink has rejected it. The corrected value is not kept.
     */
    public Decision rejected(String why) {
        return with(Optional.empty(), Optional.empty(), Optional.empty())
                .asFinished(Kind.REJECTED, removed, Optional.of(why));
    }

    private Decision asFinished(Kind as, Optional<OffsetRange> gap, Optional<String> why) {
        return new Decision(
                key,
                as,
                true,
                recordFingerprint,
                eventId,
                at,
                author,
                value,
                consumerName,
                claimedAt,
                queueEnds,
                gap,
                why);
    }

    public Decision withValue(byte[] corrected) {
        return with(Optional.of(corrected), consumerName, claimedAt);
    }

    public Decision withClaim(Optional<String> name, Optional<Instant> time) {
        return with(value, name, time);
    }

    private Decision with(Optional<byte[]> bytes, Optional<String> name, Optional<Instant> time) {
        return new Decision(
                key,
                kind,
                finished,
                recordFingerprint,
                eventId,
                at,
                author,
                bytes,
                name,
                time,
                queueEnds,
                removed,
                reason);
    }

    public boolean isFinishedWriteOrDismissal() {
        return finished && (kind.writes() || kind == Kind.DISMISSED);
    }

    /** Returns whether version 0.2.0 stored the decision, which kept no author, event ID, claim or corrected value. */
    public boolean lacksDetails() {
        return author.isEmpty();
    }

    /** Returns the position in the fingerprint, which has the form {@code TOPIC:PARTITION:OFFSET:CHECKSUM}. */
    public Optional<RecordPosition> position() {
        return recordFingerprint.flatMap(
                fingerprint -> RecordPosition.parse(fingerprint.substring(0, fingerprint.lastIndexOf(':'))));
    }

    /**
     * Returns whether the dead letter is newer than this decision. For a decision of 0.2.0, any second dead letter may
     * be newer.
     */
    public boolean precedes(Rejection rejection) {
        RecordPosition queued = rejection.queuedAt();
        return lacksDetails()
                ? rejection.times() > 1
                : queued.offset() >= queueEnds.getOrDefault(queued.partition().toString(), 0L);
    }

    /** Describes the decision without the corrected value, which may be confidential. */
    @Override
    public String toString() {
        String note = author.map(Author::note).orElse("");
        return Texts.word(kind) + (finished ? "" : " (interrupted)")
                + author.map(known -> " by " + known.name()).orElse("") + " at " + at.truncatedTo(ChronoUnit.SECONDS)
                + (note.isEmpty() ? "" : ": " + note);
    }
}
