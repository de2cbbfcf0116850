package io.effectivelyonce.cli.sink;

import io.effectivelyonce.sink.collision.TopicCollisions;
import io.effectivelyonce.sink.task.SinkOptions;
import java.util.List;
import java.util.Optional;

/**
 * Checks whether a sink would confuse the offsets of one topic with those of another. Unlike validation, this check
 * knows which topics in Kafka match a pattern, and also covers running connectors, which are not revalidated.
 *
 * @param findings a sentence with a fix for each option that makes topics collide
 * @param urgent false if the findings are only warnings, because the sink is correct as long as no two topics share a
 *     key
 * @param whyUnchecked why further topics may collide; empty if all of them were checked
 */
public record CollidingTopics(List<String> findings, boolean urgent, Optional<String> whyUnchecked) {

    /** Needs none of the sink's secrets, and asks Kafka only for a pattern of a sink that uses offsets. */
    public static CollidingTopics of(Sink sink) {
        SinkOptions options = sink.connector().kind().sink().orElseThrow().options();
        TopicCollisions collisions = options.collisions(sink.settings().comparable());
        if (!collisions.arePossible()) {
            return new CollidingTopics(List.of(), false, Optional.empty());
        }
        return sink.check(
                "the topics",
                () -> among(sink.topics(), collisions),
                new CollidingTopics(
                        List.of(),
                        false,
                        Optional.of("can't check whether the sink's topics collide, because they can't be listed")));
    }

    private static CollidingTopics among(List<String> topics, TopicCollisions collisions) {
        return new CollidingTopics(
                collisions.among(topics), collisions.areRefused(topics), collisions.warningIfNamesUnknown(topics));
    }
}
