package io.effectivelyonce.http.config;

import io.effectivelyonce.core.config.ForeignOptions;
import io.effectivelyonce.core.config.OptionGroup;
import io.effectivelyonce.core.config.OptionRules;
import io.effectivelyonce.core.config.OptionValues;
import io.effectivelyonce.core.config.Risk;
import io.effectivelyonce.core.connector.ServerCheck;
import io.effectivelyonce.delivery.template.LocalizedOption;
import io.effectivelyonce.delivery.template.Markup;
import io.effectivelyonce.http.auth.CredentialOptions;
import io.effectivelyonce.http.auth.CredentialsValidator;
import io.effectivelyonce.sink.collision.OffsetUse;
import io.effectivelyonce.sink.event.EventIdOptions;
import io.effectivelyonce.sink.task.SinkOptions;
import io.effectivelyonce.sink.traits.SinkTraits;
import io.effectivelyonce.sink.traits.StoredOptions;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;

/** All options with their defaults, validators and documentation. */
public final class HttpSinkOptions extends SinkOptions {
    public static final HttpSinkOptions INSTANCE = new HttpSinkOptions();

    private HttpSinkOptions() {
        super(HttpSinkOptions::define, Risk.MISDIRECTED_DELETES, Risk.REPEATED_REQUESTS, Risk.LITERAL_PLACEHOLDERS);
    }

    private static void define(ConfigDef options) {
        RequestOptions.define(new OptionGroup(options, "Requests"));
        TemplateOptions.define(new OptionGroup(options, "Templates"));
        IdempotencyOptions.define(new OptionGroup(options, "Idempotency keys"));
        TableOptions.define(new OptionGroup(options, "Delivery table"));
        RetryOptions.define(new OptionGroup(options, "Responses and retries"));
        CredentialOptions.define(options);
        ClientOptions.define(options);
        EndpointOptions.define(new OptionGroup(options, "Connection"));
        StoredOptions.define(
                new OptionGroup(options, "Accepting a change"),
                EventIdOptions.FROM,
                EventIdOptions.TYPE,
                IdempotencyOptions.PREFIX,
                IdempotencyOptions.HEADER,
                IdempotencyOptions.FORMAT,
                IdempotencyOptions.BODY_FIELD,
                CredentialOptions.WEBHOOK_PREFIX);
    }

    @Override
    public ConfigDef definitions(Map<String, String> props) {
        ConfigDef options = super.definitions(props);
        for (Markup markup : Markup.values()) {
            LocalizedOption.define(options, props, markup.option());
        }
        return options;
    }

    @Override
    public ForeignOptions foreign() {
        return OtherSinkKeys.TABLE;
    }

    @Override
    protected SinkTraits traits(OptionValues values) {
        return new HttpTraits(values);
    }

    /** Each server check is skipped only if one of its own options is rejected. */
    @Override
    protected boolean isIndependentSinkOption(String key) {
        return !key.equals(ServerCheck.ENABLED);
    }

    @Override
    protected void checkSinkOptions(OptionValues values, OptionRules rules) {
        ConfigValidator.check(values, rules);
    }

    /** Without keys, signatures and a delivery table, nothing compares the IDs of events. */
    @Override
    protected List<OffsetUse> offsetUses(OptionValues values) {
        try {
            return traits(values).comparesIds()
                    ? OffsetUse.asEventIds(values, "").stream().toList()
                    : List.of();
        } catch (ConfigException e) {
            // Validation rejects a credentials file that can't be read.
            return List.of();
        }
    }

    @Override
    protected void checkSinkOptionsOnlyInValidation(OptionValues values, OptionRules rules) {
        CredentialsValidator.checkWebhookLine(values, rules);
    }

    @Override
    protected List<String> sinkWarnings(OptionValues values) {
        return ConfigWarnings.of(values);
    }

    @Override
    public boolean reads(String key) {
        return HeaderTemplates.OTHER_SINK_KEYS.contains(key) || OtherSinkKeys.isNumbered(key);
    }
}
