package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.sink.inspect.Finding;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds records beyond a sink's offsets that its claims or delivery table shows as applied or in doubt. */
public final class UncommittedEffects {
    private static final Set<Finding> HANDLED = Set.of(Finding.APPLIED, Finding.IN_DOUBT);

    /** What was in flight at a stop directly follows the committed offset, so a backlog needn't be read to its end. */
    private static final int CHECKED_OFFSETS = 1_000;

    private UncommittedEffects() {}

    /** Returns empty if the sink has no such table. */
    public static Optional<List<RecordPosition>> in(List<OffsetRange> unread, Sink sink) {
        if (sink.inspector().table().isEmpty()) {
            return Optional.empty();
        }
        List<OffsetRange> checked = unread.stream()
                .map(range -> range.before(range.from() + CHECKED_OFFSETS))
                .toList();
        List<RecordPosition> found = new ArrayList<>();
        sink.reader()
                .read(
                        checked,
                        batch -> sink.records().lookUp(batch).stream()
                                .filter(record ->
                                        HANDLED.contains(record.evidence().finding()))
                                .forEach(record -> found.add(RecordPosition.of(record.raw()))));
        return Optional.of(found);
    }
}
