package io.effectivelyonce.sink.traits;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * How a sink names the table or index of a topic.
 *
 * @param options the options that decide the names
 * @param format the format for each topic that isn't one of the mapped topics
 * @param ofTopic returns the parts of the qualified name, or empty if the name depends on the record; it throws an
 *     {@link IllegalArgumentException} if the options produce no valid name
 */
public record TargetNames(
        List<String> options,
        String format,
        List<String> mappedTopics,
        Function<String, Optional<List<String>>> ofTopic) {}
