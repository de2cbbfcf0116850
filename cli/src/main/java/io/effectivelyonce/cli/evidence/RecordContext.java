package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.sink.inspect.HeldRecord;
import io.effectivelyonce.sink.inspect.WriteSet.Scope;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What other records and earlier configurations add to a record's evidence. A command sets only the fields that it
 * needs, so the record's state can change until the command has run its comparisons and searches. The search for a
 * later record reads {@link #unversionedRow}, and so must run after that is set.
 */
final class RecordContext {
    /** This is set at creation if the sink has any dead letter or decision. */
    Optional<String> fingerprint = Optional.empty();

    /** This is set at creation to the row with which the record holds its key. */
    Optional<HeldRecord> hold = Optional.empty();

    /** This is set before a repair to an earlier record that holds the key, and that the repair doesn't write. */
    Optional<HeldRecord> waitsFor = Optional.empty();

    /** This is set at creation if an earlier configuration explains why the target lacks the effect. */
    Optional<Judgement> byConfigHistory = Optional.empty();

    /** {@link SharedIdComparison} sets this if an earlier record has the same event id. */
    Optional<Judgement> bySharedId = Optional.empty();

    /** {@link SharedIdComparison} sets this if that earlier record can have made the claim. */
    boolean comparedWithFirst;

    /** {@link SharedVersionComparison} sets this if an earlier change of the row has the same version. */
    Optional<Judgement> bySharedVersion = Optional.empty();

    /**
     * {@link UnversionedRow} sets this before a repair, if the sink compares versions but none protects the record's
     * row: the row has no version ({@code OVERWRITTEN}), or is absent with no remembered delete ({@code INSERTED}).
     */
    Optional<UnversionedRow> unversionedRow = Optional.empty();

    /** {@link LaterRecordSearch} sets this to the records that this record must not be written after. */
    Scope scope = Scope.NONE;

    /** {@link LaterRecordSearch} sets this to a later record of the same key, row, document or address. */
    Optional<LaterRecord> later = Optional.empty();

    /** {@link LaterRecordSearch} adds the first few of those later records that the sink has read, for a plan. */
    final List<RecordPosition> laterPositions = new ArrayList<>(0);

    /** {@link LaterRecordSearch} sets this before a repair to a later record, whatever its key is. */
    Optional<LaterRecord> laterOfAnyKey = Optional.empty();

    /** {@link LaterRecordSearch} sets this to a topic of the same consumer name that it can't search. */
    Optional<String> otherTopic = Optional.empty();
}
