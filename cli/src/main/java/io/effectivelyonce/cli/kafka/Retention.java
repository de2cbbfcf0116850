package io.effectivelyonce.cli.kafka;

import io.effectivelyonce.cli.output.CommandException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.common.config.ConfigResource;

/**
 * What makes Kafka remove the records of a topic.
 *
 * @param time empty if their age doesn't
 */
public record Retention(Optional<Duration> time, boolean bySize, boolean compacts) {
    /** Empty if Kafka doesn't tell this principal. */
    public static Optional<Retention> of(String topic, KafkaAdmin admin) {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        try {
            return Optional.of(of(admin.ask(
                    client -> client.describeConfigs(List.of(resource)).values().get(resource))));
        } catch (CommandException e) {
            return Optional.empty();
        }
    }

    private static Retention of(Config topic) {
        String policy = topic.get("cleanup.policy").value();
        boolean deletes = policy.contains("delete");
        return new Retention(
                Optional.of(Duration.ofMillis(number(topic, "retention.ms")))
                        .filter(time -> deletes && !time.isNegative()),
                deletes && number(topic, "retention.bytes") >= 0,
                policy.contains("compact"));
    }

    private static long number(Config topic, String key) {
        return topic.get(key) == null ? -1 : Long.parseLong(topic.get(key).value());
    }

    public boolean keepsEverything() {
        return time.isEmpty() && !bySize && !compacts;
    }

    /** Whether neither age nor size has removed a record of this time or later. */
    public boolean reaches(Instant since) {
        return !bySize
                && time.map(kept -> Instant.now().minus(kept).isBefore(since)).orElse(true);
    }
}
