package io.effectivelyonce.httpcommon;

import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * The values of the {@link HttpSetting}s, and the names of their options for messages. Has no {@code toString} that
 * prints them, because some are secret.
 */
public final class HttpSettings {
    private final Map<HttpSetting, String> options;
    private final Map<String, String> props;

    /**
     * @param options the plugin's name for each setting that it has
     * @param props the connector's configuration; missing options have their defaults
     */
    public HttpSettings(Map<HttpSetting, String> options, Map<String, String> props) {
        this.options = Map.copyOf(options);
        this.props = props;
    }

    /** The name of the option, for messages. */
    public String option(HttpSetting setting) {
        return options.getOrDefault(setting, setting.name());
    }

    /** The value, or the default. */
    public String text(HttpSetting setting) {
        String option = options.get(setting);
        String value = option == null ? null : props.get(option);
        return value == null ? setting.defaultValue() : value.trim();
    }

    /** Whether there is a value that isn't empty. */
    public boolean isSet(HttpSetting setting) {
        return !text(setting).isEmpty();
    }

    /** A comma-separated value, split as Kafka does it. */
    List<String> list(HttpSetting setting) {
        return isSet(setting) ? List.of(text(setting).split("\\s*,\\s*", -1)) : List.of();
    }

    boolean hasSameValuesAs(HttpSettings other) {
        return Arrays.stream(HttpSetting.values())
                .allMatch(setting -> text(setting).equals(other.text(setting)));
    }

    InvalidOptionException invalid(HttpSetting setting, String why) {
        return new InvalidOptionException(option(setting), why);
    }
}
