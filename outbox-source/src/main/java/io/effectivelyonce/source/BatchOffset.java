package io.effectivelyonce.source;

import java.util.Map;
import java.util.Optional;

/** A source offset: Kafka has this number of the first rows of a batch. It counts rows, because a stop can commit part of a batch. */
record BatchOffset(String batch, int rows) {
    static final Map<String, String> PARTITION = Map.of("source", "outbox");

    /** Empty without an offset, or for one of another form. */
    static Optional<BatchOffset> of(Map<String, ?> offset) {
        return offset != null
                        && offset.get("batch") instanceof String batch
                        && offset.get("rows") instanceof Number rows
                ? Optional.of(new BatchOffset(batch, rows.intValue()))
                : Optional.empty();
    }

    Map<String, Object> toMap() {
        return Map.of("batch", batch, "rows", rows);
    }
}
