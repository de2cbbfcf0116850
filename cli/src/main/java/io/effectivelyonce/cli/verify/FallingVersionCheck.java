package io.effectivelyonce.cli.verify;

import io.effectivelyonce.cli.kafka.OffsetRange;
import io.effectivelyonce.cli.kafka.RecordPosition;
import io.effectivelyonce.cli.kafka.TopicReader;
import io.effectivelyonce.cli.outbox.OutboxTopics;
import io.effectivelyonce.cli.output.MemoryLimit;
import io.effectivelyonce.cli.output.Texts;
import io.effectivelyonce.core.PrintedCommand;
import io.effectivelyonce.sink.event.Fingerprint;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * Finds the events of an outbox that were first published after a higher version of their key. That happens if the
 * application inserts its rows out of version order, which neither relay can correct.
 */
final class FallingVersionCheck {
    private static final int NAMED_FALLS = 3;

    /**
     * A key takes about 100 bytes, so this many take a tenth of the heap. An application swaps two events of a key
     * within moments, so a key that was quiet for longer can be forgotten.
     */
    private static final long MAX_KEYS = Runtime.getRuntime().maxMemory() / 1_000;

    private static final int BYTES_OF_FALL = 300;

    /** Kafka orders records only within a partition, and adding partitions spreads a key over several. */
    private record Key(TopicPartition partition, long fingerprint) {}

    private record Fall(RecordPosition position, long version, long earlierVersion) {}

    private final Verification run;
    private final OutboxTopics outbox;
    private final String header;

    /** The highest version of each key in the period so far. The key that was seen longest ago comes first. */
    private final Map<Key, Long> highest = new LinkedHashMap<>(16, 0.75f, /* accessOrder= */ true);

    private final MemoryLimit memoryOfFalls =
            new MemoryLimit("the events that follow a higher version", "use a later --since");

    /** The first fall of each event ID, unless the same event is known to have been published before. */
    private final Map<String, Fall> falls = new LinkedHashMap<>();

    private boolean hasUnreadableVersion;

    private FallingVersionCheck(Verification run, OutboxTopics outbox) {
        this.run = run;
        this.outbox = outbox;
        this.header = outbox.router().getOrDefault("event.version.header", "version");
    }

    static void run(Verification run, OutboxTopics outbox, Instant since, Tally tally) {
        if (!outbox.router().getOrDefault("table.field.event.version", "").isBlank()) {
            new FallingVersionCheck(run, outbox).check(since, tally);
        }
    }

    private void check(Instant since, Tally tally) {
        Set<String> topics = outbox.names();
        topics.remove(outbox.quarantine());
        TopicReader reader = run.cluster.reader(outbox.connector(), topics, /* committedOnly= */ true);
        reader.read(reader.ranges(topics, since), batch -> {
            run.rate.acquire(batch.size());
            batch.forEach(this::compare);
        });
        falls.values().removeIf(fall -> run.acknowledgedFalls.contains(fall.position()));
        removeRepeated(reader, reader.ranges(topics));
        if (hasUnreadableVersion) {
            tally.leaveOut("the order of its versions, where the header " + header + " isn't a numeric string");
        }
        falls.entrySet().stream()
                .limit(NAMED_FALLS)
                .forEach(fall -> tally.addProblem(describe(fall.getKey(), fall.getValue())));
        if (!falls.isEmpty()) {
            tally.addProblem(fix());
        }
    }

    private void compare(ConsumerRecord<byte[], byte[]> record) {
        Optional<String> id = outbox.idOf(record);
        Optional<String> text = Texts.header(record, header);
        if (record.key() == null || id.isEmpty() || text.isEmpty()) {
            return;
        }
        long version;
        try {
            version = Long.parseLong(text.get());
        } catch (NumberFormatException e) {
            hasUnreadableVersion = true;
            return;
        }
        long highestOfKey = highest.merge(
                new Key(RecordPosition.of(record).partition(), Fingerprint.of(record.key())), version, Math::max);
        if (highest.size() > MAX_KEYS) {
            highest.remove(highest.keySet().iterator().next());
        }
        if (version < highestOfKey && !falls.containsKey(id.get())) {
            memoryOfFalls.add(BYTES_OF_FALL + id.get().length());
            falls.put(id.get(), new Fall(RecordPosition.of(record), version, highestOfKey));
        }
    }

    /** A row that is published again follows its own later versions, and its first record may precede the period. */
    private void removeRepeated(TopicReader reader, List<OffsetRange> wholeTopics) {
        reader.readWhile(falls.isEmpty() ? List.of() : wholeTopics, batch -> {
            run.rate.acquire(batch.size());
            for (ConsumerRecord<byte[], byte[]> record : batch) {
                Optional<String> id = outbox.idOf(record);
                if (id.map(falls::get).filter(fall -> precedes(record, fall)).isPresent()) {
                    falls.remove(id.get());
                }
            }
            return !falls.isEmpty();
        });
    }

    /** After a topic has got more partitions, a key's earlier records are in another one. */
    private static boolean precedes(ConsumerRecord<byte[], byte[]> record, Fall fall) {
        RecordPosition position = RecordPosition.of(record);
        return !position.partition().equals(fall.position().partition())
                || position.offset() < fall.position().offset();
    }

    private static String describe(String id, Fall fall) {
        return "The event " + id + " at " + fall.position() + " has version " + fall.version()
                + ", and was published after version " + fall.earlierVersion() + " of its key";
    }

    private String fix() {
        RecordPosition first = falls.values().iterator().next().position();
        return "Versions decrease in " + falls.size() + (falls.size() == 1 ? " event" : " events")
                + ", so a sink may have applied a key's events in the wrong order. Correct the application as"
                + " docs/guides/other-producers.md says, and check the keys' rows. Then acknowledge each event, as in: "
                + PrintedCommand.of("verify", outbox.connector().name()).with("--acknowledge", first);
    }
}
