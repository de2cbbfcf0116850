package io.effectivelyonce.cli.verify;

import io.effectivelyonce.cli.sink.Sink;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/**
 * Checks the source tables that a sink replicates into a database without storing event IDs. The rows are the only
 * trace of their records, so the rows that those records changed are compared with the source.
 */
final class CopiedTables {
    /** Once this many keys are kept of all tables, the next table with a new key is compared whole instead. */
    private static final int MAX_KEYS = 100_000;

    private final Verification verification;
    private final Sink sink;
    private final Tally tally;
    /** The source tables by topic. */
    private final Map<String, FollowedTable> followed = new TreeMap<>();
    /** The keys of the period's records by topic, each as its fields by name. */
    private final Map<String, Set<Map<String, String>>> changedKeys = new TreeMap<>();

    private final Set<String> comparedWhole = new HashSet<>();
    private int keptKeys;

    CopiedTables(Verification verification, Sink sink, Tally tally) {
        this.verification = verification;
        this.sink = sink;
        this.tally = tally;
    }

    /** If the lookup throws, the topic has no table to compare, and its records count as not checked. */
    void lookUpSourceTable(String topic) {
        Optional<FollowedTable> ifLookupFails = Optional.empty();
        sink.check("the source table for the topic " + topic, () -> sourceTable(topic), ifLookupFails)
                .ifPresent(table -> followed.put(topic, table));
    }

    private Optional<FollowedTable> sourceTable(String topic) {
        if (storesEventIds() || writesToSearchCluster()) {
            return Optional.empty();
        }
        return Optional.of(FollowedTable.of(sink, topic, verification.pipeline));
    }

    private boolean storesEventIds() {
        return sink.inspector().table().isPresent();
    }

    private boolean writesToSearchCluster() {
        return sink.inspector().cluster().isPresent();
    }

    boolean hasSourceTable(String topic) {
        return followed.containsKey(topic);
    }

    void rememberChangedKey(ConsumerRecord<byte[], byte[]> raw) {
        Set<Map<String, String>> keys = changedKeys.computeIfAbsent(raw.topic(), absent -> new HashSet<>());
        if (!comparedWhole.contains(raw.topic())
                && keys.add(Map.copyOf(sink.records().keyFields(raw)))
                && ++keptKeys >= MAX_KEYS) {
            comparedWhole.add(raw.topic());
            keptKeys -= keys.size();
            keys.clear();
        }
    }

    /** Compares the rows of the changed keys with their source, in place of the records that have no claims. */
    void compareChangedRows() {
        followed.values().stream()
                .filter(table -> !changedKeys.containsKey(table.topic()))
                .forEach(table -> tally.leaveOut("the table " + table.source()
                        + ", whose rows without a record in the period only --rows compares"));
        changedKeys.forEach((topic, keys) -> {
            tally.leaveOut("the records of " + topic + ", whose rows were compared instead");
            verification.compare(followed.get(topic), Optional.of(keys).filter(few -> !comparedWhole.contains(topic)));
        });
    }
}
