package io.effectivelyonce.cli.kafka;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;

/**
 * The retention settings of a topic.
 *
 * @param time the topic's {@code retention.ms}; empty if Kafka removes no record because of its age
 * @param isByDefault whether a limit on age or size is the brokers' default rather than a setting of this topic
 */
public record TopicRetention(Optional<Duration> time, boolean bySize, boolean compacts, boolean isByDefault) {
    static TopicRetention of(Config topic) {
        String policy = topic.get("cleanup.policy") == null
                ? "delete"
                : topic.get("cleanup.policy").value();
        boolean deletes = policy.contains("delete");
        long millis = deletes ? number(topic, "retention.ms") : -1;
        boolean isByDefault = Stream.of("retention.ms", "retention.bytes")
                .anyMatch(key -> number(topic, key) >= 0
                        && topic.get(key).source() != ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG);
        return new TopicRetention(
                millis < 0 ? Optional.empty() : Optional.of(Duration.ofMillis(millis)),
                deletes && number(topic, "retention.bytes") >= 0,
                policy.contains("compact"),
                deletes && isByDefault);
    }

    private static long number(Config topic, String key) {
        return topic.get(key) == null ? -1 : Long.parseLong(topic.get(key).value());
    }

    /**
     * Returns how much longer Kafka keeps a record with this timestamp at least; empty if the topic has no limit on
     * age.
     */
    public Optional<Duration> timeLeft(long timestamp) {
        long age = Math.max(0, System.currentTimeMillis() - timestamp);
        return time.map(kept -> Duration.ofMillis(Math.max(0, kept.toMillis() - age)));
    }

    /**
     * Returns whether it is certain that neither the limit on age nor that on size has removed a record of this time or
     * later.
     */
    public boolean keepsAllSince(Instant since) {
        return !bySize
                && timeLeft(since.toEpochMilli()).filter(Duration::isZero).isEmpty();
    }
}
