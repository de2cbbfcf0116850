package io.effectivelyonce.cli.status;

import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.kafka.Retention;
import io.effectivelyonce.cli.sink.Sink;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * The unread record that its topic's retention reaches first. Kafka removes whole segments, so the record may stay longer.
 *
 * @param left zero if it may go at any time
 */
record Expiry(RecordPosition record, Duration left, Retention retention) {
    static Optional<Expiry> first(Sink sink, Backlog backlog) {
        Map<String, Optional<Retention>> retentions = new HashMap<>();
        return backlog.waiting.stream()
                .flatMap(first -> retentions
                        .computeIfAbsent(first.topic(), topic -> Retention.of(topic, sink.admin()))
                        .flatMap(retention -> of(first, retention))
                        .stream())
                .min(Comparator.comparing(Expiry::left));
    }

    private static Optional<Expiry> of(ConsumerRecord<?, ?> record, Retention retention) {
        return retention
                .time()
                .map(time -> time.minusMillis(Math.max(0, System.currentTimeMillis() - record.timestamp())))
                .map(left ->
                        new Expiry(RecordPosition.of(record), left.isNegative() ? Duration.ZERO : left, retention));
    }

    /** Whether half of the retention is over, and the sink won't be through in time. */
    boolean isNear(Optional<Duration> needed) {
        return left.compareTo(retention.time().orElseThrow().dividedBy(2)) < 0
                && needed.filter(time -> time.compareTo(left) < 0).isEmpty();
    }

    Notice notice(boolean urgent) {
        return new Notice(
                Notice.Kind.EXPIRES,
                "Kafka may remove the unread record " + record
                        + (left.isZero() ? " at any time" : " in " + Notice.roughly(left))
                        + (retention.bySize() && !left.isZero() ? ", or sooner by retention.bytes" : "")
                        + "; if the sink needs longer, raise the topic's retention.ms",
                urgent);
    }
}
