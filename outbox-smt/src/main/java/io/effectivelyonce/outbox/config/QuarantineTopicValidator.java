package io.effectivelyonce.outbox.config;

import io.effectivelyonce.core.config.ChoiceValidator;
import java.util.Map;
import org.apache.kafka.common.config.ConfigException;

/** Requires a valid topic name if invalid rows go to the quarantine. */
final class QuarantineTopicValidator extends CrossOptionValidator {
    @Override
    public void ensureValid(String key, Object value) {
        if (value instanceof String topic) {
            TopicNameValidator.flawOf(topic).ifPresent(flaw -> {
                throw new ConfigException(key, topic, "is " + flaw);
            });
        }
    }

    @Override
    public void check(String key, Map<String, ?> parsed) {
        String quarantine = ChoiceValidator.word(BehaviorOptions.OnInvalidRow.QUARANTINE);
        if (parsed.get(BehaviorOptions.INVALID_ROW) instanceof String behavior
                && behavior.equalsIgnoreCase(quarantine)
                && parsed.get(key) == null) {
            throw new ConfigException(
                    key, null, "must name a topic, because " + BehaviorOptions.INVALID_ROW + " is " + quarantine);
        }
    }

    @Override
    public String toString() {
        return "a valid topic name";
    }
}
