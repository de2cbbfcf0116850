package io.effectivelyonce.outbox.config;

import io.effectivelyonce.core.config.Misspellings;
import io.effectivelyonce.core.config.OptionGroup;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keys that have no effect: unknown ones, and options of EventRouter that are accepted so that a configuration needn't
 * be changed.
 */
public final class IgnoredKeys {
    private static final Logger LOGGER = LoggerFactory.getLogger(IgnoredKeys.class);

    private static final List<String> TRACING = List.of("tracing.operation.name", "tracing.with.context.field.only");

    /** The keys of a transform that Connect itself reads. */
    private static final Set<String> CONNECT_KEYS = Set.of("type", "predicate", "negate", "plugin.version");

    private IgnoredKeys() {}

    static void define(OptionGroup group) {
        TRACING.forEach(key -> group.name(
                key,
                null,
                Importance.LOW,
                "An EventRouter option that is ignored, because this transform creates no spans."));
    }

    /** Rejects a misspelt option, and logs the other keys without effect. */
    public static void check(Map<String, ?> configured) {
        Misspellings unknown = new Misspellings(OutboxOptions.DEFINITION.names(), CONNECT_KEYS::contains);
        Collection<String> misspelt = unknown.in(configured).values();
        if (!misspelt.isEmpty()) {
            throw new ConfigException(String.join("; ", misspelt));
        }
        unknown.warnings(configured.keySet()).forEach(LOGGER::warn);
        TRACING.stream()
                .filter(configured::containsKey)
                .forEach(key ->
                        LOGGER.warn("The option '{}' has no effect, because this transform writes no spans", key));
    }
}
