package io.effectivelyonce.source;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The reason why a task is making no progress, which the task stores in a status row in the database.
 *
 * @param topics the topics of the records that Kafka hasn't confirmed; none if the database is the cause
 */
public record Stall(Instant since, String reason, List<String> topics) {
    static Optional<Stall> of(List<String> stored) {
        return Optional.of(stored)
                .filter(texts -> texts.size() >= 2 && texts.get(0).matches("\\d{1,15}"))
                .map(texts -> new Stall(
                        Instant.ofEpochMilli(Long.parseLong(texts.get(0))),
                        texts.get(1),
                        texts.subList(2, texts.size())));
    }

    List<String> texts() {
        return Stream.concat(Stream.of(Long.toString(since.toEpochMilli()), reason), topics.stream())
                .toList();
    }
}
