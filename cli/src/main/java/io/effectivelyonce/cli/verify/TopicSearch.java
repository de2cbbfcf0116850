package io.effectivelyonce.cli.verify;

import io.effectivelyonce.cli.kafka.KafkaAdmin;
import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.kafka.TopicReader;
import io.effectivelyonce.cli.kafka.TopicRetention;
import io.effectivelyonce.cli.outbox.OutboxTopics;
import io.effectivelyonce.cli.outbox.OutboxTopics.RowOutcome;
import io.effectivelyonce.cli.verify.OutboxReader.OutboxEvent;
import io.effectivelyonce.cli.verify.Tally.Example;
import io.effectivelyonce.cli.verify.Tally.Grade;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * Searches the topics of an outbox for the records of a set of rows. It counts each row that it finds, and removes the
 * row from the set.
 *
 * <p>For each search, the caller fills {@link #sought}, calls {@link #begin}, calls {@link #searchNew} any number of
 * times, and ends with {@link #searchLast}. The rows that remain afterwards are not in Kafka, and the caller removes
 * them.
 *
 * <p>The <i>quarantine</i> is the topic that receives invalid rows instead of their own topic.
 */
final class TopicSearch {
    /**
     * Describes which records Kafka may have removed from a topic.
     *
     * @param until the newest timestamp that a record may have had if Kafka removed it from the beginning of a
     *     partition
     */
    record Removals(boolean byCompaction, long until) {}

    /** The value of {@link Removals#until} if no partition has lost its beginning. */
    private static final long NOTHING_REMOVED = Long.MIN_VALUE;

    /** The value of {@link Removals#until} if the removed records may be of any time. */
    private static final long ANY_TIME = Long.MAX_VALUE;

    private static final String LEGAL_TOPIC_NAME = "[\\w.-]{1,249}";

    /** The rows that have not been found yet, by their event IDs. */
    final Map<String, OutboxEvent> sought = new LinkedHashMap<>();
    /**
     * The time of the oldest row found in each topic. Older rows may have gone to an earlier topic of that name, or
     * through another relay.
     */
    final Map<String, Instant> oldestFound = new TreeMap<>();

    private final Verification run;
    private final OutboxTopics outbox;
    private final Tally tally;
    private final Set<String> topics = new HashSet<>();
    /** The offset in each partition at which this search began. */
    private final Map<TopicPartition, Long> starts = new HashMap<>();
    /** The offset in each partition up to which this search has read the committed records. */
    private final Map<TopicPartition, Long> readUpTo = new HashMap<>();

    private final Map<String, Removals> removals = new HashMap<>();

    TopicSearch(Verification run, OutboxTopics outbox, Tally tally) {
        this.run = run;
        this.outbox = outbox;
        this.tally = tally;
    }

    /**
     * Starts a new search at the time of the oldest sought row, and returns the topics to be searched.
     *
     * @param tolerance how much earlier than its row's time a record's timestamp may be
     */
    Set<String> begin(Duration tolerance) {
        Stream.of(starts, readUpTo, removals).forEach(Map::clear);
        topics.clear();
        topics.add(outbox.quarantine());
        sought.values().forEach(event -> topics.add(event.topic()));
        // A row can name a topic that Kafka doesn't allow, and the quarantine's name is empty if there is none.
        topics.removeIf(topic -> !topic.matches(LEGAL_TOPIC_NAME));
        Instant first = sought.values().stream()
                .map(event -> event.time().orElse(Instant.EPOCH))
                .min(Comparator.naturalOrder())
                .orElseThrow();
        Instant since = first.minus(tolerance).minus(Verification.CLOCK_SKEW);
        run.cluster
                .reader(outbox.connector(), topics, /* committedOnly= */ true)
                .ranges(topics, since)
                .forEach(range -> starts.put(range.partition(), range.from()));
        readUpTo.putAll(starts);
        return topics;
    }

    /** Reads the committed records that this search hasn't read yet, and returns whether any row is still sought. */
    boolean searchNew() {
        List<OffsetRange> searched = search(/* committedOnly= */ true, this::unread);
        readUpTo.putAll(OffsetRange.ends(searched));
        return !sought.isEmpty();
    }

    /**
     * Searches the new committed records, and then those in or behind an open transaction, whose rows count as waiting.
     *
     * @param alsoOlder whether rows that are still missing are then sought before the offsets at which the search began
     */
    void searchLast(boolean alsoOlder) {
        searchNew();
        search(/* committedOnly= */ false, this::unread);
        if (alsoOlder) {
            search(/* committedOnly= */ true, range -> range.before(starts.getOrDefault(range.partition(), 0L)));
        }
    }

    private OffsetRange unread(OffsetRange partition) {
        return partition.notBefore(readUpTo.getOrDefault(partition.partition(), 0L));
    }

    /**
     * Reads one part of each partition until no row is sought, and returns those parts.
     *
     * @param committedOnly false to read the records of open and aborted transactions too
     */
    private List<OffsetRange> search(boolean committedOnly, UnaryOperator<OffsetRange> part) {
        if (sought.isEmpty()) {
            return List.of();
        }
        TopicReader reader = run.cluster.reader(outbox.connector(), topics, committedOnly);
        List<OffsetRange> ranges = reader.ranges(topics).stream().map(part).toList();
        reader.readWhile(ranges, batch -> {
            run.rate.acquire(batch.size());
            for (ConsumerRecord<byte[], byte[]> record : batch) {
                outbox.idOf(record).map(sought::remove).ifPresent(event -> count(event, record, committedOnly));
            }
            return !sought.isEmpty();
        });
        return ranges;
    }

    private void count(OutboxEvent event, ConsumerRecord<byte[], byte[]> record, boolean committedOnly) {
        oldestFound.merge(record.topic(), event.time().orElse(Instant.MAX), BinaryOperator.minBy(Instant::compareTo));
        if (!committedOnly) {
            tally.add(Grade.PENDING, RowOutcome.WAITING, 1);
        } else if (OutboxTopics.problemOf(record).isEmpty()) {
            tally.add(Grade.CORRECT, RowOutcome.PUBLISHED, 1);
        } else {
            String why = "it is in the quarantine; the header outbox.fault.reason says why";
            String fix = "publish the corrected row, unless somebody has done so; see " + OutboxTopics.QUARANTINE_PAGE;
            Example example = new Example(RecordPosition.of(record).toString(), event.id(), why, "", fix);
            tally.add(Grade.CORRECT, RowOutcome.QUARANTINED, 1, example);
        }
    }

    Removals removals(String topic) {
        return removals.computeIfAbsent(topic, this::readRemovals);
    }

    /**
     * Reads the topic's first records instead of its retention, because the retention may have been shorter, and
     * operators can delete records.
     */
    private Removals readRemovals(String topic) {
        KafkaAdmin admin = run.cluster.admin(run.cluster.loginToRead(outbox.connector(), List.of(topic)));
        if (!admin.topics().contains(topic)) {
            return new Removals(/* byCompaction= */ false, NOTHING_REMOVED);
        }
        TopicReader reader = run.cluster.reader(outbox.connector(), List.of(topic), /* committedOnly= */ true);
        List<OffsetRange> trimmed = new ArrayList<>(reader.ranges(List.of(topic)));
        trimmed.removeIf(range -> range.from() == 0);
        List<ConsumerRecord<byte[], byte[]>> first = reader.firstOfEach(trimmed);
        long newest = first.stream().mapToLong(ConsumerRecord::timestamp).max().orElse(NOTHING_REMOVED);
        boolean compacts =
                admin.retention(topic).filter(TopicRetention::compacts).isPresent();
        boolean hasEmptiedPartition = first.size() < trimmed.size();
        return new Removals(compacts, hasEmptiedPartition ? ANY_TIME : newest);
    }
}
