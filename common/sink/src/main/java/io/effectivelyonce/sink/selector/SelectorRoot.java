package io.effectivelyonce.sink.selector;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The part of a record at which a selector starts. */
public enum SelectorRoot {
    /** The record key, or a field in it. */
    KEY,
    /** The record value, or a field in it. */
    VALUE,
    /** A header by name. */
    HEADER,
    /** The topic as the task sees it, after transforms. */
    TOPIC,
    /** The original partition. */
    PARTITION,
    /** The original offset. */
    OFFSET,
    /** The record's timestamp, in milliseconds since the epoch. */
    TIMESTAMP,
    /** The current element inside {@code for.each}. */
    ITEM;

    /** Returns the word that stands for this root in a selector. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    static Optional<SelectorRoot> of(String word) {
        return Arrays.stream(values()).filter(root -> root.word().equals(word)).findFirst();
    }

    boolean takesPath() {
        return this == KEY || this == VALUE || this == HEADER || this == ITEM;
    }
}
