package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.sink.inspect.WriteSet.Scope;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What a {@link LaterRecordSearch} has found for one record. Writing the record is out of order if a record that is or
 * may be later has been applied, and is within the scope that the sink defines for the write.
 *
 * @param ofKey a later record of the same key, row, document or address
 * @param named the first few of those later records that the sink has read
 * @param ofAnyKey a later record, whatever its key is
 * @param otherTopic another topic with the same consumer name, which can't be searched
 * @param unversionedRow is present if the sink compares versions, but none protects the record's row
 */
record LaterRecords(
        Scope scope,
        Optional<LaterRecord> ofKey,
        List<RecordPosition> named,
        Optional<LaterRecord> ofAnyKey,
        Optional<String> otherTopic,
        Optional<UnversionedRow> unversionedRow) {

    static LaterRecords none(Optional<UnversionedRow> row) {
        return unsearched(Scope.NONE, Optional.empty(), row);
    }

    static LaterRecords unsearched(Scope scope, Optional<String> otherTopic, Optional<UnversionedRow> row) {
        return new LaterRecords(scope, Optional.empty(), List.of(), Optional.empty(), otherTopic, row);
    }

    /** Leaves out the records that the sink has yet to read. A record that Kafka has removed counts as read. */
    LaterRecords withoutUnread() {
        Predicate<LaterRecord> isRead = later -> !later.unread();
        return new LaterRecords(
                scope, ofKey.filter(isRead), named, ofAnyKey.filter(isRead), otherTopic, unversionedRow);
    }

    /** Returns whether the record's row has no version, or was deleted by a later record that has left none. */
    boolean lacksVersionInTarget() {
        return unversionedRow
                .filter(row -> row == UnversionedRow.OVERWRITTEN || ofKey.isPresent())
                .isPresent();
    }

    /** Returns why the write is out of order, or empty if it isn't. */
    Optional<String> whyOutOfOrder() {
        return ofKey.map(later -> later + furtherRecords(later))
                .or(() -> ofAnyKey.filter(later -> scope == Scope.ALL)
                        .map(later -> later.ofAnyKey() + ", and with statements the order across all keys matters"))
                .or(() -> otherTopic.map(topic -> "the topic " + topic
                        + " has been read under the same consumer name, and its records may be later"));
    }

    private String furtherRecords(LaterRecord first) {
        List<RecordPosition> further = named.stream()
                .filter(position -> !first.position().equals(Optional.of(position)))
                .toList();
        if (further.isEmpty()) {
            return "";
        }
        return (further.size() == 1 ? ", as does " : ", as do ")
                + further.stream().map(RecordPosition::toString).collect(Collectors.joining(", "))
                + (named.size() == Candidate.MAX_NAMED ? " and perhaps more" : "");
    }

    /** Returns the line that a plan without a flag prints if later records have been applied outside of the scope. */
    Optional<String> remark() {
        return ofAnyKey.filter(LaterRecord::isRead)
                .flatMap(LaterRecord::position)
                .map(position -> "Later events have been applied since, such as " + position
                        + ". Here the order of other keys doesn't matter, so no --out-of-order is needed.");
    }
}
