package io.effectivelyonce.cli.status;

import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.kafka.Transactions;
import io.effectivelyonce.cli.sink.Sink;
import io.effectivelyonce.cli.sink.SinkOffsets;
import io.effectivelyonce.sink.task.TaskNote;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** What a sink has still to read, with the notes that its tasks have left beside their offsets. */
final class Backlog {
    /** A note's time is rounded down to minutes. */
    private static final Duration NOTE_AGE = Duration.ofMinutes(1);

    /** A healthy task has committed what came before this time. */
    final Instant overdue;

    final List<OffsetRange> ranges;
    final Map<TopicPartition, OffsetAndMetadata> commits;
    /** The first uncommitted record of each partition that has one. */
    final List<ConsumerRecord<byte[], byte[]>> waiting;
    /** The open transactions that the sink can't read past. */
    final List<Transactions.Open> transactions;

    Backlog(Sink sink) {
        this.overdue = Instant.now()
                .minus(sink.worker().commitInterval().multipliedBy(2))
                .minusSeconds(5);
        this.ranges = sink.ranges();
        this.commits = sink.commits();
        SinkOffsets positions = sink.offsets();
        this.waiting = sink.reader()
                .firstOfEach(ranges.stream()
                        .map(range -> range.notBefore(positions.start(range)))
                        .toList());
        Object isolation =
                sink.worker().client("consumer", sink.connector().config()).get("isolation.level");
        this.transactions = String.valueOf(isolation).trim().equalsIgnoreCase("read_committed") && !ranges.isEmpty()
                ? new Transactions(sink.admin()).open(ranges)
                : List.of();
    }

    /** The offsets from the first waiting records on. */
    long readable() {
        Map<TopicPartition, Long> ends =
                ranges.stream().collect(Collectors.toMap(OffsetRange::partition, OffsetRange::until));
        return waiting.stream()
                .map(RecordPosition::of)
                .mapToLong(first -> ends.get(first.partition()) - first.offset())
                .sum();
    }

    long lag() {
        return readable()
                + transactions.stream()
                        .mapToLong(open -> open.heldBack().size())
                        .sum();
    }

    boolean hangs(Transactions.Open transaction) {
        return transaction.since().filter(overdue::isAfter).isPresent();
    }

    Optional<TaskNote> note(TopicPartition partition) {
        return Optional.ofNullable(commits.get(partition)).flatMap(commit -> TaskNote.parse(commit.metadata()));
    }

    Optional<TaskNote> recentNote(TopicPartition partition) {
        return note(partition).filter(note -> note.written().plus(NOTE_AGE).isAfter(overdue));
    }

    /** The offsets that the tasks commit in a second; empty if they have noted none lately. */
    Optional<Double> rate() {
        return Optional.of(ranges.stream()
                        .flatMap(range -> recentNote(range.partition()).stream())
                        .mapToDouble(note -> note.reading().rate())
                        .sum())
                .filter(rate -> rate > 0 && !waiting.isEmpty());
    }

    /** How long the records that wait now will take at that rate. */
    Optional<Duration> timeNeeded() {
        return rate().map(rate -> Duration.ofSeconds((long) Math.ceil(lag() / rate)));
    }
}
