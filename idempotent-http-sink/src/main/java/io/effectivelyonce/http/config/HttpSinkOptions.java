package io.effectivelyonce.http.config;

import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.http.auth.CredentialOptions;
import io.effectivelyonce.sink.config.RedriveOptions;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigDef;

/** All options with their defaults, validators and documentation. */
public final class HttpSinkOptions {
    private static final ConfigDef DEFINITIONS = new ConfigDef();

    static {
        RequestOptions.define(new OptionGroup(DEFINITIONS, "Requests"));
        TemplateOptions.define(new OptionGroup(DEFINITIONS, "Templates"));
        IdempotencyOptions.define(new OptionGroup(DEFINITIONS, "Idempotency keys"));
        DeliveryOptions.define(new OptionGroup(DEFINITIONS, "Receivers without keys"));
        RetryOptions.define(new OptionGroup(DEFINITIONS, "Answers and retries"));
        CredentialOptions.define(DEFINITIONS);
        ClientOptions.define(DEFINITIONS);
        ReceiverOptions.define(new OptionGroup(DEFINITIONS, "Connection"));
        io.effectivelyonce.core.RetryConfig.define(new OptionGroup(DEFINITIONS, "Retries"));
        RedriveOptions.define(new OptionGroup(DEFINITIONS, "Dead letters"));
    }

    private HttpSinkOptions() {}

    public static ConfigDef definitions() {
        return new ConfigDef(DEFINITIONS);
    }

    public static Set<String> keys() {
        return DEFINITIONS.names();
    }

    /** Whether the key is a known option of another HTTP sink. */
    public static boolean isKnownElsewhere(String key) {
        return Aliases.names().contains(key)
                || HeaderTemplates.OTHER_SINK_KEYS.contains(key)
                || OtherSinkKeys.know(key);
    }

    /** The first words of the options. An unknown key that begins with one of them is a mistake. */
    public static Set<String> families() {
        return keys().stream()
                .filter(key -> key.indexOf('.') > 0)
                .map(key -> key.substring(0, key.indexOf('.')))
                .collect(Collectors.toSet());
    }
}
