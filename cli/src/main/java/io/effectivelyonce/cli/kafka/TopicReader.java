package io.effectivelyonce.cli.kafka;

import io.effectivelyonce.cli.output.CommandException;
import io.effectivelyonce.cli.output.MemoryLimit;
import io.effectivelyonce.cli.output.Report;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndTimestamp;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * Reads ranges of offsets from topics. It joins no consumer group, commits no offsets and creates no topics. Several
 * threads may share it.
 */
public final class TopicReader implements AutoCloseable {
    private static final Duration SILENCE = Duration.ofSeconds(30);
    private static final Duration POLL = Duration.ofMillis(20);

    /** A batch ends at either limit. It should be large, because it costs one query of a sink's target. */
    private static final int BATCH_RECORDS = 2_000;

    private static final long BATCH_BYTES = Math.min(Runtime.getRuntime().maxMemory() / 64, 16 << 20);

    private final KafkaConsumer<byte[], byte[]> consumer;
    private final ClientSettings settings;
    private final Report report;

    public TopicReader(ClientSettings settings, Report report) {
        Map<String, Object> all = new HashMap<>(settings.properties());
        all.put("allow.auto.create.topics", false);
        all.put("auto.offset.reset", "earliest");
        // Brokers of Kafka 3.7 don't serve such short fetches from tiered storage (KAFKA-15776).
        all.put("fetch.max.wait.ms", 10);
        all.put("fetch.max.bytes", 8 << 20);
        all.put("receive.buffer.bytes", -1);
        // A poll decompresses this many records, however large they are.
        all.put("max.poll.records", 50);
        this.consumer = new KafkaConsumer<>(all, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        this.settings = settings;
        this.report = report;
    }

    /** Returns the offsets that each partition of the topics has now. A topic that doesn't exist has no ranges. */
    public synchronized List<OffsetRange> ranges(Collection<String> topics) {
        List<TopicPartition> partitions = topics.stream()
                .sorted()
                .flatMap(topic -> IntStream.range(
                                0,
                                explained(() -> consumer.partitionsFor(topic)).size())
                        .mapToObj(number -> new TopicPartition(topic, number)))
                .toList();
        Map<TopicPartition, Long> first = explained(() -> consumer.beginningOffsets(partitions));
        Map<TopicPartition, Long> end = explained(() -> consumer.endOffsets(partitions));
        return partitions.stream()
                .map(each -> new OffsetRange(each, first.get(each), end.get(each)))
                .toList();
    }

    /** Returns the offsets of each partition from its first record whose timestamp is this time or later. */
    public synchronized List<OffsetRange> ranges(Collection<String> topics, Instant since) {
        List<OffsetRange> ranges = ranges(topics);
        if (!since.isAfter(Instant.EPOCH)) {
            return ranges;
        }
        Map<TopicPartition, Long> times =
                ranges.stream().collect(Collectors.toMap(OffsetRange::partition, range -> since.toEpochMilli()));
        Map<TopicPartition, OffsetAndTimestamp> found = explained(() -> consumer.offsetsForTimes(times));
        return ranges.stream()
                .map(range -> range.notBefore(Optional.ofNullable(found.get(range.partition()))
                        .map(OffsetAndTimestamp::offset)
                        .orElse(range.until())))
                .toList();
    }

    public ConsumerRecord<byte[], byte[]> at(RecordPosition position) {
        return find(position)
                .orElseThrow(() -> new CommandException(
                        "there is no record at " + position + "; check the topic, partition and offset"));
    }

    /** Returns empty if Kafka has no record at this position. */
    public Optional<ConsumerRecord<byte[], byte[]>> find(RecordPosition position) {
        boolean exists = ranges(List.of(position.partition().topic())).stream().anyMatch(all -> all.contains(position));
        return exists ? firstOfEach(List.of(position.range())).stream().findFirst() : Optional.empty();
    }

    /**
     * Returns the first record of each range. A range that is empty, or has only transaction markers, contributes no
     * record.
     */
    public List<ConsumerRecord<byte[], byte[]>> firstOfEach(List<OffsetRange> ranges) {
        List<ConsumerRecord<byte[], byte[]>> first = new ArrayList<>();
        MemoryLimit limit = new MemoryLimit("the first records of " + ranges.size() + " partitions", "");
        readWhile(ranges, batch -> {
            limit.add(RecordPosition.bytesOf(batch.get(0)));
            first.add(batch.get(0));
            return false;
        });
        return first;
    }

    /** Returns as many of the range's first records as fit into one batch, and none only if it has none. */
    public List<ConsumerRecord<byte[], byte[]>> firstBatch(OffsetRange range) {
        List<ConsumerRecord<byte[], byte[]>> first = new ArrayList<>();
        readWhile(List.of(range), batch -> !first.addAll(batch));
        return first;
    }

    /** Gives each record to the action, in offset order within its partition. The action must not use this reader. */
    public void forEach(List<OffsetRange> ranges, Consumer<ConsumerRecord<byte[], byte[]>> action) {
        read(ranges, batch -> batch.forEach(action));
    }

    /**
     * Passes the records to the action in batches, each from one partition and in offset order. The action must not use
     * this reader.
     */
    public void read(List<OffsetRange> ranges, Consumer<List<ConsumerRecord<byte[], byte[]>>> action) {
        readWhile(ranges, batch -> {
            action.accept(batch);
            return true;
        });
    }

    /** Returns whether every batch of the ranges meets the condition. Reading ends at the first one that doesn't. */
    public boolean allBatchesMatch(
            List<OffsetRange> ranges, Predicate<List<ConsumerRecord<byte[], byte[]>>> condition) {
        AtomicBoolean match = new AtomicBoolean(true);
        readWhile(ranges, batch -> {
            match.set(match.get() && condition.test(batch));
            return match.get();
        });
        return match.get();
    }

    /**
     * Reads like {@link #read}, but stops reading a partition as soon as the predicate returns false for one of its
     * batches.
     */
    public synchronized void readWhile(
            List<OffsetRange> ranges, Predicate<List<ConsumerRecord<byte[], byte[]>>> wantsMore) {
        List<OffsetRange> unfinished = new ArrayList<>(ranges);
        unfinished.removeIf(range -> range.size() == 0);
        consumer.assign(unfinished.stream().map(OffsetRange::partition).toList());
        consumer.resume(consumer.assignment());
        unfinished.forEach(range -> consumer.seek(range.partition(), range.from()));
        report.beginProgress("Reading");
        long total = offsetsLeft(unfinished);
        long lastAdvance = System.nanoTime();
        while (!unfinished.isEmpty()) {
            long before = offsetsLeft(unfinished);
            Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> polled = explained(this::pollBatch);
            unfinished.removeIf(range -> deliverAndCheckEnd(range, polled, wantsMore));
            if (offsetsLeft(unfinished) < before) {
                lastAdvance = System.nanoTime();
            } else if (System.nanoTime() - lastAdvance > SILENCE.toNanos()) {
                throw new CommandException("Kafka returns no records from "
                        + unfinished.get(0).partition() + "; check that the partition has a leader");
            }
            report.progress("Reading", total - offsetsLeft(unfinished), total);
        }
    }

    private Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> pollBatch() {
        Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> batch = new HashMap<>();
        int count = 0;
        long bytes = 0;
        ConsumerRecords<byte[], byte[]> polled;
        do {
            polled = consumer.poll(count == 0 ? POLL : Duration.ZERO);
            for (TopicPartition partition : polled.partitions()) {
                batch.computeIfAbsent(partition, absent -> new ArrayList<>()).addAll(polled.records(partition));
            }
            for (ConsumerRecord<byte[], byte[]> record : polled) {
                bytes += record.serializedKeySize() + record.serializedValueSize();
            }
            count += polled.count();
        } while (!polled.isEmpty() && count < BATCH_RECORDS && bytes < BATCH_BYTES);
        return batch;
    }

    /** Passes the polled records of the range to the predicate, and returns whether the range is finished. */
    private boolean deliverAndCheckEnd(
            OffsetRange range,
            Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> polled,
            Predicate<List<ConsumerRecord<byte[], byte[]>>> wantsMore) {
        List<ConsumerRecord<byte[], byte[]>> batch = polled.getOrDefault(range.partition(), List.of()).stream()
                .filter(record -> record.offset() < range.until())
                .toList();
        boolean finished =
                (!batch.isEmpty() && !wantsMore.test(batch)) || consumer.position(range.partition()) >= range.until();
        if (finished) {
            consumer.pause(List.of(range.partition()));
        }
        return finished;
    }

    /**
     * Reports the usual cause of a timeout, and the grant that a denied request lacks. Read includes Describe, so it
     * suffices for every request here.
     */
    private <T> T explained(Supplier<T> request) {
        try {
            return request.get();
        } catch (TopicAuthorizationException e) {
            throw new AuthorizationException(
                    settings.missingGrant("Read on topic " + String.join(", ", e.unauthorizedTopics())));
        } catch (TimeoutException e) {
            throw new TimeoutException(
                    "Kafka doesn't respond (" + e.getMessage() + "); check whether one of its brokers is down");
        }
    }

    private long offsetsLeft(List<OffsetRange> unfinished) {
        return unfinished.stream()
                .mapToLong(range -> range.until() - consumer.position(range.partition()))
                .sum();
    }

    @Override
    public void close() {
        consumer.wakeup();
        synchronized (this) {
            consumer.close(CloseOptions.timeout(Duration.ZERO));
        }
    }
}
