package io.effectivelyonce.http.config;

import io.effectivelyonce.core.config.ForeignOptions;
import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.http.auth.CredentialOptions;
import io.effectivelyonce.sink.task.SinkOptions;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.config.ConfigDef;

/** All options with their defaults, validators and documentation. */
public final class HttpSinkOptions extends SinkOptions {
    public static final HttpSinkOptions INSTANCE = new HttpSinkOptions();

    private static final ConfigDef DEFINITIONS = new ConfigDef();

    static {
        RequestOptions.define(new OptionGroup(DEFINITIONS, "Requests"));
        TemplateOptions.define(new OptionGroup(DEFINITIONS, "Templates"));
        IdempotencyOptions.define(new OptionGroup(DEFINITIONS, "Idempotency keys"));
        DeliveryOptions.define(new OptionGroup(DEFINITIONS, "Delivery table"));
        RetryOptions.define(new OptionGroup(DEFINITIONS, "Answers and retries"));
        CredentialOptions.define(DEFINITIONS);
        ClientOptions.define(DEFINITIONS);
        ReceiverOptions.define(new OptionGroup(DEFINITIONS, "Connection"));
        defineShared(DEFINITIONS);
    }

    private HttpSinkOptions() {}

    public static ConfigDef definitions() {
        return new ConfigDef(DEFINITIONS);
    }

    public static Set<String> keys() {
        return DEFINITIONS.names();
    }

    @Override
    public ConfigDef definitions(Map<String, String> props) {
        return definitions();
    }

    @Override
    public ForeignOptions foreign() {
        return OtherSinkKeys.TABLE;
    }

    @Override
    protected Map<String, String> ownProblems(Map<String, String> props) {
        return ConfigValidator.problems(props);
    }

    @Override
    protected Map<String, String> validationProblems(Map<String, String> props) {
        return DeletionTarget.problems(props);
    }

    @Override
    protected List<String> ownWarnings(Map<String, String> props) {
        return ConfigWarnings.of(new HttpSinkConfig(props), props);
    }

    @Override
    public boolean reads(String key) {
        return HeaderTemplates.OTHER_SINK_KEYS.contains(key) || OtherSinkKeys.isNumbered(key);
    }
}
