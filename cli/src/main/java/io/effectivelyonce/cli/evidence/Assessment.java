package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.deadletters.Rejection;
import io.effectivelyonce.cli.decisions.Decision;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.sink.inspect.Finding;
import io.effectivelyonce.sink.inspect.HeldRecord;
import java.time.Instant;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * The outcome of a record, with the evidence for that conclusion. Every command assesses records in the same stages,
 * each of which returns an immutable value:
 *
 * <ol>
 *   <li>{@link SinkEvidence} gathers the {@link RecordEvidence}, which contains only facts.
 *   <li>{@link SharedIdComparison} compares the record with others of its event ID, and returns its assessment.
 *   <li>{@link LaterRecordSearch} revises the assessment if a later record has replaced or deleted the document. Before
 *       a write, the search returns an {@link AssessedWrite}, which {@link WriteEffect} requires.
 * </ol>
 *
 * @param isComparedWithFirst whether the record was compared with an earlier record that may have written its claim
 */
public record Assessment(RecordEvidence evidence, Judgement judgement, boolean isComparedWithFirst) {

    /** Assesses a record as if its topic had no other. */
    static Assessment alone(RecordEvidence evidence) {
        return new Assessment(evidence, Judgement.of(evidence, /* later= */ Optional.empty()), false);
    }

    /** Returns the assessment given the later record of the same document, if there is one. */
    Assessment given(Optional<LaterRecord> later) {
        return evidence.mayPassVersionCheck() ? with(Judgement.of(evidence, later)) : this;
    }

    Assessment with(Judgement revised) {
        return new Assessment(evidence, revised, isComparedWithFirst);
    }

    /** Returns the assessment without the record's value and headers, to save memory. */
    Assessment withoutValue() {
        return new Assessment(evidence.withoutValue(), judgement, isComparedWithFirst);
    }

    public RecordPosition position() {
        return evidence.position();
    }

    public ConsumerRecord<byte[], byte[]> raw() {
        return evidence.raw();
    }

    public Optional<String> id() {
        return evidence.id();
    }

    public ConsumerRecord<byte[], byte[]> recordToWrite() {
        return evidence.recordToWrite();
    }

    public Optional<HeldRecord> hold() {
        return evidence.hold();
    }

    public Optional<Rejection> rejection() {
        return evidence.rejection();
    }

    public boolean isClaimed() {
        return evidence.isClaimed();
    }

    public RecordState state() {
        return judgement.state();
    }

    public String why() {
        return judgement.why();
    }

    /**
     * Returns whether the sink has committed past the record, and the target lacks the claim, delivery or document that
     * it should have.
     */
    public boolean isMissing() {
        return judgement.gap() == Judgement.Gap.MISSING;
    }

    /** Returns whether the record has a dead letter or blocks its key, and was neither applied nor dismissed since. */
    public boolean isOpen() {
        boolean wasRejected =
                evidence.rejection().isPresent() || evidence.hold().isPresent();
        return wasRejected && !state().isDone() && state() != RecordState.DISMISSED;
    }

    /** Returns when the target recorded the event, or else when an operator dismissed or wrote the record. */
    public Optional<Instant> at() {
        // If the record is older than all claims, the target's time is that of the table's first row.
        if (evidence.target().at().isPresent() && !evidence.isOlderThanAllClaims()) {
            return evidence.target().at();
        }
        boolean isDecided = state() == RecordState.DISMISSED || state() == RecordState.APPLIED;
        return evidence.lastWriteOrDismissal().filter(decision -> isDecided).map(Decision::at);
    }

    /** Returns whether the record is superseded only because the target's document has a higher version. */
    public boolean hasNewerDocument() {
        return evidence.shows(Finding.SUPERSEDED) && state() == RecordState.SUPERSEDED;
    }

    /** Returns whether the record's state depends on whether a later record has deleted or replaced its document. */
    boolean dependsOnLaterRecord() {
        boolean waitsToReplaceSameVersion = evidence.shows(Finding.REPLACEABLE) && state() == RecordState.NOT_READ_YET;
        return evidence.mayPassVersionCheck() && (state() == RecordState.NOT_APPLIED || waitsToReplaceSameVersion);
    }

    /**
     * Returns whether the record is known not to have been applied. An effect would go unseen if the target records
     * none, or if the record had another event ID at that time. Then only an unreadable record is known to have had
     * none.
     */
    boolean certainlyHadNoEffect() {
        boolean targetWouldShowEffect =
                !evidence.targetIsSilent() && !evidence.history().hadAnotherId();
        return state().hadNoEffect()
                && (evidence.shows(Finding.INVALID) || targetWouldShowEffect)
                && !evidence.hasDecision(decision -> decision.kind().writes());
    }

    /** Returns whether a replay may apply the record, after which its dead letter or last decision would mislead. */
    public boolean isOutdatedByReplay() {
        boolean hasDeadLetterOrDecision =
                evidence.rejection().isPresent() || !evidence.decisions().isEmpty();
        Finding asRead = evidence.asRead().finding();
        boolean isIgnored = asRead.isDone() || asRead == Finding.INVALID || asRead == Finding.FILTERED;
        return hasDeadLetterOrDecision && !isIgnored && !state().isDone();
    }
}
