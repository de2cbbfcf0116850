package io.effectivelyonce.cli.status;

import io.effectivelyonce.cli.kafka.KafkaAdmin;
import io.effectivelyonce.cli.kafka.KafkaTransactions;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.kafka.TopicRetention;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.cli.sink.SinkOffsets;
import io.effectivelyonce.sink.task.CommitMetadata;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** The records that a sink has yet to commit, and the status that its tasks have reported in their commit metadata. */
final class Backlog {
    /** A task rounds the time in its commit metadata down to whole minutes, so it can look older by this much. */
    private static final Duration METADATA_PRECISION = Duration.ofMinutes(1);

    /**
     * An unread record and the time until its topic's retention lets Kafka remove it. Kafka removes whole segments, so
     * it may stay longer.
     *
     * @param left zero if Kafka may remove the record at any time
     */
    record Expiry(RecordPosition record, Duration left, TopicRetention retention) {}

    /** A healthy task has committed every record that arrived before this time. */
    final Instant overdueBefore;

    final List<OffsetRange> ranges;
    final Map<TopicPartition, OffsetAndMetadata> commits;
    /** The first uncommitted record of each partition that has one, with the oldest record first. */
    final List<ConsumerRecord<byte[], byte[]>> waiting;
    /** The open Kafka transactions that keep the sink from reading further. */
    final List<KafkaTransactions.Open> transactions;

    Backlog(Sink sink) {
        this.overdueBefore = Instant.now()
                .minus(sink.worker().commitInterval().multipliedBy(2).plusSeconds(5));
        this.ranges = sink.ranges();
        this.commits = sink.commits();
        SinkOffsets positions = sink.offsets();
        List<OffsetRange> unread = ranges.stream()
                .map(range -> range.notBefore(positions.start(range)))
                .toList();
        this.waiting = sink.reader().firstOfEach(unread).stream()
                .sorted(Comparator.comparingLong(ConsumerRecord::timestamp))
                .toList();
        Map<String, Object> consumer = sink.consumerSettings().properties();
        boolean committedOnly = String.valueOf(consumer.get("isolation.level")).matches("(?i)\\s*read_committed\\s*");
        this.transactions =
                committedOnly && !ranges.isEmpty() ? new KafkaTransactions(sink.admin()).open(ranges) : List.of();
    }

    /** Returns the number of uncommitted offsets that the sink can read now. */
    long readable() {
        Map<TopicPartition, Long> ends = OffsetRange.ends(ranges);
        return waiting.stream()
                .mapToLong(first -> ends.get(RecordPosition.of(first).partition()) - first.offset())
                .sum();
    }

    /** Returns the number of uncommitted offsets, including those behind open transactions. */
    long lag() {
        return transactions.stream().map(open -> open.heldBack().size()).reduce(readable(), Long::sum);
    }

    boolean hangs(KafkaTransactions.Open transaction) {
        return transaction.since().filter(overdueBefore::isAfter).isPresent();
    }

    Optional<CommitMetadata> metadata(TopicPartition partition) {
        return Optional.ofNullable(commits.get(partition)).flatMap(commit -> CommitMetadata.parse(commit.metadata()));
    }

    /** Returns the partition's commit metadata if it is as new as that of a healthy task. */
    Optional<CommitMetadata> recentMetadata(TopicPartition partition) {
        return metadata(partition)
                .filter(metadata -> metadata.written().plus(METADATA_PRECISION).isAfter(overdueBefore));
    }

    /**
     * Returns the offsets that the tasks commit per second. It is empty without a backlog, or if no task has stored its
     * rate lately.
     */
    Optional<Double> rate() {
        double rate = ranges.stream()
                .flatMap(range -> recentMetadata(range.partition()).stream())
                .mapToDouble(metadata -> metadata.reading().rate())
                .sum();
        return rate > 0 && !waiting.isEmpty() ? Optional.of(rate) : Optional.empty();
    }

    /** Returns the unread record that Kafka may remove first because of its age. */
    Optional<Expiry> firstToExpire(KafkaAdmin admin) {
        Map<String, Optional<TopicRetention>> retentions = new HashMap<>();
        List<Expiry> expiries = new ArrayList<>();
        for (ConsumerRecord<byte[], byte[]> record : waiting) {
            Optional<TopicRetention> retention = retentions.computeIfAbsent(record.topic(), admin::retention);
            retention
                    .flatMap(known -> known.timeLeft(record.timestamp()))
                    .ifPresent(left -> expiries.add(new Expiry(RecordPosition.of(record), left, retention.get())));
        }
        return expiries.stream().min(Comparator.comparing(Expiry::left));
    }
}
