package io.effectivelyonce.endtoend.audit;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * Audits the outcome of each record of a sink's topic. Exactly one of these must be true: its event was applied, there
 * is a dead letter for it, or a task stopped at it and committed no later offset.
 */
public final class RecordAudit {
    private final Predicate<ConsumerRecord<String, String>> applied;
    private final Set<RecordCoordinates> rejected;
    private final Set<RecordCoordinates> stops;

    /**
     * An audit of one sink.
     *
     * @param applied whether the event of a record was applied to the target: {@link ClaimedEvents} or
     *     {@link IndexedEvents}
     * @param letters the sink's dead letters
     * @param stops the records at which its tasks have stopped
     */
    public RecordAudit(
            Predicate<ConsumerRecord<String, String>> applied,
            Collection<ConsumerRecord<String, String>> letters,
            Set<RecordCoordinates> stops) {
        this.applied = applied;
        this.rejected = letters.stream()
                .map(RecordCoordinates::ofRejected)
                .flatMap(Optional::stream)
                .collect(Collectors.toSet());
        this.stops = Set.copyOf(stops);
    }

    /** Checks each record. {@code committed} are the sink's offsets, and {@code sink} is its name in violations. */
    public AuditResult audit(
            String sink, Collection<ConsumerRecord<String, String>> records, Map<TopicPartition, Long> committed) {
        String where = "records of " + sink;
        List<Violation> violations = new ArrayList<>();
        Set<TopicPartition> stopped = new HashSet<>();
        long due = 0;
        long accounted = 0;
        for (ConsumerRecord<String, String> record : inOrder(records)) {
            RecordCoordinates place = RecordCoordinates.of(record);
            if (stopped.contains(place.topicPartition())) {
                continue;
            }
            due++;
            boolean hasEffect = applied.test(record);
            boolean isRejected = rejected.contains(place);
            boolean passed = committed.getOrDefault(place.topicPartition(), 0L) > record.offset();
            if (hasEffect && isRejected) {
                violations.add(new Violation(
                        ViolationKind.WRONG, where, place + ": is in the dead letter queue, but was applied"));
            } else if (hasEffect || isRejected) {
                accounted++;
            } else if (stops.contains(place) && !passed) {
                accounted++;
                stopped.add(place.topicPartition());
            } else {
                violations.add(new Violation(ViolationKind.LOST, where, place + ": was neither applied nor rejected"));
            }
        }
        return new AuditResult(where, due, accounted, violations);
    }

    private static List<ConsumerRecord<String, String>> inOrder(Collection<ConsumerRecord<String, String>> records) {
        return records.stream()
                .sorted(Comparator.comparingLong(ConsumerRecord::offset))
                .toList();
    }
}
