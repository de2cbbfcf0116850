package io.effectivelyonce.sink.collision;

import java.util.Optional;
import java.util.function.Function;

/** Defines which topics have their offsets compared with each other, such as all topics that share a table. */
public sealed interface OffsetScope {
    /** The offsets of all topics are compared, whatever their names are. */
    record AllTopics() implements OffsetScope {}

    /**
     * The offsets of two topics are compared if the function returns the same string for their names after the
     * transforms. It returns an empty result if the name doesn't determine the target.
     */
    record ByName(Function<String, Optional<String>> target) implements OffsetScope {
        private static final ByName SAME = new ByName(Optional::of);
    }

    /** Returns the scope of IDs that contain the topic, which only a transform can make the same. */
    static OffsetScope sameName() {
        return ByName.SAME;
    }
}
