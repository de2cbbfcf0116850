package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.decisions.Decision;
import io.effectivelyonce.cli.decisions.Decisions;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The offsets that Kafka removed before a sink had processed them. A loss is reported until an operator acknowledges
 * it.
 */
public final class LostOffsets {

    private final List<OffsetRange> acknowledged;
    private final List<OffsetRange> unacknowledged = new ArrayList<>();
    private final List<Decision> toKeep = new ArrayList<>();

    /** Starts with the losses that earlier runs of the CLI have stored as decisions. */
    public LostOffsets(Decisions decisions) {
        this.acknowledged = ranges(decisions, Decision.Kind.ACKNOWLEDGED);
        ranges(decisions, Decision.Kind.LOST).forEach(gap -> unacknowledged.addAll(newIn(gap)));
    }

    private static List<OffsetRange> ranges(Decisions decisions, Decision.Kind kind) {
        return decisions.all().stream()
                .filter(decision -> decision.kind() == kind)
                .flatMap(decision -> decision.removed().stream())
                .toList();
    }

    /**
     * Adds the parts of a gap in the sink's offsets that are not known yet.
     *
     * @param certain is false if a running task may have read the records in time, and may still finish them
     * @param heldRecords is false for offsets that may have been transaction markers
     */
    public void add(OffsetRange gap, boolean certain, Predicate<OffsetRange> heldRecords) {
        for (OffsetRange part : newIn(gap)) {
            if (heldRecords.test(part)) {
                unacknowledged.add(part);
                if (certain) {
                    toKeep.add(Decision.aboutLoss(Decision.Kind.LOST, part, new Decision.Author("", "")));
                }
            }
        }
    }

    private List<OffsetRange> newIn(OffsetRange gap) {
        List<OffsetRange> parts = gap.size() == 0 ? List.of() : List.of(gap);
        for (OffsetRange known :
                Stream.concat(acknowledged.stream(), unacknowledged.stream()).toList()) {
            if (known.partition().equals(gap.partition())) {
                parts = parts.stream()
                        .flatMap(part -> Stream.of(part.before(known.from()), part.notBefore(known.until())))
                        .filter(part -> part.size() > 0)
                        .toList();
            }
        }
        return parts;
    }

    boolean isAcknowledged(RecordPosition record) {
        return acknowledged.stream().anyMatch(range -> range.contains(record));
    }

    /** Returns the unacknowledged losses in offset order, with adjacent ranges joined. */
    public List<OffsetRange> unacknowledged() {
        unacknowledged.sort(
                Comparator.comparing((OffsetRange gap) -> gap.partition().toString())
                        .thenComparingLong(OffsetRange::from));
        Deque<OffsetRange> joined = new ArrayDeque<>();
        for (OffsetRange gap : unacknowledged) {
            OffsetRange last = joined.peekLast();
            boolean follows = last != null && last.partition().equals(gap.partition()) && last.until() == gap.from();
            long from = follows ? joined.removeLast().from() : gap.from();
            joined.add(new OffsetRange(gap.partition(), from, gap.until()));
        }
        return List.copyOf(joined);
    }

    /**
     * Returns the losses that must be stored as decisions, because the next task's first commit erases them from the
     * offsets.
     */
    public List<Decision> toKeep() {
        return List.copyOf(toKeep);
    }
}
