package io.effectivelyonce.jdbc.offsets;

import io.effectivelyonce.jdbc.offsets.OffsetsTable.Start;
import io.effectivelyonce.sink.traits.StoredOptions;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * Keeps the {@link StoredOptions} in the offsets table, whose only column for a string is part of its key:
 *
 * <pre>{@code
 * topic                                 partition  next_offset
 * orders (options)                      0          4711         the hash of the topic's text
 * name=shop&pk.fields=id (text 4711)    0          0            the first part of that text
 * }</pre>
 *
 * <p>If two connectors store their options simultaneously, the primary key of the first row lets only one succeed. The
 * rows that hold the options text never change, and all topics with the same text share them. The caller begins and
 * ends the transactions.
 */
public final class OptionRows {
    static final String OPTIONS = " (options)";

    /** With its suffix, a part fits into the 300 bytes that the column has in MySQL. */
    private static final int PART_LENGTH = 250;

    private final PartitionStarts.Rows rows;

    public OptionRows(PartitionStarts.Rows rows) {
        this.rows = rows;
    }

    /** Returns the topic's text. It is empty if the rows of the text have been deleted. */
    public Optional<String> read(String topic) throws SQLException {
        Start hash = hashRow(topic);
        if (hash == null) {
            return Optional.empty();
        }
        return Optional.of(text(hash.offset()));
    }

    /** Returns the stored options text of every topic, as far as it binds the sink. */
    Map<String, String> readAll() throws SQLException {
        Map<Long, String> byHash = new HashMap<>();
        Map<String, String> byTopic = new HashMap<>();
        for (Map.Entry<TopicPartition, Start> row : rows.read(OPTIONS).entrySet()) {
            long hash = row.getValue().offset();
            if (!byHash.containsKey(hash)) {
                byHash.put(hash, text(hash));
            }
            String topic = row.getKey().topic();
            byTopic.put(topic, rows.hasRead(topic) ? byHash.get(hash) : StoredOptions.ofUnreadTopic(byHash.get(hash)));
        }
        return byTopic;
    }

    private String text(long hash) throws SQLException {
        return rows.read(suffixOfText(hash)).keySet().stream()
                .sorted(Comparator.comparingInt(TopicPartition::partition))
                .map(TopicPartition::topic)
                .collect(Collectors.joining());
    }

    /** Stores the topic's text, unless it differs from the one that was found. */
    public void replace(String topic, Optional<String> found, String text, long millis) throws SQLException {
        long hash =
                UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.US_ASCII)).getMostSignificantBits() >>> 1;
        for (int from = 0; from < text.length(); from += PART_LENGTH) {
            String part = text.substring(from, Math.min(text.length(), from + PART_LENGTH));
            rows.store(new TopicPartition(part, from / PART_LENGTH), suffixOfText(hash), new Start(0, millis));
        }
        Start before = hashRow(topic);
        if (before == null) {
            rows.store(new TopicPartition(topic, 0), OPTIONS, new Start(hash, millis));
        } else if (read(topic).equals(found)) {
            rows.lower(new TopicPartition(topic + OPTIONS, 0), before.offset(), hash);
        }
        if (found.filter(StoredOptions::containsHash).isPresent()) {
            rows.removeUnusedHashes();
        }
    }

    private Start hashRow(String topic) throws SQLException {
        return rows.read(OPTIONS).get(new TopicPartition(topic, 0));
    }

    static String suffixOfText(long hash) {
        return " (text " + hash + ")";
    }
}
