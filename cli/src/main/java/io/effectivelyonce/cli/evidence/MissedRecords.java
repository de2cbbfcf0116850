package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.sink.InspectedRecord;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.sink.inspect.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Finds the records that a sink has committed past without applying them, because it is or was misconfigured. */
public final class MissedRecords {
    /** A mistake in a sink's first options shows in its first records, so a long run needn't be read to its end. */
    private static final int CHECKED_OFFSETS = 1_000;

    private MissedRecords() {}

    /**
     * Returns the records at the beginning of these ranges that today's options would apply, and that have left neither
     * an effect, nor a dead letter, nor a decision.
     */
    public static List<RecordPosition> in(List<OffsetRange> committedPast, Sink sink) {
        List<OffsetRange> checked = committedPast.stream()
                .map(range -> range.before(range.from() + CHECKED_OFFSETS))
                .toList();
        List<RecordPosition> found = new ArrayList<>();
        new SinkEvidence(sink).read(checked, record -> {
            boolean isUnwritten =
                    ConfigHistory.UNWRITTEN.contains(record.evidence().target().finding())
                            && !record.state().isDone();
            if (isUnwritten
                    && record.rejection().isEmpty()
                    && record.evidence().decisions().isEmpty()) {
                found.add(record.position());
            }
        });
        return found;
    }

    /** Returns whether today's options filter every record of these ranges. Reading ends at the first other record. */
    public static boolean areAllFiltered(List<OffsetRange> ranges, Sink sink) {
        Predicate<InspectedRecord> isFiltered =
                record -> record.filtered() || record.evidence().finding() == Finding.FILTERED;
        return sink.reader()
                .allBatchesMatch(
                        ranges, batch -> sink.records().lookUp(batch).stream().allMatch(isFiltered));
    }
}
