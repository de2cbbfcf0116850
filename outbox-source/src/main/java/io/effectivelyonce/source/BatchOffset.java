package io.effectivelyonce.source;

import io.effectivelyonce.source.table.ReadRows;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * A source offset, which records how many of a batch's first rows are in Kafka, apart from the dropped ones. It counts
 * rows, because a task that is stopping can commit part of a batch.
 *
 * @param dropped a bit for each row whose record Connect didn't send, as hexadecimal bytes; empty if there is none
 */
record BatchOffset(String batch, int rows, String dropped) {
    static final Map<String, String> PARTITION = Map.of("source", "outbox");

    /** Empty without an offset, or for one of another form. */
    static Optional<BatchOffset> of(Map<String, ?> offset) {
        if (offset == null
                || !(offset.get("batch") instanceof String batch)
                || !(offset.get("rows") instanceof Number rows)) {
            return Optional.empty();
        }
        return Optional.of(Objects.toString(offset.get("dropped"), ""))
                .filter(hex -> hex.length() % 2 == 0 && hex.chars().allMatch(HexFormat::isHexDigit))
                .map(hex -> new BatchOffset(batch, rows.intValue(), hex));
    }

    static String encode(BitSet dropped) {
        return HexFormat.of().formatHex(dropped.toByteArray());
    }

    /** Of the rows of the batch, those whose records are in Kafka. */
    ReadRows sent(ReadRows batch) {
        BitSet unsent = BitSet.valueOf(HexFormat.of().parseHex(dropped));
        return batch.only(i -> i < rows && !unsent.get(i));
    }

    Map<String, Object> toMap() {
        return dropped.isEmpty()
                ? Map.of("batch", batch, "rows", rows)
                : Map.of("batch", batch, "rows", rows, "dropped", dropped);
    }
}
