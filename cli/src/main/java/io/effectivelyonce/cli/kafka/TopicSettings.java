package io.effectivelyonce.cli.kafka;

import java.util.Optional;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.TopicConfig;

/** The configuration of a topic, including the brokers' defaults. Some services report only a part of it. */
public record TopicSettings(String name, Config config) {
    public TopicRetention retention() {
        return TopicRetention.of(config);
    }

    public boolean has(String key, String value) {
        return value(key).filter(value::equalsIgnoreCase).isPresent();
    }

    /** Returns the topic's {@code max.message.bytes}, or 0 if the brokers don't report it. */
    public long maxMessageBytes() {
        return value(TopicConfig.MAX_MESSAGE_BYTES_CONFIG).map(Long::parseLong).orElse(0L);
    }

    private Optional<String> value(String key) {
        return Optional.ofNullable(config.get(key)).map(ConfigEntry::value);
    }
}
