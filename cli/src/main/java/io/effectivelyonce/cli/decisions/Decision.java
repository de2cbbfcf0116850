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
 * Something that an operator did about a record. It is stored before it is carried out, and again when it is finished, so that an
 * interrupted command leaves a trace.
 *
 * @param key tells it from all others
 * @param record the record's {@link DeadLetter#identity}; empty for a request in doubt, of which only the id is known
 * @param author empty if 0.2.0 stored it, which kept nothing but the record, the kind and the time
 * @param value what replaces the record's value
 * @param claim the consumer of the sink's table, with the time of the claim that a dismissal wrote or a repetition removed
 * @param queueEnds where the partitions of the dead letter queue ended
 * @param removed the offsets of a loss, which is about no single record
 * @param reason why the sink has rejected what a command wrote
 */
public record Decision(
        String key,
        Kind kind,
        boolean finished,
        Optional<String> record,
        Optional<String> eventId,
        Instant at,
        Optional<Author> author,
        Optional<byte[]> value,
        Optional<Claim> claim,
        Map<String, Long> queueEnds,
        Optional<OffsetRange> removed,
        Optional<String> reason) {

    /** What was decided. */
    public enum Kind {
        DISMISSED,
        REDRIVEN,
        CORRECTED,
        REAPPLIED,
        SKIPPED,
        /** The sink was made to read a record that was rejected, dismissed or skipped. */
        REPLAYED,
        SENT,
        NOT_DONE,
        /** A command gave the record to the sink, which has rejected it. */
        REJECTED,
        /** Kafka has removed offsets before the sink had finished them. The command has found that; nobody decided it. */
        LOST,
        ACKNOWLEDGED;

        /** Whether the command gives the record to the sink. */
        public boolean writes() {
            return this == REDRIVEN || this == CORRECTED || this == REAPPLIED;
        }
    }

    /** Who decided, and why. */
    public record Author(String name, String note) {}

    /** A row of the sink's own table, with its time if that is known. */
    public record Claim(String consumer, Optional<Instant> at) {}

    /** A decision that is yet to be carried out. */
    public static Decision intended(
            Kind kind,
            Optional<String> record,
            Optional<String> eventId,
            Instant at,
            Author author,
            Map<String, Long> queueEnds) {
        return new Decision(
                UUID.randomUUID().toString(),
                kind,
                false,
                record,
                eventId,
                at,
                Optional.of(author),
                Optional.empty(),
                Optional.empty(),
                queueEnds,
                Optional.empty(),
                Optional.empty());
    }

    /** That offsets are lost, as found now. */
    public static Decision lost(OffsetRange removed) {
        return aboutLoss(Kind.LOST, removed, new Author("", ""));
    }

    public static Decision acknowledged(OffsetRange removed, Author author) {
        return aboutLoss(Kind.ACKNOWLEDGED, removed, author);
    }

    /** Returns the decision that a request in doubt was carried out by the service, or was not. */
    public static Decision aboutRequest(String eventId, boolean sent, Author author) {
        Kind kind = sent ? Kind.SENT : Kind.NOT_DONE;
        return intended(kind, Optional.empty(), Optional.of(eventId), Instant.now(), author, Map.of())
                .done();
    }

    private static Decision aboutLoss(Kind kind, OffsetRange gap, Author author) {
        return intended(kind, Optional.empty(), Optional.empty(), Instant.now(), author, Map.of())
                .finished(kind, Optional.of(gap), Optional.empty());
    }

    public Decision done() {
        return finished(kind, removed, reason);
    }

    /** What takes the place of a write that had no effect. Its corrected value is not kept. */
    public Decision rejected(String why) {
        return with(Optional.empty(), Optional.empty()).finished(Kind.REJECTED, removed, Optional.of(why));
    }

    private Decision finished(Kind as, Optional<OffsetRange> gap, Optional<String> why) {
        return new Decision(key, as, true, record, eventId, at, author, value, claim, queueEnds, gap, why);
    }

    public Decision withValue(byte[] corrected) {
        return with(Optional.of(corrected), claim);
    }

    public Decision withClaim(Optional<Claim> row) {
        return with(value, row);
    }

    private Decision with(Optional<byte[]> bytes, Optional<Claim> row) {
        return new Decision(key, kind, finished, record, eventId, at, author, bytes, row, queueEnds, removed, reason);
    }

    public boolean isFinishedWriteOrDismissal() {
        return finished && (kind.writes() || kind == Kind.DISMISSED);
    }

    /** Returns whether version 0.2.0 stored the decision, which kept no author, event id, claim or corrected value. */
    public boolean lacksDetails() {
        return author.isEmpty();
    }

    public Optional<RecordPosition> position() {
        return record.flatMap(identity -> RecordPosition.parse(identity.substring(0, identity.lastIndexOf(':'))));
    }

    /** Whether the record was rejected again afterwards. Without the details, any second dead letter may be a later one. */
    public boolean precedes(Rejection rejection) {
        RecordPosition queued = rejection.queuedAt();
        return lacksDetails()
                ? rejection.times() > 1
                : queued.offset() >= queueEnds.getOrDefault(queued.partition().toString(), 0L);
    }

    /** Without the value. */
    @Override
    public String toString() {
        return Texts.word(kind) + (finished ? "" : " (interrupted)")
                + author.map(known -> " by " + known.name()).orElse("") + " at " + at.truncatedTo(ChronoUnit.SECONDS)
                + author.map(Author::note)
                        .filter(note -> !note.isEmpty())
                        .map(note -> ": " + note)
                        .orElse("");
    }
}
