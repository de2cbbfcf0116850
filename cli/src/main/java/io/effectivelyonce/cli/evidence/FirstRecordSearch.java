package io.effectivelyonce.cli.evidence;

import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.sink.Sink;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * Assesses the records of a period. If a record's claim was written for a record that hasn't been read, this class
 * searches the topics for that first record. Only a comparison of their values can distinguish a duplicate from a
 * different event with the same ID.
 */
public final class FirstRecordSearch {
    /** Most records get their claim within this time, so the search reads older records only if it has to. */
    private static final Duration USUAL_LAG = Duration.ofHours(1);

    private final Sink sink;
    private final SinkEvidence evidence;
    private final Instant since;
    private final SharedIdComparison comparison = new SharedIdComparison();
    private final Set<RecordPosition> postponed = new HashSet<>();
    /** The time of the claim of each event ID whose first record has not been found yet. */
    private final Map<String, Instant> sought = new HashMap<>();

    public FirstRecordSearch(Sink sink, SinkEvidence evidence, Instant since) {
        this.sink = sink;
        this.evidence = evidence;
        this.since = since;
    }

    /** Passes the assessment of each record in the ranges to the action. The action must not read from Kafka. */
    public void read(List<OffsetRange> period, Consumer<Assessment> action) {
        evidence.readPostponing(period, this::postpone, action);
        if (postponed.isEmpty()) {
            return;
        }
        List<OffsetRange> recent = sink.reader()
                .ranges(sink.topics(), Collections.min(sought.values()).minus(USUAL_LAG));
        search(recent);
        Map<TopicPartition, Long> starts = OffsetRange.starts(recent);
        search(sink.ranges().stream()
                .map(all -> all.before(starts.getOrDefault(all.partition(), 0L)))
                .toList());
        sink.reader().readWhile(period, batch -> {
            for (RecordEvidence record : gather(batch, raw -> postponed.remove(RecordPosition.of(raw)))) {
                action.accept(comparison.compare(record));
            }
            return !postponed.isEmpty();
        });
    }

    private boolean postpone(RecordEvidence record) {
        boolean hasOlderClaim = SharedIdComparison.followsItsClaim(record)
                || (record.raw().timestamp() >= since.toEpochMilli() && record.isClaimedBefore(since));
        if (!hasOlderClaim || record.inspected().filtered() || postponed.size() == SharedIdComparison.REMEMBERED) {
            return false;
        }
        sought.put(record.id().orElseThrow(), record.target().at().orElseThrow());
        return postponed.add(record.position());
    }

    private void search(List<OffsetRange> ranges) {
        sink.reader().readWhile(sought.isEmpty() ? List.of() : ranges, batch -> {
            for (RecordEvidence record : gather(batch, this::isSought)) {
                if (SharedIdComparison.mayHaveMadeClaim(record)) {
                    comparison.compare(record);
                    record.id().ifPresent(sought::remove);
                }
            }
            return !sought.isEmpty();
        });
    }

    private boolean isSought(ConsumerRecord<byte[], byte[]> raw) {
        return !postponed.contains(RecordPosition.of(raw))
                && sink.records().id(raw).filter(sought::containsKey).isPresent();
    }

    private List<RecordEvidence> gather(
            List<ConsumerRecord<byte[], byte[]>> batch, Predicate<ConsumerRecord<byte[], byte[]>> wanted) {
        return evidence.gather(batch.stream().filter(wanted).toList());
    }
}
