package io.effectivelyonce.endtoend.audit;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/**
 * Audits the committed offsets of a sink. In each partition, the offset must be after the last record, but not after
 * the end of the log.
 */
public final class OffsetAudit {
    private OffsetAudit() {}

    /**
     * The offset after the last record, and the end offset of the log. They may differ because of transaction markers.
     */
    public record Range(long afterLastRecord, long end) {}

    /** Compares the committed offsets with the ranges of all partitions that contain records. */
    public static AuditResult audit(String sink, Map<TopicPartition, Range> due, Map<TopicPartition, Long> committed) {
        String where = "offsets of " + sink;
        List<Violation> violations = new ArrayList<>();
        due.forEach((partition, range) -> {
            Long at = committed.get(partition);
            if (at == null || at < range.afterLastRecord()) {
                violations.add(new Violation(ViolationKind.LOST, where, partition + ": is at " + at + " of " + range));
            } else if (at > range.end()) {
                violations.add(new Violation(ViolationKind.WRONG, where, partition + ": is at " + at + " of " + range));
            }
        });
        return new AuditResult(where, due.size(), committed.size(), violations);
    }
}
